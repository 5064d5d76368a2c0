import { systemTimers, type Timers } from "../../kernel/clock.ts";
import { type Logger, redactingLogger } from "../../kernel/logger.ts";
import { outsideTrace } from "../../kernel/tracing.ts";
import { requireFunction, requireStorage } from "../check-dependencies.ts";
import { type DecodeBody, decodeBody } from "../message-body.ts";
import type { OutboxStorage, OutboxWakeUps } from "../outbox-storage.ts";
import type { WithRetryPolicy } from "../retry/retry-strategies.ts";
import { createAdaptivePoll } from "../work/adaptive-poll.ts";
import { defaultOwner } from "../work/default-owner.ts";
import { createPause } from "../work/pause.ts";
import { createSharedAbortController } from "../work/shared-abort-controller.ts";
import { watchStorage } from "../work/watch-storage.ts";
import { createExtraRounds, type ExtraRounds } from "./extra-rounds.ts";
import type { RelayRound } from "./relay-hooks.ts";
import { createHookCaller, type RelayHooks } from "./relay-hooks.ts";
import { createRelayRounds, type PublishMessage } from "./relay-round.ts";
import {
  RELAY_DEFAULTS,
  type RelaySettings,
  relaySettingsOf,
  worstCaseRoundMs,
} from "./relay-settings.ts";

/** Forwards messages from an outbox table to a broker or function. Several relays may share one table. */
export interface OutboxRelay {
  readonly owner: string;
  /**
   * Run rounds until stopped. A round claims one batch of messages, publishes it and settles it. While it uses less than
   * `concurrency`, further rounds publish other keys.
   */
  start(): void;
  /**
   * Stop after the rounds in flight. At the deadline they are aborted: messages that the destination accepted are
   * settled and the rest are released. If called again, the shortest deadline applies.
   *
   * @param deadlineMs - by default there is no deadline
   */
  stop(deadlineMs?: number): Promise<void>;
  /** Poll now instead of waiting for the next interval. Safe to call at any time; a call is never lost. */
  wake(): void;
  /**
   * Claim, publish and settle one batch; an alternative to {@link start} for cron jobs and tests.
   *
   * @throws the store's error if the claim fails; with `onFailure: "stop"` also the destination's error
   */
  runOnce(): Promise<RelayRound>;
  /** Run rounds until nothing is due. @returns how many messages were published */
  drain(): Promise<number>;
  /**
   * Whether the relay is healthy. False if its loop stopped unexpectedly, the store does not answer, its last claim
   * failed, the store has rejected a settlement within two leases, or its layout keeps messages from being delivered.
   */
  isHealthy(): Promise<boolean>;
}

export interface OutboxRelayOptions<Body> extends WithRetryPolicy<RelaySettings> {
  /** The outbox table's storage, such as that of `postgresOutbox`. */
  readonly storage: OutboxStorage;
  /** Sends one message to the destination. Throw to have it retried. */
  readonly publish: PublishMessage<Body>;
  /** Decodes a message's body; by default according to its content type. */
  readonly decode?: DecodeBody<Body>;
  /**
   * The owner name on this relay's claims, which must be unique among relays; by default the host name and a random
   * suffix.
   */
  readonly owner?: string;
  /** Notifications of new messages, such as those of `outboxWakeUps`. Default: polling only. */
  readonly wakeUps?: OutboxWakeUps;
  /** Callbacks for metrics and logs. Default: none. */
  readonly hooks?: RelayHooks;
  /** Receives log lines. Default: no logging. */
  readonly logger?: Logger;
  /** Replaces the timers, for tests. Default: system timers. */
  readonly timers?: Timers;
  /** Monotonic time of this process in milliseconds, used to track lease expiry. */
  readonly nowMs?: () => number;
}

/**
 * Forward an outbox table's messages to a `publish` function, at least once and in order per key.
 *
 * @throws {InvalidConfigError} naming the setting that cannot be used
 */
