import { writeSetting } from "../settings.ts";
import type { Sql } from "../sql.ts";

/** How far the workers' purges have come in a table with too many kept rows for one run. */
export interface SweepProgress {
  /** Where the next run continues; absent between two passes. */
  readonly place?: string;
  /** The rows that this pass has left in the table. */
  readonly passed: number;
  /** The rows deleted since the table was last compacted. */
  readonly deleted: number;
  /** The cutoff of the latest run. */
  readonly beforeMs: number;
}

const prefixOf = (table: string): string => `sweep.${table}.`;

/** Projects with different retention periods each make their own passes. */
export const sweepKey = (table: string, keepMs: number): string => prefixOf(table) + keepMs;

export async function findSweep(sql: Sql, key: string): Promise<SweepProgress | undefined> {
  const [row] = await sql.query<{ value: SweepProgress }>(
    "read purge progress",
    "SELECT value FROM sagascope.setting WHERE key = $1",
    [key],
  );
  return row?.value;
}

export function saveSweep(sql: Sql, key: string, progress: SweepProgress): Promise<void> {
  return writeSetting(sql, key, progress);
}

export async function forgetSweep(sql: Sql, key: string): Promise<void> {
  await sql.query("delete purge progress", "DELETE FROM sagascope.setting WHERE key = $1", [key]);
}

/** Delete the progress of all retention periods, for a table whose rows have moved. */
export async function forgetSweeps(sql: Sql, table: string): Promise<void> {
  await sql.query(
    "delete purge progress",
    "DELETE FROM sagascope.setting WHERE starts_with(key, $1)",
    [prefixOf(table)],
  );
}
