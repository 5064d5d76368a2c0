import { setTimeout as delay } from "node:timers/promises";
import type { TimedEvent } from "../traffic/order-events.ts";
import { postEvents, type ShopEventEndpoint } from "../traffic/post-events.ts";

const RETRY_MS = 5_000;

/** The carrier's webhooks about a parcel. They name only the shipment: no order, correlation id or causation id. */
export function trackingEvents(shipmentId: string): readonly TimedEvent[] {
  const after = (afterMs: number, type: string): TimedEvent => ({
    afterMs,
    event: {
      specversion: "1.0",
      id: `${shipmentId}-${type}`,
      type,
      source: "/carrier",
      subject: shipmentId,
      data: { depot: "Vienna South" },
    },
  });
  return [after(30_000, "parcel.collected"), after(60_000, "parcel.delivered")];
}

/** Post a parcel's webhooks in order, retrying while the shop is unavailable. Does not keep the process alive. */
export async function sendTracking(shop: ShopEventEndpoint, shipmentId: string): Promise<void> {
  const wait = (ms: number): Promise<void> => delay(ms, undefined, { ref: false });
  for (const { afterMs, event } of trackingEvents(shipmentId)) {
    await wait(afterMs);
    const events = [{ ...event, time: new Date().toISOString() }];
    let result = await postEvents(shop, events, "events");
    while (result.outcome === "unavailable") {
      await wait(result.retryAfterMs ?? RETRY_MS);
      result = await postEvents(shop, events, "events");
    }
    if (result.outcome === "refused")
      console.error(`world: the webhook for ${shipmentId} was refused: ${result.reason}`);
  }
}
