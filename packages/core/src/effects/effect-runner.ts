import type { ErrorRecord } from "../dead-letters/letter.ts";
import type { EffectCalls } from "../dispatcher/effect-calls.ts";
import { systemTimers } from "../kernel/clock.ts";
import { estimateBytes } from "../kernel/estimate-bytes.ts";
import { sleep } from "../kernel/wait.ts";
import { effectError } from "../planner/effect-error.ts";
import type { EffectRecord } from "../ports/records.ts";
import { isReferring, RESULT_IS_MISSING } from "../ports/referring-form.ts";
import { createCallAdmission } from "./call-admission.ts";
import { createCallBacklog } from "./call-backlog.ts";
import { CallControl } from "./call-control.ts";
import { createCallLog } from "./call-log.ts";
import { createCallMemory } from "./call-memory.ts";
import { createCallbackMailboxes } from "./callback-mailboxes.ts";
import { StateLeftError, WorkerStoppingError } from "./errors.ts";
import { createHeldDelay } from "./held-delay.ts";
import { createItemCalls } from "./item-calls.ts";
import { noteLate } from "./record-late.ts";
import { isPoisonCall, policyOf, runCall, unknownVersionOf } from "./run-call.ts";
import type { EffectRunnerDependencies } from "./runner-dependencies.ts";
import { createRunningCallbacks } from "./running-callbacks.ts";
import { createSuspectCalls, isSuspectCall } from "./suspect-calls.ts";
import { createWaitingCalls } from "./waiting-calls.ts";

/** Runs service calls outside any transaction, each under its lease, and passes their results to the lanes. */
export interface EffectRunner extends EffectCalls {
  /** Whether a suspected poison call is running or about to run, in which case no other work may start. */
  isAlone(): boolean;
  /** The number of free call slots; none while calls have used up their memory. */
  room(): number;
  /** The number of calls that run or wait for a slot. */
  activeCount(): number;
  /**
   * Record that a claim of calls finished. If it reached one of its limits (`wasFull`), the next claim should
   * follow as soon as a slot is free.
   */
  noteClaim(wasFull: boolean): void;
  /** Report to the store which limited calls have been sent or have ended; call it before each claim. */
  reportLimited(): Promise<void>;
  /** The ids of running and waiting calls. */
  heldIds(): readonly string[];
  /**
   * Renew the leases of held calls and of `alsoIds`, and abort calls whose lease was lost. Call it well before a lease
   * expires.
   */
  renew(alsoIds: readonly string[]): Promise<void>;
  /**
   * Stop and release the callback actors whose instances are not in these shards. A callback must run on the worker
   * that commits its instance's steps, or the events sent to it would not reach it.
   */
  releaseCallbacksOutside(shards: readonly number[]): Promise<void>;
  /**
   * Start the waiting messages to callbacks whose turn has come, and release those outside these shards.
   *
   * @returns how many were started
   */
  deliverMessages(shards: readonly number[]): Promise<number>;
  /** Whether any callback is running, and so may send an event at any time. */
  hasCallbacks(): boolean;
  /**
   * Wait until the deadline for running calls, then abort and release the rest. Calls started afterwards are released
   * immediately. Call it again to wait for those releases too.
   */
  stop(deadlineMs: number): Promise<void>;
}

const MISSING_RESULT_DELAY_MS = 60_000;

interface Running {
  readonly effect: EffectRecord;
  readonly bytes: number;
  readonly controller: CallControl;
  readonly ended: Promise<void>;
}

