import type { Timers } from "../../kernel/clock.ts";
import { exponentialDelayMs } from "../../kernel/exponential-delay.ts";
import type { Logger } from "../../kernel/logger.ts";
import { outsideTrace } from "../../kernel/tracing.ts";
import type { DecodeBody } from "../message-body.ts";
import type { ClaimedRow, OutboxStorage } from "../outbox-storage.ts";
import { createHookCaller, type RelayHooks } from "../relay/relay-hooks.ts";
import { createAdaptivePoll } from "../work/adaptive-poll.ts";
import { createLeaseWatch } from "../work/lease-watch.ts";
import { failureFields, type Outcome } from "../work/outcome.ts";
import { createPause } from "../work/pause.ts";
import type { RunSerially } from "../work/run-serially.ts";
import { createSettler } from "../work/settle-outcomes.ts";
import { createSharedAbortController } from "../work/shared-abort-controller.ts";
import { planClaim, withoutAlone } from "../work/suspects.ts";
import { watchStorage } from "../work/watch-storage.ts";
import { type MessageRunContext, toRuns, workRun } from "../work/work-run.ts";
import { handleMessage, type MessageHandler } from "./handle-message.ts";
import type { QueueSettings } from "./queue-settings.ts";
import { createSettlementBatcher } from "./settlement-batcher.ts";

/** Initial backoff after a store error. */
const STORAGE_ERROR_MS = 1_000;

/** Prefetches the messages of one handler, and runs the handler with bounded concurrency. */
export interface QueueSubscriber {
  readonly topics: readonly string[];
  start(): void;
  wake(): void;
  /** Fetch and handle messages until none is due; an alternative to {@link start} for tests and cron jobs. */
  drain(): Promise<number>;
  /**
   * Stop fetching and finish the prefetched messages. At the deadline, handlers are aborted and their messages
   * released.
   *
   * @returns how many messages were abandoned
   */
  stop(deadlineMs: number): Promise<number>;
  /** Whether the subscriber's loop is still running, and the store accepts its claims and settlements. */
  isHealthy(): boolean;
}

export interface QueueSubscriberOptions<Body> {
  readonly owner: string;
  readonly topics: readonly string[];
  readonly handler: MessageHandler<Body>;
  readonly decode: DecodeBody<Body>;
  readonly settings: QueueSettings;
  readonly storage: OutboxStorage;
  readonly hooks: Omit<RelayHooks, "onRound">;
  /** Shared by a queue's subscribers, so that only one suspected poison message runs at a time. */
  readonly inTurn: RunSerially;
  readonly timers: Timers;
  readonly nowMs: () => number;
  readonly logger: Logger;
}

