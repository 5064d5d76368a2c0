import { createHash, randomBytes } from "node:crypto";
import type { Pool } from "pg";

const UPSERT_INVITE = `
  INSERT INTO sagascope.setting (key, value)
  SELECT 'first_admin_invite', $1::json
  WHERE NOT EXISTS (
    SELECT 1 FROM sagascope."user" u
    JOIN sagascope.account a ON a.user_id = u.id
    LEFT JOIN sagascope.role r ON r.name = u.role
    WHERE u.banned IS NOT TRUE AND (u.role = 'admin' OR 'administer' = ANY (r.permissions))
  )
  ON CONFLICT (key) DO UPDATE SET value = excluded.value, updated_at = clock_timestamp()
  RETURNING key`;

/**
 * Create a one-time token that lets its bearer become the first admin. Returns `undefined` once an admin can sign in.
 * Only the token's SHA-256 is stored, as `{hash, createdAt}` under `first_admin_invite`; a new invite replaces the
 * previous one.
 */
export async function createFirstAdminInvite(pool: Pool): Promise<string | undefined> {
  const token = randomBytes(32).toString("base64url");
  const hash = createHash("sha256").update(token).digest("hex");
  const value = JSON.stringify({ hash, createdAt: new Date().toISOString() });
  const { rowCount } = await pool.query(UPSERT_INVITE, [value]);
  return rowCount === 1 ? token : undefined;
}
