import { setImmediate as nextTurn } from "node:timers/promises";
import { withinTime } from "../../kernel/within-time.ts";
import { BrokerAddressMissingError, BrokerNotReadyError } from "../errors.ts";
import { debugContextsOf, readConsumerLog } from "./consumer-log.ts";
import type {
  KafkaConsumer,
  KafkaEagerAssignment,
  KafkaError,
  KafkaLog,
  KafkaMessage,
  KafkaMetadata,
  KafkaOffset,
  KafkaPackage,
  KafkaPartition,
  KafkaPositions,
  KafkaSettings,
} from "./kafka-client.ts";
import { CODES, hasCode, NAME } from "./kafka-errors.ts";
import { watchLogin } from "./kafka-login.ts";
import { createMembership, type RebalanceEvents } from "./kafka-membership.ts";
import type { KafkaNodes } from "./kafka-nodes.ts";
import { ask, call, connect } from "./kafka-producer.ts";

/** librdkafka's code for the start of a partition. */
const BEGINNING = -2;
const LOG_DEBUG = 7;
/** librdkafka's codes for a batch that it cannot decompress: bad compression, and a codec that is not built in. */
const UNREADABLE_BATCH = [-198, -170];

type Member = KafkaConsumer & KafkaLog & KafkaPositions & KafkaEagerAssignment;

/** Consumer group and client events. */
export interface ConsumerEvents extends RebalanceEvents {
  /** Called when the group accepts this consumer or keeps it waiting, if that may happen without a call of `onAssigned`. */
  onAdmitted(): void;
  /**
   * Called when a partition has been fetched to its end; `offset` is the end offset. The call comes during `take`, which
   * may then return messages from before and after that end.
   */
  onEnd(partition: number, offset: number): void;
  /** Called when a partition does not have the offset to be fetched. The consumer then continues at its start. */
  onReset(partition: number, offset: number): void;
  /** Called when the topic was deleted and created again. */
  onRecreated(): void;
  /** Called when a request for the group's offsets has failed, whether or not it is retried. */
  onOffsetsFailed(): void;
  /** Called when librdkafka reports an error, which may be transient. */
  onTrouble(error: KafkaError): void;
}

export interface ConsumerOptions {
  readonly topic: string;
  readonly settings: KafkaSettings;
  readonly timeoutMs: number;
  /** Where the partitions of the first assignment start; by default at the group's offsets. */
  readonly startAt?: ReadonlyMap<number, number>;
  /** The cache to add the cluster's nodes to. */
  readonly nodes?: KafkaNodes;
}

/** A consumer group member that reads one topic. It reconnects automatically. */
export interface ConsumerSession {
  /** Return up to `max` fetched messages without waiting. Also serves rebalance and commit callbacks. */
  take(max: number): Promise<readonly KafkaMessage[]>;
  /**
   * Commit offsets. Only one commit may be in flight, and its result arrives through `take`, so the caller must keep
   * polling.
   */
  commit(offsets: ReadonlyMap<number, number>): Promise<void>;
  pause(partitions: readonly number[]): void;
  resume(partitions: readonly number[]): void;
  /** Fetch these partitions from their start. A partition that is not being fetched yet is left alone. */
  rewind(partitions: readonly number[]): Promise<void>;
  /**
   * Send a small metadata request; rejects on timeout, or if the topic is missing.
   *
   * @returns the topic's number of partitions
   */
  probe(): Promise<number>;
  /** The first offset that a partition still has. */
  startOf(partition: number): Promise<number>;
  /** The offset after a partition's last message. */
  endOf(partition: number): Promise<number>;
  /** Leave the group. */
  close(): Promise<void>;
}

