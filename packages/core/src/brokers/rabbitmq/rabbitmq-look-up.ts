import type { Channel, Options, Replies } from "amqplib";
import { InvalidConfigError } from "../../kernel/errors.ts";
import {
  BrokerDeniedError,
  BrokerNotReadyError,
  BrokerUnavailableError,
  isAddressMissing,
} from "../errors.ts";
import type { RabbitConnection } from "./rabbitmq-connection.ts";
import { codeOf, isRefusal, NAME } from "./rabbitmq-errors.ts";

const ACCESS_REFUSED = 403;
const NOT_FOUND = 404;

/** Describe the permission that a passive declaration needs. Before 4.2.6, RabbitMQ checked none. */
export function lookUpPermission(name: string): string {
  return `any permission on '${name}' (configure on RabbitMQ 4.2.6 and 4.3.0)`;
}

/** @throws {BrokerAddressMissingError} or {@link BrokerDeniedError} */
export function lookUpQueue(
  connection: RabbitConnection,
  name: string,
): Promise<Replies.AssertQueue> {
  return lookUp(connection, "queue", name, (channel) => channel.checkQueue(name));
}

/**
 * Like {@link lookUpQueue}, but reports a queue whose node has stopped as unavailable instead of missing. RabbitMQ answers 404
 * in both cases, so only the error text distinguishes them.
 */
export function countQueue(
  connection: RabbitConnection,
  name: string,
): Promise<Replies.AssertQueue> {
  return lookUp(connection, "queue", name, (channel) =>
    channel.checkQueue(name).catch((cause: unknown) => {
      if (codeOf(cause) !== NOT_FOUND || String(cause).includes("NOT_FOUND - no ")) throw cause;
      throw new BrokerUnavailableError(NAME, `queue '${name}' is not running`, { cause });
    }),
  );
}

/** Like {@link lookUpQueue}, but undefined if the queue does not exist. */
export function findQueue(
  connection: RabbitConnection,
  name: string,
): Promise<Replies.AssertQueue | undefined> {
  return lookUpQueue(connection, name).catch((error: unknown) =>
    isAddressMissing(error) ? undefined : Promise.reject(error),
  );
}

/** Whether an existing queue was declared with these options. AMQP reveals that only by rejecting a different declaration. */
export function hasArguments(
  connection: RabbitConnection,
  queue: string,
  options: Options.AssertQueue,
): Promise<boolean> {
  return connection
    .ask(`queue '${queue}'`, (channel) => channel.assertQueue(queue, options))
    .then(
      () => true,
      (error: unknown) =>
        error instanceof BrokerNotReadyError || error instanceof BrokerDeniedError
          ? false
          : Promise.reject(error),
    );
}

/**
 * Refuse to read a stream, whose consumers start at its end and so miss what was sent while none ran. To learn the queue's
 * type, this consumes with two arguments that no type accepts together. RabbitMQ then delivers nothing, and names the
 * type in its error.
 *
 * @throws {InvalidConfigError} if the queue is a stream
 */
export async function refuseStream(
  connection: RabbitConnection,
  setting: string,
  queue: string,
): Promise<void> {
  const conflicting = { arguments: { "x-priority": 0, "x-stream-offset": "next" } };
  const refusal = await connection
    .ask(`queue '${queue}'`, async (channel) => {
      await channel.prefetch(1);
      await channel.consume(queue, () => undefined, conflicting);
    })
    .catch((error: unknown) => (isRefusal(error) ? String(error) : Promise.reject(error)));
  if (refusal?.includes("of queue type rabbit_stream_queue"))
    throw new InvalidConfigError(
      setting,
      `names the RabbitMQ stream '${queue}', but Sagascope stores no stream offset, and would miss what is sent while no worker runs. Bind a quorum queue to the exchange that feeds the stream, and name that queue`,
    );
}

/** @throws {BrokerAddressMissingError} or {@link BrokerDeniedError} */
export async function lookUpExchange(connection: RabbitConnection, name: string): Promise<void> {
  await lookUp(connection, "exchange", name, (channel) => channel.checkExchange(name));
}

/**
 * An existing exchange's type; undefined if the account may not declare the exchange. AMQP reveals the type only by
 * rejecting a declaration with a different type.
 */
export function findExchangeType(
  connection: RabbitConnection,
  exchange: string,
): Promise<string | undefined> {
  // The invalid argument keeps RabbitMQ from creating an exchange that has just been deleted.
  const invalid = { arguments: { "alternate-exchange": 0 } };
  return connection
    .ask(`exchange '${exchange}'`, (channel) => channel.assertExchange(exchange, "direct", invalid))
    .then(
      () => "direct",
      (error: unknown) => {
        if (error instanceof BrokerDeniedError) return undefined;
        if (!(error instanceof BrokerNotReadyError)) throw error;
        // RabbitMQ compares the type first, so an error about any other argument means that the type matched.
        if (!error.message.includes("inequivalent arg 'type'")) return "direct";
        return /current is '+([\w-]+)'/.exec(error.message)?.[1];
      },
    );
}

function lookUp<Reply>(
  connection: RabbitConnection,
  kind: "queue" | "exchange",
  name: string,
  declare: (channel: Channel) => Promise<Reply>,
): Promise<Reply> {
  return connection.ask(`${kind} '${name}'`, (channel) =>
    declare(channel).catch((cause: unknown) => {
      if (codeOf(cause) !== ACCESS_REFUSED) throw cause;
      throw new BrokerDeniedError(NAME, `looking up the ${kind} needs ${lookUpPermission(name)}`, {
        cause,
      });
    }),
  );
}
