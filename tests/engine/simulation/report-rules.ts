// The rules that compare the ledger, the status, the result and the published events with the providers' books.

import type { LedgerEntry } from "../../../packages/core/src/ports/ledger-entry.ts";
import { refusalOf } from "./behaviours.ts";
import {
  awaitsChild,
  type Case,
  caseOf,
  distrustsErrors,
  eventsByRun,
  isDismissed,
  isHiddenByError,
  isUnknowable,
  nameOfRow,
  rowOf,
} from "./case.ts";
import { stepOfLetter } from "./project.ts";
import type { Entry } from "./providers.ts";
import { isIrreversible, mayRemain, stepsOf } from "./scenario.ts";
import type { Report } from "./world.ts";

export function* ledgerMatchesTheBooks(one: Case): Iterable<string> {
  for (const entry of one.entries) {
    const { id, request, isUndone, step } = entry;
    // After a restart, the ledger omits a request of the earlier run that it knows to be undone.
    if (step.isRequest && isUnknowable(entry)) continue;
    if (request && !isUndone && !step.isReadOnly && rowOf(one, entry) === undefined)
      yield `${id} is not in the ledger`;
  }
  for (const row of one.ledger) {
    if (stepsOf(one.order.saga).some(({ name, child }) => child && name === nameOfRow(row)))
      continue;
    const entry = one.entries.find((each) => rowOf(one, each) === row);
    const booked =
      entry === undefined ? "no effect" : entry.isUndone ? "undone it" : "it in effect";
    if (!isTruthful(one, row, entry))
      yield `${row.key ?? row.step} is '${row.state}', and the provider has ${booked}`;
  }
}

function isTruthful(one: Case, row: LedgerEntry, entry: Entry | undefined): boolean {
  const calls = one.requests.filter(({ key, step }) => key === row.key && !step.isRequest);
  if (row.isMissed && row.state === "undone")
    return one.entries.some(({ undoneBy }) =>
      undoneBy.some((refund) => refund !== "hand" && refund.stepKey === row.key),
    );
  switch (row.state) {
    case "applied":
      return entry !== undefined && (!entry.isUndone || isHiddenByError(one, entry, true));
    case "undone":
      return entry === undefined || entry.isUndone || isUnknowable(entry);
    case "refused":
      return (
        entry === undefined &&
        calls.every(({ behaviour }) => refusalOf(behaviour)) &&
        calls.slice(-1).every(({ behaviour }) => refusalOf(behaviour) === "definite")
      );
    case "assumed":
      if (row.isReadOnly) return true;
      return (
        (!distrustsErrors(one.order) || calls.every(({ behaviour }) => refusalOf(behaviour))) &&
        (entry === undefined || isHiddenByError(one, entry))
      );
    case "declared":
      return one.declarations.some(
        ({ step, declared }) => step === nameOfRow(row) && declared === row.declared,
      );
    case "unknown":
      return (
        (row.isReadOnly === true && row.isPending === true) ||
        one.letters.some(
          ({ source, reason }) => source !== "envelope" || reason === "unknown_outcome",
        )
      );
  }
}

export function* readOnlyStepsRaiseNoAlarm({ order, letters }: Case): Iterable<string> {
  for (const { name } of stepsOf(order.saga).filter(({ isReadOnly }) => isReadOnly))
    if (
      letters.some((letter) => letter.reason === "unknown_outcome" && stepOfLetter(letter) === name)
    )
      yield `${name} has a dead letter`;
}

/** The statuses that a result does not tell apart. Separate rules compare Effect remains with the books. */
const SPECIAL_CASES: Readonly<Record<string, readonly string[]>> = {
  active: ["paused", "stuck"],
  compensating: ["paused", "stuck"],
  stuck: ["paused"],
  outcome_unknown: ["needs_decision"],
  completed: ["in_doubt"],
  compensated: ["effect_remains"],
  cancelled: ["effect_remains"],
};

export function* statusAndResultAgree(one: Case): Iterable<string> {
  const { status, result, resultLetterId, state, ledger, entries } = one;
  const isInDoubt = ledger.some((row) => row.state === "unknown" && !row.isReadOnly);
  if (isInDoubt && !awaitsChild(one) && result !== "completed" && resultLetterId === undefined)
    yield `the result '${result}' names no dead letter, although an outcome is unknown`;
  const expected =
    result === "timeout" && awaitsChild(one) ? waitingStatus(one) : expectedStatus(one, isInDoubt);
  if (status !== undefined && status !== expected && !SPECIAL_CASES[expected]?.includes(status))
    yield `the status is '${status}' instead of '${expected}', in ${JSON.stringify(state?.value)}`;
  if (!["compensated", "cancelled", "needs_decision"].includes(expected)) return;
  for (const entry of entries.filter(
    ({ request, step }) => request && step.compensation !== "none",
  ))
    if (isKnownToRemain(one, entry) && !isDismissed(one, entry))
      yield `it is ${expected}, but ${entry.id} is in effect`;
}

/** A saga is not Compensated or Cancelled while the books have an effect of its family that should not stay. */
export function* remainingEffectsAreShown(one: Case): Iterable<string> {
  const status = one.state?.shownStatus;
  if (status !== "compensated" && status !== "cancelled") return;
  if (membersOf(one).some(hasUnusedPayment)) yield `it is ${status}, but holds an unused payment`;
  for (const member of membersOf(one))
    for (const entry of undeclaredEffectsOf(member))
      if (isKnownToRemain(member, entry) && !isDismissed(member, entry))
        yield `it is ${status}, but ${entry.id} is in effect and has no compensation`;
}

