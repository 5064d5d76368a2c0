import type { IntakeSubscription } from "../brokers/subscription.ts";
import type { InputReport } from "../dead-letters/input-report.ts";
import { InvalidConfigError } from "../kernel/errors.ts";
import { every } from "../kernel/every.ts";
import { newId } from "../kernel/ids.ts";
import type { Logger } from "../kernel/logger.ts";
import { waitAtMost } from "../kernel/wait.ts";
import type { LaneStore } from "../ports/engine-store.ts";
import type { HeldMachine, HeldTimers, HoldState, IntakeStore } from "../ports/intake-store.ts";
import { createEndMarks } from "./end-marks.ts";
import { BEHIND_MS, heldAfter, isExceeded, planHold } from "./plan-hold.ts";

/** An older state is updated before it is used, because an outage since then may have started the hold again. */
const FRESH_MS = 5_000;
/** An intake that has made no progress for this much running time is reported as stalled. */
const STALLED_MS = 60_000;

type HeldSubscription = Pick<IntakeSubscription, "markEnd" | "isStandby" | "problem">;

/**
 * One worker's part in holding timers for an intake. It keeps asking the broker up to which time all messages are stored.
 * Timers that are due after that time wait, and the intake's events count as stored at that time, and so precede them.
 */
export interface TimerHold {
  readonly machines: readonly HeldMachine[];
  /**
   * That time, by the store's clock; undefined while no timer waits.
   *
   * @throws {StoreUnavailableError} if the store is unreachable
   */
  caughtUpMs(): Promise<number | undefined>;
  /** Note that a timer of one of its machines fires. */
  noteTimer(): void;
  report(): Pick<InputReport, "timersHeldMs" | "timersFiredAgoMs" | "isStalled">;
  start(subscription: HeldSubscription): void;
  /** Never rejects. */
  stop(): Promise<void>;
}

export interface TimerHoldOptions {
  /** Identifies the intake within its project. */
  readonly name: string;
  readonly machines: readonly HeldMachine[];
  /** The intake's `holdTimersMs`, if it has one. */
  readonly holdMs: number | undefined;
  /** How often the broker is asked. */
  readonly intervalMs: number;
  readonly store: Pick<IntakeStore, "updateHold" | "passHeldTimers">;
  readonly logger: Logger;
}

