import { positionOf } from "../planner/instance-letter.ts";
import { type MachineRuntime, versionOf } from "../planner/machines/machine-runtime.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import { isItem } from "../planner/saga/item-groups.ts";
import {
  reportUnknownOutcome,
  type UnknownOutcome,
} from "../planner/saga/report-unknown-outcome.ts";
import {
  attemptsOf,
  hasReachedCompensation,
  isKept,
  keyOfStepCall,
} from "../planner/saga/saga-calls.ts";
import type { EffectStore, LaneStore } from "../ports/engine-store.ts";
import { CommitConflictError } from "../ports/errors.ts";
import { groupRefOf } from "../ports/item-groups.ts";
import type { EffectRecord, InstanceRecord } from "../ports/records.ts";
import { findStepCall, firstRevisionOf } from "../ports/saga-snapshot.ts";
import { settleOnly } from "../ports/step-commit.ts";
import type { CallStep } from "../sagas/saga-model.ts";
import { isTerminated } from "../sagas/saga-state.ts";

export interface LateSuccessDependencies {
  readonly env: PlanEnvironment;
  readonly lanes: Pick<LaneStore, "load" | "commit" | "findLedger">;
  readonly store: Pick<EffectStore, "findGroupProgress" | "listItems">;
}

/**
 * Record in a call's dead letter that it succeeded after its saga had abandoned it, or had begun to compensate its step.
 * A resolved dead letter is reopened, because a compensation may have run before the call took effect.
 * A saga that is still retrying the step with the same idempotency key needs no dead letter, since it reports the call
 * itself if it stops retrying.
 *
 * This runs outside the instance's lane, so it decides again if a step, a restart or an erasure has intervened. A
 * decision to write nothing needs no such check, because whatever the saga does next follows the call's success.
 */
export async function reportLateSuccess(
  deps: LateSuccessDependencies,
  effect: EffectRecord,
): Promise<void> {
  for (;;) {
    try {
      return await reportOnce(deps, effect);
    } catch (error) {
      if (!(error instanceof CommitConflictError)) throw error;
    }
  }
}

async function reportOnce(
  { env, lanes, store }: LateSuccessDependencies,
  effect: EffectRecord,
): Promise<void> {
  const lookup = versionOf(env.machines, effect);
  if (lookup.kind === "missing" || effect.kind === "action") return;
  const { runtime } = lookup;
  const step = runtime.saga?.calls.get(groupRefOf(effect.ref));
  if (step === undefined || step.isReadOnly) return;
  const stored = await store.findGroupProgress?.(effect.id);
  // This attempt gave the call's result. It only looks late, because the response to that commit was lost.
  if (stored?.status === "done" && stored.token === effect.token && !stored.isSupplied) return;
  const instance = (await lanes.load([effect], [])).instance(effect);
  if (instance === undefined) return;
  if (isTerminated(instance, true)) return;
  const outcome =
    step.kind === "forEach"
      ? await outcomeOfItem(store, step, effect, stored?.status)
      : outcomeOfStep(runtime, step, instance, effect);
  if (outcome === undefined) return;
  const { subject, revision } = instance;
  const position = isItem(effect) ? { subject, revision } : positionOf(instance);
  // Reopening a dead letter discards its answer, which a replay needs to know of.
  const wasUndone = (await lanes.findLedger?.(instance))?.some(
    ({ key, answer }) => key === effect.idempotencyKey && answer === "undone",
  );
  const evidence = wasUndone ? ({ kind: "late-after-undo" } as const) : outcome.evidence;
  const deadLetters = reportUnknownOutcome(env, runtime, position, { ...outcome, evidence });
  const read = { machineId: instance.machineId, subject, revision };
  await lanes.commit([
    settleOnly(instance, [{ kind: "instance-unchanged", ...read }], { deadLetters }),
  ]);
}

function outcomeOfStep(
  runtime: MachineRuntime,
  step: CallStep,
  instance: InstanceRecord,
  effect: EffectRecord,
): UnknownOutcome | undefined {
  const latestKey = keyOfStepCall(instance, step.name) ?? effect.idempotencyKey;
  if (latestKey !== effect.idempotencyKey) return { call: effect, evidence: { kind: "late" } };
  const kind = isKept(step, instance) ? "overtaken" : "late";
  if (kind === "overtaken" && !hasReachedCompensation(step, instance)) return undefined;
  const revision = firstRevisionOf(findStepCall(instance.snapshot, step.name)) ?? effect.revision;
  const attempts = attemptsOf(runtime, step, instance, effect.attempts);
  return { call: { ...effect, revision, attempts }, evidence: { kind } };
}

async function outcomeOfItem(
  store: LateSuccessDependencies["store"],
  { compensation }: CallStep,
  call: EffectRecord,
  status: string | undefined,
): Promise<UnknownOutcome | undefined> {
  if (!isItem(call)) return undefined;
  if (status === "failed" || status === "cancelled") return { call, evidence: { kind: "late" } };
  if (status !== "done" || compensation === undefined) return undefined;
  const undoing = await store.listItems?.(call, compensation.ref);
  const isOvertaken = undoing?.some(
    ({ index, revision }) => index === call.call.forEach?.index && revision > call.revision,
  );
  return isOvertaken ? { call, evidence: { kind: "overtaken" } } : undefined;
}
