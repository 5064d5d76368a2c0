// What `client.watch` reports, given what has been read of an instance. It must hold nothing but declared names, statuses and times.

import type { StoredActor } from "../instances/actors/tree-snapshot.ts";
import { remainsInEffect } from "../ledger/ledger-standing.ts";
import { type JudgedStep, judgeSteps, type StepVerdict } from "../ledger/step-verdicts.ts";
import { callIdOf } from "../ports/item-groups.ts";
import type { ModelStep, SagaModel } from "../sagas/saga-model.ts";
import { hasPausedRequest } from "../sagas/saga-state.ts";
import type { InstanceProgress } from "./client.ts";
import type { OpenCalls, ProgressFacts } from "./client-store.ts";
import { currentStepOf, isSaga, retriesOf } from "./instance-outcome.ts";
import type { StepStatus } from "./step-status.ts";

const STATUSES: Record<Exclude<StepVerdict, "open">, StepStatus> = {
  unreached: "not_started",
  bypassed: "skipped",
  skipped: "skipped",
  "passed-over": "skipped",
  succeeded: "succeeded",
  continued: "failed",
  failed: "failed",
  stopped: "stopped",
};

export function instanceProgressOf(facts: ProgressFacts): InstanceProgress {
  const { instance, shownStatus, saga } = facts;
  const statuses = { status: instance.status, shownStatus, ...retriesOf(facts) };
  if (saga === undefined || !isSaga(instance.snapshot)) {
    const { value = null } = instance.snapshot as unknown as StoredActor;
    return { ...statuses, steps: [], value };
  }
  const step = currentStepOf(saga, instance);
  return { ...statuses, ...(step && { step }), steps: stepsOf(saga, facts) };
}

function stepsOf(saga: SagaModel, facts: ProgressFacts): InstanceProgress["steps"] {
  const all = judgeSteps(saga, facts.instance, facts.ledger ?? []);
  return all.flatMap((one) => {
    const { step, verdict } = one;
    if (step.betweenRoundsOf) return [];
    const between = all.find(
      (part) => part.step.betweenRoundsOf === step.name && part.progress.isAtStep,
    );
    const own = verdict === "open" ? openStatusOf(between?.step ?? step, facts) : STATUSES[verdict];
    return { name: step.name, status: compensationStatusOf(one, own, facts) ?? own };
  });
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
  { progress, entries }: JudgedStep,
  own: StepStatus,
  { instance }: ProgressFacts,
): StepStatus | undefined {
  if (progress.isAtCompensation) return instance.status === "active" ? "compensating" : "stopped";
  if (!progress.hasPassedCompensation) return progress.compensationFailure && "compensation_failed";
  const isUndone = own === "succeeded" || entries.some(({ state }) => state === "undone");
  // The step that failed stays visible as the cause.
  return own !== "failed" && isUndone && !entries.some(remainsInEffect) ? "compensated" : undefined;
}
