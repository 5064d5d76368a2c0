import { LATE_COMPENSATION } from "../dead-letters/saga-errors.ts";
import { asTreeSnapshot, type StoredActor, valuesOf } from "../instances/actors/tree-snapshot.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { copyResults } from "../kernel/own-copy.ts";
import { serviceWaitOf } from "../kernel/service-wait.ts";
import { progressOf } from "../ledger/entries/saga-progress.ts";
import {
  awaitsOperator,
  leavesOf,
  remainsInEffect,
  withLettersOfCauses,
} from "../ledger/ledger-standing.ts";
import { leftEffectsOf } from "../ledger/left-effects.ts";
import type { InstanceKey } from "../ports/engine-store.ts";
import { progressText } from "../ports/item-groups.ts";
import type { LedgerEntry } from "../ports/ledger-entry.ts";
import type { SagaModel } from "../sagas/saga-model.ts";
import { serviceOfGroup, stepOfCompensation } from "../sagas/saga-names.ts";
import {
  hasRolledBack,
  isTerminated,
  isUndoneAfterCompletion,
  overdueReasonOf,
} from "../sagas/saga-state.ts";
import type { SagaFailure } from "../sagas/saga-types.ts";
import type { InstanceState } from "./client.ts";
import type {
  InstanceReading,
  LetterSummary,
  PendingCall,
  PendingWork,
  StateReading,
} from "./client-store.ts";
import { NoResultError } from "./errors.ts";

type Instance = NonNullable<InstanceReading["instance"]>;

/** What `get` returns. */
export function reportOf(reading: StateReading): InstanceState {
  const { instance, shownStatus, saga, ledger } = reading;
  const state = {
    ...stateOf(instance),
    ...(shownStatus && { shownStatus }),
    ...retriesOf(reading),
  };
  if (!saga || !ledger || !isSaga(instance.snapshot)) return state;
  const step = currentStepOf(saga, instance);
  return { ...state, ...(step && { step }), ledger: withLettersOfCauses(ledger) };
}

/** See {@link InstanceState.retries}. It leaves out who paused a service and why, which only operators may see. */
export function retriesOf({ waits }: Pick<StateReading, "waits">): Pick<InstanceState, "retries"> {
  const retries = waits?.map(({ name, wait }) => {
    const undone = stepOfCompensation(name);
    const isCompensation = undone !== undefined;
    return { step: undone ?? name, isCompensation, waitingFor: serviceWaitOf(wait) };
  });
  return retries?.length ? { retries } : {};
}

/** See {@link InstanceState.step}. A terminated saga keeps its states. */
export function currentStepOf({ steps }: SagaModel, instance: Instance): string | undefined {
  const step = steps.find((one) => progressOf(one, instance).isAtStep);
  return instance.status === "active" ? (step?.betweenRoundsOf ?? step?.name) : undefined;
}

/** What an instance's own record says. */
export function stateOf(instance: Instance): InstanceState {
  const stored = instance.snapshot as unknown as StoredActor;
  const { context = {}, output } = valuesOf(stored);
  return {
    status: instance.status,
    value: stored.value ?? null,
    context: context as JsonObject,
    output: endsWithResults(instance) ? (context as JsonObject).results : output,
  };
}

/** The `output` of {@link stateOf}, without a copy of the rest of a saga's context. */
export function outputOf(instance: Instance): unknown {
  if (!endsWithResults(instance)) return stateOf(instance).output;
  const { context } = instance.snapshot as { readonly context: { readonly results: JsonValue } };
  return copyResults(context.results);
}

function endsWithResults({ phase, snapshot }: Instance): boolean {
  return phase === "completed" && (snapshot as JsonObject).output === undefined && isSaga(snapshot);
}

/** Whether {@link failureOf} needs the ledger: for the effects that remain, or the dead letter of a child. */
export function needsLedger({ instance, blocker }: InstanceReading): boolean {
  if (instance === undefined || !isSaga(instance.snapshot)) return false;
  const hasFailed = instance.status === "done" && instance.phase !== "completed";
  return (
    instance.status === "cancelled" ||
    (hasFailed && (blocker === undefined || hasRolledBack(instance)))
  );
}

