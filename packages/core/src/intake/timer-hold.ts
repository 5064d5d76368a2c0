import type { IntakeSubscription } from "../brokers/subscription.ts";
import type { InputReport } from "../dead-letters/input-report.ts";
import { InvalidConfigError } from "../kernel/errors.ts";
import { every } from "../kernel/every.ts";
import { newId } from "../kernel/ids.ts";
import type { Logger } from "../kernel/logger.ts";
import { waitAtMost } from "../kernel/wait.ts";
import type { LaneStore } from "../ports/engine-store.ts";
import type { HoldState, IntakeStore } from "../ports/intake-store.ts";
import { createEndMarks } from "./end-marks.ts";
import { BEHIND_MS, isExceeded, planHold } from "./plan-hold.ts";

/** An older state is updated before it is used, because an outage since then may have started the hold again. */
const FRESH_MS = 5_000;

type HeldSubscription = Pick<IntakeSubscription, "markEnd" | "isStandby">;

/**
 * One worker's part in holding timers for an intake. It keeps asking the broker up to which time all messages are stored.
 * Timers that are due after that time wait, and the intake's events count as stored at that time, and so precede them.
 */
export interface TimerHold {
  readonly machines: readonly string[];
  /**
   * That time, by the store's clock; undefined while no timer waits.
   *
   * @throws {StoreUnavailableError} if the store is unreachable
   */
  caughtUpMs(): Promise<number | undefined>;
  /** Note that a timer of one of its machines fires. */
  noteTimer(): void;
  report(): Pick<InputReport, "timersHeldMs" | "timersFiredAgoMs">;
  start(subscription: HeldSubscription): void;
  /** Never rejects. */
  stop(): Promise<void>;
}

export interface TimerHoldOptions {
  /** Identifies the intake within its project. */
  readonly name: string;
  readonly machines: readonly string[];
  /** The intake's `holdTimersMs`, if it has one. */
  readonly holdMs: number | undefined;
  /** How often the broker is asked. */
  readonly intervalMs: number;
  readonly updateHold: IntakeStore["updateHold"];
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
    const report = {
      ...{ reader, machines, holdMs, hasAdvanced: marks.takeHasAdvanced() },
      caughtUpMs: failure ? undefined : marks.passedMs(),
      readsNothing: isLeaving || isStandby(),
    };
    const state = await options.updateHold(name, (stored, nowMs) =>
      planHold(stored, report, nowMs),
    );
    const about = { intake: name, holdTimersMs: holdMs };
    const why =
      holdMs === undefined ? "a minute has passed without progress" : "holdTimersMs was exceeded";
    if (isOver(state) && !isOver(known?.state))
      logger.warn(`${why}, so timers no longer wait for an intake's backlog`, {
        ...about,
        ...failure,
      });
    else if (!isOver(state) && isOver(known?.state))
      logger.info("timers wait for an intake's backlog again", about);
    known = { state, atMs: performance.now() };
    heldSinceMs = isBehind(state) && !isOver(state) ? (heldSinceMs ?? known.atMs) : undefined;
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
      return {
        ...(heldSinceMs !== undefined && { timersHeldMs: ago(heldSinceMs) }),
        ...(firedAtMs !== undefined && { timersFiredAgoMs: ago(firedAtMs) }),
      };
    },
    start(started) {
      subscription = started;
      task.start();
      task.runIn(0);
    },
    async stop() {
      await task.stop();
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
      const page = await lanes.dueTimers(shards, limit, after, await heldAfterOf(holds));
      for (const hold of holds)
        if (page.timers.some(({ machineId }) => hold.machines.includes(machineId)))
          hold.noteTimer();
      return page;
    },
  };
}

/** The time after which each machine's timers are held; undefined if none are. */
async function heldAfterOf(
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
