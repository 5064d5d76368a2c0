import type { HeaderValue, RawMessage } from "../../envelope/messages/raw-message.ts";
import { FRAMEWORK_FAILURE_HEADERS } from "../framework-failure.ts";
import { withMarker } from "../raw-headers.ts";
import { celeryTask } from "./frameworks/celery.ts";
import { rascalFailure, withoutRascalFailure } from "./frameworks/rascal.ts";
import { REBUS_FAILURE_HEADERS } from "./frameworks/rebus.ts";
import { SPRING_FAILURE_HEADERS, springFailure } from "./frameworks/spring.ts";
import { deathsOf, type Routing, wasDelivered } from "./rabbitmq-deaths.ts";

const DEATH_HEADERS = /^x-(death$|(first|last)-death-)/;

/**
 * Prepare a message for replay by removing the headers that record its failure. They would use up the consumer's
 * retries and hide the next failure.
 */
export function replayedMessage(message: RawMessage, marker: string): RawMessage {
  const isCelery = celeryTask(message) !== undefined;
  const reset = (name: string, value: HeaderValue): HeaderValue => {
    if (name === "rascal") return withoutRascalFailure(value);
    return isCelery && name === "retries" ? { "!": "int32", value: 0 } : value;
  };
  const rawHeaders = message.rawHeaders.map(([name, value]) => [name, reset(name, value)] as const);
  const removed = [DEATH_HEADERS, FRAMEWORK_FAILURE_HEADERS, REBUS_FAILURE_HEADERS];
  if (springFailure(message) !== undefined) removed.push(SPRING_FAILURE_HEADERS);
  const pattern = new RegExp(removed.map(({ source }) => source).join("|"));
  return withMarker({ ...message, rawHeaders }, marker, pattern);
}

/** How the consumer that failed had received a message. */
export function recordedRouting(
  message: RawMessage,
): (Routing & { readonly queue?: string }) | undefined {
  return deathsOf(message).find(wasDelivered) ?? springFailure(message) ?? rascalFailure(message);
}

/** The routing key with which the consumer received a message, for a replay to `queue`; undefined if none is recorded. */
export function originalRoutingKey(message: RawMessage, queue: string): string | undefined {
  const own = deathsOf(message).filter((death) => death.queue === queue);
  const recorded = own.find(wasDelivered) ?? own[0] ?? recordedRouting(message);
  const { exchange, routingKey, queue: from = routingKey } = recorded ?? {};
  // On the default exchange the routing key was just the queue's name, so use the destination queue's name instead.
  return exchange === "" && routingKey === from ? queue : routingKey;
}

/** Whether a message only expired or overflowed in a queue, as it would in a delay queue. */
export function onlyPassedThrough(message: RawMessage, queue: string): boolean {
  const own = deathsOf(message).filter((death) => death.queue === queue);
  if (own.length > 0) return !own.some(wasDelivered);
  const { "x-first-death-queue": first, "x-first-death-reason": reason } = message.headers;
  return first === queue && !wasDelivered({ reason });
}
