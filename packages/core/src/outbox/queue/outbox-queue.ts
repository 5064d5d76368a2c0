import { systemTimers, type Timers } from "../../kernel/clock.ts";
import { InvalidConfigError } from "../../kernel/errors.ts";
import { type Logger, redactingLogger } from "../../kernel/logger.ts";
import { requireStorage } from "../check-dependencies.ts";
import { NotAQueueOperationError } from "../errors.ts";
import { type DecodeBody, decodeBody } from "../message-body.ts";
import type { OutboxStorage, OutboxWakeUps } from "../outbox-storage.ts";
import type { RelayHooks } from "../relay/relay-hooks.ts";
import type { WithRetryPolicy } from "../retry/retry-strategies.ts";
import { defaultOwner } from "../work/default-owner.ts";
import { createRunSerially } from "../work/run-serially.ts";
import { watchStorage } from "../work/watch-storage.ts";
import type { MessageHandler } from "./handle-message.ts";
import { type QueueSettings, queueSettingsOf } from "./queue-settings.ts";
import { createQueueSubscriber, type QueueSubscriber } from "./queue-subscriber.ts";

/** A table as a queue: handlers work on its messages directly, with no broker in between. */
export interface OutboxQueue {
  /**
   * Register a handler for topics.
   *
   * @throws {InvalidConfigError} if there is no topic, or a setting cannot be used
   */
  subscribe<Body = unknown>(
    topics: readonly string[],
    handler: MessageHandler<Body>,
    options?: SubscribeOptions<Body>,
  ): void;
  /** Run every subscriber until stopped. Subscribers added later start immediately. */
  start(): Promise<void>;
  /** Poll now instead of waiting for the next interval. */
  wake(): void;
  /**
   * Handle all due messages and then return; an alternative to {@link start}.
   *
   * @returns how many messages were handled
   */
  drain(): Promise<number>;
  /**
   * Stop claiming and let all subscribers finish their claimed messages. Messages unfinished at the deadline are
   * released. Does not close the store. Idempotent.
   *
   * @param deadlineMs - defaults to each subscriber's `gracefulMs`
   */
  stop(deadlineMs?: number): Promise<void>;
  /**
   * Whether the queue is healthy. False if the store does not answer or has messages that its layout keeps from being
   * delivered, or if a subscriber stopped unexpectedly, failed its last claim, or had a settlement rejected within two leases.
   */
  ping(): Promise<boolean>;
  /** @throws {NotAQueueOperationError} always: an outbox table does not support request/reply */
  request(): never;
  /** @throws {NotAQueueOperationError} always: messages are claimed under a lease that a subscriber must renew */
  getOne(): never;
}

/** Options of one subscriber. */
export interface SubscribeOptions<Body> extends WithRetryPolicy<QueueSettings> {
  /** Decodes a message's body; by default according to its content type. */
  readonly decode?: DecodeBody<Body>;
}

export interface OutboxQueueOptions {
  /** The outbox table's storage, such as that of `postgresOutbox`. */
  readonly storage: OutboxStorage;
  /** The owner name on this queue's claims; by default the host name and a random suffix. */
  readonly owner?: string;
  /** Prefix for every topic name; default none. */
  readonly topicPrefix?: string;
  /** Settings for all subscribers, which each can override. Default: `QUEUE_DEFAULTS`. */
  readonly defaults?: WithRetryPolicy<QueueSettings>;
  /** Notifications of new messages, such as those of `outboxWakeUps`. Default: polling only. */
  readonly wakeUps?: OutboxWakeUps;
  /** Callbacks for metrics and logs. Default: none. */
  readonly hooks?: Omit<RelayHooks, "onRound">;
  /** Receives log lines. Default: no logging. */
  readonly logger?: Logger;
  /** Replaces the timers, for tests. Default: system timers. */
  readonly timers?: Timers;
  /** Monotonic time of this process in milliseconds, used to track lease expiry. */
  readonly nowMs?: () => number;
}

