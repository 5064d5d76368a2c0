import { descendantsOf, hasKey, parentOfRow, withAncestors } from "../instances/family-sql.ts";
import { isInUndoWindow } from "../instances/undo-window-sql.ts";
import { keepResultsOf } from "./history-results.ts";
import type { RowPurge } from "./row-purge.ts";

/** The work that a finished instance may still get: a delivery, a call's result, or the replay of an open dead letter. */
const openWorkOf = (row: string): Readonly<Record<string, string>> => ({
  "pending deliveries": `SELECT FROM sagascope.delivery d WHERE d.sink = ${row}.machine_id AND d.subject = ${row}.subject`,
  "pending calls": `SELECT FROM sagascope.effect c
    WHERE c.machine_id = ${row}.machine_id AND c.subject = ${row}.subject AND c.status = 'pending'`,
  "open dead letters": `SELECT FROM sagascope.dead_letter l
    WHERE l.resolved_at IS NULL AND l.subject = ${row}.subject AND l.machine_id = ${row}.machine_id`,
});

const hasExpired = (row: string, before: string): string =>
  [
    `${row}.finished_at < ${before} AND ${row}.status <> 'active'`,
    ...Object.values(openWorkOf(row)).map((work) => `NOT EXISTS (${work})`),
  ].join(" AND ");

const isRoot = (row: string): string =>
  `NOT EXISTS (SELECT FROM sagascope.instance p WHERE ${hasKey("p", parentOfRow(row))} OFFSET 0)`;

/**
 * A parent and its child sagas expire together. The parent may still undo a child, and a new instance with the parent's
 * subject would take a remaining child for its own.
 */
const isExpiredRoot = (row: string, before: string): string => `
  ${hasExpired(row, before)} AND NOT ${isInUndoWindow(row)} AND ${isRoot(row)}
  AND NOT EXISTS (SELECT FROM (${descendantsOf(row)}) child WHERE (${hasExpired("child", before)}) IS NOT TRUE)`;
const INSTANCE_IS_EXPIRED = isExpiredRoot("e", "$1");

const instanceAt = (key: string): string =>
  `SELECT * FROM sagascope.instance r WHERE r.machine_id = ${key}.machine_id AND r.subject = ${key}.subject LIMIT 1`;

/** Instance `i` and its ancestors, as `root`. */
const POSSIBLE_ROOTS = `(${withAncestors("SELECT i.machine_id, i.subject")}) k CROSS JOIN LATERAL (${instanceAt("k")}) root`;

/** Whether instance `i` would be left by a purge with this cutoff, which may be NULL. */
export const outlivesPurge = (before: string): string =>
  `NOT EXISTS (SELECT FROM ${POSSIBLE_ROOTS} WHERE ${isExpiredRoot("root", before)})`;

/** The next $2 finished instances. A batch also includes any that finished at the same time as the last. */
const BATCH = `batch AS MATERIALIZED (
    SELECT count(*)::int AS examined, max(finished_at) AS place FROM (
      SELECT finished_at FROM sagascope.instance WHERE finished_at > $3::timestamptz AND finished_at < $1
      ORDER BY finished_at LIMIT $2) next
  )`;
const isInBatch = (row: string): string =>
  `${row}.finished_at > $3::timestamptz AND ${row}.finished_at <= (SELECT place FROM batch)`;
const EXPIRED_IN_BATCH = `SELECT e.machine_id, e.subject FROM sagascope.instance e WHERE ${isInBatch("e")} AND ${INSTANCE_IS_EXPIRED}`;

const KEPT_REASON = `CASE
  ${Object.entries(openWorkOf("i"))
    .map(([reason, work]) => `WHEN EXISTS (${work} OFFSET 0) THEN '${reason}'`)
    .join(" ")}
  WHEN EXISTS (SELECT FROM (${instanceAt("i")}) own WHERE ${isInUndoWindow("own")} OFFSET 0) THEN 'a possible undo'
  ELSE 'parent or child sagas' END`;

/**
 * The instances of the batch that outlive the purge, by reason, given its expired roots as `old`. A child that a later
 * batch deletes with its root is not among them. A family is judged once per reason, not once per member.
 */
const KEPT_FOR = `(
  WITH others AS MATERIALIZED (
    SELECT top.machine_id, top.subject, ${KEPT_REASON} AS reason, count(*) AS members
    FROM (SELECT machine_id, subject FROM sagascope.instance e WHERE ${isInBatch("e")} EXCEPT SELECT * FROM old) i
    CROSS JOIN LATERAL (SELECT root.machine_id, root.subject FROM ${POSSIBLE_ROOTS} WHERE ${isRoot("root")} LIMIT 1) top
    GROUP BY 1, 2, 3)
  SELECT coalesce(json_object_agg(reason, members ORDER BY reason), '{}') FROM (
    SELECT reason, sum(members) AS members FROM others
    WHERE NOT EXISTS (SELECT FROM (${instanceAt("others")}) root WHERE ${isExpiredRoot("root", "$1")} OFFSET 0)
    GROUP BY 1) kept)`;

const COUNT_INSTANCES = `
  WITH ${BATCH}, old AS MATERIALIZED (${EXPIRED_IN_BATCH})
  SELECT (SELECT coalesce(sum(1 + (SELECT count(*) FROM (${descendantsOf("old")}) child)), 0)::int FROM old) AS count,
         place::text, examined, ${KEPT_FOR} AS "keptFor" FROM batch`;

/** Instances can change concurrently, so they are locked and the condition is rechecked on the locked row. */
const REMOVE_INSTANCES = `
  WITH ${BATCH}, old AS MATERIALIZED (${EXPIRED_IN_BATCH} FOR UPDATE SKIP LOCKED), family AS MATERIALIZED (
    SELECT machine_id, subject FROM old
    UNION ALL SELECT child.machine_id, child.subject FROM old CROSS JOIN LATERAL (${descendantsOf("old")}) child
  ), calls AS (
    DELETE FROM sagascope.effect c USING family o WHERE c.machine_id = o.machine_id AND c.subject = o.subject
    RETURNING c.id, c.machine_id, c.subject, c.ref, c.is_result, CASE WHEN c.is_result THEN c.output END AS output
  ), results AS (${keepResultsOf("calls")}
  ), gone AS (
    DELETE FROM sagascope.instance i USING family o WHERE i.machine_id = o.machine_id AND i.subject = o.subject RETURNING 1
  )
  SELECT (SELECT count(*)::int FROM gone) AS count, place::text, examined, ${KEPT_FOR} AS "keptFor" FROM batch`;

export const INSTANCE_PURGE: RowPurge = {
  what: "instances",
  table: "instance",
  isExpired: INSTANCE_IS_EXPIRED,
  count: COUNT_INSTANCES,
  remove: REMOVE_INSTANCES,
  firstPlace: "-infinity",
};
