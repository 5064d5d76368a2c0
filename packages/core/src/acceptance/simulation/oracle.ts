import type { SagaContext } from "../../sagas/saga-types.ts";
import { stepNameOf, stepOfLetter } from "./project.ts";
import type { Entry, Request } from "./providers.ts";
import { type Message, type Saga, type Stage, type Step, TICK_MS } from "./scenario.ts";
import type { Report, Run } from "./simulate.ts";

/** The minimum interval between log lines for the same failure: one minute, in ticks. */
const LOG_THROTTLE_TICKS = 60_000 / TICK_MS;

/** The evidence about one order: what Sagascope reports, and what the providers and consumers saw. */
interface Case extends Report, Pick<Run, "requests" | "published" | "log" | "healthyTicks"> {
  readonly context: SagaContext<unknown, Record<string, { readonly id: string } | undefined>>;
}

/** A rule checks one order, and yields a description of each violation. */
type Rule = (one: Case) => Iterable<string>;

const BEFORE_OPERATOR: readonly Rule[] = [everyEffectIsAccountedFor, resultsAreTrue, noFalseAlarm];
const AFTER_OPERATOR: readonly Rule[] = [
  nothingIsLeftToDo,
  everyEffectIsAccountedFor,
  resultsAreTrue,
  stepsTakeEffectOnce,
  stepsRunInOrder,
  onlyCalledItemsAreCompensated,
  everyEventIsHandledOrDeadLettered,
  deadlinesDecideWaits,
  conditionsDecideSteps,
  sleepsLastTheirDuration,
  cancelStopsTheSaga,
  failuresAreVisible,
];

/**
 * Compare the providers' ledgers with what Sagascope reports. Each returned line starts with the name of the violated
 * rule.
 */
export function findViolations(run: Run): readonly string[] {
  const apply = (rules: readonly Rule[], when: string) => (report: Report) =>
    rules.flatMap((rule) =>
      [...rule(caseOf(run, report))].map(
        (what) => `${rule.name}: ${report.order.subject}, ${when}: ${what}`,
      ),
    );
  return [
    ...run.log
      .filter(({ level }) => level === "error")
      .map((line) => `log: ${JSON.stringify(line)}`),
    ...run.beforeOperator.flatMap(apply(BEFORE_OPERATOR, "before the operator")),
    ...run.afterOperator.flatMap(apply(AFTER_OPERATOR, "after the operator")),
  ];
}

/** The faults and outcomes that occurred, so that a test can require each of them. */
export function listSituations(run: Run): readonly string[] {
  const cases = run.afterOperator.map((report) => caseOf(run, report));
  return [
    ...run.scenario.outages.map(({ kind }) => kind),
    ...run.requests.flatMap(({ behaviour, timing, isCompensation }) =>
      [behaviour, timing].map((fault) => `${isCompensation ? "compensation" : "step"} ${fault}`),
    ),
    ...run.beforeOperator.flatMap(({ result, letters }) => [
      result,
      ...letters.map(({ reason }) => reason),
    ]),
    ...cases.flatMap((one) => [
      ...(isUneventful(one) ? ["uneventful order"] : []),
      ...blockSituations(one),
      ...itemSituations(one),
      ...one.entries
        .filter((entry) => entry.followsCompensation && entry.isUndone)
        .map(() => "compensated again"),
      ...enteredWaits(one).flatMap(({ messages: [first], enteredTick, deadlineTick }) => {
        if (first === undefined) return [];
        if (first.tick < enteredTick) return ["early event"];
        const isUnattended = !one.healthyTicks.some(
          (tick) => (tick - first.tick) * (tick - deadlineTick) <= 0,
        );
        const timing = first.tick < deadlineTick ? "timely event" : "late event";
        return [isUnattended ? `${timing} in an outage` : timing];
      }),
    ]),
  ];
}

function itemSituations({ order, entries, requests }: Case): readonly string[] {
  const undoneCount = entries.filter(({ step, isUndone }) => step.group && isUndone).length;
  const called = new Set(requests.map(({ step }) => step).filter(({ group }) => group));
  return [
    ...entries
      .filter(({ step }) => step.group)
      .map(({ isUndone }) => (isUndone ? "item compensated" : "item kept")),
    ...(undoneCount > 0 && undoneCount === itemsOf(order.saga).length
      ? ["all items compensated"]
      : []),
    ...(called.size > 0 && called.size < itemsOf(order.saga).length ? ["item not started"] : []),
  ];
}

function itemsOf({ stages }: Saga): readonly Step[] {
  return stages.flatMap(({ kind, steps }) => (kind === "forEach" ? steps : []));
}

/** The saga's context, rewritten so that each `forEach` item appears as a step of its own. */
function withItemsAsSteps(saga: Saga, context: Case["context"]): Case["context"] {
  const items = itemsOf(saga);
  const results = items.flatMap(({ name, group = "" }, at) => {
    const all = context.results[group] as unknown as readonly unknown[] | undefined;
    return all === undefined ? [] : [[name, all[at]]];
  });
  const compensated = context.compensated?.flatMap((name) =>
    name === items[0]?.group ? items.map((item) => item.name).reverse() : name,
  );
  return {
    ...context,
    results: { ...context.results, ...Object.fromEntries(results) },
    compensated,
  };
}

