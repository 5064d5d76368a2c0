import type { Direction } from "./direction.ts";
import type { OutgoingEvent } from "./event-rows.ts";

/** A NOTIFY payload holds 8,000 bytes; a correlation id is at most 1,024 characters long. */
const HINTED_MAX = 20;
const HINT_BYTES_MAX = 7_000;

/** What arrived from outside shows in its conversation at once; what a step publishes is hinted at by its commit. */
export function hintOf(events: readonly OutgoingEvent[], direction: Direction): string | null {
  if (direction !== "received") return null;
  return hintAt(events.map(({ envelope }) => envelope.correlationid || envelope.id));
}

/** What tells screens that conversations have grown. */
export function hintAt(correlationIds: readonly string[]): string {
  const ids = new Set(correlationIds);
  const hint = JSON.stringify({
    e: [...ids].slice(0, HINTED_MAX),
    ...(ids.size > HINTED_MAX ? { more: 1 } : {}),
  });
  return Buffer.byteLength(hint) <= HINT_BYTES_MAX ? hint : JSON.stringify({ more: 1 });
}