interface Subscription {
  readonly subscriber: QueueSubscriber;
  readonly gracefulMs: number;
}

/**
 * Use an outbox table as a job queue, with a handler per topic.
 *
 * @throws {InvalidConfigError} if a default cannot be used
 */
export function createOutboxQueue(options: OutboxQueueOptions): OutboxQueue {
  const { storage, topicPrefix = "", defaults = {}, hooks = {}, wakeUps } = options;
  const { timers = systemTimers, owner = defaultOwner() } = options;
  const logger = redactingLogger(options.logger);
  const { nowMs = () => performance.now() } = options;
  requireStorage(storage);
  const { leaseMs } = queueSettingsOf(defaults);
  const watched = watchStorage(storage, { leaseMs, nowMs, logger });
  const all: Subscription[] = [];
  const inTurn = createRunSerially();
  let isStarted = false;
  let listening: Promise<{ close(): Promise<void> } | undefined> | undefined;
  const wake = () => {
    for (const { subscriber } of all) subscriber.wake();
  };

  return {
    subscribe<Body>(
      topics: readonly string[],
      handler: MessageHandler<Body>,
      { decode = decodeBody as DecodeBody<Body>, ...given }: SubscribeOptions<Body> = {},
    ): void {
      const settings = queueSettingsOf({ ...defaults, ...given });
      const named = requireTopics(topics).map((topic) => `${topicPrefix}${topic}`);
      warnOfRivals(named, all, logger);
      const subscriber = createQueueSubscriber({
        owner,
        topics: named,
        handler,
        decode,
        settings,
        storage,
        hooks,
        inTurn,
        timers,
        nowMs,
        logger,
      });
      all.push({ subscriber, gracefulMs: settings.gracefulMs });
      if (isStarted) subscriber.start();
    },
    async start() {
      isStarted = true;
      for (const { subscriber } of all) subscriber.start();
      if (all.length === 0) return;
      listening ??= listen(wakeUps, wake, logger);
      await listening;
    },
    wake,
    async drain() {
      let handled = 0;
      for (const { subscriber } of all) handled += await subscriber.drain();
      return handled;
    },
    async stop(deadlineMs) {
      await (await listening)?.close();
      const counts = await Promise.all(
        all.map(({ subscriber, gracefulMs }) => subscriber.stop(deadlineMs ?? gracefulMs)),
      );
      const abandoned = counts.reduce((sum, count) => sum + count, 0);
      if (abandoned > 0) {
        logger.warn("the queue stopped before its handlers finished; releasing their messages", {
          owner,
          abandoned,
        });
      }
    },
    async ping() {
      if (all.some(({ subscriber }) => !subscriber.isHealthy())) return false;
      return watched.canDeliver();
    },
    request() {
      throw new NotAQueueOperationError("request", "publish, and subscribe to the answer's topic");
    },
    getOne() {
      throw new NotAQueueOperationError("getOne", "subscribe, or claim from the storage yourself");
    },
  };
}

function requireTopics(topics: readonly string[]): readonly string[] {
  if (topics.length > 0 && topics.every((topic) => topic !== "")) return topics;
  throw new InvalidConfigError("topics", "must name at least one topic");
}

function warnOfRivals(
  topics: readonly string[],
  others: readonly Subscription[],
  logger: Logger,
): void {
  const shared = topics.filter((topic) =>
    others.some(({ subscriber }) => subscriber.topics.includes(topic)),
  );
  if (shared.length === 0) return;
  logger.warn("two subscribers share topics: each message goes to one of them", {
    topics: shared,
  });
}

async function listen(
  wakeUps: OutboxWakeUps | undefined,
  onWake: () => void,
  logger: Logger,
): Promise<{ close(): Promise<void> } | undefined> {
  try {
    return await wakeUps?.listen(onWake);
  } catch (error) {
    logger.warn("cannot listen for new-message notifications; falling back to polling", { error });
    return undefined;
  }
}
