import {
  type RestartedRun,
  restartOutcomeOf,
} from "../../../operations/failures/restart-outcome.ts";
import type { Sql } from "../sql.ts";

/**
 * A restarted saga without an outcome after this many seconds is probably waiting, so its job need not be polled often.
 */
const RECENT_SECONDS = 5;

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

interface RunRow extends RestartedRun {
  readonly ordinal: number;
  readonly isRecent: boolean;
}

/**
 * Of the items whose restart command has ended, keep those whose saga has an outcome. A saga that was restarted but is
 * still running stays in flight, like a replayed service call, so the canary, the failure limit and the concurrency
 * limit all wait for it.
 *
 * @returns the items, and whether all the sagas have had no outcome for `RECENT_SECONDS`
 */
export async function judgeRestarts<
  Item extends { readonly ordinal: number; readonly outcome: string },
>(
  sql: Sql,
  jobNo: number,
  items: readonly Item[],
): Promise<{ readonly ended: readonly Item[]; readonly isWaiting: boolean }> {
  const restarted = items.filter(({ outcome }) => outcome === "processed");
  if (restarted.length === 0) return { ended: items, isWaiting: false };
  const runs = await sql.query<RunRow>("list restarted sagas", LIST_RUNS, [
    jobNo,
    restarted.map(({ ordinal }) => ordinal),
  ]);
  const outcomes = new Map(runs.map((run) => [run.ordinal, restartOutcomeOf(run)]));
  const ended = items.flatMap((item): readonly Item[] => {
    if (item.outcome !== "processed") return [item];
    const outcome = outcomes.get(item.ordinal);
    return outcome === undefined ? [] : [{ ...item, outcome }];
  });
  return { ended, isWaiting: ended.length === 0 && !runs.some(({ isRecent }) => isRecent) };
}
