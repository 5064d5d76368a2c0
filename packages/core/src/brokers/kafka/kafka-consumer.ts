import { withinTime } from "../../kernel/within-time.ts";
import type {
  KafkaConsumer,
  KafkaError,
  KafkaLog,
  KafkaMessage,
  KafkaMetadata,
  KafkaOffset,
  KafkaPackage,
  KafkaPartition,
  KafkaSettings,
} from "./kafka-client.ts";
import { CODES } from "./kafka-errors.ts";
import { watchLogin } from "./kafka-login.ts";
import { ask, call } from "./kafka-producer.ts";

/** How long a closing consumer waits for a revocation to follow an assignment that it rejected. */
const REVOCATION_WAIT_MS = 1_000;

/** Consumer group and client events. */
export interface ConsumerEvents {
  /** Called when partitions are assigned to this consumer. */
  onAssigned(partitions: readonly number[]): void;
  /**
   * Called when partitions are being revoked. The consumer keeps them until the returned promise settles.
   *
   * @param isLost - whether the partitions have already been reassigned
   */
  onRevoked(partitions: readonly number[], isLost: boolean): Promise<void>;
  /** Called when a partition has been fetched to its end; `offset` is the end offset. */
  onEnd(partition: number, offset: number): void;
  /** Called when librdkafka reports an error, which may be transient. */
  onTrouble(error: KafkaError): void;
}

export interface ConsumerOptions {
  readonly topic: string;
  readonly settings: KafkaSettings;
  readonly timeoutMs: number;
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
  /** Send a small metadata request; rejects on timeout. */
  probe(): Promise<void>;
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
  { topic, settings, timeoutMs }: ConsumerOptions,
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

  const rebalance = (
    error: Pick<KafkaError, "code"> | undefined,
    given: readonly KafkaPartition[],
  ) => {
    clearTimeout(lateAnswer);
    const numbers = given.map(({ partition }) => partition);
    if (error?.code === CODES.assign) {
      if (whileOpen(() => consumer.incrementalAssign(given))) events.onAssigned(numbers);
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
  const consumer: KafkaConsumer & KafkaLog = new KafkaConsumer({
    ...login.settings,
    rebalance_cb: rebalance,
    offset_commit_cb: (error: KafkaError | undefined, of: readonly KafkaOffset[]) =>
      onCommitResult(error, of),
  }) as KafkaConsumer & KafkaLog;
  consumer.on("event.log", login.hear);
  consumer.on("event.error", events.onTrouble);
  consumer.on("partition.eof", ({ partition, offset }) => events.onEnd(partition, offset));
  await login.explain(() =>
    call((done) => consumer.connect({ timeout: timeoutMs, allTopics: false }, done)),
  );
  consumer.setDefaultConsumeTimeout(0); // a blocking wait would occupy one libuv pool thread per consumer
  consumer.subscribe([topic]);

  return {
    take: (max) => ask((answer) => consumer.consume(max, answer)),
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
    async probe() {
      await login.explain(() =>
        ask<KafkaMetadata>((answer) => consumer.getMetadata({ topic, timeout: timeoutMs }, answer)),
      );
    },
    async endOf(partition) {
      const { highOffset } = await ask<{ readonly highOffset: number }>((answer) =>
        consumer.queryWatermarkOffsets(topic, partition, timeoutMs, answer),
      );
      return highOffset;
    },
    async close() {
      await new Promise<void>((resolve) => void consumer.disconnect(() => resolve()));
      clearTimeout(lateAnswer);
    },
  };
}
