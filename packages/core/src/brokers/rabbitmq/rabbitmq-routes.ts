import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { BrokerAddressMissingError, BrokerDeniedError, BrokerRefusedError } from "../errors.ts";
import type { RabbitConnection } from "./rabbitmq-connection.ts";
import { NAME } from "./rabbitmq-errors.ts";
import type { RabbitInspector } from "./rabbitmq-inspector.ts";
import { replayExchange } from "./rabbitmq-names.ts";

export interface RabbitClient {
  /** A resource alarm blocks this connection, so nothing else depends on it. */
  readonly publishing: RabbitConnection;
  readonly consuming: RabbitConnection;
  readonly inspector: RabbitInspector;
}

/** A way to deliver a message. */
export interface Route {
  readonly warnings: readonly string[];
  /** True if a `CC` header cannot send a copy to another queue. */
  readonly ignoresCc: boolean;
  /** Resolves once the broker has confirmed that a queue accepted the message. */
  send(message: RawMessage): Promise<void>;
}

/** One queue, and the routing key that its consumer must see. */
export interface QueueTarget {
  readonly queue: string;
  readonly routingKey: string;
  /** The consumer is known to retry by publishing to the exchange and key of the delivery, which `BCC` would not lead back to the queue. */
  readonly isRetryAddress?: boolean;
}

/** What an account needs for {@link routeToQueue} to keep every routing key. */
export function replayExchangePermissions(queue: string): string {
  return `configure, write and read on 'sagascope.replay.*', and write on '${queue}'`;
}

/**
 * The best route that the account may use to reach one queue and no other. A private fanout exchange is preferred to `BCC`, which
 * also reaches a queue named like the key and adds a routing key that the next dead-letter exchange matches.
 *
 * @throws {BrokerDeniedError} if there is none
 */
export async function routeToQueue(client: RabbitClient, target: QueueTarget): Promise<Route> {
  const { inspector } = client;
  const { queue, routingKey, isRetryAddress = false } = target;

  if (routingKey === queue && (await inspector.mayPublish(""))) return byName(client, queue, []);
  if (await inspector.mayBindReplayExchange(queue)) return byPrivateExchange(client, target);
  if (!(await inspector.mayPublish("")))
    throw new BrokerDeniedError(NAME, `publishing to '${queue}' needs write on 'amq.default'`);
  const advice = `to avoid this, grant ${replayExchangePermissions(queue)}`;
  if (isRetryAddress || !(await inspector.isQueueMissing(routingKey)))
    return byName(client, queue, [
      `the routing key '${routingKey}' is replaced by the queue's name: a consumer that dispatches by key may not handle the message, and a dead-letter exchange that routes by key drops it if it fails again; ${advice}`,
    ]);
  return {
    warnings: [
      `the routing key is kept by BCC: if the message fails again, the dead-letter exchange also routes it by the queue's name; ${advice}`,
    ],
    ignoresCc: false,
    async send(message) {
      const rawHeaders = [...message.rawHeaders, ["BCC", [queue]] as const];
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
      `the message names no queue, so every queue ${bound} gets it again, including those whose consumers have handled it; set 'replayTo' to reach only one`,
    ],
    ignoresCc: false,
    async send(message) {
      if (!(await publish(client, exchange, routingKey, message)))
        throw new BrokerRefusedError(NAME, `no queue is ${bound}`);
    },
  };
}

function byName(client: RabbitClient, queue: string, warnings: readonly string[]): Route {
  return {
    warnings,
    ignoresCc: false,
    async send(message) {
      if (!(await publish(client, "", queue, message))) throw gone(queue);
    },
  };
}

/**
 * The exchange stays until RabbitMQ deletes it with the queue. Many consumers retry by publishing to the exchange of the delivery, and
 * would lose their channel if it were gone.
 */
function byPrivateExchange(client: RabbitClient, { queue, routingKey }: QueueTarget): Route {
  const exchange = replayExchange(queue);
  /** Auto-delete does not apply to an exchange that was never bound. */
  const removeUnbound = (): Promise<unknown> =>
    client.consuming
      .ask(`exchange '${exchange}'`, (channel) =>
        channel.deleteExchange(exchange, { ifUnused: true }),
      )
      .catch(() => undefined); // the outcome of the publish is what the caller needs
  return {
    warnings: [],
    ignoresCc: true,
    async send(message) {
      try {
        // On the connection that publishes, since another node of a cluster may see the binding later.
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
