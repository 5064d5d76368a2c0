import { jobAudit } from "../../../operations/jobs/job-request.ts";
import { PAUSED_REVIEW_MS } from "../../../operations/jobs/review-items.ts";
import type {
  JobAdvance,
  JobDecision,
  ReplayJobRecord,
  SentMessage,
} from "../../../ports/replay-jobs.ts";
import { appendAudit } from "../audit/append-audit.ts";
import type { Sql, SqlPool } from "../sql.ts";
import { COMMANDS_CHANNEL } from "../workers/channels.ts";
import { countFailedAgain, UNCOUNTED } from "./count-failed-again.ts";
import { type Claimant, dispatchJobItems } from "./dispatch-items.ts";
import { endItems } from "./end-items.ts";
import { JOB_COLUMNS, type JobRow, toJobRecord } from "./job-columns.ts";
import { reviewPaused } from "./review-items.ts";
import { writeJob } from "./write-job.ts";

/**
 * Matches jobs that need attention: those with work in progress, and any job, even a finished one, with sent messages
 * that have failed again. A paused job is reviewed at intervals.
 */
const IS_DUE = `j.project = $1 AND j.id <> ALL ($2::text[]) AND (j.state = 'running' OR j.open > 0
  OR (j.state = 'paused' AND NOT j.dry_run
      AND coalesce(j.looked_at, j.created_at) < clock_timestamp() - interval '${PAUSED_REVIEW_MS} milliseconds')
  OR j.id = ANY (ARRAY(SELECT DISTINCT sent_job_id FROM sagascope.dead_letter WHERE ${UNCOUNTED})))`;

/** A cheap check before `TAKE_JOB`. Usually no job is due, and then no transaction is started. */
const HAS_JOBS = `
  SELECT 1 FROM sagascope.replay_job j
  WHERE ${IS_DUE} LIMIT 1`;

/** The row lock gives one worker the job until the transaction ends; others skip it. */
const TAKE_JOB = `
  SELECT ${JOB_COLUMNS}
  FROM sagascope.replay_job j JOIN sagascope.letter_selection s ON s.no = j.selection_no
  WHERE ${IS_DUE}
  ORDER BY j.looked_at NULLS FIRST LIMIT 1 FOR UPDATE OF j SKIP LOCKED`;

/** Notifies the console, and the workers of project `$1` unless it is null. */
const NOTIFY = `
  SELECT pg_notify('sagascope_change', '{"d":1}'),
         CASE WHEN $1::text IS NOT NULL THEN pg_notify('${COMMANDS_CHANNEL}', $1) END`;

const LIST_SENT = `
  SELECT DISTINCT l.consumer AS source, (c.result -> 'delivery' -> 'position')::jsonb AS position
  FROM sagascope.replay_item i
    JOIN sagascope.operator_command c ON c.id = i.command_id JOIN sagascope.dead_letter l ON l.id = i.letter_id
  WHERE i.job_no = $1 AND i.sent_at IS NOT NULL AND i.failed_again_at IS NULL
    AND c.result -> 'delivery' -> 'position' IS NOT NULL`;

/** Advance one job: record finished items, decide what to do next, and dispatch more items. */
export async function advanceJob(
  pool: SqlPool,
  worker: Claimant & { readonly project: string },
  exceptIds: readonly string[],
  decide: (job: ReplayJobRecord) => JobDecision,
): Promise<JobAdvance | undefined> {
  const { project } = worker;
  const jobs = await pool.query("find due replay jobs", HAS_JOBS, [project, exceptIds]);
  if (jobs.length === 0) return undefined;
  return pool.transaction("advance replay job", async (sql) => {
    const [row] = await sql.query<JobRow>("claim replay job", TAKE_JOB, [project, exceptIds]);
    return row === undefined ? undefined : advance(sql, worker, row, decide);
  });
}

async function advance(
  sql: Sql,
  worker: Claimant,
  row: JobRow,
  decide: (job: ReplayJobRecord) => JobDecision,
): Promise<JobAdvance> {
  const before = toJobRecord(row);
  const seen = await endItems(sql, row.no, before);
  const counted = await countFailedAgain(sql, row.no, seen.job);
  const { job, isDone } = await reviewPaused(sql, row.no, counted.job);
  const decision = decide(isDone ? { ...job, state: "done" } : job);
  const given = await dispatchJobItems(sql, row.no, job, decision.handOut, worker);
  await writeJob(sql, row.no, given.job, decision, {
    handedOut: given.handedOut,
    sources: seen.sources,
  });
  if (decision.state !== before.state && !before.dryRun) {
    await appendAudit(sql, [changeAudit(given.job, decision)]);
  }
  const { handedOut, claimed } = given;
  const skipped = given.job.counts.skipped - before.counts.skipped;
  if (seen.ended + counted.failed + skipped + handedOut > 0 || decision.state !== before.state) {
    await sql.query("wake workers", NOTIFY, [handedOut > claimed.length ? before.project : null]);
  }
  const advanced = {
    id: before.id,
    ended: seen.ended,
    handedOut,
    state: decision.state,
    ...((decision.isWaiting || seen.isWaiting) && { isWaiting: true }),
    ...(decision.needsCanaryCheck && {
      canary: await sql.query<SentMessage>("list sent messages of job", LIST_SENT, [row.no]),
    }),
  };
  return claimed.length === 0 ? advanced : { ...advanced, claimed };
}

/** The audit entry for a state change that the job made automatically. */
function changeAudit(
  { id, counts, outcomes, sends }: ReplayJobRecord,
  { state, why }: JobDecision,
) {
  const sent = sends?.sent ? { sent: sends.sent, failedAgain: sends.failedAgain } : undefined;
  const detail = { ...counts, ...sent, outcomes, ...(why === undefined ? {} : { why }) };
  return jobAudit({ id }, { actor: "sagascope", outcome: state }, detail);
}
