import { readShare, type Share } from "../../../kernel/share.ts";
import type { Sql } from "../sql.ts";

/** A SQL expression for the database's share as text; null if it has none. */
export const STORED_SHARE = "(SELECT name FROM sagascope.share)";

/** The database's share; undefined if it owns all subjects. */
export async function findShare(sql: Sql): Promise<Share | undefined> {
  const text = `SELECT ${STORED_SHARE} AS share`;
  const [row] = await sql.query<{ share: string | null }>("find share", text);
  return readShare(row?.share);
}
