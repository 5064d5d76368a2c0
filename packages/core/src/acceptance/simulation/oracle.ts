import { applyRules, type Case, caseOf, isReceived, type Rule } from "./case.ts";
import type { Reports } from "./operator.ts";
import { stepOfLetter } from "./project.ts";
import type { Entry } from "./providers.ts";

const ALWAYS: readonly Rule[] = [everyEffectIsAccountedFor, resultsAreTrue];
const AFTER_OPERATOR: readonly Rule[] = [
  ...ALWAYS,
  nothingIsLeftToDo,
  stepsTakeEffectOnce,
  compensationsRunInReverse,
  everyEventIsHandledOrDeadLettered,
  conditionsDecideSteps,
];

/** Compare the providers' books with what Sagascope reports. */
export function findViolations(reports: Reports): readonly string[] {
  return [
    ...applyRules(ALWAYS, reports.beforeOperator.map(caseOf), "before the operator"),
    ...applyRules(AFTER_OPERATOR, reports.afterOperator.map(caseOf), "after the operator"),
  ];
}

function* everyEffectIsAccountedFor({ entries, result, context, letters }: Case): Iterable<string> {
  const isBlocked = letters.some(({ reason }) =>
    ["unstorable_result", "dead_letter_state", "paused"].includes(reason),
  );
  for (const entry of entries.filter((one) => !one.isUndone && !isUnknowable(one))) {
    const { id, step, request } = entry;
    const isResult = context.results[step.name]?.id === id;
    const isNamed = letters.some((letter) =>
      request === undefined ? letter.envelopeId === id : stepOfLetter(letter) === step.name,
    );
    const isKept = isResult && result === "completed";
    const isPending =
      isBlocked && (isResult || !request || step.compensation === "alsoOnFailure" || step.group);
    if (isKept || step.compensation === "none" || isNamed || isPending) continue;
    yield `${id} stays at the ${step.provider} without a dead letter, and the result is '${result}'`;
  }
}

/**
 * Whether the request took effect after its compensation ran, and no worker learned of that in time to record it. No
 * engine could report such an effect.
 */
function isUnknowable({ followsCompensation, request }: Entry): boolean {
  return (
    followsCompensation && !(request && isReceived(request) && request.answer?.error === undefined)
  );
}

function* resultsAreTrue({ order, entries, result, context }: Case): Iterable<string> {
  for (const { name } of order.saga.stages.flatMap(({ kind, steps }) =>
    kind === "sleep" ? [] : steps,
  )) {
    if (order.skips.includes(name)) continue;
    const entry = entries.find(
      ({ id, step }) => id === context.results[name]?.id && step.name === name,
    );
    if (result === "completed" && entry?.isUndone !== false)
      yield `completed without the effect of ${name}`;
    if (name in context.results && entry === undefined) yield `no ledger has the result of ${name}`;
    if (context.compensated?.includes(name) && entry?.isUndone === false)
      yield `${name} is not compensated`;
  }
}

/**
 * Require the saga to have ended, with no open dead letters except those of envelopes. Together with
 * `everyEffectIsAccountedFor`, this means that the ledgers match the outcome, except for dead-lettered payments.
 */
function* nothingIsLeftToDo({ result, letters }: Case): Iterable<string> {
  if (!["completed", "failed", "cancelled"].includes(result)) yield `the result is '${result}'`;
  for (const { source, reason } of letters)
    if (source !== "envelope") yield `dead letter '${reason}' is open`;
}

/**
 * Require each step to take effect at most once. Steps with `keyPerAttempt` are exempt: the other rules require each of
 * their additional effects to be reported and then compensated.
 */
function* stepsTakeEffectOnce({ entries }: Case): Iterable<string> {
  const steps = entries
    .filter(({ request, step }) => request && !step.keyPerAttempt)
    .map(({ step }) => step);
  for (const [at, step] of steps.entries())
    if (steps.indexOf(step) < at) yield `${step.name} took effect again`;
}

function* compensationsRunInReverse({ order, context }: Case): Iterable<string> {
  const { stages } = order.saga;
  const names = stages.flatMap(({ steps }) => steps.map(({ name }) => name)).reverse();
  const inReverse = names.filter((name) => context.compensated?.includes(name));
  if (`${inReverse}` !== `${context.compensated}`) yield `compensated ${context.compensated}`;
}

function* conditionsDecideSteps({ order, requests, context, result }: Case): Iterable<string> {
  const { skipped = [], compensated = [], results } = context;
  for (const name of order.skips) {
    if (
      requests.some(({ step }) => step.name === name) ||
      name in results ||
      compensated.includes(name)
    )
      yield `${name} ran or was compensated, although its condition does not hold`;
    if (result === "completed" && !skipped.includes(name)) yield `${name} is not listed as skipped`;
  }
  for (const name of skipped) if (!order.skips.includes(name)) yield `${name} was skipped`;
}

function* everyEventIsHandledOrDeadLettered({
  order,
  context,
  letters,
  result,
}: Case): Iterable<string> {
  const { results, error } = context;
  for (const { id, kind, wait } of order.messages) {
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
    const isMoot = kind === "cancel" && result === "failed";
    if (count <= countMax && (isMoot || isHandled === (count === 0))) continue;
    yield `${kind} event ${id} was ${isHandled ? "" : "not "}handled and has ${count} dead letters`;
  }
}
