import type { JobDecision, ReplayJobRecord } from "../../ports/replay-jobs.ts";
import { untriedCountOf } from "./count-job.ts";

/** The number of dead letters that must have finished before the failure share is meaningful. */
export const PAUSE_SAMPLE_MIN = 10;
/** Unused rate-limit allowance accumulates for at most this long. */
const BURST_MS = 1_000;

/** What the sources report about a canary's messages at the end of its wait. */
export interface CanaryCheck {
  /** Why one of them may not have been processed. */
  readonly unprocessed: string | undefined;
}

/** Decide a replay job's next move: pause, finish, or dispatch a number of dead letters. A pure function. */
export function decideJob(job: ReplayJobRecord, check?: CanaryCheck): JobDecision {
  const { state, counts } = job;
  const unchanged = { handOut: 0, state, canaryPassed: job.canaryPassed };
  if (state !== "running") return unchanged;
  const ended = counts.succeeded + counts.failed + counts.held + counts.skipped;
  if (ended >= job.letters) return { ...unchanged, state: "done" };
  if (!job.canaryPassed) return duringCanary(job, unchanged, check);
  const why = tooManyFailures(job);
  if (why !== undefined) return { ...unchanged, state: "paused", why };
  return { ...unchanged, handOut: dispatchCapacity(job) };
}

/**
 * The decision for a job whose canary has not passed yet. The remaining dead letters wait until the whole canary has
 * finished, and any imported messages in it have been processed and have had time to fail again.
 */
function duringCanary(
  job: ReplayJobRecord,
  unchanged: JobDecision,
  check: CanaryCheck | undefined,
): JobDecision {
  const { canary, canaryWaitMs = 0, handedOut, counts, letters, sends, lately } = job;
  const refused = job.kind === "restart" || job.kind === "undo" ? (job.outcomes.refused ?? 0) : 0;
  // After a resume with a new canary, the job's totals include the earlier one.
  const failed = Math.min(counts.failed - refused, lately.failed);
  if (failed > 0 && counts.open === 0) {
    return { ...unchanged, state: "paused", why: `${failed} of the first ${lately.ended} failed` };
  }
  if (sends !== undefined && sends.failedAgain > 0 && lately.failed > 0)
    return { ...unchanged, state: "paused", why: "the canary failed again after it was sent" };
  const left = Math.min(canary + untriedCountOf(job), letters) - handedOut;
  if (left > 0 && failed === 0)
    return { ...unchanged, handOut: Math.min(left, dispatchCapacity(job)) };
  if (counts.open > 0) return unchanged;
  if (sends?.withoutConsumer && canaryWaitMs > 0)
    return {
      ...unchanged,
      state: "paused",
      why: "the canary was sent while no consumer was active",
    };
  if (sends !== undefined && sends.sent > 0 && canaryWaitMs > 0) {
    if (sends.watchedMs < canaryWaitMs) return { ...unchanged, isWaiting: true };
    if (check === undefined) return { ...unchanged, isWaiting: true, needsCanaryCheck: true };
    if (check.unprocessed !== undefined) {
      const why = `the canary may not have been processed: ${check.unprocessed}`;
      return { ...unchanged, state: "paused", why };
    }
  }
  return { ...unchanged, canaryPassed: true, handOut: dispatchCapacity(job) };
}

function tooManyFailures({ lately, pauseShare, letters }: ReplayJobRecord): string | undefined {
  const { ended, failed } = lately;
  if (ended < Math.min(PAUSE_SAMPLE_MIN, letters) || failed <= ended * pauseShare) return undefined;
  return `${failed} of the last ${ended} failed, more than ${Math.round(pauseShare * 100)} %`;
}

function dispatchCapacity({
  parallel,
  counts,
  ratePerSecond,
  unusedRateMs,
}: ReplayJobRecord): number {
  const room = Math.max(0, parallel - counts.open);
  if (ratePerSecond === undefined) return room;
  const usableMs = Math.min(unusedRateMs, burstMsOf(ratePerSecond));
  // The epsilon absorbs floating-point error.
  return Math.min(room, Math.floor((usableMs * ratePerSecond) / 1_000 + 1e-6));
}

/** How long unused rate-limit allowance may accumulate: at least long enough to permit one dead letter. */
export function burstMsOf(ratePerSecond: number): number {
  return Math.max(BURST_MS, 1_000 / ratePerSecond);
}