/** Join a group; rejects if no server answers in time. */
export async function openConsumer(
  { KafkaConsumer }: KafkaPackage,
  { topic, settings, timeoutMs, startAt, nodes }: ConsumerOptions,
  events: ConsumerEvents,
): Promise<ConsumerSession> {
  const toPartition = (partition: number): KafkaPartition => ({ topic, partition });
  const isEager = settings["partition.assignment.strategy"] === "range";
  const membership = createMembership({ consumer: () => consumer, events, isEager, startAt });
  let fatalReason: string | undefined;
  // Commit results come from `offset_commit_cb`. `commitCb` would be simpler, but it reports success as soon as the
  // request is queued.
  let onCommitResult: (error: KafkaError | undefined, of: readonly KafkaOffset[]) => void =
    () => {};
  const login = watchLogin(settings, timeoutMs);
  const consumer: Member = new KafkaConsumer({
    ...login.settings,
    debug: debugContextsOf(settings["group.protocol"]),
    rebalance_cb: membership.rebalance,
    offset_commit_cb: (error: KafkaError | undefined, of: readonly KafkaOffset[]) =>
      onCommitResult(error, of),
  }) as Member;
  consumer.on("event.log", (entry) => {
    if (entry.severity !== LOG_DEBUG) login.hear(entry);
    const notice = readConsumerLog(entry.message, topic);
    if (notice?.kind === "fatal") fatalReason = notice.reason;
    else if (notice?.kind === "admitted") events.onAdmitted();
    else if (notice?.kind === "reset") events.onReset(notice.partition, notice.offset);
    else if (notice?.kind === "recreated") events.onRecreated();
    else if (notice?.kind === "offsets-failed") events.onOffsetsFailed();
  });
  consumer.on("event.error", events.onTrouble);
  consumer.on("partition.eof", ({ partition, offset }) => events.onEnd(partition, offset));
  const metadata = await login.explain(() => connect(consumer, timeoutMs));
  nodes?.note(metadata);
  consumer.setDefaultConsumeTimeout(0); // a blocking wait would occupy one libuv pool thread per consumer
  consumer.subscribe([topic]);

  /** Add the cause to an error of `consume`, which has only a code. */
  const explain = async (error: unknown): Promise<never> => {
    if (hasCode(error, ...UNREADABLE_BATCH)) {
      const problem = `cannot decompress a batch of topic '${topic}'; the client may be built without its codec, such as zstd`;
      throw new BrokerNotReadyError(NAME, `${problem}: ${(error as Error).message}`);
    }
    if (!hasCode(error, CODES.fatal)) throw error;
    if (fatalReason === undefined) await nextTurn(); // the log event is queued, but may be served after this error
    const group = `group '${settings["group.id"]}' with groupProtocol '${settings["group.protocol"]}'`;
    const problem = `cannot consume in ${group}: ${fatalReason ?? (error as Error).message}`;
    throw new BrokerNotReadyError(NAME, problem, { cause: error });
  };
  const watermarksOf = (partition: number) =>
    ask<{ readonly lowOffset?: number; readonly highOffset: number }>((answer) =>
      consumer.queryWatermarkOffsets(topic, partition, timeoutMs, answer),
    );

  return {
    async take(max) {
      try {
        return await ask<readonly KafkaMessage[]>((answer) => consumer.consume(max, answer));
      } catch (error) {
        if (!isEager || !hasCode(error, CODES.inconsistentGroupProtocol)) return explain(error);
        // Members without shares hold the group with another assignor, and read all of it. librdkafka joins once they have left.
        events.onAdmitted();
        return [];
      }
    },
    commit(offsets) {
      const list = [...offsets].map(([partition, offset]) => ({ topic, partition, offset }));
      const isOurs = ({ partition, offset }: KafkaOffset) => offsets.get(partition) === offset;
      const committed = new Promise<void>((resolve, reject) => {
        onCommitResult = (error, of) => {
          if (!of.every(isOurs)) return; // ignore the result of an earlier commit that timed out
          if (error) reject(error);
          else resolve();
        };
      });
      return withinTime({ timeoutMs }, () => {
        consumer.commit(list);
        return committed;
      });
    },
    pause: (partitions) => void consumer.pause(partitions.map(toPartition)),
    resume: (partitions) => void consumer.resume(partitions.map(toPartition)),
    async rewind(partitions) {
      for (const partition of partitions) {
        const start = { topic, partition, offset: BEGINNING };
        await call((done) => consumer.seek(start, timeoutMs, done)).catch(() => undefined);
      }
    },
    async probe() {
      const { topics } = await login.explain(() =>
        ask<KafkaMetadata>((answer) => consumer.getMetadata({ topic, timeout: timeoutMs }, answer)),
      );
      const count = topics.find(({ name }) => name === topic)?.partitions.length ?? 0;
      if (count === 0) throw new BrokerAddressMissingError(NAME, `topic '${topic}'`);
      return count;
    },
    startOf: async (partition) => (await watermarksOf(partition)).lowOffset ?? 0,
    endOf: async (partition) => (await watermarksOf(partition)).highOffset,
    close: membership.close,
  };
}
