import { InvalidConfigError } from "../../kernel/errors.ts";
import {
  type BrokerAddress,
  bindingKeysOf,
  checkAddress,
  fillTemplate,
} from "../broker-address.ts";
import type { ExistingDriver } from "../broker-driver.ts";
import { createdRabbitQueue } from "../created-resource.ts";
import { BrokerAddressMissingError, BrokerRefusedError } from "../errors.ts";
import type { TopicLayout } from "../topic-layout.ts";
import { findCatchAllWarnings } from "./rabbitmq-catch-all.ts";
import type { RabbitConnection } from "./rabbitmq-connection.ts";
import { NAME } from "./rabbitmq-errors.ts";
import { lookUpExchange, lookUpQueue } from "./rabbitmq-look-up.ts";
import { rebinding } from "./rabbitmq-rebind.ts";
import { createRabbitSource } from "./rabbitmq-source.ts";
import { QUEUE } from "./rabbitmq-topic.ts";

/** AMQP's limit on a routing key, message id or type. */
const SHORT_BYTES_MAX = 255;

/**
 * The driver for existing queues and exchanges. An input on an exchange binds its own queue, so that it receives copies
 * of the messages.
 */
export function rabbitExisting(
  publishing: RabbitConnection,
  consuming: RabbitConnection,
  vhost: string,
  prefix: string,
  prefetch: number,
): ExistingDriver {
  const check = async ({ queue, exchange = "" }: BrokerAddress): Promise<void> => {
    if (queue !== undefined) await lookUpQueue(consuming, queue);
    else await lookUpExchange(consuming, exchange);
  };
  const layoutOf = ({ queue }: BrokerAddress): TopicLayout => ({
    protocol: "amqp",
    addresses: queue === undefined ? [] : [queue],
    vhost,
  });

  return {
    namesakes: (topic) => [{ queue: topic }, { queue: `${prefix}.${topic}` }],
    input(address, group) {
      checkAddress(NAME, address, [
        [["queue"], ["dedicated"]],
        [["exchange", "routingKey"]],
        [["exchange", "routingKeys"]],
      ]);
      checkRoutingKeys(address);
      const { exchange, queue = ownQueueOf(group, address) } = address;
      const created = exchange === undefined ? undefined : createdRabbitQueue(vhost, queue);
      const ensure = async () => {
        await check(address);
        if (exchange === undefined) return;
        await consuming.ask(`exchange '${exchange}'`, async (channel) => {
          await channel.assertQueue(queue, QUEUE);
          for (const key of bindingKeysOf(address)) await channel.bindQueue(queue, exchange, key);
        });
      };
      return {
        effect:
          exchange === undefined
            ? "takes messages from the queue, competing with any other consumer"
            : `gets copies through its own queue '${queue}'`,
        created,
        layout: layoutOf({ queue }),
        check: () => check(address),
        async findWarnings() {
          if (exchange === undefined || !bindingKeysOf(address).includes("#")) return [];
          const cleanup = address.routingKeys ? undefined : created?.deleteCommand;
          return findCatchAllWarnings(consuming, exchange, cleanup);
        },
        depth: async () => (await lookUpQueue(consuming, queue)).messageCount,
        open(inflow) {
          const rebind =
            exchange === undefined
              ? undefined
              : rebinding(exchange, ensure, (loss) => inflow.expired?.(loss));
          const source = createRabbitSource(inflow, {
            queues: [queue],
            prefetch,
            ensure: rebind ?? ensure,
            onMissing: () => undefined,
            openChannel: () => consuming.use(({ openChannel }) => openChannel()),
          });
          if (exchange === undefined) return source;
          const unbind = async (key: string) =>
            void (await consuming.ask(`exchange '${exchange}'`, (channel) =>
              channel.unbindQueue(queue, exchange, key),
            ));
          return { ...source, rebind, unbind };
        },
      };
    },
    output(address) {
      checkAddress(NAME, address, [[["queue"]], [["exchange", "routingKey"], ["mandatory"]]]);
      const { queue, exchange, routingKey = "", mandatory = true } = address;
      return {
        layout: layoutOf(address),
        check: () => check(address),
        async publish(message) {
          const { id, type, body, contentType, headers } = message;
          const key = queue ?? fillTemplate(routingKey, message);
          if (!isShort(key))
            throw new BrokerRefusedError(NAME, "the routing key exceeds 255 bytes");
          const properties = {
            contentType,
            headers,
            persistent: true,
            messageId: isShort(id) ? id : undefined,
            type: isShort(type) ? type : undefined,
          };
          const isRouted = await publishing.use(({ publish }) =>
            publish(key, Buffer.from(body), properties, exchange),
          );
          if (isRouted || !mandatory) return;
          throw queue === undefined
            ? new BrokerRefusedError(NAME, `exchange '${exchange}' routes '${key}' to no queue`)
            : new BrokerAddressMissingError(NAME, `queue '${queue}'`);
        },
      };
    },
  };
}

/**
 * The name does not depend on `routingKeys`, so that changing them orphans no backlog. The colon separates exchange `a.b` with
 * a list from exchange `a` with the key `b`.
 */
function ownQueueOf(group: string, { exchange, routingKey }: BrokerAddress): string {
  return `${group}.${exchange}${routingKey === undefined ? ":keys" : `.${routingKey}`}`;
}

function checkRoutingKeys({ routingKeys: keys = [""] }: BrokerAddress): void {
  const isKey = (key: unknown): boolean => typeof key === "string" && isShort(key);
  if (Array.isArray(keys) && keys.length > 0 && keys.every(isKey)) return;
  throw new InvalidConfigError(
    "routingKeys",
    "must list at least one key, each of up to 255 bytes",
  );
}

function isShort(text: string): boolean {
  return Buffer.byteLength(text) <= SHORT_BYTES_MAX;
}
