import {
  type RestartedRun,
  restartOutcomeOf,
} from "../../../operations/failures/restart-outcome.ts";
import { isOwnStep } from "../instances/life-sql.ts";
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
  SELECT c.id, sagascope.whole(n.snapshot, true) AS snapshot, c.result ->> 'failedStep' AS "failedStep",
         c.finished_at > clock_timestamp() - interval '${RECENT_SECONDS} seconds' AS "isRecent",
         coalesce((
           SELECT h.phase FROM sagascope.history h
           WHERE ${isOwnStep("h", "n")} AND h.revision > i.revision AND h.phase <> 'running'
           ORDER BY h.revision LIMIT 1), n.phase) AS phase
  FROM sagascope.operator_command c CROSS JOIN LATERAL (
    SELECT c.target ->> 'subject' AS subject, (c.result #>> '{before,revision}')::int AS revision) i
  LEFT JOIN sagascope.instance n ON n.machine_id = c.target ->> 'machineId' AND n.subject = i.subject AND n.revision > i.revision
  WHERE c.id = ANY ($1::text[])`;

/** What became of an instance after a command. */
export interface Judged {
  /** The command's id. */
  readonly id: string;
  /** Undefined while it is not known yet. */
  readonly outcome: string | undefined;
  readonly isRecent: boolean;
}

type RunRow = RestartedRun & Omit<Judged, "outcome">;

/** The outcomes of restarted sagas. */
export async function judgeRestarts(
  sql: Sql,
  commandIds: readonly string[],
): Promise<readonly Judged[]> {
  const runs = await sql.query<RunRow>("list restarted sagas", LIST_RUNS, [commandIds]);
  return runs.map((run) => ({ ...run, outcome: restartOutcomeOf(run) }));
}
