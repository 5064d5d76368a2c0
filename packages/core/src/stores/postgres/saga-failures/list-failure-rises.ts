import {
  minutesSinceRise,
  RISE_FAILURES_MIN,
  RISE_MINUTES,
} from "../../../operations/failures/failure-rise.ts";
import type { Sql } from "../sql.ts";

/** A group of failed sagas whose share of its machine's sagas rose within the last hour. */
export interface FailureRise {
  readonly fingerprint: string;
  readonly machineId: string;
  /** How many of the group's sagas failed within the last hour. */
  readonly count: number;
  readonly minutesAgo: number;
}

const SINCE = `(date_trunc('minute', statement_timestamp(), 'UTC') - interval '${RISE_MINUTES - 1} minutes')`;
const BEFORE = `(${SINCE} - interval '1 day')`;
/** SQL for the minute of the last hour in which `time` falls. The whole preceding day counts as minute -1. */
const minuteOf = (time: string): string =>
  `greatest(-1, floor(extract(epoch FROM ${time} - ${SINCE}) / 60))::int`;

/** Counts failed and finished sagas per minute in one statement, so that both counts cover the same minutes. */
const LIST_COUNTS = `
  WITH candidates AS MATERIALIZED (
    SELECT fingerprint, machine_id FROM sagascope.saga_failure
    WHERE failed_at >= ${SINCE} AND fingerprint IS NOT NULL GROUP BY 1, 2 HAVING count(*) >= ${RISE_FAILURES_MIN}
  ), ended AS MATERIALIZED (
    SELECT machine_id, ${minuteOf("at")} AS minute, sum(completed + compensated + failed) AS count FROM (
      SELECT machine_id, at, completed, compensated, failed FROM sagascope.work_count WHERE grain = 'minute' AND at >= ${BEFORE}
      UNION ALL
      SELECT machine_id, at, completed, compensated, failed FROM sagascope.work_entry) AS counted
    WHERE machine_id IN (SELECT machine_id FROM candidates) GROUP BY 1, 2
  )
  SELECT c.fingerprint, c.machine_id AS "machineId",
         (SELECT json_object_agg(minute, count) FROM (
            SELECT ${minuteOf("failed_at")} AS minute, count(*) FROM sagascope.saga_failure
            WHERE fingerprint = c.fingerprint AND failed_at >= ${BEFORE} GROUP BY 1) AS f) AS failed,
         (SELECT json_object_agg(minute, count) FROM ended WHERE machine_id = c.machine_id) AS ended
  FROM candidates c`;

type ByMinute = Readonly<Record<number, number>> | null;

interface Row extends Pick<FailureRise, "fingerprint" | "machineId"> {
  readonly failed: ByMinute;
  readonly ended: ByMinute;
}

/**
 * List the groups whose failure rate has risen, as defined by `minutesSinceRise`. Restarted sagas no longer count, so
 * restarting a group ends its rise.
 */
export async function listFailureRises(sql: Sql): Promise<readonly FailureRise[]> {
  const rows = await sql.query<Row>("list failure counts", LIST_COUNTS);
  const spread = (counts: ByMinute) =>
    Array.from({ length: RISE_MINUTES }, (_, minute) => counts?.[minute] ?? 0);
  return rows.flatMap(({ fingerprint, machineId, ...row }) => {
    const failed = spread(row.failed);
    const minutesAgo = minutesSinceRise({
      failed,
      ended: spread(row.ended),
      failedBefore: row.failed?.[-1] ?? 0,
      endedBefore: row.ended?.[-1] ?? 0,
    });
    const count = failed.reduce((total, one) => total + one, 0);
    return minutesAgo === undefined ? [] : [{ fingerprint, machineId, count, minutesAgo }];
  });
}
