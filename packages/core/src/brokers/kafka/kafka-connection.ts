import { SagascopeError } from "../../kernel/errors.ts";
import { withinTime } from "../../kernel/within-time.ts";
import type { BrokerSource, Inflow } from "../broker-driver.ts";
import {
  BrokerAddressMissingError,
  BrokerDeniedError,
  BrokerUnavailableError,
  isOutage,
} from "../errors.ts";
import { createReconnecting } from "../reconnecting.ts";
import { loadKafka } from "./kafka-client.ts";
import { openConsumer } from "./kafka-consumer.ts";
import { CODES, classifyKafkaError, NAME } from "./kafka-errors.ts";
import { type KafkaInspector, openInspector } from "./kafka-inspector.ts";
import type { KafkaSettingsInUse } from "./kafka-options.ts";
import { type KafkaRecord, openProducer, type ProducerSession } from "./kafka-producer.ts";
import {
  clientSettings,
  consumerSettings,
  producerSettings,
  startsAtEnd,
} from "./kafka-settings.ts";
import { createKafkaSource, type KafkaSourceParts } from "./kafka-source.ts";

/** How much later than librdkafka's publish timeout our own fallback timeout fires. */
const GRACE_MS = 1_000;

/**
 * A Kafka producer that connects on first use, and a factory for consumers with the same settings. Methods throw the
 * common broker errors.
 */
export interface KafkaConnection {
  use<Result>(act: (producer: ProducerSession) => Promise<Result>): Promise<Result>;
  inspect<Result>(act: (inspector: KafkaInspector) => Promise<Result>): Promise<Result>;
  produce(topic: string, record: KafkaRecord): Promise<void>;
  /** The producer's own limit on a record's size. */
  readonly recordMaxBytes: number;
  /**
   * A topic's number of partitions. Never creates the topic.
   *
   * @throws {BrokerAddressMissingError} if the topic does not exist
   */
  partitionsOf(topic: string): Promise<number>;
  consume(
    inflow: Inflow,
    from: { readonly topic: string; readonly group: string } & Pick<
      KafkaSourceParts,
      "ensure" | "onMissing" | "commitsEnds"
    >,
  ): BrokerSource;
  close(): Promise<void>;
}

export function kafkaConnection(options: KafkaSettingsInUse): KafkaConnection {
  const { timeoutMs, handoverMs, aheadMax, leaseMs, connection = {} } = options;
  const client = { url: options.url, timeoutMs, connection };
  const load = async () => options.client ?? (await loadKafka());
  const settings = producerSettings(client, options.maxBytes);
  const producers = createReconnecting<ProducerSession>({
    broker: NAME,
    open: async () =>
      openProducer(await load(), {
        settings,
        adminSettings: clientSettings(client),
        timeoutMs,
      }),
    close: (producer) => producer.close(),
    isAnswer: isStillUsable,
    isDenied: (error) => classifyKafkaError(error) instanceof BrokerDeniedError,
  });
  const use: KafkaConnection["use"] = (act) =>
    producers
      .use((producer) => producer.explain(() => act(producer)))
      .catch((error: unknown) => {
        throw classifyKafkaError(error);
      });
  const inspectors = createReconnecting<KafkaInspector>({
    broker: NAME,
    open: async () => openInspector(await load(), clientSettings(client), timeoutMs),
    close: (inspector) => inspector.close(),
    isAnswer: (error) => !(classifyKafkaError(error) instanceof BrokerUnavailableError),
    isDenied: () => false, // the admin client does not connect before its first request
  });
  return {
    use,
    inspect: (act) =>
      inspectors.use(act).catch((error: unknown) => {
        throw classifyKafkaError(error);
      }),
    recordMaxBytes: Number(settings["message.max.bytes"]),
    produce: (topic, record) =>
      use((producer) =>
        withinTime({ timeoutMs: timeoutMs + GRACE_MS }, () => producer.produce(topic, record)),
      ),
    async partitionsOf(topic) {
      const partitions = await use((producer) => producer.countPartitions(topic));
      if (partitions === 0) throw new BrokerAddressMissingError(NAME, `topic '${topic}'`);
      return partitions;
    },
    consume: (inflow, { topic, group, ensure, onMissing, commitsEnds = startsAtEnd(connection) }) =>
      createKafkaSource(inflow, {
        timeoutMs,
        handoverMs,
        aheadMax,
        ensure,
        onMissing,
        commitsEnds,
        async open(events) {
          const protocol = options.groupProtocol ?? "classic";
          const member = consumerSettings(client, { group, leaseMs, protocol });
          return openConsumer(await load(), { topic, settings: member, timeoutMs }, events);
        },
      }),
    close: async () => void (await Promise.all([producers.close(), inspectors.close()])),
  };
}

/**
 * Whether a producer is still usable after this error. A producer reconnects automatically, and stops only after a
 * fatal error.
 */
function isStillUsable(error: unknown): boolean {
  if (error instanceof SagascopeError) return !isOutage(error); // a failed login leaves the producer usable, because it retries
  const { code } = (error ?? {}) as { readonly code?: unknown };
  return typeof code === "number" && code !== CODES.fatal && !(error instanceof DOMException);
}
