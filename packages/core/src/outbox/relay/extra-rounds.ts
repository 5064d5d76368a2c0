import { createChangeSignal } from "../../kernel/change-signal.ts";
import type { Timers } from "../../kernel/clock.ts";
import { createAdaptivePoll } from "../work/adaptive-poll.ts";
import type { RelayRounds } from "./relay-round.ts";
import type { RelaySettings } from "./relay-settings.ts";

/**
 * Starts further rounds while a round leaves slots idle, so that a key with a backlog or a slow destination does not hold
 * up the others. A claim that finds nothing may have scanned far past the busy keys, so these claims back off too.
 */
export interface ExtraRounds {
  /** Run until {@link stop}, and then wait for the rounds in flight. */
  run(): Promise<void>;
  stop(): void;
  /** Call when the use of the slots has changed. */
  recheck(): void;
  /** Call when new messages may be available. */
  wake(): void;
  /** Call when a claim has returned all due messages, so that another would find none. */
  postpone(): void;
}

export interface ExtraRoundsOptions {
  readonly rounds: RelayRounds;
  readonly settings: RelaySettings;
  readonly signal: AbortSignal;
  readonly timers: Timers;
  readonly nowMs: () => number;
  /** Called after a round that had messages, whose keys can now be claimed again. */
  readonly onFinished: () => void;
  readonly onError: (error: unknown) => void;
}

export function createExtraRounds(options: ExtraRoundsOptions): ExtraRounds {
  const { rounds, settings, signal, timers, nowMs, onFinished, onError } = options;
  const { minMs } = settings.poll;
  const poll = createAdaptivePoll(settings.poll);
  const changed = createChangeSignal();
  const inFlight = new Set<Promise<void>>();
  let dueAtMs = 0;
  // A claim that reclaims its own messages would take those in flight, and `stop` allows no publish after a failure.
  let isStopped = settings.reclaimsOwn || settings.onFailure === "stop";

  const startRound = async (): Promise<void> => {
    try {
      const { claimed, finished } = await rounds.startExtra(signal);
      dueAtMs = nowMs() + poll.after(claimed, settings.batchSize);
      if (claimed === 0) return;
      const round: Promise<void> = finished
        .then(onFinished, onError)
        .finally(() => inFlight.delete(round));
      inFlight.add(round);
    } catch (error) {
      onError(error);
      dueAtMs = nowMs() + Math.max(settings.storageErrorDelayMs, minMs);
    }
  };
  const waitForChange = async (atMostMs?: number): Promise<void> => {
    const cancel = atMostMs === undefined ? undefined : timers.after(atMostMs, changed.raise);
    await changed.wait();
    cancel?.();
  };

  return {
    async run() {
      dueAtMs = nowMs() + minMs;
      while (!isStopped) {
        if (!rounds.hasIdleSlots()) await waitForChange();
        else if (dueAtMs > nowMs()) await waitForChange(Math.ceil(dueAtMs - nowMs()));
        else await startRound();
      }
      await Promise.all(inFlight);
    },
    stop() {
      isStopped = true;
      changed.raise();
    },
    recheck: changed.raise,
    wake() {
      poll.reset();
      dueAtMs = Math.min(dueAtMs, nowMs() + minMs);
      changed.raise();
    },
    postpone() {
      poll.reset();
      dueAtMs = nowMs() + minMs;
    },
  };
}
