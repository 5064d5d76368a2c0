import { setImmediate as nextTurn } from "node:timers/promises";
import { withinTime } from "../../kernel/within-time.ts";
import { BrokerAddressMissingError, BrokerNotReadyError } from "../errors.ts";
import { debugContextsOf, readConsumerLog } from "./consumer-log.ts";
import type {
  KafkaConsumer,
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
import type { KafkaNodes } from "./kafka-nodes.ts";
import { ask, call, connect } from "./kafka-producer.ts";

/** How long a closing consumer waits for a revocation to follow an assignment that it rejected. */
const REVOCATION_WAIT_MS = 1_000;
/** librdkafka's code for the start of a partition. */
const BEGINNING = -2;
const LOG_DEBUG = 7;
/** librdkafka's codes for a batch that it cannot decompress: bad compression, and a codec that is not built in. */
const UNREADABLE_BATCH = [-198, -170];

/** Consumer group and client events. */
export interface ConsumerEvents {
  /** Called when the group accepts this consumer, if that may happen without a call of `onAssigned`. */
  onAdmitted(): void;
  /** Called when partitions are assigned to this consumer. */
  onAssigned(partitions: readonly number[]): void;
  /**
   * Called when partitions are being revoked. The consumer keeps them until the returned promise settles.
   *
   * @param isLost - whether the partitions have already been reassigned
   */
  onRevoked(partitions: readonly number[], isLost: boolean): Promise<void>;
  /**
   * Called when a partition has been fetched to its end; `offset` is the end offset. The call comes during `take`, which
   * may then return messages from before and after that end.
   */
  onEnd(partition: number, offset: number): void;
  /** Called when a partition does not have the offset to be fetched. The consumer then continues at its start. */
  onReset(partition: number, offset: number): void;
  /** Called when the topic was deleted and created again. */
  onRecreated(): void;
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

/**
 * Run a call on the consumer, and return false if it throws. A rebalance event may arrive after the consumer is closed,
 * when calls throw.
 */
function whileOpen(act: () => unknown): boolean {
  try {
    act();
    return true;
  } catch {
    return false;
  }
}

/** Join a group; rejects if no server answers in time. */
export async function openConsumer(
  { KafkaConsumer }: KafkaPackage,
  { topic, settings, timeoutMs, startAt, nodes }: ConsumerOptions,
  events: ConsumerEvents,
): Promise<ConsumerSession> {
  const toPartition = (partition: number): KafkaPartition => ({ topic, partition });

  /**
   * Answer a rebalance event for a closing client. Such a client rejects an assignment, but librdkafka does not finish
   * closing until its latest rebalance event is answered. Usually a revocation follows and is answered instead.
   * Answering both would crash the process, because the first answer frees the client.
   */
  const answerWhileClosing = () => whileOpen(() => consumer.incrementalUnassign([]));
  let lateAnswer: NodeJS.Timeout | undefined;
  let starts = startAt;
  let fatalReason: string | undefined;

  const rebalance = (
    error: Pick<KafkaError, "code"> | undefined,
    given: readonly KafkaPartition[],
  ) => {
    clearTimeout(lateAnswer);
    const numbers = given.map(({ partition }) => partition);
    if (error?.code === CODES.assign) {
      const placed = given.map((one) => {
        const offset = starts?.get(one.partition);
        return offset === undefined ? one : { ...one, offset };
      });
      starts = undefined;
      if (whileOpen(() => consumer.incrementalAssign(placed))) events.onAssigned(numbers);
      else lateAnswer = setTimeout(answerWhileClosing, REVOCATION_WAIT_MS);
    } else if (error?.code === CODES.revoke) {
      const isLost = consumer.assignmentLost();
      void events
        .onRevoked(numbers, isLost)
        .then(() => whileOpen(() => consumer.incrementalUnassign(given)));
    }
  };
  // Commit results come from `offset_commit_cb`. `commitCb` would be simpler, but it reports success as soon as the
  // request is queued.
  let onCommitResult: (error: KafkaError | undefined, of: readonly KafkaOffset[]) => void =
    () => {};
  const login = watchLogin(settings, timeoutMs);
  const consumer: KafkaConsumer & KafkaLog & KafkaPositions = new KafkaConsumer({
    ...login.settings,
    debug: debugContextsOf(settings["group.protocol"]),
    rebalance_cb: rebalance,
    offset_commit_cb: (error: KafkaError | undefined, of: readonly KafkaOffset[]) =>
      onCommitResult(error, of),
  }) as KafkaConsumer & KafkaLog & KafkaPositions;
  consumer.on("event.log", (entry) => {
    if (entry.severity !== LOG_DEBUG) login.hear(entry);
    const notice = readConsumerLog(entry.message, topic);
    if (notice?.kind === "fatal") fatalReason = notice.reason;
    else if (notice?.kind === "admitted") events.onAdmitted();
    else if (notice?.kind === "reset") events.onReset(notice.partition, notice.offset);
    else if (notice?.kind === "recreated") events.onRecreated();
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
    take: (max) =>
      ask<readonly KafkaMessage[]>((answer) => consumer.consume(max, answer)).catch(explain),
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
    async close() {
      await new Promise<void>((resolve) => void consumer.disconnect(() => resolve()));
      clearTimeout(lateAnswer);
    },
  };
}
