import {
  type RestartedRun,
  restartOutcomeOf,
} from "../../../operations/failures/restart-outcome.ts";
import type { Sql } from "../sql.ts";

/**
 * A restarted saga without an outcome after this many seconds is probably waiting, so its job need not be polled often.
 */
export const RECENT_SECONDS = 5;

/**
 * Reads each restarted saga's outcome from the history, which shows a failure even if the saga has been restarted again
 * since.
 */
const LIST_RUNS = `
  SELECT i.ordinal, n.snapshot, c.result ->> 'failedStep' AS "failedStep",
         c.finished_at > clock_timestamp() - interval '${RECENT_SECONDS} seconds' AS "isRecent",
         coalesce((
           SELECT h.phase FROM sagascope.history h
           WHERE h.machine_id = n.machine_id AND h.subject = n.subject AND h.revision > i.revision AND h.phase <> 'running'
           ORDER BY h.revision LIMIT 1), n.phase) AS phase
  FROM sagascope.replay_item i JOIN sagascope.operator_command c ON c.id = i.command_id
  LEFT JOIN sagascope.instance n ON n.machine_id = c.target ->> 'machineId' AND n.subject = i.subject AND n.revision > i.revision
  WHERE i.job_no = $1 AND i.state = 'open' AND i.ordinal = ANY ($2::int[])`;

/** What became of an instance after a job's command. */
export interface Judged {
  readonly ordinal: number;
  /** Undefined while it is not known yet. */
  readonly outcome: string | undefined;
  readonly isRecent: boolean;
}

type RunRow = RestartedRun & Omit<Judged, "outcome">;

/** The outcomes of restarted sagas. */
export async function judgeRestarts(
  sql: Sql,
  jobNo: number,
  ordinals: readonly number[],
): Promise<readonly Judged[]> {
  const runs = await sql.query<RunRow>("list restarted sagas", LIST_RUNS, [jobNo, ordinals]);
  return runs.map((run) => ({ ...run, outcome: restartOutcomeOf(run) }));
}
