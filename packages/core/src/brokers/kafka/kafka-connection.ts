import { SagascopeError } from "../../kernel/errors.ts";
import { withinTime } from "../../kernel/within-time.ts";
import type { ConsumerGroup } from "../broker.ts";
import type { GroupStart } from "../broker-address.ts";
import type { BrokerSource, EndCheck, Inflow } from "../broker-driver.ts";
import {
  BrokerAddressMissingError,
  BrokerDeniedError,
  BrokerUnavailableError,
  isOutage,
} from "../errors.ts";
import { createReconnecting } from "../reconnecting.ts";
import { createGroupStarts } from "./group-starts.ts";
import { type KafkaSettings, loadKafka, warnOfMissingCodec } from "./kafka-client.ts";
import { openConsumer } from "./kafka-consumer.ts";
import { CODES, classifyKafkaError, hasCode, isBatchRefusal, NAME } from "./kafka-errors.ts";
import { type KafkaInspector, openInspector } from "./kafka-inspector.ts";
import { createKafkaNodes } from "./kafka-nodes.ts";
import type { KafkaSettingsInUse } from "./kafka-options.ts";
import {
  type KafkaRecord,
  openProducer,
  type ProducerSession,
  type RecordPlace,
} from "./kafka-producer.ts";
import {
  clientSettings,
  consumerSettings,
  groupStartOf,
  producerSettings,
} from "./kafka-settings.ts";
import type { KafkaShare } from "./kafka-share.ts";
import { createKafkaSource, type KafkaSourceParts } from "./kafka-source.ts";

/** How much later than librdkafka's publish timeout our own fallback timeout fires. */
const GRACE_MS = 1_000;

/** A consumer group on a topic. With a share, it reads only that share's partitions. */
interface GroupReading {
  readonly topic: string;
  readonly group: string;
  readonly share?: KafkaShare | undefined;
}

/**
 * A Kafka producer that connects on first use, and a factory for consumers with the same settings. Methods throw the
 * common broker errors.
 */
export interface KafkaConnection {
  use<Result>(act: (producer: ProducerSession) => Promise<Result>): Promise<Result>;
  inspect<Result>(act: (inspector: KafkaInspector) => Promise<Result>): Promise<Result>;
  /**
   * @throws {BrokerRefusedError} only if the server refused this record in a batch of its own
   * @throws {BrokerAddressMissingError} if the topic does not exist
   */
  produce(topic: string, record: KafkaRecord): Promise<RecordPlace>;
  /** The bootstrap servers, as `host:port` separated by commas. */
  readonly servers: string;
  /** The producer's own limit on a record's size. */
  readonly recordMaxBytes: number;
  /**
   * A topic's number of partitions. Never creates the topic.
   *
   * @throws {BrokerAddressMissingError} if the topic does not exist
   */
  partitionsOf(topic: string): Promise<number>;
  /** The number of a topic's offsets that a group has not committed. */
  lagOf(from: GroupReading): Promise<number>;
  /** @param startAt - by default the connection's `auto.offset.reset` */
  groupOf(from: GroupReading, startAt: GroupStart | undefined): ConsumerGroup;
  consume(
    inflow: Inflow,
    from: GroupReading & Pick<KafkaSourceParts, "ensure" | "onMissing" | "wasRefused">,
  ): BrokerSource;
  close(): Promise<void>;
}