/** The error of an instance that has ended without a result, or is blocked; undefined otherwise. */
export function failureOf(
  key: InstanceKey,
  reading: InstanceReading,
  ledger: readonly LedgerEntry[] = [],
): NoResultError | undefined {
  const { instance, blocker } = reading;
  const states = instance?.states ?? [];
  const failure = instance?.status === "active" ? null : instance && sagaFailureOf(instance);
  const ofChild = blocker ? undefined : childLetterOf(ledger);
  const deadLetterId = (blocker ?? ofChild)?.id;
  const childText = ofChild
    ? `; dead letter ${ofChild.id} is open for ${nameOf(ofChild.child)}`
    : "";
  const left = instance && hasRolledBack(instance) ? leftEffectsOf(key.machineId, ledger) : [];
  const remainingSteps = [...new Set(left.map(({ step }) => step))];
  const leftText = left.length > 0 ? `; the effect of ${quoted(remainingSteps)} remains` : "";
  const facts = {
    states,
    ...(left.length > 0 && { remainingSteps }),
    ...(deadLetterId === undefined ? {} : { deadLetterId }),
    ...(failure && { failure }),
  };
  if (instance?.status === "cancelled") {
    const overdue = overdueReasonOf(instance.snapshot);
    const how = isTerminated(instance, isSaga(instance.snapshot))
      ? " by an operator, without compensation"
      : ` with compensation${overdue ? ` (${overdue})` : ""}${skippedText(ledger) || leftText}`;
    const what = isUndoneAfterCompletion(instance.snapshot)
      ? "completed, and then undone"
      : "cancelled";
    const message = `${nameOf(key)} was ${what}${how}${openOutcomeOf(blocker)}${childText}`;
    return new NoResultError(message, { reason: "cancelled", ...facts });
  }
  if (instance?.status === "done") {
    // Ignore the `compensated` phase for an XState machine: the phase comes from the final state's name, whereas such a
    // machine reports its outcome in its output.
    const isUndone =
      instance.phase === "compensated" && asTreeSnapshot(instance.snapshot) === undefined;
    if (instance.phase !== "failed" && !isUndone) return undefined;
    const open = isUndone || blocker?.errorName === LATE_COMPENSATION ? openOutcomeOf(blocker) : "";
    const message = `${nameOf(key)} ended in ${quoted(states)}${sagaErrorOf(instance)}${leftText}${open}${childText}`;
    return new NoResultError(message, { reason: "failed", ...facts });
  }
  if (blocker === undefined) return undefined;
  const where = instance === undefined ? "could not start" : `is stuck in ${quoted(states)}`;
  return new NoResultError(`${nameOf(key)} ${where}: ${letterText(blocker)}`, {
    reason: "stuck",
    ...facts,
  });
}

/**
 * The error for a wait that timed out, which describes what the instance is waiting for.
 *
 * @param ledger - that of a saga which waits for a child, to find a descendant that waits for an operator
 */
export function timeoutOf(
  key: InstanceKey,
  { instance }: InstanceReading,
  pending: PendingWork,
  ledger: readonly LedgerEntry[] = [],
): NoResultError {
  const { events, calls, timers, letter, hasWorker, heldBecause } = pending;
  const states = instance?.states ?? [];
  const paused = pausedChildOf(ledger);
  const reasons = [
    ...(hasWorker ? [] : ["no worker is running"]),
    ...(heldBecause === undefined ? [] : [`it is held because ${heldBecause}`]),
    ...(events === 0 ? [] : [`${events} ${events === 1 ? "event is" : "events are"} pending`]),
    ...callTexts(calls),
    ...timers.map((label) => `timer '${label}' is pending`),
  ];
  if (reasons.length === 0)
    reasons.push(instance ? "it is waiting for an event" : "no start is pending");
  if (letter !== undefined) reasons.push(letterText(letter));
  if (paused !== undefined)
    reasons.push(`dead letter ${paused.id} is open for ${nameOf(paused.child)}`);
  const deadLetterId = (letter ?? paused)?.id;
  const where = instance === undefined ? "has not started" : `is still in ${quoted(states)}`;
  return new NoResultError(`${nameOf(key)} ${where}: ${reasons.join("; ")}`, {
    reason: "timeout",
    states,
    ...(deadLetterId === undefined ? {} : { deadLetterId }),
  });
}