export function createQueueSubscriber<Body>(
  options: QueueSubscriberOptions<Body>,
): QueueSubscriber {
  const { owner, topics, settings, timers, nowMs } = options;
  const { concurrency, fetchBatchSize, order, leaseMs, flushSize } = settings;
  const logger = options.logger;
  const storage = watchStorage(options.storage, { leaseMs, nowMs, logger });
  const hookCaller = createHookCaller(options.hooks, logger);
  const watch = createLeaseWatch({
    storage,
    leaseMs,
    timers,
    nowMs,
    logger,
    onLost: hookCaller.leaseLost,
  });
  const poll = createAdaptivePoll(settings.poll);
  const idle = createPause(timers);
  const errorBackoff = createPause(timers);
  const bufferSpace = createPause(timers);
  const giveUp = createSharedAbortController();
  const waiting: (readonly ClaimedRow[])[] = [];
  const working = new Set<Promise<void>>();
  let isStopping = false;
  let isAlive = true;
  let failures = 0;
  let running: Promise<void> | undefined;
  let abandoned = 0;
  let toComeBack = 0;

  const line = createSettlementBatcher({
    settle: createSettler(storage, logger, hookCaller.leaseLost),
    flushSize,
    onSettled: watch.remove,
  });
  const note = (outcome: Outcome): void => {
    logFailure(outcome, logger);
    hookCaller.outcome(outcome);
    if (outcome.kind === "untried") abandoned += 1;
    line.add(outcome);
  };
  const crew: MessageRunContext<Body> = {
    policy: policyOf(settings),
    decode: options.decode,
    nowMs,
    isHeld: watch.isHeld,
    onOutcome: note,
    isStopping: () => giveUp.signal.aborted,
    offer: (message, body) => {
      hookCaller.call("onOffered", message);
      return handleMessage(message, body, { ...options, signal: giveUp.signal });
    },
  };

  const countWaiting = () => waiting.reduce((sum, run) => sum + run.length, 0);

  const pump = (): void => {
    while (working.size < concurrency) {
      const run = waiting.shift();
      if (run === undefined) break;
      const work = workRun(run, crew)
        .catch((error: unknown) => {
          logger.error("messages could not be processed", { owner, topics, error });
          watch.remove(run); // the messages are redelivered when their leases expire
        })
        .finally(() => {
          working.delete(work);
          pump();
        });
      working.add(work);
    }
    if (countWaiting() <= fetchBatchSize / 2) bufferSpace.wake();
    if (working.size === 0 && waiting.length === 0) void line.flush();
  };

  const claim = async (limit: number): Promise<readonly ClaimedRow[]> => {
    const { visibilityDelayMs } = settings;
    const askedAtMs = nowMs();
    const rows = await storage.claim({ owner, limit, leaseMs, order, topics, visibilityDelayMs });
    failures = 0;
    watch.add(rows, askedAtMs);
    if (rows.length > 0) hookCaller.call("onClaimed", rows);
    return rows;
  };

  const fetch = async (): Promise<{ readonly found: number; readonly waitMs: number }> => {
    const limit = fetchBatchSize - countWaiting();
    const rows = await claim(limit);
    const waitMs = poll.after(rows.length, limit);
    if (rows.length === 0) return { found: 0, waitMs };
    const plan = planClaim(order === "strict" ? toRuns(rows) : rows.map((row) => [row]), settings);
    const { together, back, reclaimCount } = withoutAlone(plan); // `tryAlone` claims the suspects again
    back.forEach(line.add);
    if (back.length > 0) await line.flush();
    toComeBack = reclaimCount;
    waiting.push(...together);
    pump();
    return { found: rows.length - back.length, waitMs };
  };

  const settleAll = async (): Promise<void> => {
    while (working.size > 0) await Promise.all(working);
    await line.flush();
  };

  /** Once all fetched messages are settled, claim and run the suspected poison messages one at a time. */
  const tryAlone = async (): Promise<number> => {
    await settleAll();
    let tried = 0;
    for (; toComeBack > 0 && !isStopping; toComeBack -= 1) {
      const found = await options.inTurn(async () => {
        const rows = isStopping ? [] : await claim(1);
        if (rows.length === 0) return 0;
        waiting.push(rows);
        pump();
        await settleAll();
        return rows.length;
      });
      if (found === 0) break;
      tried += found;
    }
    toComeBack = 0;
    return tried;
  };

  const pollOnce = async (): Promise<void> => {
    if (countWaiting() > fetchBatchSize / 2) return await bufferSpace.wait(settings.poll.minMs);
    try {
      const { waitMs } = await fetch();
      if (toComeBack > 0) await tryAlone();
      else if (waitMs > 0 && !isStopping) await idle.wait(waitMs);
    } catch (error) {
      failures += 1;
      logger.error("messages could not be fetched", { owner, topics, failures, error });
      const longest = settings.storageErrorDelayMaxMs;
      const backOff = { baseMs: STORAGE_ERROR_MS, factor: 2, maxMs: longest };
      const delayMs = Math.round(exponentialDelayMs(backOff, failures) * (1 - Math.random() / 4));
      if (!isStopping) await errorBackoff.wait(delayMs);
    }
  };

  return {
    topics,
    start() {
      const loop = async () => {
        while (!isStopping) await pollOnce();
      };
      running ??= outsideTrace(loop).catch((error: unknown) => {
        isAlive = false;
        logger.error("a subscriber stopped after an unexpected error", { owner, topics, error });
      });
    },
    wake() {
      poll.reset();
      idle.wake();
    },
    async drain() {
      let fetched = 0;
      for (;;) {
        const { found } = await fetch();
        const handled = found + (await tryAlone());
        if (handled === 0) return fetched;
        fetched += handled;
      }
    },
    async stop(deadlineMs) {
      isStopping = true;
      for (const pause of [idle, errorBackoff, bufferSpace]) pause.wake();
      const reason = new DOMException("the queue stops", "AbortError");
      const cancel = timers.after(deadlineMs, () => {
        hookCaller.call("onDrainTimeout");
        giveUp.abort(reason);
      });
      await running;
      await settleAll();
      cancel();
      return abandoned;
    },
    isHealthy: () => isAlive && !storage.isFailing(),
  };
}

function policyOf({ retry, deliveriesMax, onPoison, leaseMs }: QueueSettings) {
  const longestWaitMs = Math.max(leaseMs, 60_000);
  const attemptsMax = Number.POSITIVE_INFINITY; // the retry strategy enforces the limit
  return { retry, attemptsMax, deliveriesMax, onPoison, longestWaitMs };
}

function logFailure(outcome: Outcome, logger: Logger): void {
  if (outcome.kind === "retry") {
    logger.info("a message failed", failureFields(outcome));
  }
  if (outcome.kind === "dead" || outcome.kind === "dropped") {
    logger.error("stopped retrying a message", failureFields(outcome));
  }
}
