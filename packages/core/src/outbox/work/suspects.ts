import type { ClaimedRow } from "../outbox-storage.ts";
import type { Outcome } from "./outcome.ts";

/** Delay for a suspect with more crashes than the others, so that those run first. */
export const REPEAT_SUSPECT_DELAY_MS = 5_000;

/** How to process the messages of one claim. */
export interface ClaimPlan {
  /** Runs without suspects; they may be in flight together. */
  readonly together: readonly (readonly ClaimedRow[])[];
  /** A suspect to run with nothing else in flight. */
  readonly alone: ClaimedRow | undefined;
  /** Messages to release before anything runs, since a crash while holding them would count a delivery against each. */
  readonly back: readonly Extract<Outcome, { kind: "untried" }>[];
  /** How many of the released messages can be claimed again immediately, one at a time. */
  readonly reclaimCount: number;
}

/**
 * A suspected poison message runs alone, after the other messages are settled; its successors in the run wait with it.
 * A poison message therefore uses up only its own deliveries, plus at most one of each message that was not yet a
 * suspect.
 *
 * @param runs - sequences of messages that must stay in order
 */
export function planClaim(runs: readonly (readonly ClaimedRow[])[]): ClaimPlan {
  const cut = runs.map((run) => {
    const at = run.findIndex((row) => crashCount(row) > 0);
    return at < 0 ? [run, []] : [run.slice(0, at), run.slice(at)];
  });
  const together = cut.flatMap(([fresh = []]) => (fresh.length === 0 ? [] : [fresh]));
  const heads = cut.flatMap(([, suspects = []]) => suspects.slice(0, 1));
  const fewest = Math.min(...heads.map(crashCount));
  const alone = together.length > 0 ? undefined : heads.find((head) => crashCount(head) === fewest);
  const back = cut
    .flatMap(([, suspects = []]) => suspects)
    .filter((row) => row !== alone)
    .map((row) => ({
      ...({ kind: "untried", row } as const),
      delayMs: crashCount(row) > fewest ? REPEAT_SUSPECT_DELAY_MS : 0,
    }));
  return {
    together,
    alone,
    back,
    reclaimCount: back.filter(({ delayMs }) => delayMs === 0).length,
  };
}

/** Earlier claims that were never settled, presumably because of a crash. */
function crashCount({ deliveries, attempts }: ClaimedRow): number {
  return deliveries - attempts - 1;
}
