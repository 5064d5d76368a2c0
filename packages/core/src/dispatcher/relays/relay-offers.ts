import type { Work } from "../../planner/work/work.ts";
import type { DeliveryRecord } from "../../ports/records.ts";
import type { DeliveryClaim } from "../lanes/delivery-claim.ts";
import { createRelayRunner, type GatedRelay } from "./relay-runner.ts";

/**
 * Tracks deliveries in flight to relay destinations. Each is claimed before it is sent, and leaves the claim once its
 * outcome is known.
 */
export interface RelayOffers {
  /** @throws {StoreUnavailableError} if the claim cannot be written, in which case nothing was sent */
  offer(deliveries: readonly DeliveryRecord[]): Promise<void>;
  /** Send a delivery that is already claimed. Resolves when its outcome is known. */
  offerAlone(delivery: DeliveryRecord): Promise<void>;
  /** The number of deliveries that have no outcome yet. */
  inFlight(): number;
}

/** @param onResult - called once for each offered delivery */
export function createRelayOffers(deps: {
  readonly relays: ReadonlyMap<string, GatedRelay>;
  readonly claim: Pick<DeliveryClaim, "begin" | "end">;
  readonly onResult: (result: Extract<Work, { readonly kind: "relay-result" }>) => void;
}): RelayOffers {
  const { claim } = deps;
  const outcomeWaiters = new Map<string, () => void>();
  let inFlightCount = 0;

  const runner = createRelayRunner(deps.relays, (delivery, outcome) => {
    inFlightCount -= 1;
    claim.end([delivery.id]);
    deps.onResult({ kind: "relay-result", delivery, outcome });
    outcomeWaiters.get(delivery.id)?.();
  });

  return {
    async offer(deliveries) {
      const ids = deliveries.map(({ id }) => id);
      try {
        await claim.begin(ids);
      } catch (error) {
        claim.end(ids);
        throw error;
      }
      inFlightCount += deliveries.length;
      runner.offer(deliveries);
    },
    offerAlone(delivery) {
      const known = new Promise<void>((resolve) => outcomeWaiters.set(delivery.id, resolve));
      inFlightCount += 1;
      runner.offer([delivery]);
      return known.finally(() => outcomeWaiters.delete(delivery.id));
    },
    inFlight: () => inFlightCount,
  };
}
