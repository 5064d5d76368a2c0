import { CANCEL_EVENT } from "../../envelope/event-names.ts";
import { isCancelling, whyTooLate } from "../../instances/cancel-saga.ts";
import type { JsonObject } from "../../kernel/json.ts";
import { remainderOf, summarizeLedger } from "../../ledger/entries/ledger-summary.ts";
import type { SagaLedger } from "../../ledger/entries/saga-ledger.ts";
import { progressOf } from "../../ledger/entries/saga-progress.ts";
import { standingOf } from "../../ledger/ledger-standing.ts";
import { decideStep } from "../../ledger/step-history/step-decision.ts";
import { stepHistoryOf } from "../../ledger/step-history/step-history.ts";
import { type MachineRuntime, takesEvent } from "../../planner/machines/machine-runtime.ts";
import { endsInRefusal } from "../../ports/ending-calls.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { OpenCall } from "../../ports/records.ts";
import { callLabel } from "../../sagas/call-labels.ts";
import type { SagaModel } from "../../sagas/saga-model.ts";
import { findStep, isInLastStage, isIrreversible } from "../../sagas/saga-model.ts";
import { type Finding, finding } from "../findings.ts";
import type { ActionContext, InstancePlan } from "./action-context.ts";
import { endingFindings } from "./family.ts";
import type { CompensateAction } from "./instance-action.ts";
import { planAbandonPivot } from "./plan-abandon-pivot.ts";
import { planEvent } from "./plan-send.ts";
import { type PredictedEnding, predictEnding, predictWithdrawal } from "./predict-ending.ts";

const ABANDON_ADVICE =
  "if the pivot is paused and had no effect, abandon it (the checkbox in the console's cancel dialog, or --abandon-pivot)";

/** Cancel an instance as `client.cancel` does: a saga compensates, and any other machine receives the event. */
export function planCompensate(situation: ActionContext<CompensateAction>): InstancePlan {
  const { reason } = situation.command;
  const payload: JsonObject = reason === undefined ? {} : { reason };
  if (situation.action.abandonPivot) return planAbandonPivot(situation, payload);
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
  const tooLate = whyTooLate(saga, instance.snapshot);
  if (tooLate !== undefined)
    return [
      finding(
        "Pivot",
        "refusal",
        `it is too late: ${tooLate}; handle the cancellation outside the saga, for example as a return`,
      ),
    ];
  if (instance.phase === "compensating" || isCancelling(runtime.compiled, instance.snapshot)) {
    const state = instance.phase === "compensating" ? "compensating" : "being cancelled";
    const advice =
      saga.pivot && progressOf(saga.pivot, instance).isAtStep ? `; ${ABANDON_ADVICE}` : "";
    return [finding("Saga", "refusal", `the saga is already ${state}${advice}`)];
  }
  return compensationFindings(situation, runtime, saga);
}

/** What a saga will compensate, and what it will leave, once it has accepted a cancellation or an undo. */
export function compensationFindings(
  situation: ActionContext,
  runtime: MachineRuntime,
  saga: SagaModel,
): readonly Finding[] {
  const { instance, read } = situation;
  const pivot = saga.pivot && progressOf(saga.pivot, instance).isAtStep ? saga.pivot : undefined;
  const ledger = (read?.ledger ?? []).map(
    (entry): LedgerEntry => (isCleared(read, entry) ? { ...entry, state: "undone" } : entry),
  );
  const endings = new Map(
    situation.work.calls.flatMap((call) => {
      const isRevived = call.status === "dead" && (call.ref !== pivot?.name || endsInRefusal(call));
      const ending = isRevived
        ? predictEnding(runtime, read, call)
        : predictWithdrawal(runtime, call);
      return ending ? [[call.ref, ending] as const] : [];
    }),
  );
  const waitsForPivot = pivot !== undefined && endings.get(pivot.name)?.maySucceed !== false;
  return [
    ...(waitsForPivot
      ? pivotFindings(saga, pivot.name, ledger)
      : sagaFindings(saga, ledger, situation, endings)),
    ...endingFindings(situation.family),
  ];
}

/** Whether a provider has refused or compensated a step that the saga counts on, so that nothing is left to undo. */
function isCleared(read: SagaLedger | undefined, entry: LedgerEntry): boolean {
  return Boolean(read && entry.isContradicted && decideStep(stepHistoryOf(read, entry)).isCleared);
}

/** At the pivot, its outcome decides whether a cancellation takes effect. */
function pivotFindings(
  saga: SagaModel,
  pivot: string,
  ledger: readonly LedgerEntry[],
): readonly Finding[] {
  const earlier = ledger.filter(({ step }) => step !== pivot);
  const { outstanding, irreversible } = summarizeLedger(
    earlier.filter(({ isSuperseded }) => !isSuperseded),
  );
  const remaining = [...irreversible.map(keptFinding), ...leftoverFindings(saga, earlier)];
  const undone =
    outstanding.length === 0
      ? noCompensationText(remaining)
      : `the saga compensates '${outstanding.toReversed().join("', then '")}'`;
  return [
    finding(
      "Pivot",
      "warning",
      `the saga is at its pivot '${pivot}': the cancellation is too late if that succeeds, and waits while its outcome is unknown; ${ABANDON_ADVICE}`,
    ),
    finding("Compensation", "fine", `if the pivot has no effect, ${undone}`),
    ...remaining,
  ];
}

