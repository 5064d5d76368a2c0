import { FAILURE_SCOPE, hasCause } from "../dead-letters/cause-sql.ts";
import type { Sql } from "../sql.ts";
import type { LetterAction } from "./describe-selection.ts";
import type { ReplayJobView } from "./list-jobs.ts";

/** An instance that has failed again in the job is no arrival. */
const IS_NEW = `NOT EXISTS (
  SELECT FROM sagascope.replay_item i WHERE i.job_no = (SELECT no FROM sagascope.replay_job WHERE id = $1) AND i.subject = found.subject)`;

const COUNT_LETTERS = `
  SELECT count(*)::int FROM sagascope.dead_letter found
  WHERE ${hasCause("$2")} AND captured_at > $3 AND consumer = coalesce($4, consumer) AND reason = coalesce($5, reason)
    AND resolved_at IS NULL AND ${IS_NEW}`;

const COUNT_FAILURES = `
  SELECT count(*)::int FROM sagascope.saga_failure found
  WHERE ${hasCause("$2", FAILURE_SCOPE)} AND failed_at > $3 AND machine_id = $4 AND ${IS_NEW}`;

/** How many open dead letters or failed sagas of a job's cause are newer than its selection. Null if it has no one cause. */
export async function countArrivedSince(sql: Sql, job: ReplayJobView): Promise<number | null> {
  const { id, filter, cutOffAt, machineId } = job;
  const { work } = (job.action ?? {}) as LetterAction;
  const cause = filter.failure ?? filter.cause ?? work?.cause?.fingerprint;
  if (cause === undefined) return null;
  const values = [id, cause, cutOffAt, machineId ?? work?.consumer ?? null];
  const [row] = await (filter.failure === undefined
    ? sql.query<{ count: number }>("count new dead letters", COUNT_LETTERS, [
        ...values,
        work?.reason ?? null,
      ])
    : sql.query<{ count: number }>("count new failures", COUNT_FAILURES, values));
  return row?.count ?? 0;
}
