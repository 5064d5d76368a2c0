import type { LowestFeedCursor } from "../feeds/lowest-feed-cursor.ts";
import type { Sql } from "../sql.ts";
import { isPublished } from "./is-published.ts";
import type { OldPartition } from "./list-old-partitions.ts";
import { lockFeeds } from "./lock-feeds.ts";
import { judgedRows, type KeptFor, PARTITIONED, type Partitioned, totalOf } from "./needed.ts";
import { forgetSweeps } from "./sweep-progress.ts";

/** Partition names come from the server's catalog. Only names that match this are interpolated into SQL. */
const NAME = /^[a-z0-9_]+$/;

/** The result of trying to drop an expired partition. */
export type DroppedPartition =
  | { readonly outcome: "dropped"; readonly rows: number; readonly keptFor: KeptFor }
  /** Rows are still needed that cannot be moved, because they are too many or are published. */
  | { readonly outcome: "in use" }
  | { readonly outcome: "held"; readonly heldBy: string }
  /** Another process has already dropped the partition. */
  | { readonly outcome: "gone" };

/**
 * Drop a partition, moving the rows that are still needed to the default partition.
 *
 * The partition is locked first, which waits for its writers, and only then are the needed rows selected. No feed
 * cursor can move back until the drop commits. The parent table is locked last, only while those few rows are moved;
 * readers and publishers wait for that lock.
 *
 * @param partition - one for which {@link holderOf} has accepted the name
 */
export async function dropPartition(
  sql: Sql,
  what: Partitioned,
  partition: Pick<OldPartition, "name" | "endsAt">,
  keptMax: number,
): Promise<DroppedPartition> {
  const { table } = PARTITIONED[what];
  const { name } = partition;
  const leaf = `sagascope.${name}`;
  if (!(await tableExists(sql, name))) return { outcome: "gone" };
  await sql.query("lock partition", `LOCK TABLE ONLY ${leaf} IN SHARE MODE`);
  const heldBy = holderOf(what, partition, what === "events" ? await lockFeeds(sql) : undefined);
  if (heldBy !== undefined) return { outcome: "held", heldBy };
  const movedMax = (await isPublished(sql, what, name)) ? 0 : keptMax;
  const { keptFor, rowIds } = await findRetained(sql, what, name, movedMax + 1);
  const kept = totalOf(keptFor);
  if (kept > movedMax) return { outcome: "in use" };
  const [counted] = await sql.query<{ rows: number }>(
    "count rows",
    `SELECT count(*)::int AS rows FROM ${leaf}`,
  );
  await sql.query("detach partition", `ALTER TABLE sagascope.${table} DETACH PARTITION ${leaf}`);
  await sql.query(
    "restore retained rows",
    `INSERT INTO sagascope.${table} SELECT * FROM ${leaf} WHERE ctid = ANY ($1::tid[])`,
    [rowIds],
  );
  await sql.query("drop partition", `DROP TABLE ${leaf}`);
  await forgetSweeps(sql, name);
  return { outcome: "dropped", rows: (counted?.rows ?? 0) - kept, keptFor };
}

/**
 * Queries `pg_class` with the statement's snapshot, because the session's catalog cache may be older than the lock that
 * the session has just acquired.
 */
const TABLE_EXISTS = `
  SELECT EXISTS (SELECT 1 FROM pg_class WHERE relname = $1 AND relnamespace = 'sagascope'::regnamespace) AS found`;

export async function tableExists(sql: Sql, name: string): Promise<boolean> {
  const [row] = await sql.query<{ found: boolean }>("find partition", TABLE_EXISTS, [name]);
  return row?.found === true;
}

/** What prevents any deletion from an expired partition. */
export function holderOf(
  what: Partitioned,
  { name, endsAt }: Pick<OldPartition, "name" | "endsAt">,
  lowest: LowestFeedCursor | undefined,
): string | undefined {
  if (!NAME.test(name)) return `its name '${name}'`;
  const isFed = what === "events" && lowest !== undefined && lowest.heldSince < endsAt;
  return isFed ? `feed ${lowest.project}/${lowest.feed}` : undefined;
}

/**
 * Find up to `limit` of the partition's rows that are still needed. Their ids stay valid while the partition is locked,
 * so the rows need no copy in a temporary table, which the role may not be allowed to create.
 */
async function findRetained(
  sql: Sql,
  what: Partitioned,
  name: string,
  limit: number,
): Promise<{ readonly keptFor: KeptFor; readonly rowIds: readonly string[] }> {
  const groups = await sql.query<{ reason: string; ids: string[] }>(
    "find retained rows",
    `SELECT kept_for AS reason, array_agg(row_id::text) AS ids
     FROM (SELECT * FROM (${judgedRows(what, name, "e.ctid AS row_id")}) judged WHERE kept_for IS NOT NULL LIMIT ${limit}) kept
     GROUP BY 1 ORDER BY 1`,
  );
  return {
    keptFor: Object.fromEntries(groups.map(({ reason, ids }) => [reason, ids.length])),
    rowIds: groups.flatMap(({ ids }) => ids),
  };
}
