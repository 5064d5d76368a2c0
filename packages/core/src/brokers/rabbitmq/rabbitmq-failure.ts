import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { type Failure, unrecordedError } from "../dead-letter-queue.ts";
import { frameworkFailure } from "../framework-failure.ts";
import { textOf } from "../raw-headers.ts";
import { celeryTask } from "./frameworks/celery.ts";
import { easyNetQFailure } from "./frameworks/easynetq.ts";
import { rascalFailure } from "./frameworks/rascal.ts";
import { rebusFailure } from "./frameworks/rebus.ts";
import { cloudStreamQueue, springFailure } from "./frameworks/spring.ts";
import { type Death, deathsOf, type Routing, wasDelivered } from "./rabbitmq-deaths.ts";
import { exchangeDestination, queueOfReplayExchange } from "./rabbitmq-names.ts";

/** For each `x-death` reason: the error's name, and the start of its message, to which the queue's name is appended. */
const REASONS = new Map([
  ["rejected", ["Rejected", "rejected by a consumer of"]],
  ["delivery_limit", ["DeliveryLimit", "reached the delivery limit of"]],
  ["expired", ["Expired", "expired in"]],
  ["maxlen", ["QueueFull", "dropped by the length limit of"]],
]);

/** Such as `x-error`, `errorMessage`, `x-last-error` or `failure_reason`. */
const OWN_ERROR_HEADER =
  /^(x[._-])?(last[._-]?)?((error|exception)([._-]?(message|msg|reason|description))?|failure[._-]?(message|reason))$/i;

/** A queue that may be a message's origin, subject to confirmation by the broker. */
export interface PossibleOrigin {
  readonly queue: string;
  /**
   * Whether the queue must have a consumer to be confirmed. Only a consumer distinguishes a service's queue from a
   * delay queue.
   */
  readonly needsConsumer: boolean;
}

/** A failure with the origin that the headers prove, and optionally a more specific origin that they only suggest. */
export interface RabbitFailure extends Failure {
  readonly possibleOrigin?: PossibleOrigin;
}

/** Why and where a message failed, according to its framework's headers, or else RabbitMQ's `x-death` header. */
export function rabbitFailure(message: RawMessage, queue: string, vhost: string): RabbitFailure {
  const { properties } = message;
  const failure =
    frameworkFailure(message, queue, vhost) ??
    rebusFailure(message) ??
    easyNetQFailure(message) ??
    withOwnError(message, recordedFailure(message, queue));
  const task = celeryTask(message);
  return {
    ...failure,
    attempts: task === undefined ? failure.attempts : task.retries + 1,
    type: failure.type ?? task?.name ?? textOf(properties.type),
    messageId: failure.messageId ?? task?.id ?? textOf(properties.messageId),
    correlationId: failure.correlationId ?? textOf(properties.correlationId),
  };
}

/**
 * Prefer the service's own error header to `x-death`. A service that republishes a failed message keeps the `x-death` of earlier
 * attempts, so its own header describes the last failure. The exception is a newest `x-death` that is a rejection: the broker
 * then dead-lettered the message itself.
 */
function withOwnError(message: RawMessage, failure: RabbitFailure): RabbitFailure {
  const [newest] = deathsOf(message);
  const hasFrameworkError = (springFailure(message) ?? rascalFailure(message)) !== undefined;
  const [, text] =
    Object.entries(message.headers).find(
      ([name, value]) => OWN_ERROR_HEADER.test(name) && !/^(true|false|\d*)$/.test(value),
    ) ?? [];
  if (text === undefined || hasFrameworkError || (newest && wasDelivered(newest))) return failure;
  const { origin, possibleOrigin } = failure;
  return { origin, possibleOrigin, error: { name: "Error", message: text } };
}

function recordedFailure(message: RawMessage, queue: string): RabbitFailure {
  const deaths = deathsOf(message);
  const rejection = deaths.find(wasDelivered);
  const rascal = rascalFailure(message);
  const spring = springFailure(message);
  if (rejection !== undefined) {
    // Use Rascal's error only if it was recorded in the rejecting queue, because a forwarded message keeps the error
    // from an earlier queue.
    const recorded = spring ?? (rascal?.origin === rejection.queue ? rascal : undefined);
    const failure = failureOfDeath(rejection);
    return { ...failure, origin: rejection.queue, error: recorded?.error ?? failure.error };
  }
  if (spring !== undefined) {
    const named = cloudStreamQueue(message, queue);
    const possibleOrigin = named === undefined ? undefined : { queue: named, needsConsumer: false };
    return { error: spring.error, origin: destinationOf(spring), possibleOrigin };
  }
  if (rascal !== undefined)
    return { error: rascal.error, origin: rascal.origin, attempts: rascal.attempts };
  // The last queue is only a possible origin. An application that parks a message after its delayed retries leaves the
  // same `x-death` as a service queue whose messages expire.
  const [last] = deaths;
  if (last !== undefined)
    return { ...failureOfDeath(last), possibleOrigin: { queue: last.queue, needsConsumer: true } };
  return withoutDeaths(message, queue);
}

function failureOfDeath({ queue, reason, count, time }: Death): Failure {
  const [name = "DeadLettered", words = "dead-lettered by"] = REASONS.get(reason) ?? [];
  return { error: { name, message: `${words} ${queue}` }, attempts: count, failedAt: time };
}

/**
 * The replay destination for a routing. The default exchange and the exchange of an earlier replay each lead to one
 * queue; for any other exchange, the destination is the exchange itself.
 */
function destinationOf({ exchange, routingKey }: Routing): string | undefined {
  if (exchange === undefined || routingKey === undefined) return undefined;
  if (exchange === "") return routingKey || undefined;
  return queueOfReplayExchange(exchange) ?? exchangeDestination(exchange);
}

/**
 * The failure of a message that has no `x-death`, because the application published it to the dead-letter queue itself.
 */
function withoutDeaths({ headers }: RawMessage, queue: string): RabbitFailure {
  const { "x-first-death-queue": first, "x-first-death-reason": reason } = headers;
  const error = unrecordedError(queue);
  return first === undefined || wasDelivered({ reason })
    ? { error, origin: first }
    : { error, possibleOrigin: { queue: first, needsConsumer: true } };
}
