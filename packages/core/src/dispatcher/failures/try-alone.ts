import type { Logger } from "../../kernel/logger.ts";
import { laneOf, workKey } from "../../planner/work/work.ts";
import type { LaneStore } from "../../ports/engine-store.ts";
import type { TimerRecord } from "../../ports/records.ts";
import type { DeliveryClaim } from "../lanes/delivery-claim.ts";
import type { Suspect } from "../lanes/lane.ts";
import type { RelayOffers } from "../relays/relay-offers.ts";

export interface TryAloneDependencies {
  readonly store: LaneStore;
  readonly claim: DeliveryClaim;
  readonly offers: RelayOffers;
  readonly logger: Logger;
  /** Plan and commit the suspect. Its claim is already recorded. */
  readonly handle: (suspect: Suspect) => Promise<void>;
}

/**
 * Run a suspected poison message with nothing else in flight, so that another crash counts against it alone.
 *
 * @throws {StoreUnavailableError} if the store is unreachable; no attempt is counted
 */
export function tryAlone(deps: TryAloneDependencies, suspect: Suspect): Promise<void> {
  const { deliveries, attempts } = suspect.kind === "timer" ? suspect.timer : suspect.delivery;
  deps.logger.warn(
    `retrying a ${suspect.kind} in isolation because a worker crashed or blocked its event loop past the lease while processing it`,
    {
      lane: laneOf(suspect),
      work: workKey(suspect),
      deliveries,
      attempts,
    },
  );
  const handle = () => deps.handle(suspect);
  if (suspect.kind === "timer") return fireTimerInIsolation(deps.store, suspect.timer, handle);
  const { delivery } = suspect;
  const offer = () => deps.offers.offerAlone(delivery);
  return deps.claim.alone(delivery.id, delivery.kind === "relay" ? offer : handle);
}

/**
 * Fire a timer in isolation. Its attempt count is incremented beforehand and decremented afterwards, so the attempt
 * stays counted only if the worker crashes.
 */
export async function fireTimerInIsolation(
  store: Pick<LaneStore, "countTimerTry">,
  timer: TimerRecord,
  fire: () => Promise<void>,
): Promise<void> {
  await store.countTimerTry(timer, "begins");
  try {
    await fire();
  } finally {
    // If the store is down, the attempt stays counted. It would take several such outages to dead-letter the timer
    // wrongly.
    await store.countTimerTry(timer, "is over").catch(() => undefined);
  }
}
