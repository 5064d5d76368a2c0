import { type ChartRequest, requestsOf } from "../charts/saga-requests.ts";
import { takesEvent } from "../dispatcher/machine-runtime.ts";
import { CANCEL_EVENT } from "../envelope/event-names.ts";
import { isCancelling } from "../instances/cancel-saga.ts";
import type { JsonObject } from "../kernel/json.ts";
import type { SagaModel } from "../sagas/saga-model.ts";
import type { ActionContext, InstancePlan } from "./action-context.ts";
import { type Finding, finding } from "./findings.ts";
import type { CompensateAction } from "./instance-action.ts";
import { planEvent } from "./plan-send.ts";

/** Cancel an instance as `client.cancel` does: a saga compensates, and any other machine receives the event. */
export function planCompensate(situation: ActionContext<CompensateAction>): InstancePlan {
  const { reason } = situation.command;
  const payload: JsonObject = reason === undefined ? {} : { reason };
  return planEvent(situation, { type: CANCEL_EVENT, payload }, cancelFindings(situation));
}

function cancelFindings(situation: ActionContext): readonly Finding[] {
  const { lookup, instance } = situation;
  if (lookup.kind === "missing" || instance.status !== "active") return [];
  const { runtime } = lookup;
  const { saga } = runtime;
  if (saga === undefined) {
    const why = `the machine has no transition on '${CANCEL_EVENT}': add one, or terminate the instance`;
    return takesEvent(runtime, CANCEL_EVENT)
      ? [finding("Event", "fine", `the chart accepts '${CANCEL_EVENT}'`)]
      : [finding("Event", "refusal", why)];
  }
  if (instance.phase === "compensating" || isCancelling(runtime.compiled, instance.snapshot)) {
    const state = instance.phase === "compensating" ? "compensating" : "being cancelled";
    return [finding("Saga", "refusal", `the saga is already ${state}`)];
  }
  return sagaFindings(saga, requestsOf(runtime.compiled.chart), situation);
}

/**
 * Findings that describe what the saga will do after the cancellation step, because the step's own report does not show
 * that.
 */
function sagaFindings(
  saga: SagaModel,
  requests: readonly ChartRequest[],
  { instance, work }: ActionContext,
): readonly Finding[] {
  const { results } = (instance.snapshot as { readonly context: { readonly results: JsonObject } })
    .context;
  const open = work.calls.filter(({ kind }) => kind === "invoke");
  const isDone = (step: string) => Object.hasOwn(results, step);
  const awaited = requests.filter(({ waiting }) => instance.states.includes(waiting));
  const isRunning = (step: string) =>
    open.some(({ ref }) => ref === step) || awaited.some((one) => one.step === step);
  const isRetrying = (step: string) =>
    instance.states.includes(saga.calls.get(step)?.retryState ?? "");
  const undone = saga.compensations.flatMap(({ step, isOnFailure }) => {
    if (isDone(step) || (isOnFailure && (isRunning(step) || isRetrying(step)))) return `'${step}'`;
    return isRunning(step) ? `'${step}' (if it succeeds)` : [];
  });
  const kept = [...saga.calls.keys(), ...requests.map(({ step }) => step)].filter(
    (name) =>
      !saga.compensations.some(({ step }) => step === name) && (isDone(name) || isRunning(name)),
  );
  return [
    ...open.map(({ ref, status }) =>
      status === "dead"
        ? finding(
            "Running call",
            "warning",
            `'${ref}' is dead-lettered: compensation starts once it is skipped or replayed`,
          )
        : finding("Running call", "fine", `compensation starts once '${ref}' has settled`),
    ),
    ...awaited.map(({ command, service }) =>
      finding(
        "Open request",
        "fine",
        `compensation starts once ${service} has replied to '${command}', or it has timed out`,
      ),
    ),
    finding(
      "Compensation",
      "fine",
      undone.length === 0 ? "no step needs compensation" : `compensates ${undone.join(", then ")}`,
    ),
    ...kept.map((name) =>
      finding(
        "Not compensated",
        "warning",
        `step '${name}' has no compensation, so its effect stays`,
      ),
    ),
  ];
}
