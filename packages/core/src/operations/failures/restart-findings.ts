import type { CheckName } from "../../dead-letters/check-codes.ts";
import { ledgerOf } from "../../ledger/entries/ledger-of.ts";
import { summarizeLedger } from "../../ledger/entries/ledger-summary.ts";
import { progressOf } from "../../ledger/entries/saga-progress.ts";
import { keysToReuse, refusalsToRepeat } from "../../ledger/reused-keys.ts";
import type { MachineRuntime } from "../../planner/machines/machine-runtime.ts";
import { keyOfStepCall } from "../../planner/saga/saga-calls.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { InstanceRecord, SagaPast } from "../../ports/records.ts";
import { callLabel } from "../../sagas/call-labels.ts";
import {
  findStep,
  isIrreversible,
  type ModelStep,
  type SagaModel,
} from "../../sagas/saga-model.ts";
import { type Finding, finding } from "../findings.ts";
import { isFollowUp } from "../instances/accepted-calls.ts";
import type { ActionContext } from "../instances/action-context.ts";
import { rerunFindings } from "../instances/family.ts";
import type { RestartAction } from "../instances/instance-action.ts";
import { effectFindings, START_ANOTHER } from "./effect-findings.ts";

type Restart = ActionContext<RestartAction>;

export const NOT_A_SAGA = "only a saga can be restarted: resume or rewind this instance instead";

const refuse = (name: CheckName, why: string): Finding => finding(name, "refusal", why);

/** Check whether running a saga again could repeat an effect, or contradict a decision made since it failed. */
export function restartFindings(
  situation: Restart,
  { saga }: MachineRuntime,
  past: SagaPast | undefined,
  ofConsumers: readonly Finding[],
): readonly Finding[] {
  const { instance, action } = situation;
  const notFailed = whyNotFailed(instance);
  if (notFailed !== undefined) return [refuse("Saga", notFailed)];
  if (past === undefined)
    return [refuse("Store", `this store cannot list a saga's earlier calls: ${START_ANOTHER}`)];
  if (saga === undefined) return [refuse("Saga", NOT_A_SAGA)];
  const ledger = ledgerOf(saga, instance, past);
  const { repeat = [] } = action;
  const cancelled = `a cancellation was requested for this subject: ${START_ANOTHER}`;
  return [
    ...repeat.flatMap((step) => repeatFindings(saga, step)),
    ...(past.isCancelRequested ? [refuse("Cancellation", cancelled)] : []),
    compensationFinding(ledger),
    ...effectFindings(saga, ledger, repeat),
    ...refusalsToRepeat(saga, ledger).map(({ step, keptStep }) =>
      finding(
        "Saga",
        "warning",
        `step '${step}' stays refused and is not sent again, because the later step '${keptStep}' keeps its key`,
      ),
    ),
    ...lostRoundFindings(saga, instance, ledger),
    ...rerunFindings(situation.family),
    ...openWorkFindings(situation, saga, ledger),
    ...ofConsumers,
    ...awaitFindings(situation, saga, ledger),
    finding(
      "Published events",
      "warning",
      "the events and onFailure actions of the failed run are not undone: consumers also receive those of the new run",
    ),
  ];
}

/**
 * The reason why an instance is not a failed saga that has finished compensating; undefined if its status and phase
 * allow that it is.
 */
function whyNotFailed({ status, phase }: InstanceRecord): string | undefined {
  if (status === "active")
    return "the saga is still running: restart it only once it has failed and compensated";
  if (status === "cancelled") return `the saga was cancelled or terminated: ${START_ANOTHER}`;
  if (phase === "failed") return "its compensation is incomplete: resume it first";
  return phase === "completed"
    ? `the saga has completed: to repeat its work, ${START_ANOTHER}`
    : undefined;
}

/** Refuse `repeat` for a step that does not exist, or for which it would change nothing. */
function repeatFindings({ steps }: SagaModel, name: string): readonly Finding[] {
  const repeatable = steps
    .filter((step) => isIrreversible(step) || step.isReadOnly || step.child !== undefined)
    .map((step) => step.name);
  if (repeatable.includes(name)) return [];
  const remove = "remove it from the steps to repeat";
  if (steps.some((step) => step.name === name))
    return [refuse("Repeat", `step '${name}' needs no permission to run again: ${remove}`)];
  const choose = repeatable.length === 0 ? "" : `, or choose from '${repeatable.join("', '")}'`;
  return [refuse("Repeat", `the saga has no step '${name}': ${remove}${choose}`)];
}

/** A saga records only the round of a step's latest key, and a restart may have to repeat an earlier one. */
function lostRoundFindings(
  saga: SagaModel,
  instance: InstanceRecord,
  ledger: readonly LedgerEntry[],
): readonly Finding[] {
  return Object.entries(keysToReuse(saga, instance, ledger)).flatMap(([name, [key]]) => {
    const step = saga.calls.get(name);
    if (step?.rounds === undefined) return [];
    const latest = keyOfStepCall(instance, name) ?? progressOf(step, instance).reusedKeys[0];
    const detail = `step '${name}' repeats the key of an earlier run as round 1: if that key was sent in a later round, its provider gets other arguments with it`;
    return key === latest ? [] : finding("Saga", "warning", detail);
  });
}

function compensationFinding(ledger: readonly LedgerEntry[]): Finding {
  const { compensated } = summarizeLedger(ledger);
  const undone =
    compensated.length === 0
      ? "the failed run compensated no step"
      : `the failed run compensated '${compensated.join("', then '")}'`;
  return finding("Compensation", "fine", undone);
}

function openWorkFindings(
  { work }: Restart,
  saga: SagaModel,
  ledger: readonly LedgerEntry[],
): readonly Finding[] {
  const stepsByLetter = new Map(ledger.map(({ deadLetterId, step }) => [deadLetterId, step]));
  const advice = work.letters
    .filter(({ reason }) => reason === "unknown_outcome")
    .map(({ id }) => {
      const step = stepsByLetter.get(id);
      if (step !== undefined && findStep(saga, step)?.compensation === undefined)
        return `check whether step '${step}' took effect, and resolve its dead letter first`;
      const lead = step === undefined ? "a step may have taken effect: " : "";
      return `${lead}first replay its dead letter to compensate the step, or resolve it with an answer`;
    });
  return [
    ...[...new Set(advice)].map((why) => refuse("Dead letter", why)),
    ...(advice.length === 0 && work.letters.length > 0
      ? [finding("Dead letter", "warning", "its open dead letters stay open")]
      : []),
    ...work.calls
      .filter((call) => call.status === "pending" && !isFollowUp(call))
      .map(({ src }) =>
        refuse(
          "Running call",
          `'${callLabel(src)}' of the failed run has not finished: wait for it`,
        ),
      ),
  ];
}

/**
 * Warn about steps that will wait for an event again, because the events that the failed run consumed or missed are not
 * redelivered.
 */
function awaitFindings(
  { instance }: Restart,
  { steps }: SagaModel,
  ledger: readonly LedgerEntry[],
): readonly Finding[] {
  const hasHadEvent = (step: ModelStep): boolean =>
    progressOf(step, instance).result !== undefined ||
    ledger.some((entry) => entry.isMissed && entry.step === step.name);
  return steps
    .filter((step) => step.kind === "wait" && hasHadEvent(step))
    .map(({ name }) => finding("Wait", "warning", `step '${name}' waits for its event again`));
}
