import type { EndCheck } from "../brokers/broker-driver.ts";
import { every } from "../kernel/every.ts";
import { newId } from "../kernel/ids.ts";
import type { Logger } from "../kernel/logger.ts";
import { waitAtMost } from "../kernel/wait.ts";
import { withinTime } from "../kernel/within-time.ts";
import type { HoldState, IntakeStore } from "../ports/intake-store.ts";
import { PROBE_TIMEOUT_MS } from "./input-watch.ts";
import { planHold } from "./plan-hold.ts";

/** An older state is updated before it is used, because an outage since then may have started the hold again. */
const FRESH_MS = 5_000;

/**
 * One worker's part in an intake's `holdTimersMs`. It keeps asking the broker up to which time all messages are stored.
 * Timers that are due after that time wait, and the intake's events count as stored at that time, and so precede them.
 */
export interface TimerHold {
  readonly machines: readonly string[];
  /**
   * That time, by the store's clock; undefined while the hold has exceeded its bound.
   *
   * @throws {StoreUnavailableError} if the store is unreachable
   */
  caughtUpMs(): Promise<number | undefined>;
  start(markEnd: () => Promise<EndCheck>): void;
  /** Never rejects. */
  stop(): Promise<void>;
}

export interface TimerHoldOptions {
  /** Identifies the intake within its project. */
  readonly name: string;
  readonly machines: readonly string[];
  readonly holdMs: number;
  /** How often the broker is asked. */
  readonly intervalMs: number;
  readonly updateHold: NonNullable<IntakeStore["updateHold"]>;
  readonly logger: Logger;
}

export function createTimerHold(options: TimerHoldOptions): TimerHold {
  const { name, machines, holdMs, intervalMs, logger } = options;
  const reader = newId();
  let known: { readonly state: HoldState; readonly atMs: number } | undefined;
  let updating: Promise<HoldState> | undefined;
  let markEnd: (() => Promise<EndCheck>) | undefined;
  let mark: { readonly atMs: number; readonly isPassed: EndCheck } | undefined;
  let probing: Promise<void> | undefined;
  let ownMs = 0;
  let failure: { readonly error: unknown } | undefined;
  let isLeaving = false;

  const isOver = (state: HoldState | undefined): boolean => (state?.waitedMs ?? 0) >= holdMs;

  const store = async (): Promise<HoldState> => {
    const report = { reader, machines, holdMs, isLeaving, caughtUpMs: failure ? undefined : ownMs };
    const state = await options.updateHold(name, (stored, nowMs) =>
      planHold(stored, report, nowMs),
    );
    const about = { intake: name, holdTimersMs: holdMs };
    if (isOver(state) && !isOver(known?.state))
      logger.warn("holdTimersMs was exceeded, so timers no longer wait for an intake's backlog", {
        ...about,
        ...failure,
      });
    else if (!isOver(state) && isOver(known?.state))
      logger.info("timers wait for an intake's backlog again", about);
    known = { state, atMs: performance.now() };
    return state;
  };
  const update = (): Promise<HoldState> => {
    updating ??= store().finally(() => {
      updating = undefined;
    });
    return updating;
  };

  const probe = async (): Promise<void> => {
    if (known === undefined || markEnd === undefined) return;
    const limit = { timeoutMs: PROBE_TIMEOUT_MS };
    try {
      // The store's clock showed `updatedMs` before its answer arrived, so this is never ahead of it.
      const atMs = known.state.updatedMs + Math.floor(performance.now() - known.atMs);
      mark ??= { atMs, isPassed: await withinTime(limit, markEnd) };
      if (await withinTime(limit, mark.isPassed)) [ownMs, mark] = [mark.atMs, undefined];
      failure = undefined;
    } catch (error) {
      [failure, mark] = [{ error }, undefined];
    }
  };
  const task = every(
    intervalMs,
    async () => {
      probing ??= probe().finally(() => {
        probing = undefined;
      });
      await waitAtMost(intervalMs, probing);
      await update();
    },
    logger,
    "an intake's progress could not be stored",
  );

  return {
    machines,
    async caughtUpMs() {
      const fresh = known && performance.now() - known.atMs < FRESH_MS ? known.state : undefined;
      const state = fresh ?? (await update());
      return isOver(state) ? undefined : state.caughtUpMs;
    },
    start(ofSubscription) {
      markEnd = ofSubscription;
      task.start();
      task.runIn(0);
    },
    async stop() {
      await task.stop();
      // A worker that is behind only falls silent, so that the others first receive the messages that it releases.
      if (isLeaving || known === undefined || (mark ?? failure) !== undefined) return;
      isLeaving = true;
      await store().catch(() => undefined);
    },
  };
}

/** For `LaneStore.dueTimers`: the time after which each machine's timers are held; undefined if none are. */
export async function heldAfterOf(
  holds: readonly TimerHold[],
): Promise<ReadonlyMap<string, number> | undefined> {
  const heldAfter = new Map<string, number>();
  for (const hold of holds) {
    const atMs = await hold.caughtUpMs();
    if (atMs === undefined) continue;
    for (const machine of hold.machines)
      heldAfter.set(machine, Math.min(atMs, heldAfter.get(machine) ?? atMs));
  }
  return heldAfter.size > 0 ? heldAfter : undefined;
}
