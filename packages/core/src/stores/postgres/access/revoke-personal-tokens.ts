import type { Sql } from "../sql.ts";
import type { TokenScope } from "./api-tokens.ts";

/**
 * Scopes that act on behalf of a user, or read data that only that user may see. Tokens with these scopes are revoked
 * when the user loses access. `ingest`, `client` and `metrics` are excluded: services use them, and revoking them would
 * stop those services.
 */
export const PERSONAL_SCOPES = [
  "read",
  "operate",
  "administer",
  "unmasked",
] as const satisfies readonly TokenScope[];

const END_TOKENS = `
  WITH RECURSIVE theirs AS (
    SELECT id FROM sagascope.api_token
    WHERE created_by = $1 OR user_id = (SELECT id FROM sagascope."user" WHERE email = $1)
    UNION
    SELECT child.id FROM theirs JOIN sagascope.api_token child ON theirs.id = ANY (child.parent_ids)
  )
  UPDATE sagascope.api_token t SET revoked_at = clock_timestamp()
  FROM theirs WHERE t.id = theirs.id AND t.revoked_at IS NULL AND t.scopes && $2::text[]
  RETURNING t.id`;

/**
 * Revoke every token with a personal scope that descends from a user, directly or through other tokens.
 *
 * @param userEmail - the user's email address
 * @returns the ids of the revoked tokens
 */
export async function revokePersonalTokens(
  sql: Sql,
  userEmail: string,
): Promise<readonly string[]> {
  const rows = await sql.query<{ id: string }>("revoke api tokens of user", END_TOKENS, [
    userEmail,
    PERSONAL_SCOPES,
  ]);
  return rows.map(({ id }) => id);
}
