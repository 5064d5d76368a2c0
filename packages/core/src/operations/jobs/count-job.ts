import type { ReplayJobRecord } from "../../ports/replay-jobs.ts";
import { RESTART_SUCCESSES } from "../failures/restart-outcome.ts";

const SUCCESSES: readonly string[] = ["processed", "duplicate", "requested", ...RESTART_SUCCESSES];

/** A letter of a job whose command has ended. */
export interface EndedLetter {
  readonly status: string;
  readonly outcome: string;
}

/** Whether a replay succeeded: its work was processed, now or before, or its command was published. A dry run cannot know what a service will answer. */
export function isSuccess(
  { dryRun }: Pick<ReplayJobRecord, "dryRun">,
  { status, outcome }: EndedLetter,
): boolean {
  if (status !== "done") return false;
  return SUCCESSES.includes(outcome) || (dryRun && outcome === "retrying");
}

/** A job after some of its letters have ended. @param held - letters that are left alone because of them */
export function withEnded(
  job: ReplayJobRecord,
  ended: readonly EndedLetter[],
  held: number,
): ReplayJobRecord {
  const failed = ended.filter((letter) => !isSuccess(job, letter)).length;
  const outcomes: Record<string, number> = { ...job.outcomes };
  for (const { outcome } of ended) outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
  return {
    ...job,
    outcomes,
    counts: {
      ...job.counts,
      open: job.counts.open - ended.length,
      succeeded: job.counts.succeeded + ended.length - failed,
      failed: job.counts.failed + failed,
      held: job.counts.held + held,
    },
    lately: { ended: job.lately.ended + ended.length, failed: job.lately.failed + failed },
  };
}

/** A job after letters were given to the workers, and others passed over. */
export function withHandedOut(
  job: ReplayJobRecord,
  handedOut: number,
  skipped: number,
): ReplayJobRecord {
  return {
    ...job,
    handedOut: job.handedOut + handedOut,
    counts: {
      ...job.counts,
      open: job.counts.open + handedOut,
      skipped: job.counts.skipped + skipped,
    },
  };
}

/** A job after imported messages were sent. Nothing has been watched since the last of them. */
export function withSent(
  job: ReplayJobRecord,
  count: number,
  withoutConsumer = 0,
): ReplayJobRecord {
  if (count === 0) return job;
  const { sent = 0, failedAgain = 0, withoutConsumer: before = 0 } = job.sends ?? {};
  return {
    ...job,
    sends: {
      sent: sent + count,
      failedAgain,
      withoutConsumer: before + withoutConsumer,
      watchedMs: 0,
    },
  };
}

/**
 * A job after messages that it sent were imported again. Those sent before it was last resumed do not count towards its failure limit.
 *
 * @param held - dead letters that are left alone because of them
 */
export function withFailedAgain(
  job: ReplayJobRecord,
  failures: readonly { readonly isSinceResume: boolean }[],
  held: number,
): ReplayJobRecord {
  const { sent = 0, failedAgain = 0, watchedMs = 0 } = job.sends ?? {};
  const counted = failures.filter(({ isSinceResume }) => isSinceResume).length;
  return {
    ...job,
    counts: { ...job.counts, held: job.counts.held + held },
    lately: { ...job.lately, failed: job.lately.failed + counted },
    sends: { ...job.sends, sent, failedAgain: failedAgain + failures.length, watchedMs },
  };
}
