import type { LowestFeedCursor } from "../feeds/lowest-feed-cursor.ts";
import type { Sql } from "../sql.ts";
import type { OldPartition } from "./list-old-partitions.ts";
import { lockFeeds } from "./lock-feeds.ts";
import { PARTITIONED, type Partitioned } from "./needed.ts";

/** The most rows that are moved out of an expired partition. If more are still needed, the partition is kept. */
const KEPT_MAX = 100_000;
/** Partition names come from the server's catalog. Only names that match this are interpolated into SQL. */
const NAME = /^[a-z0-9_]+$/;

/** The result of trying to drop an expired partition. */
export type DroppedPartition =
  | { readonly outcome: "dropped"; readonly rows: number; readonly kept: number }
  | { readonly outcome: "held"; readonly heldBy: string }
  /** Another process has already dropped the partition. */
  | { readonly outcome: "gone" };

/**
 * Drop a partition, moving the rows that are still needed to the default partition.
 *
 * The partition is locked first, which waits for its writers, and only then are the needed rows selected. No feed
 * cursor can move back until the drop commits. The parent table is locked last, only while those few rows are moved;
 * readers and publishers wait for that lock.
 */
export async function dropPartition(
  sql: Sql,
  what: Partitioned,
  partition: Pick<OldPartition, "name" | "endsAt">,
): Promise<DroppedPartition> {
  const { table, isNeeded } = PARTITIONED[what];
  const { name, endsAt } = partition;
  if (!NAME.test(name)) return { outcome: "held", heldBy: `its name '${name}'` };
  const leaf = `sagascope.${name}`;
  if (!(await partitionExists(sql, name))) return { outcome: "gone" };
  await sql.query("lock partition", `LOCK TABLE ONLY ${leaf} IN SHARE MODE`);
  const lowest = what === "events" ? await lockFeeds(sql) : undefined;
  if (lowest !== undefined && lowest.heldSince < endsAt) {
    return { outcome: "held", heldBy: feedText(lowest) };
  }
  const kept = await setAside(sql, leaf, isNeeded);
  if (kept > KEPT_MAX) {
    return { outcome: "held", heldBy: `more than ${KEPT_MAX} rows that are still needed` };
  }
  const [counted] = await sql.query<{ rows: number }>(
    "count rows",
    `SELECT count(*)::int AS rows FROM ${leaf}`,
  );
  await sql.query("detach partition", `ALTER TABLE sagascope.${table} DETACH PARTITION ${leaf}`);
  await sql.query(
    "restore retained rows",
    `INSERT INTO sagascope.${table} SELECT * FROM set_aside`,
  );
  await sql.query("drop partition", `DROP TABLE ${leaf}`);
  await sql.query("drop copy of retained rows", "DROP TABLE set_aside");
  return { outcome: "dropped", rows: (counted?.rows ?? 0) - kept, kept };
}

/**
 * Queries `pg_class` with the statement's snapshot, because the session's catalog cache may be older than the lock that
 * the session has just acquired.
 */
const PARTITION_EXISTS = `
  SELECT EXISTS (SELECT 1 FROM pg_class WHERE relname = $1 AND relnamespace = 'sagascope'::regnamespace) AS found`;

async function partitionExists(sql: Sql, name: string): Promise<boolean> {
  const [row] = await sql.query<{ found: boolean }>("find partition", PARTITION_EXISTS, [name]);
  return row?.found === true;
}

/** The display name of a feed that blocks retention. */
export function feedText({ project, feed }: LowestFeedCursor): string {
  return `feed ${project}/${feed}`;
}

/**
 * Copy the partition's rows that are still needed to a temporary table.
 *
 * @returns the number of rows still needed, capped at `KEPT_MAX + 1`
 */
async function setAside(sql: Sql, leaf: string, isNeeded: string): Promise<number> {
  await sql.query(
    "copy retained rows",
    `CREATE TEMPORARY TABLE set_aside ON COMMIT DROP AS
     SELECT e.* FROM ${leaf} e WHERE ${isNeeded} LIMIT ${KEPT_MAX + 1}`,
  );
  const [row] = await sql.query<{ rows: number }>(
    "count retained rows",
    "SELECT count(*)::int AS rows FROM set_aside",
  );
  return row?.rows ?? 0;
}