export function kafkaConnection(options: KafkaSettingsInUse): KafkaConnection {
  const { timeoutMs, handoverMs, aheadMax, leaseMs, connection = {} } = options;
  const client = { url: options.url, timeoutMs, connection };
  const load = async () => {
    const loaded = options.client ?? (await loadKafka());
    warnOfMissingCodec(loaded);
    return loaded;
  };
  const nodes = createKafkaNodes();
  const settings = producerSettings(client, options.maxBytes);
  const producers = reconnectingProducer(() => open(settings));
  const unbatched = reconnectingProducer(() => open({ ...settings, "batch.num.messages": 1 }));
  const open = async (own: KafkaSettings) =>
    openProducer(await load(), {
      settings: own,
      adminSettings: clientSettings(client),
      timeoutMs,
      nodes,
    });
  const { use } = producers;
  const inspectors = createReconnecting<KafkaInspector>({
    broker: NAME,
    open: async () => openInspector(await load(), nodes.addTo(clientSettings(client)), timeoutMs),
    close: (inspector) => inspector.close(),
    isAnswer: (error) => !(classifyKafkaError(error) instanceof BrokerUnavailableError),
    isDenied: () => false, // the admin client does not connect before its first request
  });
  const inspect: KafkaConnection["inspect"] = (act) =>
    inspectors.use(act).catch((error: unknown) => {
      throw classifyKafkaError(error);
    });
  const starts = createGroupStarts(groupStartOf(connection) === "latest");
  const partitionsOf: KafkaConnection["partitionsOf"] = async (topic) => {
    const partitions = await use((producer) => producer.countPartitions(topic));
    if (partitions > 0) return partitions;
    starts.noteMissing(topic);
    throw new BrokerAddressMissingError(NAME, `topic '${topic}'`);
  };
  const uncommitted = async (from: GroupReading, startsAtEnd = starts.isAtEnd(from)) => {
    const of = { ...from, owns: from.share?.owns, partitions: await partitionsOf(from.topic) };
    return inspect((inspector) => inspector.uncommitted({ ...of, startsAtEnd }));
  };
  const lagOf: KafkaConnection["lagOf"] = async (from) =>
    [...(await uncommitted(from)).values()].reduce(
      (sum, { start, end }) => sum + Math.max(0, end - start),
      0,
    );
  const markEnd = async (from: GroupReading): Promise<EndCheck> => {
    const marked = [...(await uncommitted(from))].filter(([, { start, end }]) => start < end);
    return async (notePosition) => {
      if (marked.length === 0) return true;
      const now = await uncommitted(from);
      const behind = marked.flatMap(([partition, { end }]) => {
        const range = now.get(partition);
        return range && range.start < Math.min(end, range.end) ? range.start : []; // a recreated topic ends earlier
      });
      for (const offset of behind) notePosition?.(offset);
      return behind.length === 0;
    };
  };
  const startGroup = async (from: GroupReading, at: GroupStart) => {
    const partitions = await partitionsOf(from.topic);
    return inspect((inspector) => inspector.startGroup({ ...from, partitions }, at));
  };
  return {
    use,
    inspect,
    servers: String(settings["bootstrap.servers"]),
    recordMaxBytes: Number(settings["message.max.bytes"]),
    async produce(topic, record) {
      const send = (producer: ProducerSession) => sendRecord(producer, topic, record, timeoutMs);
      try {
        return await use(send);
      } catch (error) {
        const { cause } = error as Error;
        // The producer had stopped before this record, such as while the account had no Write ACL, and is now replaced.
        if (hasCode(cause, CODES.fatal)) return use(send);
        // librdkafka does not split a refused batch, whose other records, or total size, may be the cause.
        if (!isBatchRefusal(cause)) throw error;
        return unbatched.use(send);
      }
    },
    partitionsOf,
    lagOf,
    groupOf: (from, startAt = groupStartOf(connection)) => ({
      name: from.group,
      startAt,
      async exists() {
        const partitions = await partitionsOf(from.topic);
        return inspect((inspector) => inspector.hasStarted({ ...from, partitions }));
      },
      hasHistory: async () =>
        [...(await uncommitted(from, false)).values()].some(({ start, end }) => start < end),
      async create(at) {
        const isLeftToMember = (await startGroup(from, at)) !== undefined;
        if (isLeftToMember && at === "latest") starts.setAtEnd(from);
        else starts.noteStarted(from);
      },
    }),
    consume: (inflow, { topic, group, share, ...parts }) => ({
      ...createKafkaSource(inflow, {
        ...parts,
        timeoutMs,
        handoverMs,
        aheadMax,
        owns: share?.owns,
        async open(events) {
          const partitions = share && (await partitionsOf(topic));
          if (partitions !== undefined) await share?.checkPartitions(topic, partitions);
          const from = { topic, group };
          const startAt = starts.isAtEnd(from) ? await startGroup(from, "latest") : undefined;
          const protocol = options.groupProtocol ?? "classic";
          const ofGroup = { group, leaseMs, protocol, needsRanges: share !== undefined };
          const member = nodes.addTo(consumerSettings(client, ofGroup));
          const own = { topic, settings: member, timeoutMs, startAt, nodes };
          const session = await openConsumer(await load(), own, events);
          starts.noteStarted(from);
          return { ...session, partitions };
        },
      }),
      depth: () => lagOf({ topic, group, share }),
      markEnd: () => markEnd({ topic, group, share }),
    }),
    close: async () =>
      void (await Promise.all([producers.close(), unbatched.close(), inspectors.close()])),
  };
}

/** A producer that is replaced when it stops working. `use` throws the common broker errors. */
function reconnectingProducer(
  open: () => Promise<ProducerSession>,
): Pick<KafkaConnection, "use" | "close"> {
  const { use, close } = createReconnecting<ProducerSession>({
    broker: NAME,
    open,
    close: (producer) => producer.close(),
    isAnswer: isStillUsable,
    isDenied: (error) => classifyKafkaError(error) instanceof BrokerDeniedError,
  });
  return {
    use: (act) =>
      use((producer) => producer.explain(() => act(producer))).catch((error: unknown) => {
        throw classifyKafkaError(error);
      }),
    close,
  };
}

/** Produce a record. If the client takes the topic for missing, ask the server, because it may have been created since. */
async function sendRecord(
  producer: ProducerSession,
  topic: string,
  record: KafkaRecord,
  timeoutMs: number,
): Promise<RecordPlace> {
  const send = () =>
    withinTime({ timeoutMs: timeoutMs + GRACE_MS }, () => producer.produce(topic, record));
  try {
    return await send();
  } catch (error) {
    if (!hasCode(error, CODES.unknownTopic, CODES.localUnknownTopic)) throw error;
    if (!(await producer.refreshTopic(topic)))
      throw new BrokerAddressMissingError(NAME, `topic '${topic}'`);
    return send();
  }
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
