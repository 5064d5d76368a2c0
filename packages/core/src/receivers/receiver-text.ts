import { plural } from "../kernel/plural.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "../kernel/time-units.ts";
import type { NewAddress } from "./new-addresses.ts";
import type { ReceiverReading, ReceiverState } from "./receiver-state.ts";

const CANDIDATES_MAX = 3;

type Worded = Pick<ReceiverState, "address" | "broker" | "reading" | "unread">;

/** Such as "inventory_queue, which has had no consumer for 14 min". */
export function receiverText(state: Worded): string {
  return `${state.address}, which ${receiverClause(state)}`;
}

/** The culprit, or the candidates, such as "stock, which has no consumer, or mailer, which has 1 consumer and no backlog". */
export function candidatesText(states: readonly Worded[]): string {
  const more = states.length - CANDIDATES_MAX;
  const texts = states.slice(0, CANDIDATES_MAX).map(receiverText);
  return [...texts, ...(more > 0 ? [plural(more, "other receiver")] : [])].join(", or ");
}

/** What follows a receiver's name, such as "has had no consumer for 14 min". */
export function receiverClause({ reading, unread, broker }: Worded): string {
  if (reading !== undefined) return readingClause(reading);
  switch (unread?.reason) {
    case "missing":
      return broker === "kafka"
        ? "is not a consumer group with offsets on the observed topics"
        : "is not a queue at the broker";
    case "denied":
      return "cannot be read with the worker's account";
    case "unreachable":
      return "could not be read from the broker";
    case "unsupported":
      return "has no backlog that Sagascope can read";
    case "stale":
      return "has not been read from the broker recently";
    default:
      return "has not been read from the broker";
  }
}

function readingClause(reading: ReceiverReading): string {
  const { backlog, consumers, hasConsumers, noConsumerMs, growingMs, grownFrom } = reading;
  const { stoppedMs, isPolled } = reading;
  if (noConsumerMs !== undefined)
    return noConsumerMs < MINUTE_MS
      ? "has no consumer"
      : `has had no consumer for ${spanText(noConsumerMs)}`;
  if (stoppedMs !== undefined && stoppedMs >= MINUTE_MS)
    return `has a consumer again, but has shown no progress for ${spanText(stoppedMs)}`;
  const messages = plural(backlog, "message");
  if (growingMs !== undefined)
    return `has a backlog that has grown from ${grownFrom} to ${messages} in ${spanText(growingMs)}`;
  const waiting = backlog === 0 ? "no backlog" : `a backlog of ${messages}`;
  if (!hasConsumers) return `${isPolled ? "is polled, and " : ""}has ${waiting}`;
  return `has ${consumers === undefined ? "a consumer" : plural(consumers, "consumer")} and ${waiting}`;
}

/** Rounded down, because it is a lower bound. */
function spanText(ms: number): string {
  if (ms >= 2 * DAY_MS) return `${Math.floor(ms / DAY_MS)} days`;
  return ms >= 2 * HOUR_MS ? `${Math.floor(ms / HOUR_MS)} h` : `${Math.floor(ms / MINUTE_MS)} min`;
}

/** Such as "routing key 'stock.picked.v2' of exchange 'shop' (queue 'courier-next')". */
export function newAddressText({ kind, name, key, queue }: NewAddress): string {
  if (kind !== "binding") return `${kind} '${name}'`;
  const exchange = `exchange '${name}' (queue '${queue}')`;
  return key ? `routing key '${key}' of ${exchange}` : exchange;
}