function blockSituations({ order, entries, context, published }: Case): readonly string[] {
  const requested = entries.filter(({ step }) => step.isRequest);
  const unanswered = requested.filter(({ step }) => !(step.name in context.results));
  const seen = {
    skipped: context.skipped !== undefined,
    slept: published.some(({ type }) => type === `${order.saga.name}.pause.completed`),
    "request kept": requested.some(({ isUndone }) => !isUndone),
    "request compensated": requested.some(({ isUndone }) => isUndone),
    "request unanswered": unanswered.length > 0,
    "late reply": unanswered.some(({ request }) => request?.answer !== undefined),
  };
  return Object.entries(seen).flatMap(([situation, hasOccurred]) => (hasOccurred ? situation : []));
}

function caseOf(run: Run, report: Report): Case {
  const { order, state } = report;
  return {
    ...run,
    ...report,
    context: withItemsAsSteps(order.saga, { results: {}, ...(state?.context as object) } as never),
    requests: run.requests.filter((request) => request.order === order),
    published: run.published.filter(({ subject }) => subject === order.subject),
  };
}

function* everyEffectIsAccountedFor({ entries, result, context, letters }: Case): Iterable<string> {
  const isBlocked = letters.some(({ reason }) =>
    ["unstorable_result", "dead_letter_state"].includes(reason),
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

function isReceived({ answer, caller }: Request): boolean {
  return answer !== undefined && answer.tick !== caller.endTick;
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

function* noFalseAlarm(one: Case): Iterable<string> {
  if (!isUneventful(one)) return;
  const { error } = one.context;
  for (const { step, attempt } of one.requests.filter(({ isCompensation }) => !isCompensation)) {
    if (attempt > step.attempts) yield `${step.name} had attempt ${attempt}`;
    if (error?.step === step.name && error.reason === "timeout") yield `${step.name} timed out`;
  }
  for (const { source, reason, eventType } of one.letters)
    if (source !== "envelope" || /_(ok|failed)$/.test(eventType)) yield `dead letter '${reason}'`;
}

/**
 * Whether the order met no faults: a worker was running throughout, and every request either succeeded promptly or was
 * a step request that was promptly refused.
 */
function isUneventful({ order, requests, published, healthyTicks, result }: Case): boolean {
  const endTick = Math.max(...published.map(({ tick }) => tick));
  const ticks = healthyTicks.filter((tick) => tick >= order.startTick && tick <= endTick);
  const isClear = ({ behaviour, timing, isCompensation }: Request) =>
    timing === "prompt" &&
    (behaviour === "succeeds" ||
      (!isCompensation && ["fails", "throwsObject"].includes(behaviour)));
  return (
    result !== "timeout" &&
    ticks.length === endTick - order.startTick + 1 &&
    requests.every(isClear)
  );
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

function* stepsRunInOrder(one: Case): Iterable<string> {
  const { order, requests, context } = one;
  const { stages } = order.saga;
  for (const { step, tick } of requests.filter(({ isCompensation }) => !isCompensation)) {
    const at = stages.findIndex(({ steps }) => steps.includes(step));
    if (at > 0 && tick < completedTick(one, stages[at - 1])) yield `${step.name} began too early`;
  }
  const names = stages.flatMap(({ steps }) => steps.map(({ name }) => name)).reverse();
  const inReverse = names.filter((name) => context.compensated?.includes(name));
  if (`${inReverse}` !== `${context.compensated}`) yield `compensated ${context.compensated}`;
}

/**
 * Require that a `forEach` item is compensated only if it was called. `everyEffectIsAccountedFor` checks the converse.
 */
function* onlyCalledItemsAreCompensated(one: Case): Iterable<string> {
  for (const { step } of one.requests.filter((request) => request.isCompensation)) {
    if (step.group === undefined) continue;
    const calls = one.requests.filter((other) => other.step === step && !other.isCompensation);
    const mustHaveSucceeded = step.compensation === "afterSuccess" && isUneventful(one);
    if (!calls.some(({ behaviour }) => !mustHaveSucceeded || behaviour === "succeeds"))
      yield `${step.name} was compensated without a cause`;
  }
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

/** Require each sleep to end when it is due. `stepsRunInOrder` checks that the next stage waits for the sleep. */
function* sleepsLastTheirDuration(one: Case): Iterable<string> {
  const {
    saga: { stages },
    skips,
  } = one.order;
  for (const [at, stage] of stages.entries()) {
    const endTick = completedTick(one, stage);
    if (stage.kind !== "sleep" || skips.includes(stage.name) || !Number.isFinite(endTick)) continue;
    const dueTick = completedTick(one, stages[at - 1]) + (stage.steps[0].timeoutMs ?? 0) / TICK_MS;
    if (endTick < dueTick || one.healthyTicks.some((tick) => tick >= dueTick && tick < endTick))
      yield `${stage.name} was due at tick ${dueTick}, and ended at ${endTick}`;
  }
}

/**
 * The tick by which the saga had published a completed or skipped event for every step of the stage; infinity if any is
 * missing.
 */
function completedTick({ order, published }: Case, stage: Stage | undefined): number {
  const ticks = (stage?.steps ?? []).map(
    ({ name, group = name }) =>
      published.find(({ type }) =>
        ["completed", "skipped"].some((end) => type === `${order.saga.name}.${group}.${end}`),
      )?.tick,
  );
  return Math.max(...ticks.map((tick) => tick ?? Number.POSITIVE_INFINITY));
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

/**
 * Require each wait to be decided by the first message stored before its deadline, regardless of when a worker handles
 * that message.
 */
function* deadlinesDecideWaits(one: Case): Iterable<string> {
  const { results, error } = one.context;
  for (const { name, messages, deadlineTick } of enteredWaits(one)) {
    const first = messages.find(({ tick }) => tick < deadlineTick);
    const expected = first
      ? { paid: first.id, declined: "rejected", cancel: "cancelled" }[first.kind]
      : "timeout";
    const actual = results[name]?.id ?? error?.reason;
    if (actual !== expected) yield `${name} ended with ${actual} instead of ${expected}`;
  }
}

interface Wait {
  readonly name: string;
  readonly messages: readonly Message[];
  readonly enteredTick: number;
  readonly deadlineTick: number;
}

function enteredWaits(one: Case): readonly Wait[] {
  const { saga, messages } = one.order;
  const cancelledAt = saga.stages.findIndex(({ name }) => name === one.context.cancellation?.step);
  return saga.stages.flatMap(
    ({ kind, name, steps: [{ timeoutMs = Number.POSITIVE_INFINITY }] }, at) => {
      const enteredTick = completedTick(one, saga.stages[at - 1]);
      if (
        kind !== "wait" ||
        one.order.skips.includes(name) ||
        !Number.isFinite(enteredTick) ||
        (cancelledAt >= 0 && cancelledAt < at)
      )
        return [];
      const own = messages.filter(({ wait = name }) => wait === name);
      return [
        { name, messages: own, enteredTick, deadlineTick: enteredTick + timeoutMs / TICK_MS },
      ];
    },
  );
}

/**
 * Require that a cancellation stops the saga from starting new attempts. A worker that takes over a running call
 * repeats it, which does not count as a new attempt.
 */
function* cancelStopsTheSaga({
  order,
  requests,
  healthyTicks,
  context,
  result,
  published,
}: Case): Iterable<string> {
  if ((result === "cancelled") !== (context.cancellation !== undefined))
    yield `the result is '${result}'`;
  const cancel = order.messages.find(({ kind }) => kind === "cancel");
  const seenTick = cancel && healthyTicks.find((tick) => tick >= cancel.tick);
  if (seenTick === undefined) return;
  const calls = requests.filter(({ isCompensation }) => !isCompensation);
  for (const { step, attempt, tick } of calls.filter((call) => call.tick > seenTick)) {
    if (
      calls.some((call) => call.step === step && call.attempt === attempt && call.tick <= seenTick)
    )
      continue;
    yield `attempt ${attempt} of ${step.name} began at tick ${tick}, after the cancellation at ${cancel?.tick}`;
  }
  const isLate = ({ type, tick }: Case["published"][number]) =>
    type.endsWith(".completed") && tick > seenTick;
  if (result !== "cancelled" && published.some(isLate))
    yield `it continued, and the result is '${result}'`;
}

function* failuresAreVisible({ order, requests, log, context: { error } }: Case): Iterable<string> {
  for (const { step, answer } of requests.filter(isReceived)) {
    if (answer?.error === undefined || answer.isLate || step.isRequest) continue;
    const isLogged = log.some(
      (line) =>
        line.machineId === order.saga.name &&
        stepNameOf(line.service ?? "") === (step.group ?? step.name) &&
        line.error?.message === answer.error &&
        line.tick <= answer.tick &&
        line.tick > answer.tick - LOG_THROTTLE_TICKS,
    );
    if (!isLogged) yield `'${answer.error}' of ${step.name} is not in the log`;
  }
  if (error?.reason !== "error") return;
  const lastOf = (name: string) =>
    requests.findLast(({ step, isCompensation }) => step.name === name && !isCompensation);
  // Find the last request of the step that failed. The error of a `forEach` names several failed items, so pick the
  // item that used all its attempts and thereby stopped the others.
  const last =
    itemsOf(order.saga)
      .filter(({ name }) => error.message.includes(name))
      .map(({ name }) => lastOf(name))
      .find((one) => one && one.attempt >= one.step.attempts) ?? lastOf(error.step);
  const message = last?.answer?.isLate === false ? last.answer.error : "did not answer";
  if (message === undefined || !error.message.includes(message)) {
    yield `${error.step} failed with '${error.message}' instead of '${message}'`;
  }
  if (last === undefined || last.attempt < last.step.attempts)
    yield `${error.step} failed after attempt ${last?.attempt}`;
}
