// Reports the calls of charts and XState machines that end after the machine has stopped waiting. For sagas, see
// `reportLateSuccess`.

import { isCallback } from "../instances/actors/actor-call.ts";
import { type CancelTimer, systemTimers, type Timers } from "../kernel/clock.ts";
import type { Logger } from "../kernel/logger.ts";
import { isRejection } from "../kernel/unknown-outcome.ts";
import type { Evidence } from "../ledger/outcome-reports.ts";
import { effectError } from "../planner/effect-error.ts";
import { hasReturned } from "../planner/errors.ts";
import { positionOf } from "../planner/instance-letter.ts";
import { type MachineRuntime, versionOf } from "../planner/machines/machine-runtime.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import { reportUnknownOutcome } from "../planner/saga/report-unknown-outcome.ts";
import { unconfirmedBecause } from "../planner/saga/unknown-outcome-letter.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import type { EffectStore, InstanceKey, LaneStore } from "../ports/engine-store.ts";
import { CommitConflictError } from "../ports/errors.ts";
import { ifUnchanged } from "../ports/family-members.ts";
import type { EffectRecord } from "../ports/records.ts";
import { settleOnly } from "../ports/step-commit.ts";
import { isTerminated } from "../sagas/saga-state.ts";
import { decideAbandonedCall } from "./abandoned-call-decision.ts";
import { whenAvailable } from "./when-available.ts";

/** How long a machine that has other work may take to begin its retry or undo. */
const GRACE_MS = 300_000;
/** The bounds of the interval at which an undecided call is checked again. */
const RECHECK_MS = { min: 1_000, max: 30_000 } as const;

export interface AbandonedCalls {
  /** Open a dead letter for a late outcome, now or once it is clear that the machine neither retries nor undoes the call. */
  report(effect: EffectRecord, outcome: EffectOutcome): Promise<void>;
  /** The same for an attempt that throws after its timeout, which its machine may have taken for a failure. */
  reportTimedOut(effect: EffectRecord, outcome: EffectOutcome): Promise<void>;
  /** The same for the errors of a call whose retry is scheduled, because the store drops the last one if its state was just left. */
  reportRescheduled(effect: EffectRecord): Promise<void>;
  /** The same for the failed attempts of the calls that the step with this revision has cancelled. */
  reportCancelled(instance: InstanceKey, refs: readonly string[], revision: number): void;
  /** Decide the remaining calls now, because no other worker knows of them. */
  flush(): Promise<void>;
}

interface AbandonedCallDependencies {
  readonly env: PlanEnvironment;
  readonly store: Pick<EffectStore, "findLaterWork" | "findCancelledCalls">;
  readonly lanes: Pick<LaneStore, "load" | "commit" | "findLetter">;
  readonly logger: Logger;
  readonly timers?: Timers;
}

interface LateCall {
  readonly effect: EffectRecord;
  readonly runtime: MachineRuntime;
  readonly evidence: Evidence;
  /** Set if the evidence counts only once the call has this status. */
  readonly onlyIf: "cancelled" | "failed" | undefined;
  readonly sinceMs: number;
  /** The dead letter of the latest commit, which may have succeeded although its response was lost. */
  letterId?: string | undefined;
  cancelRecheck?: CancelTimer;
}

