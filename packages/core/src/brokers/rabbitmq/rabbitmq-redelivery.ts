import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { backlogOf, type DeadLetterQueue, type Redelivery } from "../dead-letter-queue.ts";
import { BrokerRefusedError } from "../errors.ts";
import { frameworkFailure } from "../framework-failure.ts";
import { textHeaders, withMarker } from "../raw-headers.ts";
import { tableSize } from "./exact-headers.ts";
import { celeryTask } from "./frameworks/celery.ts";
import { easyNetQFailure } from "./frameworks/easynetq.ts";
import { rebusFailure } from "./frameworks/rebus.ts";
import { deathsOf, shortString } from "./rabbitmq-deaths.ts";
import { NAME } from "./rabbitmq-errors.ts";
import { exchangeOfDestination } from "./rabbitmq-names.ts";
import {
  onlyPassedThrough,
  originalRoutingKey,
  recordedRouting,
  replayedMessage,
} from "./rabbitmq-replayed-message.ts";
import { type RabbitClient, type Route, routeToExchange, routeToQueue } from "./rabbitmq-routes.ts";

/** amqplib encodes a message's headers in a buffer of this size. Other clients send larger ones. */
const HEADERS_BYTES_MAX = 65_536;

const UNACKNOWLEDGED =
  "AMQP does not report unacknowledged messages, so a bulk job's canary can pass while a consumer holds it without processing it";

const UNKNOWN_KEY =
  "the message's routing key is unknown, so the queue's name would be its key, and a consumer that dispatches by key would discard it: force the replay only if the consumer ignores the key";

/** A source's connections, its account and its dead-letter queue. */
export interface RabbitSender extends RabbitClient {
  readonly user: string;
  readonly vhost: string;
  readonly queue: string;
}

/**
 * Prepare sending a message to the consumer that failed, as that consumer first received it.
 *
 * @param options.original - the message as it was imported, which still records its routing if an operator removed those headers
 *   from `given`
 */
export async function planRabbitReplay(
  sender: RabbitSender,
  given: RawMessage,
  destination: string,
  marker: string,
  options: Parameters<DeadLetterQueue["planReplay"]>[3] = {},
): Promise<Redelivery> {
  const { original: stored = given, findRoutingKey } = options;
  const task = celeryTask(given);
  if (task?.expiresAt !== undefined && task.expiresAt.getTime() <= Date.now())
    refuse(
      `Celery would discard the task, which expired at ${task.expiresAt.toISOString()}; to run it anyway, remove the header 'expires'`,
    );
  // A report may be sent to a queue of its own on purpose, but one that names no queue only reaches the fallback.
  const report = easyNetQFailure(stored);
  if (report !== undefined && (report.origin ?? destination) === destination)
    refuse(
      "this is EasyNetQ's report of a failed message, which the consumer cannot handle; put it back, and retry it with EasyNetQ.Hosepipe",
    );
  const message = replayedMessage(given, marker);
  const exchange = exchangeOfDestination(destination);
  if (exchange !== undefined) {
    const routingKey =
      recordedRouting(stored)?.routingKey ??
      (await findRoutingKey?.()) ??
      refuse(`the message records no routing key for exchange '${exchange}'`);
    const route = await routeToExchange(sender, exchange, routingKey);
    return { destination: `exchange '${exchange}'`, ...sending(sender, route, message) };
  }
  const { consumerCount: consumers } = await sender.inspector.getQueue(destination);
  if (consumers === 0 && onlyPassedThrough(stored, destination))
    refuse(
      `queue '${destination}' has no consumer and never delivered this message, so it may be a delay queue; start its consumer, or set 'replayTo' to the consumer's queue`,
    );
  const routingKey = originalRoutingKey(stored, destination) ?? (await findRoutingKey?.());
  const route = await routeToQueue(sender, {
    queue: destination,
    routingKey: routingKey ?? destination,
    isRetryAddress: task !== undefined,
  });
  // MassTransit, NServiceBus and Rebus do not use routing keys.
  const isKeyUnknown =
    routingKey === undefined &&
    (frameworkFailure(stored, sender.queue, sender.vhost) ?? rebusFailure(stored)) === undefined;
  return {
    destination: `queue '${destination}'`,
    consumers,
    position: () => destination,
    canaryWarning: UNACKNOWLEDGED,
    risk: isKeyUnknown ? UNKNOWN_KEY : route.risk,
    ...sending(sender, route, message),
  };
}

/** AMQP cannot locate a message, so only an empty queue proves that a replay has been delivered. */
export async function findRabbitBacklog(
  { inspector }: RabbitSender,
  queue: string,
): Promise<string | undefined> {
  return backlogOf(queue, (await inspector.getQueue(queue)).messageCount);
}

/** Prepare returning a message to the dead-letter queue, with the routing key that it had there. */
export async function planRabbitPutBack(
  sender: RabbitSender,
  stored: RawMessage,
  marker: string,
): Promise<Redelivery> {
  const { queue } = sender;
  const { consumerCount: consumers } = await sender.inspector.getQueue(queue);
  // The fallbacks are for messages imported by release 0.2.0, which did not store the routing key.
  const routingKey =
    shortString(stored.properties.routingKey) ?? deathsOf(stored)[0]?.routingKey ?? queue;
  const route = await routeToQueue(sender, { queue, routingKey });
  const warnings = route.risk === undefined ? route.warnings : [route.risk];
  const sent = sending(sender, { ...route, warnings }, withMarker(stored, marker));
  return { destination: `queue '${queue}'`, consumers, ...sent };
}

function sending(
  { user }: RabbitSender,
  route: Route,
  given: RawMessage,
): Pick<Redelivery, "warnings" | "message" | "send"> {
  const { userId, exchange: _exchange, routingKey: _routingKey, ...others } = given.properties;
  const isForeign = userId !== undefined && userId !== user;
  // Remove `BCC` and `CC`, because RabbitMQ would deliver a copy to every queue that they name.
  const rawHeaders = given.rawHeaders.filter(
    ([name]) => name !== "BCC" && (name !== "CC" || route.ignoresCc),
  );
  const bytes = tableSize([...rawHeaders, ...(route.addedHeaders ?? [])]);
  if (bytes > HEADERS_BYTES_MAX)
    refuse(
      `the headers have ${bytes} bytes, and amqplib sends at most ${HEADERS_BYTES_MAX}; a replay leaves out the failure headers, and its edit can remove others`,
    );
  const message: RawMessage = {
    body: given.body,
    rawHeaders,
    headers: textHeaders(rawHeaders),
    properties: isForeign ? others : { ...others, userId },
  };
  const removed = "the user-id property is removed: RabbitMQ accepts only the publisher's own";
  return {
    warnings: isForeign ? [...route.warnings, removed] : route.warnings,
    message,
    send: () => route.send(message),
  };
}

function refuse(why: string): never {
  throw new BrokerRefusedError(NAME, why);
}
