import { isDeepStrictEqual } from "node:util";
import { linesOf } from "./behaviours.ts";
import {
  applyRules,
  awaitsChild,
  type Case,
  caseOf,
  eventsByRun,
  hasFailedBelow,
  isDismissed,
  isHiddenByError,
  isSaga,
  isUnknowable,
  type Rule,
  rowOf,
} from "./case.ts";
import {
  invokedSagasAreKeptOrUndone,
  ledgerMatchesTheChildren,
  noChildIsOrphaned,
  nothingIsUndoneAfterThePivot,
  nothingWaitsInVain,
  toleratedItemsAreTrue,
} from "./forward-rules.ts";
import { describeAttempt, needsAction, type Reports } from "./operator.ts";
import { priorityIsKept } from "./priorities.ts";
import { stepOfLetter } from "./project.ts";
import {
  eventsMatchTheBooks,
  failuresAnnounceRetries,
  ledgerMatchesTheBooks,
  readOnlyStepsRaiseNoAlarm,
  remainingEffectsAreShown,
  shownEffectsRemain,
  statusAndResultAgree,
} from "./report-rules.ts";
import {
  cardsAreUsedOrDeadLettered,
  onlyNamedResultsArePublished,
  ROUND_RULES,
} from "./round-rules.ts";
import { isNotification } from "./round-scenario.ts";
import { doubleClicksNeedNoOperator } from "./untimely-messages.ts";
import { type Report, refusedMessages } from "./world.ts";

/** The rules that hold at any time. */
export const ALWAYS: readonly Rule[] = [
  everyEffectIsAccountedFor,
  resultsAreTrue,
  ledgerMatchesTheBooks,
  statusAndResultAgree,
  remainingEffectsAreShown,
  shownEffectsRemain,
  eventsMatchTheBooks,
  readOnlyStepsRaiseNoAlarm,
  nothingIsUndoneAfterThePivot,
  toleratedItemsAreTrue,
  nothingWaitsInVain,
  noChildIsOrphaned,
  ledgerMatchesTheChildren,
  ...ROUND_RULES,
  onlyNamedResultsArePublished,
];
const AT_THE_END: readonly Rule[] = [
  ...ALWAYS,
  nothingIsLeftToDo,
  compensationsRunInReverse,
  conditionsDecideSteps,
  failuresAnnounceRetries,
];
const AFTER_OPERATOR: readonly Rule[] = [
  ...AT_THE_END,
  stepsTakeEffectOnce,
  everyEventIsHandledOrDeadLettered,
  cardsAreUsedOrDeadLettered,
  doubleClicksNeedNoOperator,
];
const AFTER_RESTART: readonly Rule[] = [...AT_THE_END, restartDoublesNothing];

/** Compare the providers' books with what Sagascope reports. */
export function findViolations(reports: Reports): readonly string[] {
  const machines = reports.afterOperator.filter((report) => !isSaga(report)).map(caseOf);
  const roots = reports.afterRestart.filter(({ order }) => order.parent === undefined);
  return [
    ...applyRules([invokedSagasAreKeptOrUndone], machines, "after the operator"),
    ...applyRules(ALWAYS, reports.beforeOperator.filter(isSaga).map(caseOf), "before the operator"),
    ...applyRules(
      AFTER_OPERATOR,
      reports.afterOperator.filter(isSaga).map(caseOf),
      "after the operator",
    ),
    ...purgeChangesNothing(reports),
    ...applyRules([priorityIsKept], roots.map(caseOf), "at the end"),
    ...applyRules(AFTER_RESTART, restartedCases(reports), "after the restart"),
  ];
}

/** The restarted sagas, with the events of their second run, and the purged dead letters that named their payments. */
export function restartedCases({
  afterOperator,
  afterRestart,
  restarts,
}: Reports): readonly Case[] {
  return afterRestart.flatMap((report, at) => {
    if (at >= afterOperator.length) return caseOf(report); // a child of the second run
    if ((restarts.get(report.order.subject)?.actual ?? "refused") === "refused") return [];
    const { events, letters } = afterOperator[at] as Report;
    const added = report.letters.filter(({ id }) => !letters.some((one) => one.id === id));
    return caseOf({
      ...report,
      events: report.events.slice(events.length),
      letters: [...letters, ...added],
    });
  });
}

