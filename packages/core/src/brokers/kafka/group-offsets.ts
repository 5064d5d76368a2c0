import { setTimeout as delay } from "node:timers/promises";
import { BrokerDeniedError } from "../errors.ts";
import type {
  KafkaConsumer,
  KafkaError,
  KafkaOffset,
  KafkaPackage,
  KafkaPartition,
  KafkaPositions,
  KafkaSettings,
} from "./kafka-client.ts";
import { classifyKafkaError } from "./kafka-errors.ts";
import { ask, call } from "./kafka-producer.ts";
import { withSafeTokenRefresh } from "./token-refresh.ts";

const COMMIT_POLL_INTERVAL_MS = 10;
/** A denied query is never answered, so the first attempt is short: it blocks a thread of libuv's pool. */
const FIRST_ATTEMPT_MS = 1_000;

/** A consumer group's committed offsets, accessed without joining the group. Methods throw the client's own errors. */
export interface GroupOffsets {
  /** The committed offset of each of these partitions that has one. */
  read(partitions: readonly KafkaPartition[]): Promise<ReadonlyMap<number, number>>;
  /** The same for the partitions of several topics, in one request. */
  readAll(partitions: readonly KafkaPartition[]): Promise<readonly KafkaOffset[]>;
  /** Commit offsets. The server refuses this while the group has members. */
  write(offsets: readonly KafkaOffset[]): Promise<void>;
  close(): Promise<void>;
}

/**
 * Open a consumer that never subscribes. The admin client's `listConsumerGroupOffsets` is not used, because it crashes
 * the process if the group's coordinator has moved or is not elected yet. Calls are queued, because `committed` does
 * not hold the client's lock, so closing meanwhile would free the client under it.
 */
export function openGroupOffsets(
  { KafkaConsumer }: KafkaPackage,
  settings: KafkaSettings,
  { group, timeoutMs }: { readonly group: string; readonly timeoutMs: number },
): GroupOffsets {
  let commitResult: { readonly error: KafkaError | undefined } | undefined;
  const consumer = new KafkaConsumer({
    ...withSafeTokenRefresh(settings, timeoutMs, { onResult() {} }),
    "group.id": group,
    "enable.auto.commit": false,
    offset_commit_cb(error: KafkaError | undefined) {
      commitResult = { error };
    },
  }) as KafkaConsumer & KafkaPositions;
  consumer.on("event.error", () => undefined); // the affected calls report the same errors
  consumer.setDefaultConsumeTimeout(0);

  let isConnected = false;
  /** The client reports a denied group once, and only to a poll. */
  let denial: unknown;
  let last: Promise<unknown> = Promise.resolve();
  const inTurn = <Result>(act: () => Promise<Result>): Promise<Result> => {
    const result = last.then(act);
    last = result.catch(() => undefined);
    return result;
  };
  /** Serve the client's queued events. Other errors among them are old, or are reported by the call that they affect. */
  const poll = () =>
    ask((answer) => consumer.consume(1, answer)).catch((error: unknown) => {
      if (classifyKafkaError(error) instanceof BrokerDeniedError) denial = error;
    });
  const query = (partitions: readonly KafkaPartition[], withinMs: number) =>
    ask<readonly (Partial<KafkaOffset> | Error)[]>((answer) =>
      consumer.committed(partitions, withinMs, answer),
    );
  const request = <Result>(act: () => Promise<Result>): Promise<Result> =>
    inTurn(async () => {
      if (!isConnected)
        await call((done) => consumer.connect({ timeout: timeoutMs, allTopics: false }, done));
      isConnected = true;
      await poll();
      return act();
    });

  const readAll: GroupOffsets["readAll"] = (partitions) =>
    request(async () => {
      const explain = async (error: unknown) => {
        await poll();
        throw denial ?? error;
      };
      const found = await query(partitions, Math.min(FIRST_ATTEMPT_MS, timeoutMs))
        .catch(explain)
        .catch((error: unknown) =>
          error === denial ? Promise.reject(error) : query(partitions, timeoutMs).catch(explain),
        );
      denial = undefined;
      const offsets: KafkaOffset[] = [];
      for (const one of found) {
        if ("message" in one) throw one;
        const { topic = "", partition = 0, offset = -1 } = one;
        if (offset >= 0) offsets.push({ topic, partition, offset });
      }
      return offsets;
    });

  return {
    readAll,
    read: async (partitions) =>
      new Map((await readAll(partitions)).map(({ partition, offset }) => [partition, offset])),
    write: (offsets) =>
      request(async () => {
        const resultOf = () => commitResult;
        const deadlineMs = performance.now() + timeoutMs;
        commitResult = undefined;
        consumer.commit(offsets);
        while (resultOf() === undefined) {
          if (performance.now() > deadlineMs)
            throw new Error(`no answer to a commit within ${timeoutMs} ms`);
          await delay(COMMIT_POLL_INTERVAL_MS);
          await poll();
        }
        const error = resultOf()?.error;
        if (error) throw error;
      }),
    close: () =>
      inTurn(() => new Promise<void>((resolve) => void consumer.disconnect(() => resolve()))),
  };
}
