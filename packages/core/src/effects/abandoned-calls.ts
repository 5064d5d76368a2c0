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
import type { EffectStore, LaneStore } from "../ports/engine-store.ts";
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
  /** Decide the remaining calls now, because no other worker knows of them. */
  flush(): Promise<void>;
}

interface AbandonedCallDependencies {
  readonly env: PlanEnvironment;
  readonly store: Pick<EffectStore, "findLaterWork">;
  readonly lanes: Pick<LaneStore, "load" | "commit">;
  readonly logger: Logger;
  readonly timers?: Timers;
}

interface LateCall {
  readonly effect: EffectRecord;
  readonly runtime: MachineRuntime;
  readonly evidence: Evidence;
  readonly sinceMs: number;
  cancelRecheck?: CancelTimer;
}

/** @param stopped - aborted when the worker stops */
export function createAbandonedCalls(
  deps: AbandonedCallDependencies,
  stopped: AbortSignal,
): AbandonedCalls {
  const { env, store, lanes, logger, timers = systemTimers } = deps;
  const undecided = new Map<string, LateCall>();
  const nowMs = (): number => env.clock.now().getTime();

  /** @returns whether the call is decided */
  const decide = async ({ effect, runtime, evidence, sinceMs }: LateCall): Promise<boolean> => {
    const { machineId, subject } = effect;
    const instance = (await lanes.load([effect], [])).instance(effect);
    const graceMs = sinceMs + GRACE_MS - nowMs();
    const work = await store.findLaterWork?.(effect.id, graceMs);
    if (instance === undefined || work === undefined || isTerminated(instance, false)) return true;
    // The machine has received the error of a call that has failed.
    if (evidence.kind === "unconfirmed" && work.status !== "cancelled") return true;
    const decision = decideAbandonedCall(effect, work, runtime.definition.verify);
    if (decision === "covered") return true;
    if (decision === "attempting") return stopped.aborted;
    const mayBeCovered =
      decision === "covering" ||
      (decision === "busy" && instance.status === "active" && graceMs > 0);
    if (mayBeCovered && !stopped.aborted) return false;
    const outcome = { call: effect, evidence };
    const deadLetters = reportUnknownOutcome(env, runtime, positionOf(instance), outcome);
    const read = [{ machineId, subject, instance, version: undefined }];
    try {
      await lanes.commit([ifUnchanged(settleOnly(instance, [], { deadLetters }), read)]);
      return true;
    } catch (error) {
      if (!(error instanceof CommitConflictError)) throw error;
      return decide({ effect, runtime, evidence, sinceMs });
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

  return {
    async report(effect, outcome) {
      const lookup = versionOf(env.machines, effect);
      if (lookup.kind === "missing" || !mayLeaveEffect(lookup.runtime, effect)) return;
      const evidence = evidenceOf(env, effect, outcome);
      const earlier = undecided.get(effect.id);
      if (evidence === undefined || earlier?.evidence.kind === "late") return;
      earlier?.cancelRecheck?.();
      const late = { effect, runtime: lookup.runtime, evidence, sinceMs: nowMs() };
      undecided.set(effect.id, late);
      await check(late);
    },
    flush: async () => void (await Promise.all([...undecided.values()].map(check))),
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
  outcome: EffectOutcome,
): Evidence | undefined {
  if (outcome.kind === "answered" || hasReturned(outcome)) return { kind: "late" };
  const why = isRejection(outcome.error)
    ? unconfirmedBecause(effect)
    : effectError(env, effect, outcome.error).message;
  return why === undefined ? undefined : { kind: "unconfirmed", why };
}
