// What the writer and the reader of `sagascope.outcome_tally` share.

/** The columns of `outcomeSql` by which tallies are grouped. */
export const TALLY_KEY = "outcome, failed_step, reason_key, reached, has_history";

/** The columns of a row `i` of `sagascope.instance` that `outcomeSql` and the statuses read. */
export const INSTANCE_FACTS = `i.machine_id, i.subject, i.project, i.chart_id, i.revision, i.status, i.phase, i.states,
  i.accepted_at, i.started_at, i.updated_at, i.finished_at, i.resumed_at`;

export const START_HOUR = "date_trunc('hour', i.started_at, 'UTC')";

/** The tallies count the instances that finished before this time. None is valid if the database's clock has gone back past it. */
export const TALLIED_BEFORE = `(
  SELECT CASE WHEN tallied_before <= clock_timestamp() THEN tallied_before ELSE '-infinity' END FROM sagascope.outcome_progress)`;

const PHASES = "'running', 'compensating', 'completed', 'compensated', 'failed', 'cancelled'";

/**
 * A query for the instances of one chart that started in a time range. It names every phase, so that it reads ranges of
 * `instance_list_idx`.
 *
 * @param statuses - a SQL list
 */
export const startedBetween = (
  chart: string,
  statuses: string,
  from: string,
  before: string,
): string => `
  SELECT ${INSTANCE_FACTS} FROM sagascope.instance i
  WHERE i.chart_id = ${chart} AND i.status IN (${statuses}) AND i.phase IN (${PHASES})
    AND i.started_at >= ${from} AND i.started_at < ${before} OFFSET 0`;

export const FINISHED = "'done', 'cancelled'";

/** A query for the instances that the tallies of the `chart_id` and `hour` in each row of `hours` should count. */
export const talliedIn = (hours: string, talliedBefore: string): string => `
  SELECT i.* FROM ${hours} b
  CROSS JOIN LATERAL (${startedBetween("b.chart_id", FINISHED, "b.hour", "b.hour + interval '1 hour'")}) i
  WHERE i.finished_at < ${talliedBefore}`;