/** The status Effect remains needs such an effect, or an operator's skip. */
export function* shownEffectsRemain(one: Case): Iterable<string> {
  const hasCause = (member: Case): boolean =>
    undeclaredEffectsOf(member).length > 0 ||
    member.declarations.some(({ declared }) => declared !== "resolved");
  if (one.state?.shownStatus === "effect_remains" && !membersOf(one).some(hasCause))
    yield "it has the status Effect remains, and the books show none";
}

function undeclaredEffectsOf({ entries }: Case): readonly Entry[] {
  return entries.filter(
    ({ request, step, isUndone }) =>
      request && !isUndone && isIrreversible(step) && !mayRemain(step),
  );
}

function membersOf(one: Case): readonly Case[] {
  return [one, ...one.children.map(caseOf).flatMap(membersOf)];
}

function waitingStatus({ state }: Case): string {
  return "compensating" in Object(state?.value) ? "compensating" : "active";
}

function expectedStatus(one: Case, isInDoubt: boolean): string {
  const { result, state, children } = one;
  if (state?.value === "compensationFailed") return "failed";
  if (result !== "failed" && result !== "cancelled") return result;
  if (isInDoubt || children.some(hasFailedCompensation)) return "outcome_unknown";
  if (membersOf(one).some(hasUnusedPayment)) return "needs_decision";
  return result === "failed" ? "compensated" : "cancelled";
}

/** Whether a payment that its wait would have refunded, such as a second one, is an open dead letter. */
function hasUnusedPayment({ order, letters }: Case): boolean {
  return letters.some(
    ({ source, eventType }) =>
      source === "envelope" &&
      stepsOf(order.saga).some(
        ({ name, compensation }) => compensation !== "none" && eventType === `${name}_paid`,
      ),
  );
}

function hasFailedCompensation({ state, children }: Report): boolean {
  return state?.value === "compensationFailed" || children.some(hasFailedCompensation);
}

function isKnownToRemain(one: Case, entry: Entry): boolean {
  return !entry.isUndone && !isUnknowable(entry) && !isHiddenByError(one, entry);
}

export function* eventsMatchTheBooks(one: Case): Iterable<string> {
  const { order, entries, ledger, context } = one;
  const events = eventsByRun(one).at(-1) ?? [];
  for (const name of callingSteps(one)) {
    const has = (end: string) =>
      events.some(({ type }) => type === `${order.saga.name}.${name}.${end}`);
    if (has("completed") !== (hasResult(one, name) && !order.saga.omitsStepEvents))
      yield `the result of ${name} and its .completed event disagree`;
    const rows = ledger.filter(({ step, isSuperseded }) => step === name && !isSuperseded);
    // The ledger learns of a compensation that succeeds after its timeout, but only the resume publishes the event.
    const isUnconfirmed =
      (context.error?.reason === "compensation" && context.error.step === name) ||
      one.declarations.some(({ step, declared }) => step.startsWith(name) && declared === "undone");
    if (
      !isUnconfirmed &&
      rows.length > 0 &&
      // A child that was running has undone itself, without a compensation of its parent.
      rows.every(
        ({ state, child, compensation }) => state === "undone" && (!child || compensation),
      ) &&
      !has("compensated")
    )
      yield `${name} is undone, without a .compensated event`;
    if (!has("compensated")) continue;
    // An effect that landed after the compensation cannot recall the event.
    for (const entry of entries.filter(({ followsCompensation }) => !followsCompensation))
      if (rows.some((row) => row === rowOf(one, entry)) && isKnownToRemain(one, entry))
        yield `${name}.compensated was published, but ${entry.id} is in effect`;
  }
}

/** Require `willRetry` to predict whether the step goes on. Only a cancellation, or a card that never comes, may prevent an announced retry. */
export function* failuresAnnounceRetries(one: Case): Iterable<string> {
  for (const events of eventsByRun(one)) yield* wrongAnnouncementsOf({ ...one, events });
}

function* wrongAnnouncementsOf(one: Case): Iterable<string> {
  for (const name of callingSteps(one)) {
    const prefix = `${one.order.saga.name}.${name}`;
    const ends = one.events.filter(
      ({ type }) => type === `${prefix}.failed` || type === `${prefix}.completed`,
    );
    const hasSilentEnd = one.order.saga.omitsStepEvents && hasResult(one, name);
    const lacksCard = one.events.some(({ type }) => type === `${prefix}_wait.failed`);
    for (const [at, { type, envelope }] of ends.entries()) {
      const willRetry = JSON.parse(envelope).data?.willRetry;
      const isLast = at === ends.length - 1 && !hasSilentEnd && !lacksCard;
      if (
        type.endsWith(".failed") &&
        willRetry !== !isLast &&
        !(willRetry && one.context.cancellation)
      )
        yield `failure ${at + 1} of ${name} has willRetry ${willRetry}`;
    }
  }
}

function hasResult({ context, passedOver }: Case, step: string): boolean {
  return (
    step in context.results || ![undefined, "continued", "unneeded"].includes(passedOver.get(step))
  );
}

/** The declared names of the steps that can have an effect. */
function callingSteps({ order }: Case): ReadonlySet<string> {
  const steps = order.saga.stages.flatMap(({ kind, steps }) => (kind === "sleep" ? [] : steps));
  return new Set(steps.map(({ name, group = name }) => group));
}
