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
import { appendAudit } from "../audit/append-audit.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { JobRow } from "../rows.ts";
import { itemsOf, putItem } from "./end-items.ts";
import { retryItems } from "./review-items.ts";

/**
 * Pause, resume or cancel a job. Commands that are already in flight run to completion.
 *
 * @throws {ReplayRefusedError} if there is no such job, its state does not allow the change, or a real job's change has
 *   no reason
 */
export function changeReplayJob(
  db: MemoryDatabase,
  request: {
    readonly id: string;
    readonly change: JobChange;
    readonly actor: string;
    readonly reason?: string;
    /** With `resume`: also attempt the failed and held items again, after a new canary unless one has passed. */
    readonly retryFailed?: boolean;
  },
): void {
  const { id, change, actor, retryFailed = false } = request;
  const { from, to } = JOB_CHANGE_STATES[change];
  const job = db.jobs.get(id);
  if (job === undefined) throw new ReplayRefusedError(`replay-job: no job with id '${id}'`);
  const why = checkedReason("replay-job", request.reason, !job.dryRun);
  if (!from.some((state) => state === job.state)) {
    throw new ReplayRefusedError(`replay-job: job '${id}' is ${job.state}: cannot ${change} it`);
  }
  if (retryFailed) requireRetryable(job, change);
  db.transaction(() => {
    const moves = retryFailed ? retryItems(db, id) : undefined;
    const { counts, outcomes, handedOut } = moves
      ? withNewCanary(withMoves({ ...job, unusedRateMs: 0 }, moves))
      : job;
    const { why: _before, ...rest } = job;
    const taken = to === "running" ? 0 : withdraw(db, id);
    db.jobs.put(id, {
      ...rest,
      ...(to === "paused" ? { why: `by ${actor}` } : {}),
      ...(to === "running" ? resumed(db.nowMs()) : {}),
      ...(moves && { outcomes, canaryPassed: job.canaryPassed }),
      state: to,
      handedOut: handedOut - taken,
      counts: { ...counts, open: counts.open - taken },
    });
    const entry = jobAudit(
      { id },
      { actor, ...why, outcome: to },
      moves ? { change, ...retryDetail(moves) } : { change },
    );
    appendAudit(db, job.dryRun ? [] : [entry]);
    db.wake(job.project);
  });
}

/**
 * The fields to reset when a job is resumed. The operator has seen its failures, so the failure count restarts and the
 * canary counts as passed.
 */
function resumed(nowMs: number): Partial<JobRow> {
  return { canaryPassed: true, lately: { ended: 0, failed: 0 }, rateAtMs: nowMs };
}

/** Delete the commands that no worker has claimed yet, and make their items ready again. */
function withdraw(db: MemoryDatabase, jobId: string): number {
  const waiting = itemsOf(db, jobId).filter(
    ({ state, commandId = "" }) =>
      state === "open" && db.commands.get(commandId)?.status === "waiting",
  );
  for (const item of waiting) {
    db.commands.remove(item.commandId ?? "");
    putItem(db, { ...item, state: "ready", commandId: undefined });
  }
  return waiting.length;
}
