import { UNFINISHED_STATE } from "../../../sagas/saga-state.ts";
import type { Sql } from "../sql.ts";
import { RETRY_NAME, RETRYING_WORK } from "./retry-sql.ts";

/** Failures that began before this time, and still continue, raise an alert. */
export const LASTING_SINCE = "statement_timestamp() - interval '5 minutes'";
const ATTEMPTS_MIN = 3;
/** The most retrying calls that are read of each machine. */
const CALLS_MAX = 2_000;
/** How many calls of any machine are searched for a success: the newest ones, and those after the oldest that is retrying. */
const SEARCHED_MAX = 5_000;

const CALL = "SELECT machine_id, ref, src, status, finished_at FROM sagascope.effect";

/** A saga's step has a call for each attempt. An operator's repair starts the time again. A call that has been parked counts only after it has failed again. */
const LIST = `
  SELECT machine_id AS "machineId", name FROM (
    SELECT m.machine_id, ${RETRY_NAME} AS name, min(attempts.first_id) AS first_id
    FROM sagascope.machine m
    CROSS JOIN LATERAL (SELECT subject, revision, ref, src FROM (${RETRYING_WORK}) r WHERE r.machine_id = m.machine_id AND NOT r.is_parked LIMIT ${CALLS_MAX}) r
    CROSS JOIN LATERAL (SELECT states, resumed_at FROM sagascope.instance WHERE machine_id = m.machine_id AND subject = r.subject LIMIT 1) i
    CROSS JOIN LATERAL (
      SELECT min(id) AS first_id, min(created_at) AS first_at, sum(greatest(attempts, 1)) AS count,
             bool_or(e.was_parked AND e.status = 'pending' AND e.due_at <= statement_timestamp()) AS is_released
      FROM sagascope.effect e
      WHERE e.machine_id = m.machine_id AND e.subject = r.subject AND e.ref = r.ref AND e.status <> 'done'
        AND (e.revision = r.revision OR i.states[1] ~ '${UNFINISHED_STATE}')) attempts
    WHERE attempts.is_released IS NOT TRUE AND attempts.count >= ${ATTEMPTS_MIN} AND greatest(attempts.first_at, i.resumed_at) < ${LASTING_SINCE}
    GROUP BY 1, 2) lasting
  WHERE NOT EXISTS (
    SELECT FROM (
      (${CALL} ORDER BY id DESC LIMIT ${SEARCHED_MAX}) UNION ALL (${CALL} WHERE id > lasting.first_id ORDER BY id LIMIT ${SEARCHED_MAX})) e
    WHERE e.machine_id = lasting.machine_id AND lasting.name IN (split_part(e.ref, '[', 1), e.src)
      AND e.status = 'done' AND e.finished_at > ${LASTING_SINCE} OFFSET 0)`;

/** A saga's call, such as `charge` or `compensate_charge`, or another machine's service. */
export interface RetriedStep {
  readonly machineId: string;
  readonly name: string;
}

/** The steps at which a call has been retried for five minutes, during which no other has succeeded. */
export function listLastingRetries(sql: Sql): Promise<readonly RetriedStep[]> {
  return sql.query<RetriedStep>("list lasting retries", LIST);
}
