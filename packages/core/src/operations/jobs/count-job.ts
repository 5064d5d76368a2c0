import type { ReplayJobRecord } from "../../ports/replay-jobs.ts";
import { RESTART_SUCCESSES } from "../failures/restart-outcome.ts";

const SUCCESSES: readonly string[] = [
  ...["processed", "duplicate", "requested", "pending", "found_applied", "found_refused"],
  ...RESTART_SUCCESSES,
];
/** The outcome of an item that another job or command has repaired. */
export const REPAIRED_ELSEWHERE = "repaired_elsewhere";
/** The outcome of an item whose dead letter was closed although its work did not run again. */
export const RESOLVED_WITHOUT_REPLAY = "resolved_without_replay";
/** The outcomes of the items that someone else has dealt with. */
const HANDLED_ELSEWHERE: readonly string[] = [REPAIRED_ELSEWHERE, RESOLVED_WITHOUT_REPLAY];
/** The outcomes that leave an item as it was, although nothing has failed. */
const UNCHANGED: readonly string[] = [
  "old_key",
  "evidence_changed",
  "found_pending",
  "found_nothing",
  ...HANDLED_ELSEWHERE,
];

/** A job item whose command has finished. */
export interface EndedLetter {
  readonly status: string;
  readonly outcome: string;
}

/**
 * Whether a replay succeeded: its work was processed, now or earlier, or its compensating command was published. In a
 * dry run `retrying` also counts, because the service's response cannot be predicted.
 */
export function isSuccess(
  { dryRun }: Pick<ReplayJobRecord, "dryRun">,
  { status, outcome }: EndedLetter,
): boolean {
  if (status !== "done") return false;
  return SUCCESSES.includes(outcome) || (dryRun && outcome === "retrying");
}

/** The state of an item whose command has finished. An instance with nothing to retry is skipped. */
export function endedStateOf(
  job: Pick<ReplayJobRecord, "dryRun" | "kind">,
  item: EndedLetter,
): "succeeded" | "failed" | "skipped" {
  if (job.kind === "retry" && item.outcome === "ignored") return "skipped";
  // A selection cannot tell which dead letters have a lookup.
  if (job.kind === "lookup" && item.outcome === "refused") return "skipped";
  if (UNCHANGED.includes(item.outcome)) return "skipped";
  return isSuccess(job, item) ? "succeeded" : "failed";
}

/**
 * The outcomes of the items for which a job calls no service. They say nothing about whether an outage is over, so they
 * count towards neither the canary nor the failure limit.
 */
function untriedOutcomesOf({ kind }: Pick<ReplayJobRecord, "kind">): readonly string[] {
  if (kind === "restart" || kind === "undo" || kind === "lookup") return ["old_key", "refused"];
  if (kind === "resolve") return ["evidence_changed"];
  return kind === "retry" ? ["old_key", "ignored"] : ["old_key"];
}

/** How many of the items in `handedOut` called no service. */
export function untriedCountOf(job: ReplayJobRecord): number {
  return untriedOutcomesOf(job).reduce((sum, outcome) => sum + (job.outcomes[outcome] ?? 0), 0);
}

/**
 * Update a job's counters after some of its items have finished.
 *
 * @param held - the number of dead letters held back because of these failures
 */
export function withEnded(
  job: ReplayJobRecord,
  ended: readonly EndedLetter[],
  held: number,
): ReplayJobRecord {
  const countOf = (state: ReturnType<typeof endedStateOf>): number =>
    ended.filter((item) => endedStateOf(job, item) === state).length;
  const own = ended.filter(({ outcome }) => !HANDLED_ELSEWHERE.includes(outcome));
  const tried = own.filter(({ outcome }) => !untriedOutcomesOf(job).includes(outcome));
  const outcomes: Record<string, number> = { ...job.outcomes };
  for (const { outcome } of ended) outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
  return {
    ...job,
    outcomes,
    // As if they had been skipped at their turn, so that a worker gives their places in the canary to others.
    handedOut: job.handedOut - (ended.length - own.length),
    counts: {
      ...job.counts,
      open: job.counts.open - ended.length,
      succeeded: job.counts.succeeded + countOf("succeeded"),
      failed: job.counts.failed + countOf("failed"),
      skipped: job.counts.skipped + countOf("skipped"),
      held: job.counts.held + held,
    },
    lately: {
      ended: job.lately.ended + tried.length,
      failed: job.lately.failed + tried.filter((one) => endedStateOf(job, one) === "failed").length,
    },
  };
}

/** Update a job's counters after dead letters were dispatched to workers or skipped. */
export function withDispatchedItems(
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

/** Update a job's counters after imported messages were sent. Resets `watchedMs`, which counts from the latest send. */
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
 * Update a job's counters after messages that the job sent failed and were imported again. Messages sent before the job
 * was last resumed do not count towards its failure limit.
 *
 * @param held - the number of dead letters held back because of these failures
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
