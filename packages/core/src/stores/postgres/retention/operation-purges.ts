import type { RowPurge } from "./row-purge.ts";

/** True if a bulk job has ended and none of its items is still in flight. */
const jobIsExpired = (job: string) =>
  `${job}.state IN ('done', 'cancelled') AND ${job}.open = 0 AND ${job}.finished_at < $1`;

/** A selection is kept as long as its job, because it records which dead letters the job covered. */
const selectionIsExpired = (selection: string) => `
  ${selection}.created_at < $1
  AND NOT EXISTS (SELECT 1 FROM sagascope.replay_job kept WHERE kept.selection_no = ${selection}.no)`;

/**
 * A job's commands are kept as long as the job, because its page shows why an item failed. They are deleted with its
 * items.
 */
const COMMAND_IS_EXPIRED = "e.finished_at < $1 AND (e.parameters ->> 'jobId') IS NULL";

const ITEM_IS_EXPIRED = `
  EXISTS (SELECT 1 FROM sagascope.replay_job j WHERE j.no = e.job_no AND ${jobIsExpired("j")})`;
const SELECTED_IS_EXPIRED = `
  EXISTS (SELECT 1 FROM sagascope.letter_selection s WHERE s.no = e.selection_no AND ${selectionIsExpired("s")})`;

/** Maximum jobs or selections whose items one statement deletes: enough to fill a batch when each has few items. */
const PARENTS_MAX = 200;

const REMOVE_ITEMS = `
  WITH job AS MATERIALIZED (
    SELECT e.no FROM sagascope.replay_job e
    WHERE ${jobIsExpired("e")} AND EXISTS (SELECT 1 FROM sagascope.replay_item i WHERE i.job_no = e.no)
    ORDER BY e.finished_at LIMIT ${PARENTS_MAX} FOR UPDATE SKIP LOCKED
  ), old AS MATERIALIZED (
    SELECT i.* FROM job j CROSS JOIN LATERAL (
      SELECT job_no, ordinal, command_id FROM sagascope.replay_item
      WHERE job_no = j.no ORDER BY ordinal LIMIT $2) i
    LIMIT $2
  ), commands AS (
    DELETE FROM sagascope.operator_command c USING old o WHERE c.id = o.command_id AND c.finished_at IS NOT NULL
  ), gone AS (
    DELETE FROM sagascope.replay_item i USING old o WHERE i.job_no = o.job_no AND i.ordinal = o.ordinal RETURNING 1
  )
  SELECT count(*)::int AS count, $3::text AS place FROM gone`;

const REMOVE_JOBS = `
  WITH old AS MATERIALIZED (
    SELECT e.no FROM sagascope.replay_job e
    WHERE ${jobIsExpired("e")} AND NOT EXISTS (SELECT 1 FROM sagascope.replay_item i WHERE i.job_no = e.no)
    ORDER BY e.finished_at LIMIT $2 FOR UPDATE SKIP LOCKED
  ), gone AS (
    DELETE FROM sagascope.replay_job j USING old o WHERE j.no = o.no RETURNING 1
  )
  SELECT count(*)::int AS count, $3::text AS place FROM gone`;

/**
 * Deletes a batch of selection items. A partly deleted selection is no longer what the operator saw, so the first batch
 * clears the selection's hash. Every action must present that hash, and is therefore refused.
 */
const REMOVE_SELECTED = `
  WITH selection AS MATERIALIZED (
    SELECT e.no FROM sagascope.letter_selection e
    WHERE ${selectionIsExpired("e")} AND EXISTS (SELECT 1 FROM sagascope.letter_selection_item i WHERE i.selection_no = e.no)
    ORDER BY e.created_at LIMIT ${PARENTS_MAX} FOR UPDATE SKIP LOCKED
  ), broken AS (
    UPDATE sagascope.letter_selection s SET hash = '' FROM selection WHERE s.no = selection.no AND s.hash <> ''
  ), old AS MATERIALIZED (
    SELECT i.* FROM selection s CROSS JOIN LATERAL (
      SELECT selection_no, ordinal FROM sagascope.letter_selection_item
      WHERE selection_no = s.no ORDER BY ordinal LIMIT $2) i
    LIMIT $2
  ), gone AS (
    DELETE FROM sagascope.letter_selection_item i USING old o
    WHERE i.selection_no = o.selection_no AND i.ordinal = o.ordinal RETURNING 1
  )
  SELECT count(*)::int AS count, $3::text AS place FROM gone`;

const REMOVE_SELECTIONS = `
  WITH old AS MATERIALIZED (
    SELECT e.no FROM sagascope.letter_selection e
    WHERE ${selectionIsExpired("e")}
      AND NOT EXISTS (SELECT 1 FROM sagascope.letter_selection_item i WHERE i.selection_no = e.no)
    ORDER BY e.created_at LIMIT $2 FOR UPDATE SKIP LOCKED
  ), gone AS (
    DELETE FROM sagascope.letter_selection s USING old o WHERE s.no = o.no RETURNING 1
  )
  SELECT count(*)::int AS count, $3::text AS place FROM gone`;

const REMOVE_COMMANDS = `
  WITH old AS MATERIALIZED (
    SELECT e.id, e.finished_at FROM sagascope.operator_command e
    WHERE e.finished_at >= $3::timestamptz AND ${COMMAND_IS_EXPIRED} ORDER BY e.finished_at LIMIT $2
  ), gone AS (
    DELETE FROM sagascope.operator_command c USING old o WHERE c.id = o.id RETURNING 1
  )
  SELECT count(*)::int AS count, (SELECT max(finished_at)::text FROM old) AS place FROM gone`;

/**
 * Purges for the records of operator actions. Items are deleted in batches before their job or selection, so that no
 * statement deletes a million rows at once.
 */
export const OPERATION_PURGES: readonly RowPurge[] = [
  operations("replay_item", ITEM_IS_EXPIRED, REMOVE_ITEMS),
  operations("replay_job", jobIsExpired("e"), REMOVE_JOBS),
  operations("letter_selection_item", SELECTED_IS_EXPIRED, REMOVE_SELECTED),
  operations("letter_selection", selectionIsExpired("e"), REMOVE_SELECTIONS),
  operations("operator_command", COMMAND_IS_EXPIRED, REMOVE_COMMANDS),
];

function operations(table: string, isExpired: string, remove: string): RowPurge {
  return { what: "operations", table, isExpired, remove, firstPlace: "-infinity" };
}
