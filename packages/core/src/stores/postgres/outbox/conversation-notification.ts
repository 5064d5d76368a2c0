import type { Direction } from "./direction.ts";
import type { OutgoingEvent } from "./event-rows.ts";

/**
 * Maximum correlation ids per notification. A NOTIFY payload holds 8,000 bytes, and one id can be 1,024 characters
 * long.
 */
const IDS_MAX = 20;
const PAYLOAD_BYTES_MAX = 7_000;

/**
 * The change notification for received events, so that their conversations update immediately. Null for published
 * events: a step's commit announces those.
 */
export function receivedEventsNotification(
  events: readonly OutgoingEvent[],
  direction: Direction,
): string | null {
  if (direction !== "received") return null;
  return conversationsNotification(
    events.map(({ envelope }) => envelope.correlationid || envelope.id),
  );
}

/** The payload that notifies the console of new events in these conversations. */
export function conversationsNotification(correlationIds: readonly string[]): string {
  const ids = new Set(correlationIds);
  const payload = JSON.stringify({
    e: [...ids].slice(0, IDS_MAX),
    ...(ids.size > IDS_MAX ? { more: 1 } : {}),
  });
  return Buffer.byteLength(payload) <= PAYLOAD_BYTES_MAX ? payload : JSON.stringify({ more: 1 });
}
