import { descendantsOf, hasKey, parentOfRow, withAncestors } from "../instances/family-sql.ts";
import type { RowPurge } from "./row-purge.ts";

/**
 * Whether an instance has expired. An instance is kept while it may still get work: a delivery, a call's result, or
 * the replay of an open dead letter.
 */
const hasExpired = (row: string, before: string): string => `
  ${row}.finished_at < ${before} AND ${row}.status <> 'active'
  AND NOT EXISTS (SELECT 1 FROM sagascope.delivery d WHERE d.sink = ${row}.machine_id AND d.subject = ${row}.subject)
  AND NOT EXISTS (SELECT 1 FROM sagascope.effect c
                  WHERE c.machine_id = ${row}.machine_id AND c.subject = ${row}.subject AND c.status = 'pending')
  AND NOT EXISTS (SELECT 1 FROM sagascope.dead_letter l
                  WHERE l.resolved_at IS NULL AND l.subject = ${row}.subject AND l.machine_id = ${row}.machine_id)`;
/**
 * A parent and its child sagas expire together. The parent may still undo a child, and a new instance with the parent's
 * subject would take a remaining child for its own.
 */
const isExpiredRoot = (row: string, before: string): string => `
  ${hasExpired(row, before)}
  AND NOT EXISTS (SELECT FROM sagascope.instance p WHERE ${hasKey("p", parentOfRow(row))} OFFSET 0)
  AND NOT EXISTS (SELECT FROM (${descendantsOf(row)}) child WHERE (${hasExpired("child", before)}) IS NOT TRUE)`;
const INSTANCE_IS_EXPIRED = isExpiredRoot("e", "$1");

/** Whether instance `i` would be left by a purge with this cutoff, which may be NULL. */
export const outlivesPurge = (before: string): string => `NOT EXISTS (
  SELECT FROM (${withAncestors("SELECT i.machine_id, i.subject")}) k CROSS JOIN LATERAL (
    SELECT * FROM sagascope.instance r WHERE r.machine_id = k.machine_id AND r.subject = k.subject LIMIT 1) root
  WHERE ${isExpiredRoot("root", before)})`;

/** The next $2 finished instances. A batch also includes any that finished at the same time as the last. */
const BATCH = `batch AS MATERIALIZED (
    SELECT count(*)::int AS examined, max(finished_at) AS place FROM (
      SELECT finished_at FROM sagascope.instance WHERE finished_at > $3::timestamptz AND finished_at < $1
      ORDER BY finished_at LIMIT $2) next
  )`;
const EXPIRED_IN_BATCH = `sagascope.instance e
    WHERE e.finished_at > $3::timestamptz AND e.finished_at <= (SELECT place FROM batch) AND ${INSTANCE_IS_EXPIRED}`;

const COUNT_INSTANCES = `
  WITH ${BATCH}
  SELECT (SELECT coalesce(sum(1 + (SELECT count(*) FROM (${descendantsOf("e")}) child)), 0)::int FROM ${EXPIRED_IN_BATCH}) AS count,
         place::text, examined FROM batch`;

/** Instances can change concurrently, so they are locked and the condition is rechecked on the locked row. */
const REMOVE_INSTANCES = `
  WITH ${BATCH}, old AS MATERIALIZED (
    SELECT e.machine_id, e.subject FROM ${EXPIRED_IN_BATCH}
    FOR UPDATE SKIP LOCKED
  ), family AS MATERIALIZED (
    SELECT machine_id, subject FROM old
    UNION ALL SELECT child.machine_id, child.subject FROM old CROSS JOIN LATERAL (${descendantsOf("old")}) child
  ), calls AS (
    DELETE FROM sagascope.effect c USING family o WHERE c.machine_id = o.machine_id AND c.subject = o.subject
  ), gone AS (
    DELETE FROM sagascope.instance i USING family o WHERE i.machine_id = o.machine_id AND i.subject = o.subject RETURNING 1
  )
  SELECT (SELECT count(*)::int FROM gone) AS count, place::text, examined FROM batch`;

export const INSTANCE_PURGE: RowPurge = {
  what: "instances",
  table: "instance",
  isExpired: INSTANCE_IS_EXPIRED,
  count: COUNT_INSTANCES,
  remove: REMOVE_INSTANCES,
  firstPlace: "-infinity",
};
