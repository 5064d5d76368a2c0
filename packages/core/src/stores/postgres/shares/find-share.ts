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

/** A database's share, and an id that differs even from that of a copy on another server. */
export interface DatabaseIdentity {
  readonly share: string | null;
  readonly databaseId: string;
}

const IDENTIFY = `
  SELECT ${STORED_SHARE} AS share,
         concat((SELECT oid FROM pg_database WHERE datname = current_database()), '@',
                extract(epoch FROM pg_postmaster_start_time())) AS "databaseId"`;

export async function identifyDatabase(sql: Sql): Promise<DatabaseIdentity> {
  const [row] = await sql.query<DatabaseIdentity>("find identity", IDENTIFY);
  return row as DatabaseIdentity;
}
