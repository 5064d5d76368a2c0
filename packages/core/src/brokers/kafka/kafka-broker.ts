import { DEFAULT_MAX_BYTES } from "../../envelope/envelope.ts";
import type { Broker } from "../broker.ts";
import type { BrokerDriver } from "../broker-driver.ts";
import { checkScope } from "../broker-monitor.ts";
import { checkWhole } from "../check-broker-options.ts";
import { createBroker } from "../create-broker.ts";
import { BrokerNotReadyError, isAddressMissing } from "../errors.ts";
import { createTopicCache } from "../topic-cache.ts";
import { kafkaConnection } from "./kafka-connection.ts";
import { NAME } from "./kafka-errors.ts";
import { kafkaExisting } from "./kafka-existing.ts";
import { kafkaMonitor } from "./kafka-monitor.ts";
import type { KafkaOptions, KafkaSettingsInUse } from "./kafka-options.ts";
import { checkKafkaReading } from "./kafka-permissions.ts";
import { findReplicaWarnings } from "./kafka-replicas.ts";
import { ignoredProperties } from "./kafka-settings.ts";
import { type KafkaShare, kafkaShare } from "./kafka-share.ts";
import { parseKafkaUrl } from "./kafka-url.ts";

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
  return createBroker(() => kafkaDriver(kafkaSettingsOf(options), options.partitions), options);
}

/**
 * The options with their defaults.
 *
 * @throws {InvalidConfigError} if a setting cannot be used
 */
export function kafkaSettingsOf(options: KafkaOptions): KafkaSettingsInUse {
  const settings: KafkaSettingsInUse = {
    partitions: PARTITIONS,
    leaseMs: LEASE_MS,
    handoverMs: HANDOVER_MS,
    aheadMax: AHEAD_MAX,
    timeoutMs: TIMEOUT_MS,
    maxBytes: DEFAULT_MAX_BYTES,
    group: GROUP,
    ...options,
  };
  parseKafkaUrl(options.url);
  checkWhole("partitions", settings.partitions, 1, 10_000);
  checkWhole("leaseMs", settings.leaseMs, 1_000, 3_600_000);
  checkWhole("handoverMs", settings.handoverMs, 0, 240_000);
  checkWhole("aheadMax", settings.aheadMax, 1, 1_000_000);
  checkWhole("timeoutMs", settings.timeoutMs, 100, 600_000);
  checkScope(options.scope);
  for (const warning of ignoredProperties(options.connection)) process.emitWarning(warning);
  return settings;
}

/** @param declaredPartitions - the option `partitions` without its default */
function kafkaDriver(
  options: KafkaSettingsInUse,
  declaredPartitions: number | undefined,
): BrokerDriver {
  const { group } = options;
  const kafka = kafkaConnection(options);
  const { use } = kafka;
  // Any other assignor has had its warning from `ignoredProperties`.
  let mustWarnOfRanges =
    options.connection?.["partition.assignment.strategy"] === "cooperative-sticky";
  const nameOf = (topic: string) =>
    options.prefix === undefined ? topic : `${options.prefix}.${topic}`;
  const groupOf = (topic: string) => `${group}.${nameOf(topic)}`;
  const warningsOf = (topic: string) => findReplicaWarnings(kafka, nameOf(topic), options.replicas);
  const topics = createTopicCache(async (topic) => {
    if (options.createsTopics === false) return;
    const { partitions: num_partitions, replicas: replication_factor = -1 } = options;
    const isNew = await use((producer) =>
      producer.createTopic({ topic: nameOf(topic), num_partitions, replication_factor }),
    );
    // The server has chosen the replication factor, possibly after the worker's check at startup.
    if (isNew && options.replicas === undefined)
      for (const { found, advice } of await warningsOf(topic))
        process.emitWarning(`${found}: ${advice}`);
  });

  const readingOf = (
    share: KafkaShare | undefined,
  ): Pick<BrokerDriver, "open" | "existing" | "checkPermissions"> => {
    const from = (topic: string) => ({
      topic: nameOf(topic),
      group: share?.groupOf(groupOf(topic)) ?? groupOf(topic),
    });
    return {
      open: (topic, inflow) =>
        kafka.consume(inflow, {
          ...from(topic),
          share,
          ensure: () => topics.ensure(topic),
          onMissing: () => topics.forget(topic),
        }),
      existing: kafkaExisting(kafka, options.replicas, share),
      checkPermissions: (topic) =>
        checkKafkaReading(kafka, from(topic), options.createsTopics !== false),
    };
  };

  const driver: BrokerDriver = {
    name: NAME,
    capabilities: {
      delaysAlone:
        "other messages continue, but Kafka commits only up to a partition's first unsettled message: later ones are redelivered if the consumer dies, and the partition pauses after `aheadMax` messages",
      countsRedeliveries:
        "Kafka stores one offset per partition, and no delivery count per message",
      survivesRestart: true,
    },
    async publish(message) {
      await topics.ensure(message.topic);
      try {
        await kafka.produce(nameOf(message.topic), {
          key: message.subject,
          value: Buffer.from(message.body),
          headers: [{ "content-type": message.contentType }],
        });
      } catch (error) {
        if (error instanceof BrokerNotReadyError || isAddressMissing(error))
          topics.forget(message.topic);
        throw error;
      }
    },
    ...readingOf(undefined),
    forShare(reading) {
      if (mustWarnOfRanges)
        process.emitWarning(
          "Kafka's connection property 'partition.assignment.strategy' is ignored: a share uses range",
        );
      mustWarnOfRanges = false;
      const share = kafkaShare(reading, declaredPartitions);
      const checkTopic = async (topic: string) => {
        const partitions = await use((producer) => producer.countPartitions(nameOf(topic)));
        if (partitions > 0) await share.checkPartitions(nameOf(topic), partitions);
      };
      return { ...driver, ...readingOf(share), checkTopic };
    },
    layoutOf: (topic) => ({ protocol: "kafka", addresses: [nameOf(topic)], group: groupOf(topic) }),
    createTopics: async (names) => {
      for (const name of names) await topics.ensure(name);
    },
    findWarnings: async (topic) => (topic === undefined ? [] : warningsOf(topic)),
    ping: () => use((producer) => producer.ping()),
    openMonitor: (allowed) => kafkaMonitor(options, allowed),
    close: kafka.close,
  };
  return driver;
}
