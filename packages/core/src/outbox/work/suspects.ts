import type { ClaimedRow } from "../outbox-storage.ts";
import type { FailurePolicy } from "./decide-failure.ts";
import type { Outcome } from "./outcome.ts";

/**
 * The release delay for a suspected poison message with more crashes than the other suspects, so that the others run
 * first.
 */
export const REPEAT_SUSPECT_DELAY_MS = 5_000;

type DeliveryLimit = Pick<FailurePolicy, "deliveriesMax" | "onPoison">;

/** How to process the messages of one claim. */
export interface ClaimPlan {
  /** Ordered sequences of messages that contain no suspected poison message, and so may be in flight together. */
  readonly together: readonly (readonly ClaimedRow[])[];
  /** A suspected poison message to run with nothing else in flight. */
  readonly alone: ClaimedRow | undefined;
  /** Messages to release before anything runs, since a crash while holding them would count a delivery against each. */
  readonly back: readonly Extract<Outcome, { kind: "untried" }>[];
  /** How many of the released messages can be claimed again immediately, one at a time. */
  readonly reclaimCount: number;
}

/**
 * Plan how to process a claim. A suspected poison message runs alone, after the other messages are settled, and the
 * messages after it in its sequence wait with it. A poison message therefore uses up only its own deliveries, plus at
 * most two deliveries of each message that was not yet a suspect.
 *
 * @param runs - sequences of messages that must stay in order
 */
export function planClaim(
  runs: readonly (readonly ClaimedRow[])[],
  limit: DeliveryLimit,
): ClaimPlan {
  const cut = runs.map((run) => {
    const at = run.findIndex((row) => isSuspect(row, limit));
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

/** The plan for a consumer that has other messages in flight, and so must release the one that would run alone. */
export function withoutAlone(plan: ClaimPlan): ClaimPlan {
  const { alone: row, back, reclaimCount } = plan;
  if (row === undefined) return plan;
  return {
    ...plan,
    alone: undefined,
    back: [...back, { kind: "untried", row }],
    reclaimCount: reclaimCount + 1,
  };
}

/**
 * How many more times a message may be claimed after this claim; negative once it is over the limit. `block` retries
 * forever, so there only crashes count.
 */
export function deliveriesLeft(
  row: ClaimedRow,
  { deliveriesMax, onPoison }: DeliveryLimit,
): number {
  return deliveriesMax - (onPoison === "block" ? crashCount(row) + 1 : row.deliveries);
}

/**
 * One crash is no evidence, since any kill leaves every claimed message with one. It suffices only for a message's last
 * delivery, which another message's crash must not use.
 */
function isSuspect(row: ClaimedRow, limit: DeliveryLimit): boolean {
  return crashCount(row) >= (deliveriesLeft(row, limit) > 0 ? 2 : 1);
}

/** The number of earlier claims that were never settled, presumably because of a crash. */
function crashCount({ deliveries, attempts }: ClaimedRow): number {
  return deliveries - attempts - 1;
}
