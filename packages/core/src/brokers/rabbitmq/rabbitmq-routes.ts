import type { RawHeaders, RawMessage } from "../../envelope/messages/raw-message.ts";
import { BrokerAddressMissingError, BrokerDeniedError, BrokerRefusedError } from "../errors.ts";
import type { RabbitConnection } from "./rabbitmq-connection.ts";
import { NAME } from "./rabbitmq-errors.ts";
import type { RabbitInspector } from "./rabbitmq-inspector.ts";
import { replayExchange } from "./rabbitmq-names.ts";

export interface RabbitClient {
  /** The connection for publishing. A resource alarm blocks it, so importing and inspection use `consuming` instead. */
  readonly publishing: RabbitConnection;
  readonly consuming: RabbitConnection;
  readonly inspector: RabbitInspector;
}

/** A way to deliver a message. */
export interface Route {
  readonly warnings: readonly string[];
  /** Set if the route replaces the routing key. */
  readonly risk?: string | undefined;
  /** Whether the route ignores a `CC` header, so that the header cannot send a copy to another queue. */
  readonly ignoresCc: boolean;
  /** Headers that `send` adds. */
  readonly addedHeaders?: RawHeaders;
  /** Resolves once the broker has confirmed that a queue accepted the message. */
  send(message: RawMessage): Promise<void>;
}

/** One queue, and the routing key that its consumer must see. */
export interface QueueTarget {
  readonly queue: string;
  readonly routingKey: string;
  /**
   * Whether the consumer is known to retry by publishing to the delivery's exchange and routing key. After a delivery
   * by `BCC`, such a retry would not reach the queue.
   */
  readonly isRetryAddress?: boolean;
}

/** Describe the permissions that an account needs for {@link routeToQueue} to keep every routing key. */
export function replayExchangePermissions(queue: string): string {
  return `configure, write and read on 'sagascope.replay.*', and write on '${queue}'`;
}

/**
 * The best route that the account may use to reach one queue and no other. A private fanout exchange is preferred to
 * `BCC`, because `BCC` also reaches a queue named like the routing key, and adds a routing key that the next
 * dead-letter exchange matches.
 *
 * @throws {BrokerDeniedError} if the account may use no route
 */
export async function routeToQueue(client: RabbitClient, target: QueueTarget): Promise<Route> {
  const { inspector } = client;
  const { queue, routingKey, isRetryAddress = false } = target;

  if (routingKey === queue && (await inspector.mayPublish(""))) return byName(client, queue);
  if (await inspector.mayBindReplayExchange(queue)) return byPrivateExchange(client, target);
  if (!(await inspector.mayPublish("")))
    throw new BrokerDeniedError(NAME, `publishing to '${queue}' needs write on 'amq.default'`);
  const advice = `to avoid this, grant ${replayExchangePermissions(queue)}`;
  if (isRetryAddress || !(await inspector.isQueueMissing(routingKey)))
    return byName(
      client,
      queue,
      `the routing key '${routingKey}' is replaced by the queue's name: a consumer that dispatches by key may not handle the message, and a dead-letter exchange that routes by key drops it if it fails again; ${advice}`,
    );
  const addedHeaders: RawHeaders = [["BCC", [queue]]];
  return {
    addedHeaders,
    warnings: [
      `the routing key is kept by BCC: if the message fails again, the dead-letter exchange also routes it by the queue's name; ${advice}`,
    ],
    ignoresCc: false,
    async send(message) {
      const rawHeaders = [...message.rawHeaders, ...addedHeaders];
      if (!(await publish(client, "", routingKey, { ...message, rawHeaders }))) throw gone(queue);
    },
  };
}

/**
 * The route through a service's own exchange, for a message that names no queue.
 *
 * @throws {BrokerAddressMissingError} or {@link BrokerDeniedError}
 */
export async function routeToExchange(
  client: RabbitClient,
  exchange: string,
  routingKey: string,
): Promise<Route> {
  await client.inspector.requireExchange(exchange);
  if (!(await client.inspector.mayPublish(exchange)))
    throw new BrokerDeniedError(NAME, `publishing needs write on exchange '${exchange}'`);
  const bound = `bound to exchange '${exchange}' for the routing key '${routingKey}'`;
  return {
    warnings: [
      `the message names no queue, so every queue ${bound} gets it again, including those whose consumers have handled it; the dry run cannot determine which queues those are; set 'replayTo' to reach only one`,
    ],
    ignoresCc: false,
    async send(message) {
      if (!(await publish(client, exchange, routingKey, message)))
        throw new BrokerRefusedError(NAME, `no queue is ${bound}`);
    },
  };
}

function byName(client: RabbitClient, queue: string, risk?: string): Route {
  return {
    warnings: [],
    risk,
    ignoresCc: false,
    async send(message) {
      if (!(await publish(client, "", queue, message))) throw gone(queue);
    },
  };
}

/**
 * Route through a private fanout exchange. The exchange stays until RabbitMQ deletes it with the queue, because many
 * consumers retry by publishing to the delivery's exchange, and would lose their channel if it were gone.
 */
function byPrivateExchange(client: RabbitClient, { queue, routingKey }: QueueTarget): Route {
  const exchange = replayExchange(queue);
  /** Delete the exchange explicitly, because auto-delete does not apply to an exchange that was never bound. */
  const removeUnbound = (): Promise<unknown> =>
    client.consuming
      .ask(`exchange '${exchange}'`, (channel) =>
        channel.deleteExchange(exchange, { ifUnused: true }),
      )
      .catch(() => undefined); // ignore cleanup errors, so that the caller gets the publish error
  return {
    warnings: [],
    ignoresCc: true,
    async send(message) {
      try {
        // Bind on the publishing connection, since another node of a cluster may see the binding only later.
        await client.publishing.ask(`queue '${queue}'`, async (channel) => {
          await channel.assertExchange(exchange, "fanout", { durable: true, autoDelete: true });
          await channel.bindQueue(queue, exchange, "");
        });
        if (!(await publish(client, exchange, routingKey, message))) throw gone(queue);
      } catch (error) {
        if (error instanceof BrokerAddressMissingError) await removeUnbound();
        throw error;
      }
    },
  };
}

/** @returns false if the message is unroutable */
function publish(
  { publishing }: RabbitClient,
  exchange: string,
  routingKey: string,
  { body, properties, rawHeaders }: RawMessage,
): Promise<boolean> {
  const options = { ...properties, headers: Object.fromEntries(rawHeaders) };
  return publishing.use((session) =>
    session.publish(routingKey, Buffer.from(body), options, exchange),
  );
}

function gone(queue: string): BrokerAddressMissingError {
  return new BrokerAddressMissingError(NAME, `queue '${queue}'`);
}
