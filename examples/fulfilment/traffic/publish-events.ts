import type { Broker } from "sagascope/brokers";
import { COMMANDS_AT_BROKER } from "../shop-broker.ts";
import type { CloudEvent } from "./order-events.ts";
import type { PostOutcome } from "./post-events.ts";

/** Publish events in order, without retrying. Safe to repeat, because events are deduplicated by id. */
export async function publishEvents(
  broker: Broker,
  events: readonly CloudEvent[],
): Promise<PostOutcome> {
  try {
    for (const event of events) await broker.publish(COMMANDS_AT_BROKER, JSON.stringify(event));
    return { outcome: "accepted" };
  } catch (error) {
    const { fault, message } = error as { readonly fault?: string; readonly message: string };
    return fault === "infrastructure"
      ? { outcome: "unavailable", retryAfterMs: undefined }
      : { outcome: "refused", status: 400, reason: message };
  }
}
