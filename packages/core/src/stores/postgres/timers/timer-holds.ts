/** The prefix of the settings that each store a `HoldState`. */
export const HOLD_KEY_PREFIX = "timer-hold.";

const excusedAt = (field: string): string =>
  `to_timestamp((s.value #>> '{excused,${field}}')::float8 / 1000)`;

/**
 * A JSON object with a time for each machine that was held recently, or NULL. It is evaluated once per statement. Older holds are
 * left out, so that the row of a removed intake does not widen another's.
 */
const byMachine = (time: string): string => `(
  SELECT jsonb_object_agg(machine, at) FROM (
    SELECT machine, ${time} AS at FROM sagascope.setting s, json_array_elements_text(s.value -> 'machines') machine
    WHERE starts_with(s.key, '${HOLD_KEY_PREFIX}') AND ${excusedAt("untilMs")} > statement_timestamp() - interval '1 hour'
    GROUP BY machine) held)`;

/**
 * The time from which a machine's work counts as waiting: `dueAt`, or the end of an intake's hold on its timers. It is never before
 * `dueAt`, so a condition on that column can stay in front of it, for the index.
 */
export const dueAfterHoldSql = (machine: string, dueAt: string): string => `
  CASE WHEN ${dueAt} > (${byMachine(`min(${excusedAt("fromMs")})`)} ->> ${machine})::timestamptz
    THEN greatest(${dueAt}, (${byMachine(`max(${excusedAt("untilMs")})`)} ->> ${machine})::timestamptz) ELSE ${dueAt} END`;
