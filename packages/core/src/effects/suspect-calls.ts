import type { Timers } from "../kernel/clock.ts";
import { exponentialDelayMs } from "../kernel/exponential-delay.ts";
import type { Logger } from "../kernel/logger.ts";
import { waitAtMost } from "../kernel/wait.ts";
import type { EffectStore } from "../ports/engine-store.ts";
import { WORKER_DIED } from "../ports/errors.ts";
import type { EffectRecord } from "../ports/records.ts";
import { whenAvailable } from "./when-available.ts";

/**
 * The number of worker crashes after which a call is suspected, and runs in isolation. One crash proves little: a lost
 * host interrupts every call on it, and running hundreds of them serially would cost more than letting a poison call
 * crash a worker once more.
 */
const SUSPECT_DEATHS = 2;
/**
 * How long a suspect runs in isolation, doubled with each further crash. A poison call usually crashes soon after it
 * starts, and a slow call must not block all other work until it ends.
 */
const ISOLATION_MS = 5_000;
/**
 * How long a suspect waits for running calls to end. If they do not end in time, normal work resumes for the same
 * duration. The wait doubles each time, so that the suspect eventually runs.
 */
const DRAIN_WAIT_MS = 5_000;
const NEVER_ABORTED = new AbortController().signal;

/** Whether a call is suspected of crashing its workers. */
export function isSuspectCall({ deaths }: Pick<EffectRecord, "deaths">): boolean {
  return deaths >= SUSPECT_DEATHS;
}

/** Suspected poison calls. Each runs in isolation, so that a crash counts against it alone. */
export interface SuspectCalls {
  add(effects: readonly EffectRecord[]): void;
  /** Remove and return the matching calls that are still waiting. */
  remove(matches: (effect: EffectRecord) => boolean): readonly EffectRecord[];
  waiting(): readonly EffectRecord[];
  /** Whether a suspect is running or about to run, in which case no other work may start. */
  isAlone(): boolean;
  /** Returns a function that runs the next suspect, if one may run now, and resolves when other work may resume. */
  next(): (() => Promise<void>) | undefined;
}

export interface SuspectCallsDependencies {
  readonly store: Pick<EffectStore, "markAlone">;
  readonly timers: Timers;
  readonly logger: Logger;
  readonly timeoutMsOf: (effect: EffectRecord) => number;
  /** Settles when all currently running calls have ended. */
  readonly runningCallsEnded: () => Promise<unknown>;
  readonly isQuiet: () => boolean;
  /** Make the call. Settles when it has ended. */
  readonly launch: (effect: EffectRecord) => Promise<void>;
  /** Called when other work may resume or a suspect may run. */
  readonly onChange: () => void;
}

export function createSuspectCalls(deps: SuspectCallsDependencies): SuspectCalls {
  const { store, timers, logger } = deps;
  const waiting = new Map<string, EffectRecord>();
  let isAlone = false;
  let isPostponed = false;
  let waitMs = DRAIN_WAIT_MS;

  const postpone = (): void => {
    isPostponed = true;
    timers.after(waitMs, () => {
      isPostponed = false;
      deps.onChange();
    });
    waitMs *= 2;
  };

  const runIsolated = async (effect: EffectRecord): Promise<void> => {
    try {
      const isHeld = await store.markAlone(effect.id, true);
      // Check that the call is still wanted: during the write above, its state may have been exited, or the worker may
      // have begun to stop.
      if (!waiting.delete(effect.id) || !isHeld) return;
      const { src, machineId, subject, deaths, attempts } = effect;
      const facts = { service: src, machineId, subject, deaths, attempts };
      logger.warn(
        "retrying a service call in isolation because workers crashed or blocked their event loop past the lease while running it",
        facts,
      );
      await waitAtMost(isolationMs(effect, deps.timeoutMsOf(effect)), deps.launch(effect), timers);
    } finally {
      // Nothing else may start until the mark is cleared in the store, or a crash would be blamed on this call.
      await whenAvailable(
        NEVER_ABORTED,
        async () => void (await store.markAlone(effect.id, false)),
      );
    }
  };

  const tryAlone = async (effect: EffectRecord): Promise<void> => {
    isAlone = true;
    try {
      await waitAtMost(waitMs, deps.runningCallsEnded(), timers);
      if (!waiting.has(effect.id)) return; // the call was released, or its state was exited
      if (!deps.isQuiet()) return postpone();
      waitMs = DRAIN_WAIT_MS;
      await runIsolated(effect);
    } catch (error) {
      logger.warn("a service call could not be retried in isolation", {
        effectId: effect.id,
        error,
      });
      postpone();
    } finally {
      isAlone = false;
      deps.onChange();
    }
  };

  return {
    add(effects) {
      for (const effect of effects) waiting.set(effect.id, effect);
      if (effects.length > 0) deps.onChange();
    },
    remove(matches) {
      const removed = [...waiting.values()].filter(matches);
      for (const { id } of removed) waiting.delete(id);
      return removed;
    },
    waiting: () => [...waiting.values()],
    isAlone: () => isAlone,
    next() {
      if (isAlone || isPostponed || waiting.size === 0) return undefined;
      // A call that has crashed in isolation goes last, so that the others finish before it crashes again.
      const all = [...waiting.values()];
      const effect = all.find(({ errors }) => errors.at(-1)?.name !== WORKER_DIED) ?? all[0];
      return effect === undefined ? undefined : () => tryAlone(effect);
    },
  };
}

/** How long a suspected call runs in isolation. Capped at the call's timeout, because the call ends by then anyway. */
function isolationMs({ deaths }: EffectRecord, timeoutMs: number): number {
  const delay = { baseMs: ISOLATION_MS, factor: 2, maxMs: timeoutMs };
  return exponentialDelayMs(delay, deaths - SUSPECT_DEATHS + 1);
}