/** @param stopped - aborted when the worker stops */
export function createAbandonedCalls(
  deps: AbandonedCallDependencies,
  stopped: AbortSignal,
): AbandonedCalls {
  const { env, store, lanes, logger, timers = systemTimers } = deps;
  const undecided = new Map<string, LateCall>();
  const reading = new Set<Promise<void>>();
  const nowMs = (): number => env.clock.now().getTime();

  /** @returns whether the call is decided */
  const decide = async (late: LateCall): Promise<boolean> => {
    const { effect, runtime, evidence, onlyIf, sinceMs, letterId } = late;
    if (letterId !== undefined && (await lanes.findLetter?.(letterId))) return true;
    const { machineId, subject } = effect;
    const instance = (await lanes.load([effect], [])).instance(effect);
    const graceMs = sinceMs + GRACE_MS - nowMs();
    const work = await store.findLaterWork?.(effect.id, graceMs);
    if (instance === undefined || work === undefined || isTerminated(instance, false)) return true;
    const mayYetFail = onlyIf === "failed" && work.status === "pending";
    if (onlyIf !== undefined && work.status !== onlyIf && !mayYetFail) return true;
    const decision = decideAbandonedCall(effect, work, runtime.definition.verify);
    if (decision === "covered") return true;
    if (decision === "attempting") return stopped.aborted;
    const mayBeCovered =
      decision === "covering" ||
      (decision === "busy" && instance.status === "active" && graceMs > 0);
    if (mayBeCovered && !stopped.aborted) return false;
    const outcome = { call: effect, evidence };
    const deadLetters = reportUnknownOutcome(env, runtime, positionOf(instance), outcome);
    late.letterId = deadLetters[0]?.id;
    const read = [{ machineId, subject, instance, version: undefined }];
    try {
      await lanes.commit([ifUnchanged(settleOnly(instance, [], { deadLetters }), read)]);
      return true;
    } catch (error) {
      if (!(error instanceof CommitConflictError)) throw error;
      return decide(late);
    }
  };

  const check = async (late: LateCall): Promise<void> => {
    const { id: effectId } = late.effect;
    late.cancelRecheck?.();
    const isDecided = await whenAvailable(stopped, () => decide(late)).catch((error: unknown) => {
      logger.warn("late result not reported", { effectId, error });
      return true;
    });
    if (undecided.get(effectId) !== late) return;
    if (isDecided) return void undecided.delete(effectId);
    const delayMs = Math.min(Math.max(nowMs() - late.sinceMs, RECHECK_MS.min), RECHECK_MS.max);
    late.cancelRecheck = timers.after(delayMs, () => void check(late));
  };

  const runtimeOf = (effect: EffectRecord): MachineRuntime | undefined => {
    const lookup = versionOf(env.machines, effect);
    return lookup.kind === "found" && mayLeaveEffect(lookup.runtime, effect)
      ? lookup.runtime
      : undefined;
  };

  /**
   * @param outcome - undefined if only the call's stored errors are known
   * @param ending - by default, a doubt is not reported if the machine has received the call's error
   */
  const report = async (
    effect: EffectRecord,
    outcome: EffectOutcome | undefined,
    ending: LateCall["onlyIf"] = "cancelled",
  ): Promise<void> => {
    const runtime = runtimeOf(effect);
    const evidence = runtime && evidenceOf(env, effect, outcome);
    if (runtime === undefined || evidence === undefined) return;
    const earlier = undecided.get(effect.id);
    if (earlier !== undefined && (earlier.evidence.kind === "late" || ending === "failed")) return;
    earlier?.cancelRecheck?.();
    const onlyIf = evidence.kind === "late" ? undefined : ending;
    const late = { effect, runtime, evidence, onlyIf, sinceMs: nowMs() };
    undecided.set(effect.id, late);
    await check(late);
  };

  return {
    report,
    reportTimedOut: (effect, outcome) => report(effect, outcome, "failed"),
    async reportRescheduled(effect) {
      if (runtimeOf(effect) === undefined || unconfirmedBecause(effect) === undefined) return;
      const work = await whenAvailable(stopped, async () => store.findLaterWork?.(effect.id, 0));
      if (work?.status === "cancelled") await report(effect, undefined);
    },
    reportCancelled(instance, refs, revision) {
      const lookup = env.machines.current(instance.machineId);
      if (lookup.kind === "found" && lookup.runtime.saga !== undefined) return;
      const read = async () => store.findCancelledCalls?.(instance, refs, revision);
      const task: Promise<void> = whenAvailable(stopped, read)
        .then((calls = []) => Promise.all(calls.map((call) => report(call, undefined))))
        .catch((error: unknown) => logger.warn("late result not reported", { ...instance, error }))
        .then(() => void reading.delete(task));
      reading.add(task);
    },
    async flush() {
      await Promise.all(reading);
      await Promise.all([...undecided.values()].map(check));
    },
  };
}

/** A callback is meant to end with its state, and the engine undoes a child saga whose state is left. */
function mayLeaveEffect(
  { saga, definition }: MachineRuntime,
  { kind, src, call }: EffectRecord,
): boolean {
  const isPlainCall = kind === "invoke" && !isCallback(call) && call.child === undefined;
  return saga === undefined && isPlainCall && !definition.services?.[src]?.readOnly;
}

/** A call that honours its signal throws whatever its client makes of the abort, so only a rejection shows that it had no effect. */
function evidenceOf(
  env: PlanEnvironment,
  effect: EffectRecord,
  outcome: EffectOutcome | undefined,
): Evidence | undefined {
  if (outcome && (outcome.kind === "answered" || hasReturned(outcome))) return { kind: "late" };
  const why =
    outcome === undefined || isRejection(outcome.error)
      ? unconfirmedBecause(effect)
      : effectError(env, effect, outcome.error).message;
  return why === undefined ? undefined : { kind: "unconfirmed", why };
}
