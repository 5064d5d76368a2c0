// What `client.watch` reports, given what has been read of an instance. It must hold nothing but declared names and statuses.

import type { StoredActor } from "../instances/actors/tree-snapshot.ts";
import { isJsonObject } from "../kernel/json.ts";
import { contextOf, progressOf, type StepProgress } from "../ledger/entries/saga-progress.ts";
import { remainsInEffect } from "../ledger/ledger-standing.ts";
import { callIdOf } from "../ports/item-groups.ts";
import { type ModelStep, namedStepsOf, type SagaModel } from "../sagas/saga-model.ts";
import { SAGA_STATES } from "../sagas/saga-names.ts";
import { hasPausedRequest, isStepState } from "../sagas/saga-state.ts";
import type { InstanceProgress } from "./client.ts";
import type { OpenCalls, ProgressFacts } from "./client-store.ts";
import { currentStepOf, isSaga } from "./instance-outcome.ts";
import type { StepStatus } from "./step-status.ts";

/** A named step, together with the steps that run between its rounds. */
interface StepFacts {
  readonly step: ModelStep;
  readonly progress: StepProgress;
  /** The step itself, or one between its rounds, if the saga is at it. */
  readonly current: ModelStep | undefined;
  /** Set if one of them has failed, whether or not that ended the saga. */
  readonly hasFailed: boolean;
  readonly isReached: boolean;
}

export function instanceProgressOf(facts: ProgressFacts): InstanceProgress {
  const { instance, shownStatus, saga } = facts;
  const { status } = instance;
  if (saga === undefined || !isSaga(instance.snapshot)) {
    const { value = null } = instance.snapshot as unknown as StoredActor;
    return { status, shownStatus, steps: [], value };
  }
  const step = currentStepOf(saga, instance);
  return { status, shownStatus, ...(step && { step }), steps: stepsOf(saga, facts) };
}

function stepsOf(saga: SagaModel, facts: ProgressFacts): InstanceProgress["steps"] {
  const { phase, states, snapshot } = facts.instance;
  const { cancellation } = contextOf(snapshot);
  const cancelledAt = isJsonObject(cancellation) ? cancellation.step : undefined;
  const all = namedStepsOf(saga).map((step) => stepFactsOf(saga, step, facts, cancelledAt));
  const hasCompleted = phase === "completed" || cancelledAt === SAGA_STATES.completed;
  const hasLeftSteps = !states.some((one) => isStepState(one) || one === SAGA_STATES.idle);
  // A failed compensation overwrites the error, which is the only record of a wait that has failed.
  const isCauseLost =
    hasLeftSteps && !hasCompleted && !cancellation && !all.some((one) => isCause(one, facts));
  const lastReached = all.findLastIndex(({ isReached }) => isReached);
  const lost = isCauseLost
    ? all.findIndex(({ step }, at) => at > lastReached && step.kind !== "sleep")
    : -1;
  const furthest = hasCompleted ? all.length : Math.max(lastReached, lost);
  return all.map((one, at) => {
    const own = at === lost ? "failed" : ownStatusOf(one, facts, at < furthest, !!cancellation);
    return { name: one.step.name, status: compensationStatusOf(one, own, facts) ?? own };
  });
}

function stepFactsOf(
  saga: SagaModel,
  step: ModelStep,
  { instance }: ProgressFacts,
  cancelledAt: unknown,
): StepFacts {
  const progress = progressOf(step, instance);
  const parts = saga.steps
    .filter((one) => one === step || one.betweenRoundsOf === step.name)
    .map((one) => ({ one, ...progressOf(one, instance) }));
  const current = parts.find(({ isAtStep }) => isAtStep)?.one;
  const hasFailed = parts.some(({ failure }) => failure !== undefined);
  const isReached =
    current !== undefined ||
    hasFailed ||
    hasEnded(progress) ||
    progress.call !== undefined ||
    parts.some(({ isCancelledHere }) => isCancelledHere) ||
    (step.group !== undefined && step.group === cancelledAt);
  return { step, progress, current, hasFailed, isReached };
}

function hasEnded({ result, isSkipped }: StepProgress): boolean {
  return result !== undefined || isSkipped;
}

/** Whether a saga that has left its steps did so because of this one. */
function isCause({ step, progress, isReached }: StepFacts, { instance }: ProgressFacts): boolean {
  return isReached && !hasEnded(progress) && !hasContinued(step, instance.snapshot);
}

function hasContinued({ name }: ModelStep, snapshot: unknown): boolean {
  const { continued } = contextOf(snapshot);
  return Array.isArray(continued) && continued.includes(name);
}

/** @param isBehind - whether the saga has reached a later step, or has completed */
function ownStatusOf(
  { step, progress, current, hasFailed, isReached }: StepFacts,
  facts: ProgressFacts,
  isBehind: boolean,
  isCancelled: boolean,
): StepStatus {
  if (current) return facts.instance.status === "active" ? openStatusOf(current, facts) : "stopped";
  if (progress.isSkipped) return "skipped";
  if (progress.result !== undefined || (step.kind === "sleep" && isBehind)) return "succeeded";
  // A migration can add a step behind the saga's position.
  if (!isReached) return isBehind ? "skipped" : "not_started";
  // A refusal between rounds is recorded as a failure, although the step had not failed when it was cancelled.
  const isStopped = isCancelled && (!hasFailed || step.rounds !== undefined);
  return isStopped && !hasContinued(step, facts.instance.snapshot) ? "stopped" : "failed";
}

function openStatusOf(step: ModelStep, { instance, calls }: ProgressFacts): StepStatus {
  const has = (kind: keyof OpenCalls): boolean =>
    calls[kind].some((ref) => callIdOf(ref) === step.name);
  if (has("stopped") || (step.kind === "request" && hasPausedRequest(instance))) return "paused";
  if (has("retrying")) return "retrying";
  if (has("accepted")) return "pending";
  const isWaiting = step.kind === "wait" || step.kind === "sleep" || step.betweenRoundsOf;
  return isWaiting ? "waiting" : "running";
}

/** Undefined if the step keeps its own status, as when an operator has skipped its compensation. */
function compensationStatusOf(
  { step, progress }: StepFacts,
  own: StepStatus,
  { instance, ledger = [] }: ProgressFacts,
): StepStatus | undefined {
  if (progress.isAtCompensation) return instance.status === "active" ? "compensating" : "stopped";
  if (!progress.hasPassedCompensation) return progress.compensationFailure && "compensation_failed";
  const entries = ledger.filter((entry) => entry.step === step.name && !entry.isSuperseded);
  const isUndone = own === "succeeded" || entries.some(({ state }) => state === "undone");
  // The step that failed stays visible as the cause.
  return own !== "failed" && isUndone && !entries.some(remainsInEffect) ? "compensated" : undefined;
}
