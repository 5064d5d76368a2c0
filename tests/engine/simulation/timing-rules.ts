import { applyRules, type Case, caseOf, isReceived, isSaga, itemsOf, type Rule } from "./case.ts";
import { hasPassedPivot } from "./forward-rules.ts";
import { stepNameOf } from "./project.ts";
import { outagesHealByThemselves, pauseOf, pausesHoldCalls } from "./provider-outages.ts";
import type { Request } from "./providers.ts";
import { roundsWaitForTheirTimer } from "./round-rules.ts";
import {
  isIrreversible,
  LIMITED_CALLS_PER_TICK,
  type Message,
  type Order,
  type Stage,
  type Step,
  stepsOf,
  TICK_MS,
} from "./scenario.ts";
import type { Run } from "./simulate.ts";
import type { Report } from "./world.ts";

/** The minimum interval between log lines for the same failure: one minute, in ticks. */
const LOG_THROTTLE_TICKS = 60_000 / TICK_MS;

export interface TimedCase
  extends Case,
    Pick<Run, "published" | "log" | "healthyTicks" | "scenario"> {}

const AFTER_OPERATOR: readonly Rule<TimedCase>[] = [
  stepsRunInOrder,
  onlyCalledItemsAreCompensated,
  deadlinesDecideWaits,
  sleepsLastTheirDuration,
  roundsWaitForTheirTimer,
  cancelStopsTheSaga,
  cancelAfterIsNeitherEarlyNorReported,
  failuresAreVisible,
  retriesEndInTime,
];

export function findTimingViolations(run: Run): readonly string[] {
  const casesOf = (reports: readonly Report[]) =>
    reports.filter(isSaga).map((report) => timedCaseOf(run, report));
  return [
    ...run.log
      .filter(({ level }) => level === "error")
      .map((line) => `log: ${JSON.stringify(line)}`),
    ...sharedLimitHolds(run),
    ...pausesHoldCalls(run),
    ...outagesHealByThemselves(run),
    ...applyRules(
      [noFalseAlarm, onlySentCallsTimeOut(run)],
      casesOf(run.beforeOperator),
      "before the operator",
    ),
    ...applyRules(AFTER_OPERATOR, casesOf(run.afterOperator), "after the operator"),
  ];
}

export function timedCaseOf(run: Run, report: Report): TimedCase {
  const { published, log, healthyTicks, scenario } = run;
  const own = published.filter(({ subject }) => subject === report.order.subject);
  return { ...caseOf(report), published: own, log, healthyTicks, scenario };
}

function* sharedLimitHolds({ requests }: Run): Iterable<string> {
  const ticks = requests.filter(({ step }) => step.isLimited).map(({ tick }) => tick);
  for (const [at, tick] of ticks.entries())
    if (ticks[at + LIMITED_CALLS_PER_TICK] === tick)
      yield `sharedLimitHolds: too many calls in tick ${tick}`;
}

/** Require an attempt that begins after the step's time for retries to be its last. That time starts before attempt 2, and stops during a pause. */
function* retriesEndInTime({ order, requests, scenario }: TimedCase): Iterable<string> {
  for (const step of stepsOf(order.saga)) {
    const { name, retryForMs = Infinity } = step;
    const { fromTick = 0, untilTick = 0 } = pauseOf(scenario, order, step) ?? {};
    const calls = requests.filter(
      (request) => request.step.name === name && !request.isCompensation,
    );
    let endTick = Infinity;
    for (const [at, { attempt, tick }] of calls.entries()) {
      if (attempt <= 2) {
        endTick = tick + retryForMs / TICK_MS;
        if (endTick >= fromTick && tick < untilTick) endTick += untilTick - fromTick;
      }
      if (tick > endTick && Number(calls[at + 1]?.attempt) > attempt)
        yield `${name} was retried after tick ${tick}`;
    }
  }
}

