import { LARGE_QUEUE } from "../../../ports/call-limits.ts";
import type { DueCalls } from "../../../ports/due-calls.ts";
import { NOW } from "../now.ts";
import type { Sql } from "../sql.ts";

// `IS_UNLIMITED` and `KIND` repeat the definition of `effect_turn_idx`. The condition is written so that the planner uses
// no other index for it, and this index for no other statement, whatever the statistics.
const IS_UNLIMITED = `CASE WHEN status = 'pending' THEN queue END IN ('', '${LARGE_QUEUE}')`;
const KIND = `(queue || CASE WHEN leased_by IS NULL AND accepted_at IS NULL
  AND (attempts > 0 OR coalesce(brief_call, call::text) LIKE '%"earlierAttempts":%') THEN '/' || src ELSE '' END)`;

/** The value of `KIND` for these calls. */
export function kindKeyOf({ isLarge, retryOf }: DueCalls): string {
  return `${isLarge ? LARGE_QUEUE : ""}${retryOf === undefined ? "" : `/${retryOf}`}`;
}

/**
 * Selects the claimable calls of the machine `k.machine_id` and the kind `k.kind`, earliest first. $3 is the project and $4
 * its shards. The `DueFloor` does not cover large calls.
 */
export const callsOfKindSql = (floor: string): string => `
  SELECT id, queue, due_at FROM sagascope.effect
  WHERE ${IS_UNLIMITED} AND project = $3 AND machine_id = k.machine_id AND ${KIND} = k.kind
    AND due_at >= CASE WHEN starts_with(k.kind, '${LARGE_QUEUE}') THEN '-infinity' ELSE ${floor}::timestamptz END
    AND due_at <= ${NOW} AND (leased_until IS NULL OR leased_until <= clock_timestamp()) AND shard = ANY ($4::smallint[])
  ORDER BY due_at`;

const nextKind = (condition: string): string => `
  SELECT machine_id, ${KIND} AS kind, queue, src FROM sagascope.effect
  WHERE ${IS_UNLIMITED} AND project = $3 AND ${condition} ORDER BY machine_id, ${KIND} LIMIT 1`;

const anyDue = (condition: string): string => `(
  SELECT true FROM sagascope.effect WHERE project = $3 AND status = 'pending' AND ${condition} AND due_at <= ${NOW}
    AND (leased_until IS NULL OR leased_until <= clock_timestamp()) ORDER BY due_at LIMIT 1)`;

/**
 * A skip scan, so that no kind's backlog is read beyond $1 calls. It cannot start at the floor $2, and therefore runs only
 * if a call is due.
 */
const LIST_DUE = `
  WITH RECURSIVE kinds AS (
    (${nextKind(`(${anyDue("queue = '' AND due_at >= $2::timestamptz")} OR ${anyDue(`queue = '${LARGE_QUEUE}'`)})`)})
    UNION ALL
    SELECT next.* FROM kinds k CROSS JOIN LATERAL (${nextKind(`(machine_id, ${KIND}) > (k.machine_id, k.kind)`)}) next
  )
  SELECT k.machine_id AS "machineId", CASE WHEN k.kind <> k.queue THEN k.src END AS "retryOf", k.queue <> '' AS "isLarge", own.count
  FROM kinds k CROSS JOIN LATERAL (
    SELECT count(*)::int, min(due_at) AS since FROM (${callsOfKindSql("$2")} LIMIT $1) due) own
  WHERE own.count > 0 ORDER BY own.since`;

/** `EffectStore.listDueCalls`, from the `DueFloor` on. */
export async function listDueCalls(
  sql: Sql,
  request: { project: string; shards: readonly number[]; countMax: number; floor: string },
): Promise<readonly DueCalls[]> {
  const { project, shards, countMax, floor } = request;
  const rows = await sql.query<Omit<DueCalls, "retryOf"> & { retryOf: string | null }>(
    "list due service calls",
    LIST_DUE,
    [countMax, floor, project, shards],
  );
  return rows.map((row) => ({ ...row, retryOf: row.retryOf ?? undefined }));
}
