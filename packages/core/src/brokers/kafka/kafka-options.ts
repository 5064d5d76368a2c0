import type { BrokerOptions } from "../broker-options.ts";
import type { KafkaPackage, KafkaSettings } from "./kafka-client.ts";

/** Apache Kafka 2.4 or later, and compatible servers. */
export interface KafkaOptions extends BrokerOptions {
  /**
   * `kafka://host:9092`, or `kafkas://user:password@one:9093,two:9093?mechanism=SCRAM-SHA-512`; needs the package
   * `@confluentinc/kafka-javascript`.
   */
  readonly url: string;
  /** Additional librdkafka properties, such as `ssl.ca.location`. */
  readonly connection?: KafkaSettings;
  /** Prefix for topic names on the server, followed by a dot; default none. */
  readonly prefix?: string;
  /**
   * The prefix of consumer group names, which are `<group>.<topic>`. Each group receives every message. Default
   * `sagascope`.
   */
  readonly group?: string;
  /** Partitions of created topics; default 16. */
  readonly partitions?: number;
  /** Replication factor of created topics; default the server's. A topic with one replica causes a warning unless this is 1. */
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
  /** How many messages of a partition may be fetched past an unsettled message; default 1,000. */
  readonly aheadMax?: number;
  /** Timeout of each call; default 5,000. */
  readonly timeoutMs?: number;
  /** Whether missing topics are created; default true. */
  readonly createsTopics?: boolean;
  /** The new topics that `doctor` reports, such as `["shop.*", "!shop.audit"]`; default all. */
  readonly scope?: readonly string[];
  /** The client package to use; by default it is loaded automatically. */
  readonly client?: KafkaPackage;
}

type Defaulted =
  | "group"
  | "partitions"
  | "leaseMs"
  | "handoverMs"
  | "aheadMax"
  | "timeoutMs"
  | "maxBytes";

/** The options with their defaults applied; see {@link kafkaSettingsOf}. */
export type KafkaSettingsInUse = KafkaOptions & Required<Pick<KafkaOptions, Defaulted>>;
