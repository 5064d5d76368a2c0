import { ReplayRefusedError } from "../../../operations/errors.ts";
import {
  checkedReason,
  JOB_CHANGE_STATES,
  type JobChange,
  jobAudit,
} from "../../../operations/jobs/job-request.ts";
import {
  requireRetryable,
  retryDetail,
  withMoves,
  withNewCanary,
} from "../../../operations/jobs/review-items.ts";
import { isApprovalRequired } from "../approvals/approval-setting.ts";
import { appendAudit } from "../audit/append-audit.ts";
import type { Sql, SqlPool } from "../sql.ts";
import { COMMANDS_CHANNEL } from "../workers/channels.ts";
import { JOB_COLUMNS, type JobRow, toJobRecord } from "./job-columns.ts";
import { LONG_STATEMENT } from "./long-statement.ts";
import { retryItems } from "./review-items.ts";
import { writeJob } from "./write-job.ts";

/** Locks the job, so that no worker dispatches items meanwhile. */
const FIND_JOB = `
  SELECT ${JOB_COLUMNS}, j.approved_by
  FROM sagascope.replay_job j JOIN sagascope.letter_selection s ON s.no = j.selection_no WHERE j.id = $1 FOR UPDATE OF j`;

/**
 * An operator who resumes a job has seen its failures, so the failure count restarts and the canary is marked as
 * passed, unless the failures are retried (`$4`).
 */
const CHANGE = `
  UPDATE sagascope.replay_job
  SET state = $2, why = $3, canary_passed = canary_passed OR ($2 = 'running' AND NOT $4),
      base_ended = CASE WHEN $2 = 'running' THEN succeeded + failed ELSE base_ended END,
      base_failed = CASE WHEN $2 = 'running' THEN failed + failed_again ELSE base_failed END,
      resumed_at = CASE WHEN $2 = 'running' THEN clock_timestamp() ELSE resumed_at END,
      rate_at = CASE WHEN $2 = 'running' THEN clock_timestamp() ELSE rate_at END,
      finished_at = CASE WHEN $2 = 'cancelled' THEN clock_timestamp() END
  WHERE no = $1`;

/** Deletes commands that no worker has claimed, and makes their items ready again. */
const WITHDRAW = `
  WITH withdrawn AS (
    DELETE FROM sagascope.operator_command c USING sagascope.replay_item i
    WHERE i.job_no = $1 AND i.state = 'open' AND c.id = i.command_id AND c.status = 'waiting'
    RETURNING i.ordinal
  ), ready AS (
    UPDATE sagascope.replay_item i SET state = 'ready', command_id = NULL
    FROM withdrawn w WHERE i.job_no = $1 AND i.ordinal = w.ordinal
    RETURNING 1
  )
  UPDATE sagascope.replay_job j SET open = j.open - n, handed_out = j.handed_out - n
  FROM (SELECT count(*)::int AS n FROM ready) counted WHERE j.no = $1`;

const WAKE = `SELECT pg_notify('${COMMANDS_CHANNEL}', $1), pg_notify('sagascope_change', '{"d":1,"a":1}')`;

interface Job extends JobRow {
  readonly approved_by: string | null;
}

/**
 * Pause, resume or cancel a job. In-flight work finishes.
 *
 * @throws {ReplayRefusedError} if there is no such job, its state does not allow the change, or a real job's change has no reason
 */
export async function changeReplayJob(
  sql: SqlPool,
  request: {
    readonly id: string;
    readonly change: JobChange;
    readonly actor: string;
    readonly reason?: string;
    /** With `resume`: also attempt the failed and held items again, after a new canary unless one has passed. */
    readonly retryFailed?: boolean;
  },
): Promise<void> {
  const { id, change, actor, retryFailed = false } = request;
  const { from, to } = JOB_CHANGE_STATES[change];
  await sql.transaction(`${change} replay job`, async (tx) => {
    const job = await getJob(tx, id);
    const why = checkedReason("replay-job", request.reason, !job.dry_run);
    if (!from.some((state) => state === job.state)) {
      throw new ReplayRefusedError(`replay-job: job '${id}' is ${job.state}: cannot ${change} it`);
    }
    const retried = retryFailed ? await retryFailures(tx, job, change) : undefined;
    await tx.query("change replay job", CHANGE, [
      job.no,
      to,
      to === "paused" ? `by ${actor}` : null,
      retryFailed,
    ]);
    if (to !== "running") await tx.query("withdraw job items", WITHDRAW, [job.no]);
    const entry = jobAudit({ id }, { actor, ...why, outcome: to }, { change, ...retried });
    await appendAudit(tx, job.dry_run ? [] : [entry]);
    await tx.query("wake workers", WAKE, [job.project]);
  });
}

/** A job's approval covers another attempt, which has the same items, action and settings. */
async function retryFailures(tx: Sql, row: Job, change: JobChange) {
  const before = toJobRecord(row);
  requireRetryable(before, change);
  if (row.approved_by === null && (await isApprovalRequired(tx))) {
    throw new ReplayRefusedError(
      `replay-job: job '${row.id}' started before approval was required: retry its failures in a new job`,
    );
  }
  await tx.query("allow a long statement", LONG_STATEMENT);
  const moves = await retryItems(tx, row.no, before);
  const job = withNewCanary(withMoves(before, moves));
  await writeJob(tx, row.no, job, { ...job, handOut: 0 }, { handedOut: 0, sources: [] });
  return retryDetail(moves);
}

async function getJob(tx: Sql, id: string): Promise<Job> {
  const [job] = await tx.query<Job>("lock replay job", FIND_JOB, [id]);
  if (job === undefined) throw new ReplayRefusedError(`replay-job: no job with id '${id}'`);
  return job;
}