/** @param remaining - the warnings about effects that are not compensated */
function noCompensationText(remaining: readonly Finding[]): string {
  return remaining.length === 0 ? "no step needs compensation" : "no compensation runs";
}

function keptFinding(step: string): Finding {
  return finding(
    "Not compensated",
    "warning",
    `step '${step}' has no compensation, so its effect stays`,
  );
}

/**
 * Findings that describe what the saga will do after the cancellation step, because the step's own report does not show
 * that.
 */
function sagaFindings(
  saga: SagaModel,
  ledger: readonly LedgerEntry[],
  { instance, work, read, action }: ActionContext,
  endings: ReadonlyMap<string, PredictedEnding>,
): readonly Finding[] {
  const open = work.calls.filter(({ kind }) => kind === "invoke");
  const active = saga.steps.filter((step) => progressOf(step, instance).isAtStep);
  const awaited = active.flatMap((step) =>
    step.kind === "request" && instance.states.includes(step.request.waiting) ? step.request : [],
  );
  const isRunning = (step: string): boolean =>
    open.some(({ ref }) => ref === step && endings.get(ref)?.maySucceed !== false) ||
    awaited.some((one) => one.step === step);
  const applied = ledger.filter((entry) => standingOf(entry) === "in-effect");
  // The other items of a `forEach` may still need their compensation.
  const isWithheld = (step: string): boolean =>
    findStep(saga, step)?.kind === "call" &&
    (read?.ledger.some((one) => one.step === step && isCleared(read, one)) ?? false);
  const undone = saga.compensations.flatMap(({ step, isOnFailure }) => {
    const isDone = applied.some((one) => one.step === step && !one.isSuperseded);
    if (isWithheld(step)) return [];
    if (isDone || (isOnFailure && active.some(({ name }) => name === step))) return `'${step}'`;
    return isRunning(step) ? `'${step}' (if it succeeds)` : [];
  });
  const kept = saga.steps
    .filter(isIrreversible)
    .map(({ name }) => name)
    .filter((name) => isRunning(name) || applied.some(({ step }) => step === name));
  const decisive = saga.steps
    .filter((step) => isInLastStage(saga, step))
    .find(({ name }) => kept.includes(name));
  const leftovers = leftoverFindings(
    saga,
    ledger.filter((one) => one.isSuperseded || !isRunning(one.step)),
  );
  const none = noCompensationText([...kept.map(keptFinding), ...leftovers]);
  return [
    ...open.map((call) => endings.get(call.ref)?.finding ?? awaitedFinding(call)),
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
      undone.length === 0 ? none : `compensates ${undone.join(", then ")}`,
    ),
    ...kept.map(keptFinding),
    ...saga.steps
      .filter(
        ({ name, child, compensation }) =>
          action.kind !== "undo" &&
          child &&
          compensation &&
          (isRunning(name) || applied.some(({ step }) => step === name)),
      )
      .map(({ child }) =>
        finding(
          "Child",
          "warning",
          `each child saga '${child}' is cancelled or undone: if one cannot be undone, compensation stops there`,
        ),
      ),
    ...leftovers,
    ...(decisive === undefined || action.kind === "undo"
      ? []
      : [
          finding(
            "Last step",
            "warning",
            `step '${decisive.name}' cannot be undone: if the running steps succeed, the saga completes and the cancellation is too late`,
          ),
        ]),
  ];
}

function awaitedFinding({ ref, status }: OpenCall): Finding {
  const call = `'${callLabel(ref)}'`;
  return status === "dead"
    ? finding(
        "Running call",
        "warning",
        `${call} is dead-lettered: compensation starts once it is skipped or replayed`,
      )
    : finding("Running call", "fine", `compensation starts once ${call} has settled`);
}

/** Warn about effects that the saga's own compensations will not reach. */
function leftoverFindings(saga: SagaModel, settled: readonly LedgerEntry[]): readonly Finding[] {
  const details = settled.flatMap((entry) => {
    const { step, isSuperseded } = entry;
    const remainder = remainderOf(entry);
    if (remainder === "outstanding" && isSuperseded)
      return `step '${step}' took effect under an earlier key, which is not compensated`;
    const isCovered = !isSuperseded && findStep(saga, step)?.compensation?.isOnFailure;
    return remainder === "unknown" && !isCovered
      ? `an attempt of step '${step}' may have taken effect, and is not compensated`
      : [];
  });
  return [...new Set(details)].map((detail) => finding("Not compensated", "warning", detail));
}
