import type { Sql } from "../sql.ts";

const FIND = `
  SELECT FROM sagascope.inbox
  WHERE scope = $1 AND fingerprint = $2 AND (expires_at IS NULL OR expires_at > clock_timestamp()) LIMIT 1`;

/** See `LaneStore.hasFingerprint`. */
export async function hasFingerprint(
  sql: Sql,
  scope: string,
  fingerprint: string,
): Promise<boolean> {
  return (await sql.query("find equal receipt", FIND, [scope, fingerprint])).length > 0;
}
