import { DEFAULT_MAX_BYTES } from "../../envelope/envelope.ts";
import type { Broker } from "../broker.ts";
import type { BrokerDriver } from "../broker-driver.ts";
import type { BrokerOptions } from "../broker-options.ts";
import { checkUrl, checkWhole } from "../check-broker-options.ts";
import { createBroker } from "../create-broker.ts";
import { BrokerNotReadyError } from "../errors.ts";
import { createMadeTopics } from "../made-topics.ts";
import type { KafkaPackage, KafkaSettings } from "./kafka-client.ts";
import { kafkaConnection } from "./kafka-connection.ts";
import { NAME } from "./kafka-errors.ts";
import { kafkaExisting } from "./kafka-existing.ts";

/** Apache Kafka 2.4 or later, and compatible servers. */
export interface KafkaOptions extends BrokerOptions {
  /**
   * `kafka://host:9092`, or `kafkas://user:password@host:9093?mechanism=SCRAM-SHA-512`; needs the package
   * `@confluentinc/kafka-javascript`.
   */
  readonly url: string;
  /** Additional librdkafka properties, such as `bootstrap.servers` or `ssl.ca.location`. */
  readonly connection?: KafkaSettings;
  /** Prefix for topic names on the server, followed by a dot; default none. */
  readonly prefix?: string;
  /** Consumer groups are `<group>.<topic>`; each group gets everything. Default `sagascope`. */
  readonly group?: string;
  /** Partitions of created topics; default 16. */
  readonly partitions?: number;
  /** Replication factor of created topics; default the server's. */
  readonly replicas?: number;
  /**
   * Rebalance protocol: `consumer` (server-side, Kafka 4.0 or later) or the default `classic`. Must be the same for all
   * consumers of a group.
   */
  readonly groupProtocol?: "classic" | "consumer";
  /**
   * Session timeout, after which a silent consumer's partitions are reassigned; default 10,000. Servers allow 6,000 and
   * more. With the `consumer` protocol the server sets it (`group.consumer.session.timeout.ms`, 45,000).
   */
  readonly leaseMs?: number;
  /** How long a consumer may take to settle in-flight messages of a revoked partition; default 30,000. */
  readonly handoverMs?: number;
  /** Messages of a partition fetched past an unsettled one; default 1,000. */
  readonly aheadMax?: number;
  /** Timeout of each call; default 5,000. */
  readonly timeoutMs?: number;
  /** Whether missing topics are created; default true. */
  readonly createsTopics?: boolean;
  /** The client package, instead of loading it automatically. */
  readonly client?: KafkaPackage;
}

const GROUP = "sagascope";
const PARTITIONS = 16;
const LEASE_MS = 10_000;
const HANDOVER_MS = 30_000;
const AHEAD_MAX = 1_000;
const TIMEOUT_MS = 5_000;

/**
 * A Kafka broker. The subject is the message key, so each subject stays in one partition. Offsets are committed only up to
 * the first unsettled message [BRK-30].
 *
 * @throws {InvalidConfigError} if a setting is invalid
 */
export function kafkaBroker(options: KafkaOptions): Broker {
  return createBroker(kafkaDriver(kafkaSettingsOf(options)), options);
}

/**
 * The options with their defaults.
 *
 * @throws {InvalidConfigError} if a setting cannot be used
 */
export function kafkaSettingsOf(options: KafkaOptions): KafkaSettingsInUse {
  const settings: KafkaSettingsInUse = {
    ...{ partitions: PARTITIONS, leaseMs: LEASE_MS, handoverMs: HANDOVER_MS },
    ...{ aheadMax: AHEAD_MAX, timeoutMs: TIMEOUT_MS, maxBytes: DEFAULT_MAX_BYTES, group: GROUP },
    ...options,
  };
  checkUrl("url", options.url, ["kafka", "kafkas"]);
  checkWhole("partitions", settings.partitions, 1, 10_000);
  checkWhole("leaseMs", settings.leaseMs, 1_000, 3_600_000);
  checkWhole("handoverMs", settings.handoverMs, 0, 240_000);
  checkWhole("aheadMax", settings.aheadMax, 1, 1_000_000);
  checkWhole("timeoutMs", settings.timeoutMs, 100, 600_000);
  return settings;
}

type Defaulted =
  | "group"
  | "partitions"
  | "leaseMs"
  | "handoverMs"
  | "aheadMax"
  | "timeoutMs"
  | "maxBytes";

/** See {@link kafkaSettingsOf}. */
export type KafkaSettingsInUse = KafkaOptions & Required<Pick<KafkaOptions, Defaulted>>;

function kafkaDriver(options: KafkaSettingsInUse): BrokerDriver {
  const { group } = options;
  const kafka = kafkaConnection(options);
  const { use } = kafka;
  const nameOf = (topic: string) =>
    options.prefix === undefined ? topic : `${options.prefix}.${topic}`;
  const groupOf = (topic: string) => `${group}.${nameOf(topic)}`;
  const topics = createMadeTopics(async (topic) => {
    if (options.createsTopics === false) return;
    const { partitions: num_partitions, replicas: replication_factor = -1 } = options;
    await use((producer) =>
      producer.createTopic({ topic: nameOf(topic), num_partitions, replication_factor }),
    );
  });

  return {
    name: NAME,
    capabilities: {
      delaysAlone:
        "others go on beside it, but Kafka commits no further than to the first unsettled message of a partition: what is settled behind one that waits comes again if its consumer dies, and after `aheadMax` messages the partition waits along",
      countsRedeliveries: "Kafka keeps an offset a partition and no count a message",
      survivesRestart: true,
    },
    async publish(message) {
      await topics.ensure(message.topic);
      try {
        await kafka.produce(nameOf(message.topic), {
          ...{ key: message.subject, value: Buffer.from(message.body) },
          headers: [{ "content-type": message.contentType }],
        });
      } catch (error) {
        if (error instanceof BrokerNotReadyError) topics.forget(message.topic);
        throw error;
      }
    },
    open: (topic, inflow) =>
      kafka.consume(inflow, {
        ...{ topic: nameOf(topic), group: groupOf(topic) },
        ensure: () => topics.ensure(topic),
        onMissing: () => topics.forget(topic),
      }),
    existing: kafkaExisting(kafka),
    layoutOf: (topic) => ({ protocol: "kafka", addresses: [nameOf(topic)], group: groupOf(topic) }),
    createTopics: async (names) => {
      for (const name of names) await topics.ensure(name);
    },
    ping: () => use((producer) => producer.ping()),
    close: kafka.close,
  };
}