/** Require that a step's call was sent before it timed out, unless a worker crashed during its saga. */
function onlySentCallsTimeOut({ scenario }: Run): Rule<TimedCase> {
  return function* onlySentCallsTimeOut(one) {
    const {
      order,
      requests,
      context: { error },
    } = one;
    const { stages } = order.saga;
    const at = stages.findIndex(({ steps }) => steps.some(({ name }) => name === error?.step));
    const step = stages[at]?.steps.find(({ name }) => name === error?.step);
    if (error?.reason !== "timeout" || !step || step.isRequest || stages[at]?.kind === "wait")
      return;
    const endTick = Math.max(...one.published.map(({ tick }) => tick));
    const metCrash = scenario.outages.some(
      ({ kind, tick }) => kind === "crash" && tick >= order.startTick && tick <= endTick,
    );
    if (!metCrash && !requests.some((request) => request.step === step))
      yield `${step.name} timed out without a request`;
  };
}

function* noFalseAlarm(one: TimedCase): Iterable<string> {
  if (!isUneventful(one)) return;
  const { error } = one.context;
  for (const { step, attempt } of one.requests.filter(({ isCompensation }) => !isCompensation)) {
    if (attempt > step.attempts) yield `${step.name} had attempt ${attempt}`;
    if (error?.step === step.name && error.reason === "timeout") yield `${step.name} timed out`;
  }
  const mayPause =
    one.requests.some(({ behaviour }) => behaviour !== "succeeds") &&
    stepsOf(one.order.saga).some(({ isPivot, pauseOn }) => isPivot || pauseOn);
  const alarms = one.letters.filter(
    ({ reason, eventType }) => !(mayPause && reason === "paused") && !eventType.endsWith("_paid"),
  );
  for (const { source, reason, eventType } of alarms)
    if (source !== "envelope" || /_(ok|failed)$/.test(eventType)) yield `dead letter '${reason}'`;
}

/**
 * Whether the order met no faults: a worker was running throughout, and every request either succeeded promptly or was
 * a step request that was promptly refused.
 */
export function isUneventful({
  order,
  requests,
  published,
  healthyTicks,
  result,
  children,
}: TimedCase): boolean {
  const endTick = Math.max(...published.map(({ tick }) => tick));
  const ticks = healthyTicks.filter((tick) => tick >= order.startTick && tick <= endTick);
  const refusals = [
    "declines",
    "shedsLoad",
    ...(order.saga.distrustsErrors ? [] : ["fails", "throwsObject"]),
  ];
  const isClear = ({ behaviour, timing, isCompensation }: Request) =>
    timing === "prompt" &&
    (behaviour === "succeeds" || (!isCompensation && refusals.includes(behaviour)));
  return (
    children.length === 0 &&
    result !== "timeout" &&
    ticks.length === endTick - order.startTick + 1 &&
    requests.every(isClear)
  );
}

function* stepsRunInOrder(one: TimedCase): Iterable<string> {
  const { order, requests } = one;
  const { stages } = order.saga;
  for (const { step, tick } of requests.filter(({ isCompensation }) => !isCompensation)) {
    const at = stages.findIndex(({ steps }) => steps.includes(step));
    const endTick = order.saga.omitsStepEvents ? answeredTick : completedTick;
    if (at > 0 && tick < endTick(one, stages[at - 1])) yield `${step.name} began too early`;
  }
}

/** The tick by which a provider had answered every step of the stage; infinity if any is missing. */
function answeredTick({ requests }: TimedCase, stage: Stage | undefined): number {
  const ticks = (stage?.steps ?? []).map((step) =>
    Math.min(...requests.flatMap((one) => (one.step === step ? (one.answer?.tick ?? []) : []))),
  );
  return Math.max(...ticks);
}

/**
 * Require that a `forEach` item is compensated only if it was called. `everyEffectIsAccountedFor` checks the converse.
 */
function* onlyCalledItemsAreCompensated(one: TimedCase): Iterable<string> {
  for (const { step } of one.requests.filter((request) => request.isCompensation)) {
    if (step.group === undefined) continue;
    const calls = one.requests.filter((other) => other.step === step && !other.isCompensation);
    const mustHaveSucceeded = step.compensation === "afterSuccess" && isUneventful(one);
    if (!calls.some(({ behaviour }) => !mustHaveSucceeded || behaviour === "succeeds"))
      yield `${step.name} was compensated without a cause`;
  }
}

