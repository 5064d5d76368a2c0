import { randomUUID } from "node:crypto";
import type { Channel, Replies } from "amqplib";
import { BrokerAddressMissingError, BrokerDeniedError, BrokerNotReadyError } from "../errors.ts";
import { sharedRequests } from "../shared-requests.ts";
import { isAmqpName, type RabbitConnection } from "./rabbitmq-connection.ts";
import { NAME } from "./rabbitmq-errors.ts";
import { lookUpExchange, lookUpQueue } from "./rabbitmq-look-up.ts";
import { replayExchange } from "./rabbitmq-names.ts";

/** The default exchange's name in RabbitMQ permissions. */
const DEFAULT_EXCHANGE = "amq.default";
/** How long a permission is cached, so that a bulk replay does not ask for each message. */
const PERMISSION_MS = 5_000;

/** Asks the broker about queues and permissions. It creates nothing, and neither publishes nor receives a message. */
export interface RabbitInspector {
  /** @throws {BrokerAddressMissingError} if the queue does not exist */
  getQueue(name: string): Promise<Replies.AssertQueue>;
  /** Undefined if the queue is missing, exclusive to another connection, or hidden from the account. */
  findQueue(name: string): Promise<Replies.AssertQueue | undefined>;
  /** True only if the broker confirms that there is no such queue. */
  isQueueMissing(name: string): Promise<boolean>;
  /** Whether the broker refuses to tell the account about a queue. */
  isQueueHidden(name: string): Promise<boolean>;
  /** @throws {BrokerAddressMissingError} if the exchange does not exist */
  requireExchange(name: string): Promise<void>;
  /** @param exchange - `""` is the default exchange */
  mayPublish(exchange: string): Promise<boolean>;
  /** Whether the account may bind a private exchange to a queue, publish to it and delete it. */
  mayBindReplayExchange(queue: string): Promise<boolean>;
  /** Whether the account may bind a queue to an exchange. */
  mayBind(queue: string, exchange: string): Promise<boolean>;
  /** Whether the account may declare a queue that Sagascope owns. */
  mayConfigure(queue: string): Promise<boolean>;
  /**
   * Whether the account may read a queue. Undefined if the check is impossible, because it needs write permission on
   * the exchange `writable`.
   */
  mayRead(queue: string, writable?: string): Promise<boolean | undefined>;
}

/**
 * Create an inspector. AMQP cannot list permissions, so it probes them by removing a binding that does not exist. That
 * changes nothing, but RabbitMQ first checks `write` on the binding's destination and then `read` on its source, and
 * names the permission that it denies.
 */
export function rabbitInspector(connection: RabbitConnection): RabbitInspector {
  const unusedKey = `sagascope.check.${randomUUID()}`;
  // Requests are shared, because each opens a channel.
  const queues = sharedRequests<Replies.AssertQueue>(0);
  const denials = sharedRequests<string | undefined>(PERMISSION_MS);

  const getQueue: RabbitInspector["getQueue"] = async (name) => {
    const what = `queue '${name}'`;
    if (!isAmqpName(name)) throw new BrokerAddressMissingError(NAME, what);
    return queues(name, () => lookUpQueue(connection, name));
  };
  const requireExchange: RabbitInspector["requireExchange"] = async (name) => {
    const what = `exchange '${name}'`;
    if (!isAmqpName(name)) throw new BrokerAddressMissingError(NAME, what);
    await lookUpExchange(connection, name);
  };
  /** The broker's reason for denying the calls; undefined if it allows them. */
  const denial = (key: readonly string[], calls: (channel: Channel) => Promise<unknown>) =>
    denials(JSON.stringify(key), () =>
      connection.ask(key.join(" "), calls).then(
        () => undefined,
        (error: unknown) => {
          if (error instanceof BrokerDeniedError) return error.message;
          if (error instanceof BrokerAddressMissingError) return undefined;
          throw error;
        },
      ),
    );
  const unbind = (destination: string, source: string) =>
    denial(["exchange", destination, source], (channel) =>
      channel.unbindExchange(destination, source, unusedKey),
    );

  return {
    getQueue,
    findQueue: (name) => getQueue(name).catch((error: unknown) => ifAnswered(error, undefined)),
    isQueueMissing: (name) =>
      getQueue(name).then(
        () => false,
        (error: unknown) => ifAnswered(error, error instanceof BrokerAddressMissingError),
      ),
    isQueueHidden: (name) =>
      getQueue(name).then(
        () => false,
        (error: unknown) => ifAnswered(error, error instanceof BrokerDeniedError),
      ),
    requireExchange,
    async mayPublish(exchange) {
      const name = exchange || DEFAULT_EXCHANGE;
      return !(await unbind(name, replayExchange("check", "check")))?.includes(
        `exchange '${name}'`,
      );
    },
    async mayBindReplayExchange(queue) {
      const exchange = replayExchange(queue, "check");
      const denied = await denial(["replay exchange", queue], async (channel) => {
        await channel.deleteExchange(exchange);
        await channel.unbindExchange(exchange, exchange, unusedKey);
        await channel.unbindQueue(queue, exchange, unusedKey);
      });
      return denied === undefined;
    },
    async mayBind(queue, exchange) {
      const denied = await denial(["queue", queue, exchange], (channel) =>
        channel.unbindQueue(queue, exchange, unusedKey),
      );
      return denied === undefined;
    },
    async mayConfigure(queue) {
      // Probe by deleting a nonexistent exchange with the queue's name, which changes nothing. Permissions match by
      // name, whether of a queue or an exchange.
      const isTaken = await requireExchange(queue).then(
        () => true,
        (error: unknown) => ifAnswered(error, false),
      );
      if (isTaken) return true;
      const denied = await denial(["configure", queue], (channel) =>
        channel.deleteExchange(queue, { ifUnused: true }),
      );
      return denied === undefined;
    },
    async mayRead(queue, writable = DEFAULT_EXCHANGE) {
      const denied = await unbind(writable, queue);
      if (denied === undefined) return true;
      return writable !== queue && denied.includes(`exchange '${writable}'`) ? undefined : false;
    },
  };
}

/** Returns `result` if the error is the broker's response about a queue; rethrows an outage. */
function ifAnswered<Result>(error: unknown, result: Result): Result {
  const answers = [BrokerAddressMissingError, BrokerDeniedError, BrokerNotReadyError];
  if (answers.some((kind) => error instanceof kind)) return result;
  throw error;
}