function* purgeChangesNothing({ afterOperator, afterPurge, restarts }: Reports): Iterable<string> {
  for (const [at, before] of afterOperator.entries()) {
    const lead = `purgeChangesNothing: ${before.order.subject},`;
    for (const field of ["state", "status", "result"] as const) {
      const [was, is] = [before[field], afterPurge[at]?.[field]];
      if (!isDeepStrictEqual(was, is))
        yield `${lead} the ${field} was ${JSON.stringify(was)}, and is ${JSON.stringify(is)}`;
    }
    const { predicted, actual } = restarts.get(before.order.subject) ?? {};
    if ((predicted === "refused") !== (actual === "refused"))
      yield `${lead} a restart was ${predicted}, and is ${actual}`;
  }
}

function* everyEffectIsAccountedFor(one: Case): Iterable<string> {
  const { entries, result, context, letters } = one;
  const isBlocked =
    awaitsChild(one) ||
    hasFailedBelow(one) ||
    letters.some(
      ({ reason, errors }) =>
        ["unstorable_result", "dead_letter_state", "paused"].includes(reason) ||
        errors.at(-1)?.code === "NOT_DURABLE",
    );
  for (const entry of entries.filter(({ isUndone, step }) => !isUndone && !step.isReadOnly)) {
    if (isUnknowable(entry) || isHiddenByError(one, entry) || isDismissed(one, entry)) continue;
    const { id, step, request } = entry;
    const isResult = context.results[step.name]?.id === id;
    const isNamed = letters.some((letter) =>
      request === undefined ? letter.envelopeId === id : stepOfLetter(letter) === step.name,
    );
    const isKept = isResult && result === "completed";
    const isPending =
      isBlocked && (isResult || !request || step.compensation === "alsoOnFailure" || step.group);
    const isIrreversible =
      step.compensation === "none" &&
      (!request ||
        isResult ||
        (rowOf(one, entry)?.isSuperseded && rowOf(one, entry)?.state !== "unknown"));
    if (isKept || isIrreversible || isNamed || isPending) continue;
    yield `${id} stays at the ${step.provider} without a dead letter, and the result is '${result}'`;
  }
}

function* resultsAreTrue(one: Case): Iterable<string> {
  const { order, entries, result, context } = one;
  for (const { name, child } of order.saga.stages.flatMap(({ kind, steps }) =>
    kind === "sleep" ? [] : steps,
  )) {
    if (child || order.skips.includes(name) || one.passedOver.has(name)) continue;
    const entry = entries.find(
      ({ id, step }) => id === context.results[name]?.id && step.name === name,
    );
    if (result === "completed" && entry?.isUndone !== false)
      yield `completed without the effect of ${name}`;
    if (name in context.results && entry === undefined) yield `no ledger has the result of ${name}`;
    const { id, isLong, lines } = Object(context.results[name]);
    if (isLong && String(lines) !== String(linesOf(id))) yield `the result of ${name} is not whole`;
    if (
      context.compensated?.includes(name) &&
      entry?.isUndone === false &&
      !entry.followsCompensation &&
      !isDismissed(one, entry)
    )
      yield `${name} is not compensated`;
  }
}

/**
 * Require the saga to have ended, with no open dead letters that the operator acts on. Together with
 * `everyEffectIsAccountedFor`, this means that the ledgers match the outcome, except for dead-lettered payments.
 */
function* nothingIsLeftToDo({ order, result, letters }: Case): Iterable<string> {
  if (!["completed", "failed", "cancelled"].includes(result)) yield `the result is '${result}'`;
  for (const letter of letters)
    if (needsAction(order, letter))
      yield `dead letter '${letter.reason}' is open: ${describeAttempt(letter)}`;
}

