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

/** How long a closing consumer waits for a revocation to follow an assignment that it refused. */
const REVOCATION_WAIT_MS = 1_000;

/** What a consumer hears from its group. */
export interface ConsumerEvents {
  /** These are ours from now on. */
  onAssigned(partitions: readonly number[]): void;
  /**
   * Others are to have these. They are ours until this has settled.
   *
   * @param isLost others have them already
   */
  onRevoked(partitions: readonly number[], isLost: boolean): Promise<void>;
  /** Everything of a partition was brought, up to this offset. */
  onEnd(partition: number, offset: number): void;
  /** The library is in trouble; what it is told by may pass. */
  onTrouble(error: KafkaError): void;
}

export interface ConsumerOptions {
  readonly topic: string;
  readonly settings: KafkaSettings;
  readonly timeoutMs: number;
}

/** A member of a group that reads one topic; partitions by their numbers. It reconnects by itself. */
export interface ConsumerSession {
  /** What is there, up to so many, without waiting. The group is heard of by it as well. */
  take(max: number): Promise<readonly KafkaMessage[]>;
  /** One at a time. The server's word comes with what is taken: only who takes hears of it. */
  commit(offsets: ReadonlyMap<number, number>): Promise<void>;
  pause(partitions: readonly number[]): void;
  resume(partitions: readonly number[]): void;
  /** Ask the server for something small; rejects if it does not answer in time. */
  probe(): Promise<void>;
  /** The offset behind a partition's last message. */
  endOf(partition: number): Promise<number>;
  /** Leave the group. */
  close(): Promise<void>;
}

/** What the group says may come when the consumer was closed already, which throws. */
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
   * A closing client refuses an assignment, but librdkafka does not finish closing until its latest rebalance event is answered.
   * Usually a revocation follows and is answered instead. Answering both crashes the process, as the first answer frees the client.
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
  // `commitCb` would be simpler, but says that offsets are committed once they are on their way.
  let hearCommit: (error: KafkaError | undefined, of: readonly KafkaOffset[]) => void = () => {};
  const login = watchLogin(settings, timeoutMs);
  const consumer: KafkaConsumer & KafkaLog = new KafkaConsumer({
    ...login.settings,
    rebalance_cb: rebalance,
    offset_commit_cb: (error: KafkaError | undefined, of: readonly KafkaOffset[]) =>
      hearCommit(error, of),
  }) as KafkaConsumer & KafkaLog;
  consumer.on("event.log", login.hear);
  consumer.on("event.error", events.onTrouble);
  consumer.on("partition.eof", ({ partition, offset }) => events.onEnd(partition, offset));
  await login.explain(() =>
    call((done) => consumer.connect({ timeout: timeoutMs, allTopics: false }, done)),
  );
  consumer.setDefaultConsumeTimeout(0); // waiting would take a thread of Node's few for each consumer
  consumer.subscribe([topic]);

  return {
    take: (max) => ask((answer) => consumer.consume(max, answer)),
    commit(offsets) {
      const list = [...offsets].map(([partition, offset]) => ({ topic, partition, offset }));
      const isOurs = ({ partition, offset }: KafkaOffset) => offsets.get(partition) === offset;
      const word = new Promise<void>((resolve, reject) => {
        hearCommit = (error, of) => {
          if (!of.every(isOurs)) return; // of an earlier one that was given up
          if (error) reject(error);
          else resolve();
        };
      });
      return withinTime({ timeoutMs }, () => {
        consumer.commit(list);
        return word;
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
