import type { Sql } from "../sql.ts";
import { lockFeeds } from "./lock-feeds.ts";
import type { RowPurge } from "./row-purge.ts";

/** Rows deleted per transaction. Small, so that no lock is held for long. */
export const PURGE_BATCH_ROWS = 2_000;

/** How many rows one transaction deleted, and where the next one resumes. */
export interface PurgeBatch {
  readonly count: number;
  readonly place: string;
}

/** Delete one batch of expired rows. Events that a feed still needs are kept. */
export async function purgeRows(
  sql: Sql,
  { what, table, remove }: RowPurge,
  before: Date,
  from: string,
): Promise<PurgeBatch> {
  const lowest = what === "events" ? await lockFeeds(sql) : undefined;
  const limit = lowest === undefined || lowest.heldSince > before ? before : lowest.heldSince;
  const [row] = await sql.query<{ count: number; place: string | null }>(`purge ${table}`, remove, [
    limit,
    PURGE_BATCH_ROWS,
    from,
  ]);
  return { count: row?.count ?? 0, place: row?.place ?? from };
}