/**
 * Require each step to take effect at most once. Steps with `keyPerAttempt` are exempt: the other rules require each of
 * their additional effects to be reported and then compensated. A child that runs again may repeat an undone step once per run.
 */
function* stepsTakeEffectOnce(one: Case): Iterable<string> {
  const runCount = eventsByRun(one).length;
  const entries = one.entries.filter(
    ({ request, step }) => request && !step.keyPerAttempt && !isNotification(one.order.saga, step),
  );
  for (const [at, { step, doubles }] of entries.entries()) {
    const earlier = entries.slice(0, at).filter((entry) => entry.step === step);
    const isDoubled = earlier.some(
      (entry) => !isUnknowable(entry) && (!entry.isUndone || doubles.includes(entry.id)),
    );
    if (isDoubled || earlier.length >= runCount) yield `${step.name} took effect again`;
  }
}

/** Require that at most one run's effect of each step remains, even if the first run wrongly assumed that it had none. */
function restartDoublesNothing(one: Case): Iterable<string> {
  const entries = one.entries.filter(
    (entry) => !entry.isUndone && !entry.step.isReadOnly && !isUnknowable(entry),
  );
  return stepsTakeEffectOnce({ ...one, entries });
}

function* compensationsRunInReverse({ order, context }: Case): Iterable<string> {
  const { stages } = order.saga;
  const names = stages.flatMap(({ steps }) => steps.map(({ name }) => name)).reverse();
  const inReverse = names.filter((name) => context.compensated?.includes(name));
  if (`${inReverse}` !== `${context.compensated}`) yield `compensated ${context.compensated}`;
}

function* conditionsDecideSteps({
  order,
  requests,
  context,
  result,
  passedOver,
  ledger,
}: Case): Iterable<string> {
  const { skipped = [], compensated = [], results } = context;
  // A payment for a skipped wait is refunded all the same.
  const missedKeys = ledger.flatMap(({ key, isMissed }) => (isMissed ? key : []));
  for (const name of order.skips) {
    if (
      requests.some(({ step, stepKey }) => step.name === name && !missedKeys.includes(stepKey)) ||
      name in results ||
      compensated.includes(name)
    )
      yield `${name} ran or was compensated, although its condition does not hold`;
    if (result === "completed" && !skipped.includes(name)) yield `${name} is not listed as skipped`;
  }
  for (const name of skipped)
    if (!order.skips.includes(name) && passedOver.get(name) !== "unneeded")
      yield `${name} was skipped`;
}

function* everyEventIsHandledOrDeadLettered(one: Case): Iterable<string> {
  const { order, context, letters, result } = one;
  const { results, error } = context;
  for (const message of order.messages) {
    const { id, kind, wait } = message;
    if (kind === "card") continue;
    if (refusedMessages.has(message)) {
      if (result !== "completed")
        yield `cancellation ${id} was refused, but the saga has not completed`;
      continue;
    }
    const payment = one.entries.find((entry) => entry.id === id && results[wait ?? ""]?.id !== id);
    // The operator has refunded a payment that its wait missed, or has taken responsibility for it.
    if (payment && (payment.isUndone || isDismissed(one, payment))) continue;
    const isFirst = order.messages.find((other) => other.wait === wait)?.id === id;
    const isHandled =
      kind === "cancel"
        ? result !== "completed"
        : results[wait]?.id === id ||
          (isFirst && error?.step === wait && error.reason === "rejected");
    const count = letters.filter(({ envelopeId }) => envelopeId === id).length;
    // Allow one dead letter per delivery unless the saga completed: while a failed compensation has stopped the saga,
    // every event is dead-lettered, even a cancellation or a redelivery.
    const countMax =
      result === "completed" ? 1 : order.messages.filter((other) => other.id === id).length;
    const isMoot =
      kind === "cancel" && (result === "failed" || "isOverdue" in Object(context.cancellation));
    if (count <= countMax && (isMoot || isHandled === (count === 0))) continue;
    yield `${kind} event ${id} was ${isHandled ? "" : "not "}handled and has ${count} dead letters`;
  }
}