export function createOutboxRelay<Body = unknown>(options: OutboxRelayOptions<Body>): OutboxRelay {
  const { wakeUps, timers = systemTimers } = options;
  const logger = redactingLogger(options.logger);
  requireStorage(options.storage);
  requireFunction("publish", options.publish);
  const settings = relaySettingsOf(options);
  const { owner = defaultOwner(), hooks = {}, nowMs = () => performance.now() } = options;
  const storage = watchStorage(options.storage, { leaseMs: settings.leaseMs, nowMs, logger });
  const decode = options.decode ?? (decodeBody as DecodeBody<Body>);
  warnOfLongRounds(settings, logger);
  const teller = createHookCaller(hooks, logger);
  const rounds = createRelayRounds({
    owner,
    storage,
    settings,
    publish: options.publish,
    decode,
    timers,
    logger,
    teller,
    nowMs,
    onSlotsChanged: () => extraRounds.recheck(),
    onCaughtUp: () => extraRounds.postpone(),
  });
  const poll = createAdaptivePoll(settings.poll);
  const idle = createPause(timers);
  const errorBackoff = createPause(timers); // only a stop ends this wait, since a notification does not fix the failure
  const giveUp = createSharedAbortController();
  const logFailure = (error: unknown) => logger.error("a relay's round failed", { owner, error });
  const pollNow = (): void => {
    poll.reset();
    idle.wake();
  };
  const extraRounds: ExtraRounds = createExtraRounds({
    rounds,
    settings,
    signal: giveUp.signal,
    timers,
    nowMs,
    onFinished: pollNow,
    onError: logFailure,
  });
  let isStopping = false;
  let running: Promise<void> | undefined;
  let hasCrashed = false;

  const runRound = async (): Promise<void> => {
    try {
      const { claimed } = await rounds.run(giveUp.signal);
      const waitMs = poll.after(claimed, settings.batchSize);
      if (waitMs > 0 && !isStopping) await idle.wait(waitMs);
    } catch (error) {
      logFailure(error);
      if (!isStopping) await errorBackoff.wait(settings.storageErrorDelayMs);
    }
  };
  const loop = async (): Promise<void> => {
    const listening = await listen(wakeUps, wake, { owner, logger, settings });
    const extra = extraRounds.run();
    try {
      while (!isStopping) await runRound();
    } finally {
      extraRounds.stop();
      await extra;
      await listening?.close();
    }
  };
  const wake = (): void => {
    pollNow();
    extraRounds.wake();
  };

  return {
    owner,
    start() {
      running ??= outsideTrace(loop).catch((error: unknown) => {
        hasCrashed = true;
        logger.error("a relay stopped after an unexpected error", { owner, error });
      });
    },
    async stop(deadlineMs) {
      isStopping = true;
      extraRounds.stop();
      idle.wake();
      errorBackoff.wake();
      const end = () => {
        teller.call("onDrainTimeout");
        giveUp.abort(new DOMException("the relay stops", "AbortError"));
      };
      const cancel = deadlineMs === undefined ? undefined : timers.after(deadlineMs, end);
      await running;
      cancel?.();
    },
    wake,
    runOnce: () => rounds.run(giveUp.signal),
    async drain() {
      let published = 0;
      for (;;) {
        const round = await rounds.run(giveUp.signal);
        published += round.published;
        if (round.claimed === 0 || giveUp.signal.aborted) return published;
      }
    },
    async isHealthy() {
      if (hasCrashed || storage.isFailing()) return false;
      return storage.canDeliver(settings.topics);
    },
  };
}

/**
 * Listen for new-message notifications. A failure is only logged, because polling is the fallback and missing
 * notifications only add latency.
 */
async function listen(
  wakeUps: OutboxWakeUps | undefined,
  onWake: () => void,
  {
    owner,
    logger,
    settings,
  }: { readonly owner: string; readonly logger: Logger; readonly settings: RelaySettings },
): Promise<{ close(): Promise<void> } | undefined> {
  try {
    return await wakeUps?.listen(onWake);
  } catch (error) {
    logger.warn("cannot listen for new-message notifications; falling back to polling", {
      owner,
      error,
      everyMs: settings.poll.maxMs,
    });
    return undefined;
  }
}

function warnOfLongRounds(settings: RelaySettings, logger: Logger): void {
  const worstMs = worstCaseRoundMs(settings);
  const { leaseMs } = settings;
  // The defaults exceed their own lease slightly, which its renewal covers.
  const isWithinDefaults =
    worstMs <= worstCaseRoundMs(RELAY_DEFAULTS) && leaseMs >= RELAY_DEFAULTS.leaseMs;
  if (worstMs <= leaseMs || isWithinDefaults) return;
  logger.warn("a round may take longer than a lease, and then depends on its renewal", {
    worstMs,
    leaseMs,
  });
}
