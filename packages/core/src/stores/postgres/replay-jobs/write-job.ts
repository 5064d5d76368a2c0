import { burstMsOf } from "../../../operations/jobs/decide-job.ts";
import type { JobDecision, ReplayJobRecord } from "../../../ports/replay-jobs.ts";
import type { Sql } from "../sql.ts";
import { toStoredOutcomes } from "./stored-outcomes.ts";

const WRITE_JOB = `
  UPDATE sagascope.replay_job
  SET looked_at = clock_timestamp(), state = $2, why = $3, canary_passed = $4, open = $5, succeeded = $6, failed = $7,
      held = $8, skipped = $9, handed_out = $10, outcomes = $11::json, sent = $14, failed_again = $15, base_failed = $16,
      base_ended = $18,
      last_sent_at = CASE WHEN $14 > sent THEN clock_timestamp() ELSE last_sent_at END,
      sent_sources = CASE WHEN $14 > sent THEN ARRAY(SELECT DISTINCT unnest(sent_sources || $17::text[])) ELSE sent_sources END,
      rate_at = CASE WHEN rate IS NULL THEN rate_at ELSE
        greatest(rate_at, clock_timestamp() - $12::double precision * interval '1 millisecond')
          + $13::int / rate * interval '1 second' END,
      finished_at = CASE WHEN $2 = 'done' AND state <> 'done' THEN clock_timestamp() ELSE finished_at END
  WHERE no = $1`;

/** Save a job's progress, and charge the dispatched items against its rate limit. */
export async function writeJob(
  sql: Sql,
  jobNo: number,
  job: ReplayJobRecord,
  decision: JobDecision,
  { handedOut, sources }: { readonly handedOut: number; readonly sources: readonly string[] },
): Promise<void> {
  const { counts, ratePerSecond } = job;
  const { sent = 0, failedAgain = 0 } = job.sends ?? {};
  await sql.query("write replay job", WRITE_JOB, [
    jobNo,
    decision.state,
    decision.state === "done" ? null : (decision.why ?? job.why ?? null),
    decision.canaryPassed,
    counts.open,
    counts.succeeded,
    counts.failed,
    counts.held,
    counts.skipped,
    job.handedOut,
    JSON.stringify(toStoredOutcomes(job.outcomes, job.sends?.withoutConsumer)),
    ratePerSecond === undefined ? 0 : burstMsOf(ratePerSecond),
    handedOut,
    sent,
    failedAgain,
    counts.failed + failedAgain - job.lately.failed,
    sources,
    counts.succeeded + counts.failed - job.lately.ended,
  ]);
}