export function createTimerHold(options: TimerHoldOptions): TimerHold {
  const { name, machines, holdMs, intervalMs, logger } = options;
  const reader = newId();
  const marks = createEndMarks();
  let known: { readonly state: HoldState; readonly atMs: number } | undefined;
  let updating: Promise<HoldState> | undefined;
  let subscription: HeldSubscription | undefined;
  let probing: Promise<void> | undefined;
  let failure: { readonly error: unknown } | undefined;
  let isLeaving = false;
  let heldSinceMs: number | undefined;
  let firedAtMs: number | undefined;

  const isOver = (state: HoldState | undefined): boolean => isExceeded(state?.waitedMs, holdMs);
  const isStandby = (): boolean => subscription === undefined || !!subscription.isStandby?.();
  /** The store's clock showed `updatedMs` before its answer arrived, so this is never ahead of it. */
  const storeNowMs = (): number =>
    known ? known.state.updatedMs + Math.floor(performance.now() - known.atMs) : 0;
  const isBehind = (state: HoldState): boolean => storeNowMs() - state.caughtUpMs > BEHIND_MS;

  const store = async (): Promise<HoldState> => {
    const hasAdvanced = marks.takeHasAdvanced();
    // Not every driver's probe throws while its broker is unreachable.
    const isCutOff = failure || (!hasAdvanced && subscription?.problem?.() !== undefined);
    const report = {
      ...{ reader, machines, holdMs, hasAdvanced },
      caughtUpMs: isCutOff ? undefined : marks.passedMs(),
      readsNothing: isLeaving || isStandby(),
    };
    const state = await options.store.updateHold(name, (stored, nowMs) =>
      planHold(stored, report, nowMs),
    );
    const about = { intake: name, holdTimersMs: holdMs };
    const why =
      holdMs === undefined ? "a day has passed without progress" : "holdTimersMs was exceeded";
    if (isOver(state) && !isOver(known?.state))
      logger.warn(`${why}, so timers no longer wait for an intake's backlog`, {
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

  /** A broker that was not made by `createBroker` cannot be asked, so by default it holds no timer. */
  const cannotMarkEnd = async () => {
    if (holdMs === undefined) return async () => true;
    throw new InvalidConfigError("holdTimersMs", "needs a broker that was made by createBroker");
  };
  const probe = async (): Promise<void> => {
    try {
      if (isStandby()) marks.clear();
      else await marks.advance(storeNowMs(), subscription?.markEnd ?? cannotMarkEnd);
      failure = undefined;
    } catch (error) {
      failure = { error };
      marks.clear();
    }
  };
  const ask = async (): Promise<void> => {
    if (known === undefined) await update();
    probing ??= probe().finally(() => {
      probing = undefined;
    });
    await waitAtMost(intervalMs, probing);
    await update();
  };
  const task = every(intervalMs, ask, logger, "an intake's progress could not be stored");
  const review = async (): Promise<void> => {
    const held = known && isBehind(known.state) && !isOver(known.state) ? known.state : undefined;
    const isAnyHeld =
      held && (await options.store.passHeldTimers(heldAfter(machines, held.caughtUpMs)));
    heldSinceMs = isAnyHeld ? (heldSinceMs ?? performance.now()) : undefined;
  };
  const reviews = every(2 * intervalMs, review, logger, "held timers could not be read");

  return {
    machines,
    async caughtUpMs() {
      const fresh = known && performance.now() - known.atMs < FRESH_MS ? known.state : undefined;
      const state = fresh ?? (await update());
      const holds = !isOver(state) && (holdMs !== undefined || isBehind(state));
      return holds ? state.caughtUpMs : undefined;
    },
    noteTimer() {
      if (isOver(known?.state)) firedAtMs = performance.now();
    },
    report() {
      const ago = (atMs: number): number => Math.round(performance.now() - atMs);
      const isStalled = holdMs === undefined && (known?.state.waitedMs ?? 0) >= STALLED_MS;
      return {
        ...(heldSinceMs !== undefined && { timersHeldMs: ago(heldSinceMs) }),
        ...(heldSinceMs !== undefined && isStalled && { isStalled }),
        ...(firedAtMs !== undefined && { timersFiredAgoMs: ago(firedAtMs) }),
      };
    },
    start(started) {
      subscription = started;
      task.start();
      reviews.start();
      task.runIn(0);
    },
    async stop() {
      await Promise.all([task.stop(), reviews.stop()]);
      if (isLeaving || known === undefined || failure !== undefined) return;
      // A worker that is behind only falls silent, so that the others first receive the messages that it releases.
      if (holdMs === undefined ? isBehind(known.state) : marks.hasUnpassed()) return;
      isLeaving = true;
      await store().catch(() => undefined);
    },
  };
}

/** The lane store, without the timers that wait for an intake. */
export function withoutHeldTimers(lanes: LaneStore, holds: readonly TimerHold[]): LaneStore {
  if (holds.length === 0) return lanes;
  return {
    ...lanes,
    async dueTimers(shards, limit, after) {
      const page = await lanes.dueTimers(shards, limit, after, await heldTimersOf(holds));
      for (const hold of holds)
        if (
          page.timers.some(({ machineId }) =>
            hold.machines.some((one) => one.machineId === machineId),
          )
        )
          hold.noteTimer();
      return page;
    },
  };
}

async function heldTimersOf(holds: readonly TimerHold[]): Promise<readonly HeldTimers[]> {
  const held: HeldTimers[] = [];
  for (const hold of holds) {
    const afterMs = await hold.caughtUpMs();
    if (afterMs !== undefined) held.push(...heldAfter(hold.machines, afterMs));
  }
  return held;
}
