import { InvalidConfigError } from "../../kernel/errors.ts";
import { plural } from "../../kernel/plural.ts";
import { createdRabbitQueue } from "../created-resource.ts";
import type { CopySetting } from "../dead-letter-queue.ts";
import { isAmqpName } from "./rabbitmq-connection.ts";
import { shortString } from "./rabbitmq-deaths.ts";
import { findExchangeType } from "./rabbitmq-look-up.ts";
import type { RabbitClient } from "./rabbitmq-routes.ts";

/** Exchange types for which a binding with the key `#` and no arguments matches every message. */
const MATCHES_ALL: readonly string[] = ["topic", "fanout", "headers"];

/** A queue that Sagascope owns, bound to the service's dead-letter exchange. */
export interface RabbitCopy {
  readonly queue: string;
  readonly exchange: string;
  readonly routingKeys?: readonly string[];
}

/** @throws {InvalidConfigError} if the setting names no exchange that a queue can be bound to */
export function rabbitCopy(consumer: string, setting: CopySetting): RabbitCopy {
  const { exchange, routingKeys } = (setting === true ? {} : setting) as Partial<RabbitCopy>;
  if (exchange === "" || exchange === "amq.default")
    throw new InvalidConfigError(
      "copy.exchange",
      "cannot be the default exchange, to which no queue can be bound: dead-letter through a named exchange",
    );
  if (typeof exchange !== "string" || !isAmqpName(exchange))
    throw new InvalidConfigError(
      "copy",
      `needs the dead-letter exchange on RabbitMQ: write copy: { exchange: "orders.dlx", routingKeys: ["orders"] }, with the exchange and keys that bind the dead-letter queue`,
    );
  const isKey = (key: unknown): boolean => shortString(key) === key && key !== undefined;
  const isList = Array.isArray(routingKeys) && routingKeys.length > 0 && routingKeys.every(isKey);
  if (routingKeys !== undefined && !isList)
    throw new InvalidConfigError("copy.routingKeys", "must be a list of at least one routing key");
  const queue = copyQueueOf(consumer);
  if (!isAmqpName(queue))
    throw new InvalidConfigError("name", "is too long for the name of a RabbitMQ queue");
  return { queue, exchange, routingKeys };
}

function copyQueueOf(consumer: string): string {
  return `${consumer}.copy`;
}

/** Report the leftover copy queue of a source that no longer uses copy mode, if the queue still exists. */
export async function leftoverCopy(
  { inspector, vhost }: RabbitClient & { readonly vhost: string },
  consumer: string,
): Promise<readonly { readonly found: string; readonly advice: string }[]> {
  const queue = copyQueueOf(consumer);
  const left = await inspector.findQueue(queue);
  if (left === undefined) return [];
  return [
    {
      found: `'copy' is not set, but its queue '${queue}' still exists with ${plural(left.messageCount, "message")}, and grows with every failure while it is bound`,
      advice: `once no worker copies, delete it: ${createdRabbitQueue(vhost, queue).deleteCommand}`,
    },
  ];
}

/**
 * The routing keys with which to bind the copy queue: the configured keys, or else one that matches every message.
 * Creates nothing.
 *
 * @throws {InvalidConfigError} if no keys are configured and the exchange has no key that matches everything
 */
export async function copyBindingKeys(
  client: RabbitClient,
  { exchange, routingKeys }: RabbitCopy,
): Promise<readonly string[]> {
  await client.inspector.requireExchange(exchange);
  if (routingKeys !== undefined) return routingKeys;
  const type = await findExchangeType(client.consuming, exchange);
  if (type !== undefined && MATCHES_ALL.includes(type)) return ["#"];
  throw new InvalidConfigError(
    "copy.routingKeys",
    type === undefined
      ? `is required, because the account may not read the type of exchange '${exchange}': list the keys that bind the dead-letter queue, or ["#"] for a topic, fanout or headers exchange`
      : `is required, because '${exchange}' is a ${type} exchange: list the keys that bind the dead-letter queue`,
  );
}

/** Declare and bind the copy queue. It is durable, so it collects failures while no worker runs. */
export async function declareCopy(client: RabbitClient, copy: RabbitCopy): Promise<void> {
  const { queue, exchange } = copy;
  const keys = await copyBindingKeys(client, copy);
  // Do not redeclare an existing queue: an operator may have created it with other arguments, for example as a quorum
  // queue.
  const exists = (await client.inspector.findQueue(queue)) !== undefined;
  await client.consuming.ask(`exchange '${exchange}'`, async (channel) => {
    if (!exists) await channel.assertQueue(queue, { durable: true });
    for (const key of keys) await channel.bindQueue(queue, exchange, key);
  });
}
