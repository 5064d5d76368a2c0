import type { StepResult } from "../instances/step-result.ts";
import { answeredRequest } from "../planner/saga/saga-requests.ts";
import { stepCallsOf } from "../ports/saga-snapshot.ts";
import { type ChartRequest, requestsOf } from "../sagas/chart-requests.ts";
import { undoAttributes } from "../sagas/request-id.ts";
import { completedBy } from "../sagas/saga-graph.ts";
import { COMPENSATION_PREFIX } from "../sagas/saga-names.ts";
import { applyCall, type Ledger } from "./ledger.ts";
import type { Model } from "./model.ts";
import type { World } from "./world.ts";

/**
 * Add to the ledger the effects of saga steps that make no service call: a request's command, and the event (such as a
 * payment) received by a wait that has a compensation. Each runs once, so the step's name serves as its idempotency
 * key.
 */
export function applySagaStep(model: Model, ledger: Ledger, step: StepResult | undefined): Ledger {
  const { saga, declared, runtime } = model;
  if (saga === undefined || step === undefined) return ledger;
  const requests = requestsOf(runtime.compiled.chart);
  // A reply ends the doubt about a request that paused after its timeout.
  const answered = answeredRequest(requests, step);
  let next = answered?.paused ? ledger.filter(({ name }) => name !== answered.step) : ledger;
  const apply = (name: string, isConfirmed: boolean) => {
    next = applyCall(declared, next, { name, key: name, isConfirmed });
  };
  const isTracked = (name: string) => declared.nameOf({ ref: name, src: name }) !== undefined;
  for (const { from, actions } of step.transitions) {
    const [, name = ""] = from.split(".");
    if (completedBy(actions) === "wait" && isTracked(name)) apply(name, true);
    if (completedBy(actions) === "compensation" && requests.some((one) => one.step === name))
      apply(COMPENSATION_PREFIX + name, true);
  }
  for (const { step: name } of timedOutRequests(model, step))
    if (isTracked(name)) apply(name, false);
  return next;
}

/**
 * The requests whose reply timed out in this step. The search assumes the worst case, that their commands took effect.
 */
export function timedOutRequests(
  { runtime }: Model,
  step: StepResult | undefined,
): readonly ChartRequest[] {
  return requestsOf(runtime.compiled.chart).filter(
    ({ isCompensation, waiting }) =>
      !isCompensation &&
      step?.transitions.some(({ from, event }) => from === waiting && event.startsWith("after.")),
  );
}

/** The `requestid` of a reply that can arrive now: the awaited one, or the late success of a command that timed out. */
export function replyIdOf(
  { runtime }: Model,
  { instance, ledger }: World,
  event: string,
): string | undefined {
  const isLate = ({ step, isCompensation, success }: ChartRequest) =>
    !isCompensation &&
    event === success &&
    ledger.some((one) => one.name === step && !one.isConfirmed);
  const requests = requestsOf(runtime.compiled.chart);
  const request =
    requests.find(
      ({ waiting, paused, success, failure }) =>
        instance?.states.some((state) => state === waiting || state === paused) &&
        (event === success || event === failure),
    ) ?? requests.find(isLate);
  const id = request && stepCallsOf(instance?.snapshot)?.[request.step]?.requestId;
  return id !== undefined && request?.isCompensation ? undoAttributes(id, "undo").requestid : id;
}
