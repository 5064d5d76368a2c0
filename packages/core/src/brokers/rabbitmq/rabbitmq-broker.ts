import { newId } from "../../kernel/ids.ts";
import { withinTime } from "../../kernel/within-time.ts";
import type { Broker } from "../broker.ts";
import type { BrokerDriver } from "../broker-driver.ts";
import { checkScope } from "../broker-monitor.ts";
import type { BrokerOptions } from "../broker-options.ts";
import { checkUrl, checkWhole } from "../check-broker-options.ts";
import { createBroker } from "../create-broker.ts";
import { BrokerNotReadyError } from "../errors.ts";
import { shardOfSubject } from "../shard-of-subject.ts";
import { createTopicCache } from "../topic-cache.ts";
import { perShard } from "../topic-layout.ts";
import { publishedVhostOf, rabbitConnection } from "./rabbitmq-connection.ts";
import { NAME } from "./rabbitmq-errors.ts";
import { rabbitExisting } from "./rabbitmq-existing.ts";
import { checkManagement } from "./rabbitmq-management.ts";
import { rabbitMonitor } from "./rabbitmq-monitor.ts";
import { silenceMaxMsOf } from "./rabbitmq-session.ts";
import { createRabbitSource } from "./rabbitmq-source.ts";
import { makeRabbitTopic } from "./rabbitmq-topic.ts";

/** RabbitMQ, from 3.10 on. */
export interface RabbitMqOptions extends BrokerOptions {
  /** `amqp://user:password@host:5672/vhost`, or `amqps://…`; needs the package `amqplib`. */
  readonly url: string;
  /** Additional socket options: `ca`, `cert`, `key`. */
  readonly socket?: object;
  /** Queues are `<prefix>.<topic>.<shard>`; default `sagascope`. */
  readonly prefix?: string;
  /** Queues per topic; default 16. Must be the same for all clients of the topic. */
  readonly shards?: number;
  /**
   * Unacknowledged messages per queue, 1 to 1,000; default 1. It overrides `windowMax`. All consumers of a queue must use the same
   * value, or a takeover can reorder its messages.
   */
  readonly prefetch?: number;
  /** Timeout of each call; default 5,000. */
  readonly timeoutMs?: number;
  /** Whether missing queues are created; default true. */
  readonly createsTopics?: boolean;
  /**
   * The management API's URL, from which a project with receivers learns of unacknowledged messages and new bindings.
   * Default: the host and account of `url`, with 10,000 added to its port. With `false`, it is never asked.
   */
  readonly management?: string | false;
  /** The new exchanges and queues that `doctor` reports, such as `["shop.*", "!shop.audit"]`; default all. */
  readonly scope?: readonly string[];
}

const SHARDS = 16;
const TIMEOUT_MS = 5_000;

/**
 * A broker on RabbitMQ: one quorum queue per shard, with a single active consumer. Publishing waits for the broker's
 * confirm. It first creates the topic's queues, unless `createsTopics` is false, and fails if the queue is missing.
 *
 * @throws {InvalidConfigError} if a setting cannot be used
 */
export function rabbitMqBroker(options: RabbitMqOptions): Broker {
  const { shards = SHARDS, prefetch = 1, timeoutMs = TIMEOUT_MS } = options;
  checkUrl("RabbitMQ", options.url, ["amqp", "amqps"]);
  checkWhole("shards", shards, 1, 1_024);
  checkWhole("prefetch", prefetch, 1, 1_000);
  checkWhole("timeoutMs", timeoutMs, 100, 600_000);
  checkScope(options.scope);
  checkManagement(options.management);
  return createBroker(() => rabbitMqDriver({ ...options, shards, prefetch, timeoutMs }), options);
}

type Settings = RabbitMqOptions &
  Required<Pick<RabbitMqOptions, "shards" | "prefetch" | "timeoutMs">>;

function rabbitMqDriver(options: Settings): BrokerDriver {
  const { shards, prefetch, timeoutMs, prefix = "sagascope" } = options;
  // Use separate connections, because a resource alarm blocks any connection that publishes, and consumers must still
  // be able to ack.
  const [publishing, consuming] = [rabbitConnection(options), rabbitConnection(options)];
  const vhost = publishedVhostOf(options.url);
  const reading = { prefetch, silenceMaxMs: silenceMaxMsOf(options.url) };
  const queueOf = (topic: string, shard: number) => `${prefix}.${topic}.${shard}`;
  const topics = createTopicCache((topic, isRepair) =>
    consuming.use(({ openChannel }) => {
      const creates = options.createsTopics !== false;
      return makeRabbitTopic(
        {
          topic,
          shards,
          timeoutMs,
          creates,
          openChannel,
          queueOf: (shard) => queueOf(topic, shard),
        },
        isRepair,
      );
    }),
  );

  return {
    name: NAME,
    capabilities: {
      delaysAlone:
        prefetch === 1
          ? "one envelope per shard is in flight, so a delay holds up its whole shard"
          : "a delayed subject can fill its shard's prefetch, which then holds up the whole shard",
      countsRedeliveries:
        prefetch === 1 || "retries of a prefetched message are counted in the consumer's memory",
      survivesRestart: true,
    },
    async publish({ topic, id, subject, body, contentType }) {
      await topics.ensure(topic);
      const queue = queueOf(topic, shardOfSubject(subject, shards));
      const correlationId = newId();
      const properties = { contentType, correlationId, messageId: id, persistent: true };
      if (await publishing.use(({ publish }) => publish(queue, Buffer.from(body), properties)))
        return;
      topics.forget(topic);
      throw new BrokerNotReadyError(NAME, `there is no queue '${queue}'`);
    },
    open: (topic, inflow) =>
      createRabbitSource(inflow, {
        queues: Array.from({ length: shards }, (_, shard) => queueOf(topic, shard)),
        ...reading,
        ensure: () => topics.ensure(topic),
        onMissing: () => topics.forget(topic),
        openChannel: () => consuming.use(({ openChannel }) => openChannel()),
      }),
    layoutOf: (topic) => ({
      protocol: "amqp",
      addresses: perShard(shards, (shard) => queueOf(topic, shard)),
      vhost,
    }),
    existing: rabbitExisting(publishing, consuming, vhost, prefix, reading),
    openMonitor: () => rabbitMonitor(options),
    createTopics: async (names) => {
      for (const name of names) await topics.ensure(name);
    },
    ping: () =>
      consuming.use(({ openChannel }) =>
        withinTime({ timeoutMs }, async () => {
          const channel = await openChannel();
          channel.on("error", () => undefined); // ignored, because the failing call also rejects
          await channel.close();
        }),
      ),
    close: async () => void (await Promise.all([publishing.close(), consuming.close()])),
  };
}