/**
 * Describe the pending service calls, without duplicates. A `forEach` is described by its progress instead of by its
 * running items.
 */
function callTexts(calls: readonly PendingCall[]): readonly string[] {
  const lists = calls.map(({ src }) => serviceOfGroup(src));
  const texts = calls.flatMap(({ src, error, isDead, isAccepted, waitsForLimit, items, child }) => {
    const name = `'${serviceOfGroup(src) ?? src}'`;
    if (isDead)
      return `${name} has stopped and needs an operator${error ? `, after: ${error}` : ""}`;
    if (isAccepted) return `${name} is pending at its provider`;
    if (child) return `${name} is waiting for the child saga ${nameOf(child)}`;
    if (items?.total !== undefined) return `${name} has not finished (${progressText(items)})`;
    if (waitsForLimit)
      return `${name} is waiting for a rate or concurrency limit${error ? ` to retry after: ${error}` : ""}`;
    if (error) return `${name} is being retried after: ${error}`;
    return lists.includes(src) ? [] : `${name} has not finished`;
  });
  return [...new Set(texts)];
}

/** Detects a saga by the context that `sagaBuilder` gives it. */
export function isSaga(snapshot: Instance["snapshot"]): boolean {
  const { context } = snapshot as { readonly context?: JsonObject };
  const hasFields = ["results", "compensated", "error", "input"].every(
    (key) => key in (context ?? {}),
  );
  return hasFields && asTreeSnapshot(snapshot) === undefined;
}

function sagaFailureOf({ snapshot }: Instance): SagaFailure | null {
  if (!isSaga(snapshot)) return null;
  return (snapshot as unknown as { readonly context: { readonly error: SagaFailure | null } })
    .context.error;
}

/** A parent has no dead letter of its own for a descendant's unknown outcome or failed compensation. */
function childLetterOf(
  ledger: readonly LedgerEntry[],
): { readonly id: string; readonly child: InstanceKey } | undefined {
  for (const { entry, path } of leavesOf(ledger)) {
    const child = path.at(-1)?.child;
    const hasFailedToUndo =
      child?.phase === "failed" && entry.compensation?.error && entry.declared === undefined;
    if (child && entry.deadLetterId && (awaitsOperator(entry) || hasFailedToUndo))
      return { id: entry.deadLetterId, child };
  }
  return undefined;
}

/** A running descendant whose step has stopped with a dead letter. */
function pausedChildOf(ledger: readonly LedgerEntry[]): ReturnType<typeof childLetterOf> {
  for (const { child, isPending } of ledger) {
    if (child === undefined || !isPending) continue;
    const id = child.ledger.find(
      (one) => one.isPending && !one.child && one.deadLetterId,
    )?.deadLetterId;
    const found = id === undefined ? pausedChildOf(child.ledger) : { id, child };
    if (found !== undefined) return found;
  }
  return undefined;
}

function skippedText(ledger: readonly LedgerEntry[]): string {
  const steps = new Set(
    ledger
      .filter((entry) => entry.declared === "undone" && remainsInEffect(entry))
      .map(({ step }) => step),
  );
  return steps.size === 0
    ? ""
    : `, but an operator skipped the compensation of ${quoted([...steps])}`;
}

function sagaErrorOf(instance: Instance): string {
  const error = sagaFailureOf(instance);
  if (error === null) return "";
  const what = error.reason === "compensation" ? "the compensation of step" : "step";
  return `: ${what} '${error.step}' failed: ${error.message}`;
}

/**
 * The message suffix that names an open dead letter, if there is one. Even a saga that has compensated may have a dead
 * letter for a step whose outcome is unknown.
 */
function openOutcomeOf(letter: LetterSummary | undefined): string {
  return letter === undefined ? "" : `; ${letterText(letter)}`;
}

function letterText({ id, eventType, message }: LetterSummary): string {
  return `dead letter ${id} is open for '${eventType}'${message === "" ? "" : ` (${message})`}`;
}

function nameOf({ machineId, subject }: InstanceKey): string {
  return `${machineId} '${subject}'`;
}

function quoted(states: readonly string[]): string {
  return states.map((state) => `'${state}'`).join(", ") || "its root state";
}