export function createEffectRunner(given: EffectRunnerDependencies): EffectRunner {
  const { inFlightBytes = Number.POSITIVE_INFINITY, heldEffectIds = () => [] } = given;
  const memory = createCallMemory(inFlightBytes, heldEffectIds, () => performance.now());
  const deps: EffectRunnerDependencies = {
    ...given,
    onResult(effect, outcome) {
      const own = running.get(effect.id);
      memory.noteResult(effect, outcome, own?.effect.call === effect.call ? own.bytes : undefined);
      given.onResult(effect, outcome);
    },
  };
  const running = new Map<string, Running>();
  const waiting = createWaitingCalls();
  const released = new Set<Promise<void>>();
  const backlog = createCallBacklog();
  const overflowing = new Set<string>(); // ids being released to the store
  const callbacks = createRunningCallbacks(deps.logger);
  const mailboxes = createCallbackMailboxes({
    isRunning: (message) => callbacks.find(message, message.call.actor?.serial ?? 0) !== undefined,
    findOpenCalls: deps.findOpenCalls,
    queued: () => queued(),
    onWaiting: () => deps.onRescheduled(0),
  });
  const nowMs = () => deps.env.clock.now().getTime();
  const log = createCallLog(deps.logger, nowMs);
  const admission = createCallAdmission({
    store: deps.store,
    machines: deps.env.machines,
    timers: deps.timers ?? systemTimers,
    runnerIds: () => runnerIds(),
    onChange: () => deps.onLimited?.(),
  });
  const items = createItemCalls(deps);
  const callDeps = {
    ...deps,
    callbacks,
    log,
    admission,
    items,
    heldDelayMs: createHeldDelay(nowMs),
  };
  let stopping = false;

  /** One call may always run, so that results that cannot be committed do not stop all others. */
  const freeSlots = (): number =>
    Math.max(0, (memory.isFull() ? 1 : deps.concurrency) - running.size);

  const isWaitingFull = (): boolean => waiting.bytes() >= memory.waitingBytesMax;

  /** Suspects take no slot, but a worker that has died may have left more of them than fit into this one. */
  const areSuspectsFull = (): boolean =>
    suspects.waiting().reduce((sum, { call }) => sum + estimateBytes(call), 0) >=
    memory.waitingBytesMax;

  const room = (): number =>
    isWaitingFull() || areSuspectsFull() ? 0 : Math.max(0, freeSlots() - waiting.count());

  const askForBacklog = (): void => {
    if (backlog.hasMore() && !stopping && room() > 0 && !memory.isFull()) deps.onBacklog?.();
  };

  const release = (
    effects: readonly EffectRecord[],
    onEnd?: () => void,
    error?: ErrorRecord,
    delayMs = 0,
  ): void => {
    if (effects.length === 0) return;
    const task = deps.store
      .releaseEffects(
        effects.map(({ id }) => id),
        delayMs,
        error,
      )
      .catch((error: unknown) => deps.logger.warn("service calls could not be released", { error }))
      .finally(() => {
        released.delete(task);
        onEnd?.();
      });
    released.add(task);
  };

  /** A call without its context is released, which does not use an attempt. */
  const isWhole = (effect: EffectRecord): boolean => {
    if (!isReferring(effect.call)) return true;
    const { machineId, subject, src } = effect;
    deps.logger.error(`a call is held, because ${RESULT_IS_MISSING}`, { machineId, subject, src });
    release([effect], undefined, undefined, MISSING_RESULT_DELAY_MS);
    return false;
  };

  const enqueue = (effects: readonly EffectRecord[]): void => {
    const excess: EffectRecord[] = [];
    for (const effect of effects) {
      if (isWaitingFull()) pump();
      const isExcess =
        deps.onBacklog !== undefined && backlog.overflows(effect, waiting.count(), isWaitingFull());
      (isExcess ? excess : waiting).push(effect);
    }
    for (const { id } of excess) overflowing.add(id);
    release(excess, () => {
      for (const { id } of excess) overflowing.delete(id);
      backlog.note(true);
      askForBacklog();
    });
  };

  const launch = (effect: EffectRecord, bytes = estimateBytes(effect.call)): Promise<void> => {
    const freeMemory = memory.begin(effect, bytes);
    const controller = new CallControl();
    const ended = runCall(callDeps, effect, controller)
      .catch((error) =>
        deps.logger.error("effect bookkeeping failed", { effectId: effect.id, error }),
      )
      .then(() => {
        if (running.get(effect.id)?.controller === controller) running.delete(effect.id);
        freeMemory();
        mailboxes.noteReturn(effect);
        pump();
        askForBacklog();
        if (effect.permitId !== undefined) deps.onLimited?.();
        deps.onEnded?.();
      });
    running.set(effect.id, { effect, bytes, controller, ended });
    return ended;
  };

  const pump = (): void => {
    while (!stopping && !suspects.isAlone() && waiting.count() > 0 && freeSlots() > 0) {
      const next = waiting.shift();
      if (next !== undefined) void launch(next.effect, next.bytes);
    }
  };

  /** An aborted call that ignores its signal stays in `running` until its timeout, too long for a suspect to wait. */
  const awaited = () =>
    [...running.values()].filter(({ controller }) => controller.reason === undefined);

  const suspects = createSuspectCalls({
    store: deps.store,
    timers: deps.timers ?? systemTimers,
    logger: deps.logger,
    timeoutMsOf: (effect) => policyOf(deps.env, effect).timeoutMs,
    runningCallsEnded: () => Promise.all(awaited().map(({ ended }) => ended)),
    isQuiet: () => awaited().length === 0,
    launch,
    onChange: () => {
      pump();
      deps.onSuspect?.();
    },
  });

  const forget = (isMeant: (effect: EffectRecord) => boolean): void => {
    waiting.remove(isMeant);
    suspects.remove(isMeant);
    mailboxes.remove(isMeant);
  };

  const queued = (): readonly EffectRecord[] => [...waiting.effects(), ...suspects.waiting()];

  const runnerIds = (): readonly string[] => [
    ...running.keys(),
    ...[...queued(), ...callbacks.effects(), ...mailboxes.waiting()].map(({ id }) => id),
  ];
  const heldIds = () => [...runnerIds(), ...admission.heldIds()];

  const schedule = (effects: readonly EffectRecord[]): void => {
    const isToTryAlone = (effect: EffectRecord) =>
      deps.onSuspect !== undefined &&
      isSuspectCall(effect) &&
      unknownVersionOf(deps.env, effect) === undefined &&
      !isPoisonCall(effect, policyOf(deps.env, effect));
    enqueue(effects.filter((effect) => !isToTryAlone(effect)));
    pump();
    suspects.add(effects.filter(isToTryAlone));
  };

  const releaseOutside = async (
    shards: readonly number[],
    candidates: readonly EffectRecord[],
  ): Promise<void> => {
    if (candidates.length === 0) return;
    const moved = new Set(
      await deps.store.findOutside?.(
        candidates.map(({ id }) => id),
        shards,
      ),
    );
    const isMoved = ({ id }: EffectRecord) => moved.has(id);
    if (moved.size > 0) release([...callbacks.stop(isMoved), ...mailboxes.remove(isMoved)]);
  };

  return {
    start(leased) {
      const effects = leased.filter((effect) => isWhole(effect) && admission.admits(effect));
      if (stopping) release(effects);
      else schedule(effects.filter((effect) => !mailboxes.keeps(effect)));
      askForBacklog(); // the commit may have freed memory, or the claim was limited by it
    },

    noteStep: mailboxes.noteStep,

    cancel(machineId, subject, refs) {
      const isMeant = (effect: EffectRecord) =>
        effect.machineId === machineId &&
        effect.subject === subject &&
        effect.kind === "invoke" &&
        refs.includes(effect.ref);
      for (const { effect, controller } of running.values()) {
        if (isMeant(effect)) controller.abort(new StateLeftError());
      }
      callbacks.stopIn({ machineId, subject }, isMeant);
      forget(isMeant);
    },

    abort(effectIds) {
      const ids = new Set(effectIds);
      for (const id of ids) running.get(id)?.controller.abort(new StateLeftError());
      if (ids.size > 0) callbacks.stop(({ id }) => ids.has(id));
      forget(({ id }) => ids.has(id));
    },

    nextSuspect: suspects.next,
    isAlone: suspects.isAlone,

    room,
    activeCount: () => running.size + waiting.count(),
    // Half, so that some calls are ready for the next free slots, and those of the events in flight still fit.
    isBehind: () => backlog.lacksMemory() || waiting.bytes() >= memory.waitingBytesMax / 2,
    noteClaim: backlog.note,
    reportLimited: admission.report,

    heldIds: () => [...heldIds(), ...overflowing],

    async renew(alsoIds) {
      await admission.report({ renew: true });
      const asked = [...running.values()];
      const others = new Set([
        ...waiting.effects(),
        ...callbacks.effects(),
        ...mailboxes.waiting(),
      ]);
      const ids = [...heldIds(), ...alsoIds];
      mailboxes.prune(ids);
      if (ids.length === 0) return;
      const held = new Set(await deps.store.renewEffects(ids));
      // The lease was lost: an operator ended the call through another worker, or another worker took it over.
      for (const { effect, controller } of asked) {
        if (!held.has(effect.id)) controller.abort(new StateLeftError());
      }
      const isLost = (effect: EffectRecord) => others.has(effect) && !held.has(effect.id);
      callbacks.stop(isLost);
      forget(isLost);
    },

    releaseCallbacksOutside: (shards) =>
      releaseOutside(shards, [...callbacks.effects(), ...mailboxes.waiting()]),

    async deliverMessages(shards) {
      const count = await mailboxes.deliverNext(schedule);
      await releaseOutside(shards, mailboxes.waiting());
      return count;
    },

    hasCallbacks: () => callbacks.effects().length > 0,

    recordLate: (effect, outcome) => noteLate(deps, effect, outcome),

    async stop(deadlineMs) {
      stopping = true;
      release([
        ...waiting.remove(() => true),
        ...suspects.remove(() => true),
        ...mailboxes.remove(() => true),
        ...callbacks.stop(() => true),
      ]);
      const all = [...running.values()];
      await Promise.race([
        Promise.all(all.map(({ ended }) => ended)),
        sleep(deadlineMs, { ref: false }),
      ]);
      const unfinished = [...running.values()];
      for (const { controller, effect } of unfinished) {
        const error = new WorkerStoppingError();
        controller.abort(error);
        // Release the call with an error record that shows that this attempt may have taken effect. The saga needs that
        // if it later abandons the step.
        release([effect], undefined, effectError(deps.env, effect, error));
      }
      release(callbacks.stop(() => true));
      await Promise.all(released);
      await admission.report().catch((error: unknown) => {
        deps.logger.warn("limited service calls count until their leases expire", { error });
      });
    },
  };
}