/** Require each sleep to end when it is due. `stepsRunInOrder` checks that the next stage waits for the sleep. */
function* sleepsLastTheirDuration(one: TimedCase): Iterable<string> {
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
 * The tick by which the saga had published the event with which it passed each step of the stage; infinity if any is
 * missing.
 */
function completedTick(
  { order, published, passedOver }: TimedCase,
  stage: Stage | undefined,
): number {
  const ticks = (stage?.steps ?? []).map(({ name, group = name }) =>
    passedOver.get(name) === "continued"
      ? published.findLast(({ type }) => type === `${order.saga.name}.${name}.failed`)?.tick
      : published.find(({ type }) =>
          ["completed", "skipped"].some((end) => type === `${order.saga.name}.${group}.${end}`),
        )?.tick,
  );
  return Math.max(...ticks.map((tick) => tick ?? Number.POSITIVE_INFINITY));
}

/**
 * Require each wait to be decided by the first message stored before its deadline, regardless of when a worker handles
 * that message.
 */
function* deadlinesDecideWaits(one: TimedCase): Iterable<string> {
  const { results, error } = one.context;
  for (const { name, messages, deadlineTick } of enteredWaits(one)) {
    // The wait takes no event while its notification runs.
    if (one.context.cancellation?.step === `${name}_notify`) continue;
    const first = messages.find(({ tick }) => tick < deadlineTick);
    const expected = first
      ? { paid: first.id, declined: "rejected", card: "", cancel: "cancelled" }[first.kind]
      : "timeout";
    const actual = results[name]?.id ?? one.passedOver.get(name) ?? error?.reason;
    if (actual !== expected) yield `${name} ended with ${actual} instead of ${expected}`;
  }
}

interface Wait {
  readonly name: string;
  readonly messages: readonly Message[];
  readonly enteredTick: number;
  readonly deadlineTick: number;
}

export function enteredWaits(one: TimedCase): readonly Wait[] {
  const { saga } = one.order;
  const messages = withOverdueCancellation(one.order);
  const cancelledStep = one.context.cancellation?.step.replace(/_(notify|wait)$/, "");
  const cancelledAt = saga.stages.findIndex(({ name }) => name === cancelledStep);
  return saga.stages.flatMap(({ kind, name, steps: [step] }, at) => {
    const { timeoutMs = Number.POSITIVE_INFINITY } = step;
    const enteredTick = completedTick(one, saga.stages[at - 1]);
    if (
      kind !== "wait" ||
      one.order.skips.includes(name) ||
      !Number.isFinite(enteredTick) ||
      (cancelledAt >= 0 && cancelledAt < at)
    )
      return [];
    const own = messages.filter(({ wait }) => (wait ? wait === name : !hasPassedPivot(one)));
    const deadlineTick = (lastRoundTick(one, step) ?? enteredTick) + timeoutMs / TICK_MS;
    return [{ name, messages: own, enteredTick, deadlineTick }];
  });
}

/** The tick in which the last round of a wait with rounds began; infinity if it never did. */
function lastRoundTick(
  { order, published }: TimedCase,
  { name, rounds, notify }: Step,
): number | undefined {
  if (rounds === undefined) return undefined;
  const ends = notify ? [`${notify.name}.completed`, `${notify.name}.failed`] : [`${name}.failed`];
  const starts = published.filter(({ type }) =>
    ends.some((end) => type === `${order.saga.name}.${end}`),
  );
  return starts[rounds - 2]?.tick ?? Number.POSITIVE_INFINITY;
}

/** An order's messages, with its saga's `cancelAfterMs` as the cancellation that it must be equivalent to. */
function withOverdueCancellation({ saga, startTick, messages }: Order): readonly Message[] {
  if (saga.cancelAfterTicks === undefined) return messages;
  const tick = startTick + saga.cancelAfterTicks - 0.25;
  const overdue: Message = { kind: "cancel", id: "overdue", tick };
  return [...messages, overdue].toSorted((one, other) => one.tick - other.tick);
}

/** Require that `cancelAfterMs` cancels no order early, and that only a customer's cancellation is reported as too late. */
function* cancelAfterIsNeitherEarlyNorReported(one: TimedCase): Iterable<string> {
  const { order, result, published, letters } = one;
  const { cancelAfterTicks } = order.saga;
  if (cancelAfterTicks === undefined || order.messages.some(({ kind }) => kind === "cancel"))
    return;
  const endTick = published.at(-1)?.tick ?? Number.POSITIVE_INFINITY;
  if (result === "cancelled" && endTick < order.startTick + cancelAfterTicks)
    yield `it was cancelled at tick ${endTick}`;
  if (letters.some(({ reason }) => reason === "too_late")) yield "it has a too_late dead letter";
}

/**
 * Require that a cancellation stops the saga from starting new attempts. A worker that takes over a running call
 * repeats it, which does not count as a new attempt.
 */
function* cancelStopsTheSaga(one: TimedCase): Iterable<string> {
  const { order, requests, healthyTicks, context, result, published } = one;
  if ((result === "cancelled") !== (context.cancellation !== undefined))
    yield `the result is '${result}'`;
  const cancel = withOverdueCancellation(order).find(({ kind }) => kind === "cancel");
  const seenTick = cancel && healthyTicks.find((tick) => tick >= cancel.tick);
  if (seenTick === undefined) return;
  // A pivot in doubt is replayed despite a cancellation, and the saga goes on if it succeeds.
  const steps = stepsOf(order.saga);
  const pivotAt = steps.findIndex(({ isPivot }) => isPivot);
  const stoppable = pivotAt < 0 ? steps : steps.slice(0, pivotAt);
  const calls = requests.filter(
    ({ step, isCompensation }) => !isCompensation && stoppable.includes(step),
  );
  for (const { step, attempt, tick } of calls.filter((call) => call.tick > seenTick)) {
    if (
      calls.some((call) => call.step === step && call.attempt === attempt && call.tick <= seenTick)
    )
      continue;
    yield `attempt ${attempt} of ${step.name} began at tick ${tick}, after the cancellation at ${cancel?.tick}`;
  }
  const isLate = ({ type, tick }: TimedCase["published"][number]) =>
    type.endsWith(".completed") && tick > seenTick;
  // A cancellation is too late once the pivot or the last stage is running, if that stage cannot be undone.
  const last = order.saga.stages.findLast(({ steps }) =>
    steps.some(({ name }) => !order.skips.includes(name)),
  );
  const isTooLate =
    result === "completed" && (hasPassedPivot(one) || last?.steps.some(isIrreversible));
  if (result !== "cancelled" && !isTooLate && published.some(isLate))
    yield `it continued, and the result is '${result}'`;
}

function* failuresAreVisible({
  order,
  requests,
  log,
  context: { error },
}: TimedCase): Iterable<string> {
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
  if (stepsOf(order.saga).some(({ name, group = name, child }) => child && group === error.step))
    return;
  const isFinal = ({ attempt, step, behaviour }: Request) =>
    attempt >= (step.retryForMs ? 2 : step.attempts) || behaviour === "declines";
  const lastOf = (name: string) =>
    requests.findLast(({ step, isCompensation }) => step.name === name && !isCompensation);
  // Find the last request of the step that failed. The error of a `forEach` names several failed items, so pick the
  // item that used all its attempts and thereby stopped the others.
  const last =
    itemsOf(order.saga)
      .filter(({ name }) => error.message.includes(name))
      .map(({ name }) => lastOf(name))
      .find((one) => one && isFinal(one)) ?? lastOf(error.step);
  const message = last?.answer?.isLate === false ? last.answer.error : "did not answer";
  if (message === undefined || !error.message.includes(message)) {
    yield `${error.step} failed with '${error.message}' instead of '${message}'`;
  }
  if (last === undefined || !isFinal(last))
    yield `${error.step} failed after attempt ${last?.attempt}`;
}
