import type { Chart } from "../../charts/chart.ts";
import type { Retry } from "../../kernel/display-status.ts";
import { findKeyHistory, type KeyHistory } from "../../ledger/key-history.ts";
import { standingOf } from "../../ledger/ledger-standing.ts";
import { groupRefOf } from "../../ports/item-groups.ts";
import { findStep, sagaModelOf } from "../../sagas/saga-model.ts";
import { COMPENSATION_PREFIX } from "../../sagas/saga-names.ts";
import { holdOf } from "../ledger/contradiction-findings.ts";
import { answerLetter, onInstance } from "./advice.ts";
import type { FoundCause } from "./diagnosis.ts";
import type { Link, ProblemOf, RetryInProgress, Situation } from "./explanation.ts";
import { remainingEffectsOf } from "./in-effect.ts";
import { letterCause, type OwnCause } from "./letter-causes.ts";
import { compensatesOnFailure, isReadOnlyStep } from "./letter-step.ts";
import { isAt, type Position, type StepPlace } from "./place.ts";
import { isRefusedAgain } from "./restart-advice.ts";
import { originOf, placeOfCall } from "./situation.ts";
import type {
  CallFacts,
  DeliveryFacts,
  InstanceFacts,
  LetterFacts,
  SubjectFacts,
} from "./subject-facts.ts";

/** The facts of a subject, and the means to follow a cause into a child saga. */
export interface Inquiry extends SubjectFacts {
  /** The most urgent causes of a child; empty if it has left no trace. */
  causesOfChild(child: Position): readonly FoundCause[];
}

/** A cause that lies in the instance at `at`. */
export function locate(at: Situation, cause: OwnCause): FoundCause {
  return { ...cause, links: [], at, machineId: at.machineId };
}

/** A child's cause, as a cause of its parent. */
export function throughChild(
  at: Situation,
  { step, item, isCompensation }: StepPlace,
  cause: FoundCause,
): FoundCause {
  const link: Link = { kind: "child", at, step, item, isCompensation };
  return { ...cause, links: [link, ...cause.links] };
}

/**
 * The failed and in-flight work of one instance, and of the children that it waits for.
 *
 * @param instance - undefined if the instance has not started
 * @param awaitedTypes - event types that would advance the instance; a dead letter of another type does not block it
 */
export function ownCauses(
  facts: Inquiry,
  at: Situation,
  instance: InstanceFacts | undefined,
  awaitedTypes: readonly string[],
): FoundCause[] {
  const letters = facts.letters.filter(isAt(at));
  const blocking = letters.filter((letter) => isBlocking(letter, instance, awaitedTypes));
  const isOver = instance !== undefined && instance.status !== "active";
  // A kept event does not explain why its instance has not started.
  const queued = facts.deliveries.filter((one) => isAt(at)(one) && !one.keptUntil);
  const behindTimer = instance?.hasHeldTimer
    ? queued.filter((one) => !one.waitingTimer)
    : undefined;
  const causes = [
    ...blocking.map((letter) => locate(at, letterCause(letter, instance, facts.routes))),
    ...(isOver || instance === undefined
      ? []
      : withRetries(at, instance, callCauses(facts, at, instance))),
    ...(isOver ? [] : queued)
      .filter((one) => !behindTimer?.includes(one))
      .map((one) => locate(at, deliveryCause(one))),
    ...(behindTimer ? [heldTimerCause(at, behindTimer)] : []),
  ];
  const hasWorker = facts.machines.find((one) => one.machineId === at.machineId)?.hasWorker ?? true;
  const noWorker = locate(at, {
    status: "blocked",
    problem: { kind: "no-worker" },
    root: "worker",
  });
  if (!hasWorker) {
    const dueAt = isOver ? undefined : instance?.timerDueAt;
    const isDue = dueAt !== undefined && facts.readAt !== undefined && dueAt < facts.readAt;
    if (causes.length === 0 && isDue) return [noWorker];
    // A child that only waits gives its parent's worker nothing to do.
    const isIdle = ({ status, links }: FoundCause): boolean =>
      !isDue && status === "waiting" && links.length > 0;
    return causes.map((cause) => (cause.status === "blocked" || isIdle(cause) ? cause : noWorker));
  }
  if (instance?.heldBecause === undefined) return causes;
  return [
    heldCause(at, instance, instance.heldBecause),
    ...causes.filter(({ status }) => status === "blocked"),
  ];
}

function heldTimerCause(at: Situation, behind: readonly DeliveryFacts[]): FoundCause {
  const problem = { kind: "timer-held", queued: behind.flatMap(({ type }) => type ?? []) } as const;
  return locate(at, { status: "waiting", problem, root: `timer ${at.machineId} ${at.subject}` });
}

/** Work that waits for the code of its version. */
export function heldCause(at: Situation, { version }: InstanceFacts, because: string): FoundCause {
  const root = `version ${at.machineId} ${version}`;
  return locate(at, { status: "blocked", problem: { kind: "held", because }, root });
}

/**
 * Whether a dead letter blocks the instance. False for dead letters of service calls, which are reported with their
 * call instead.
 */
function isBlocking(
  { source, eventType, revision }: LetterFacts,
  instance: InstanceFacts | undefined,
  awaitedTypes: readonly string[],
): boolean {
  if (source === "state") return instance?.status !== "active" || revision === instance.revision;
  if (source === "effect" || (instance !== undefined && instance.status !== "active")) return false;
  const isTimer = eventType.startsWith("after.");
  return isTimer ? revision === instance?.revision : awaitedTypes.includes(eventType);
}

/**
 * The causes for an instance's service calls. While a `forEach` runs, the other calls are its items. Each item that
 * needs an operator is a cause, and one item represents all others with the same status.
 */
function callCauses(facts: Inquiry, at: Situation, instance: InstanceFacts): FoundCause[] {
  const { calls, chart } = instance;
  const group = calls.find(({ items, isDead }) => items?.total !== undefined && !isDead);
  const causes = calls
    .filter((call) => call !== group)
    .flatMap((call) =>
      call.child
        ? childCauses(facts, at, instance, call, call.child)
        : locate(at, callCause(facts, instance, call)),
    );
  if (group?.items === undefined) return causes;
  const progress = group.items;
  if (causes.length === 0) {
    const problem = { kind: "items", ...placeOfCall(chart, group.ref), progress } as const;
    return [locate(at, { status: "running", problem, root: `call ${group.id}` })];
  }
  return causes
    .filter(
      ({ status }, index) =>
        status === "blocked" || causes.findIndex((other) => other.status === status) === index,
    )
    .map((cause) => {
      const [link, ...below] = cause.links;
      return link?.kind === "child"
        ? { ...cause, links: [{ ...link, progress }, ...below] }
        : { ...cause, problem: { ...cause.problem, progress } };
    });
}

/** Replace the causes of retried calls with one for all of the instance's retries, including steps that are between attempts. */
function withRetries(at: Situation, instance: InstanceFacts, causes: FoundCause[]): FoundCause[] {
  const { retries, calls, machineId, subject } = instance;
  const [first] = retries ?? [];
  if (retries === undefined || first === undefined) return causes;
  const retrying = locate(at, {
    status: retries.every(({ isExhausted }) => isExhausted) ? "waiting" : "retrying",
    problem: {
      kind: "retries",
      ...(at.steps && { step: first.step, isCompensation: first.isCompensation || undefined }),
      // A call that was never sent has no error.
      error: first.waitingFor && first.attempt === 1 ? undefined : first.error,
      isUnmarkedRefusal: retries.some((one) => one.isUnmarkedRefusal) || undefined,
      retries: retries.map((retry) => withDelays(retry, calls)),
    },
    root: `retries ${machineId} ${subject}`,
  });
  // A call that waits for its service may have no error yet.
  const waiting = retries.flatMap((retry) => (retry.waitingFor ? callsOf(retry, calls) : []));
  const isReplaced = ({ status, problem, root }: FoundCause): boolean =>
    (status === "retrying" && problem.kind !== "pending") ||
    (problem.kind === "call" && waiting.some(({ id }) => root === `call ${id}`));
  return [retrying, ...causes.filter((cause) => !isReplaced(cause))];
}

function callsOf({ step, isCompensation }: Retry, calls: readonly CallFacts[]): CallFacts[] {
  const name = isCompensation ? COMPENSATION_PREFIX + step : step;
  return calls.filter(({ ref = "", src }) => groupRefOf(ref) === name || src === name);
}

function withDelays(retry: Retry, calls: readonly CallFacts[]): RetryInProgress {
  const { items } = retry;
  const own = callsOf(retry, calls);
  return {
    ...retry,
    limits: own.find((call) => call.waiting && (items === undefined || call.error))?.waiting,
    progress: own.find((call) => call.items?.total !== undefined)?.items,
  };
}

/** A parent is as blocked as the child that it waits for, and the operator must act on that child first. */
function childCauses(
  facts: Inquiry,
  at: Situation,
  parent: InstanceFacts,
  call: CallFacts,
  child: Position,
): readonly FoundCause[] {
  const place = placeOfCall(parent.chart, call.ref);
  const isRead = facts.children?.some((one) => isAt(child)(one.child)) === true;
  const found = isRead ? facts.causesOfChild(child) : [];
  const instance = facts.instances.find(isAt(child));
  // A pending call reads the outcome of a child that has ended, whatever that child has left open.
  const isAwaited = call.isDead || instance === undefined || instance.status === "active";
  const open = found.filter(({ status }) => isAwaited && status !== "finished");
  if (open.length > 0) return open.map((cause) => throughChild(at, place, cause));
  if (call.isDead) return [locate(at, pausedAtChild(facts, parent, call, instance))];
  const root = `child ${child.subject}`;
  if (facts.isPartial && instance === undefined && call.childStop) {
    const problem = { kind: "awaits-child", ...place, child, stop: call.childStop } as const;
    // One cause stands for all items of a step, because the reader can repair none of them.
    return [locate(at, { status: "blocked", root: `hidden ${at.subject} ${place.step}`, problem })];
  }
  return [
    locate(
      at,
      isRead && found.length === 0 && !facts.isPartial
        ? {
            status: "blocked",
            root,
            problem: { kind: "child-missing", ...place, child, ref: call.ref },
          }
        : { status: "waiting", root, problem: { kind: "awaits-child", ...place, child } },
    ),
  ];
}

/**
 * A resume restarts the child, which first needs an answer for each step that was resolved without one. If that would
 * repeat an irreversible step, only a restart of the child itself can allow it, and a cancelled child refuses that.
 */
function pausedAtChild(
  facts: SubjectFacts,
  parent: InstanceFacts,
  call: CallFacts,
  child: InstanceFacts | undefined,
): OwnCause {
  const cause = callCause(facts, parent, call);
  if (child === undefined) return cause;
  const { failedAt: thrownAt, error = cause.problem.error } = originOf(facts, child);
  const effects = remainingEffectsOf(child, child.ledger ?? []);
  const answers = effects.flatMap(({ declared, standing, letterId }) =>
    standing === "unanswered" && declared === "resolved" && letterId ? answerLetter(letterId) : [],
  );
  const repeat = [
    ...new Set(
      effects.flatMap(({ isIrreversible, path }) => (isIrreversible && path[0]?.step) || []),
    ),
  ];
  const restart = onInstance("restart", child, { kind: "restart", repeat });
  // A saga that is being cancelled only reads its pivot child's outcome again, and stays paused unless all of it is cleared.
  const isOnlyRead =
    parent.isCancelling &&
    pivotOf(parent.chart, cause.problem.step) === "at" &&
    child.phase !== "completed" &&
    child.ledger?.some((entry) => standingOf(entry) !== "cleared");
  // A compensation that was skipped without an answer prevents the child's restart for good.
  const isFinal = effects.some(
    ({ declared, standing }) => standing === "unanswered" && declared === "undone",
  );
  const isBarred = isFinal || (repeat.length > 0 && child.status === "cancelled");
  const refused = (isOnlyRead || isBarred || isRefusedAgain(facts, child)) && {
    isRetryRefused: true,
  };
  const restarts = !refused && repeat.length > 0 && child.failure ? [restart] : [];
  const problem = { ...cause.problem, error, thrownAt, ...refused };
  return { ...cause, problem, actions: [...answers, ...restarts] };
}

/** Where a step is in relation to its saga's pivot; undefined if it is before it. */
export function pivotOf(chart: Chart, name = ""): ProblemOf<"stopped">["pivot"] {
  const saga = sagaModelOf(chart);
  const step = saga && findStep(saga, name);
  if (step?.isAfterPivot) return "after";
  return step?.isPivot && "at";
}

function callCause({ letters }: SubjectFacts, instance: InstanceFacts, call: CallFacts): OwnCause {
  const { id, ref, src, isDead, attempts, error, waiting: limits, isUnmarkedRefusal } = call;
  const place = placeOfCall(instance.chart, ref);
  if (call.pending !== undefined) {
    const { lastLookup } = call;
    const problem = { kind: "pending", ...place, src, ...call.pending, lastLookup } as const;
    return { status: lastLookup?.isFailing ? "retrying" : "waiting", problem, root: `call ${id}` };
  }
  if (!isDead) {
    const idle = limits === undefined ? "running" : "waiting";
    const unsent = call.isUnsent && limits === undefined && ({ isUnsent: true } as const);
    const problem = {
      kind: "call",
      ...place,
      src,
      error,
      limits,
      isUnmarkedRefusal,
      ...unsent,
    } as const;
    return { status: error === undefined ? idle : "retrying", problem, root: `call ${id}` };
  }
  const letter = letters.find(({ effectId }) => effectId === id);
  if (letter?.reason === "unstorable_result") return letterCause(letter, instance);
  const entry = instance.ledger?.findLast(
    ({ step, item, isSuperseded }) => step === place.step && item === place.item && !isSuperseded,
  );
  const history =
    call.isInDoubt && !letter?.afterSuccess ? historyOfCall(instance.reading, id) : undefined;
  const isRefusedSince = history?.isRefused === true;
  const isReadOnly = isReadOnlyStep(instance.chart, place.step);
  const hold = call.isInDoubt ? undefined : holdOf(instance.reading, id);
  return {
    status: "blocked",
    root: letter === undefined ? `call ${id}` : `letter ${letter.id}`,
    problem: {
      kind: "stopped",
      ...place,
      call: { ref, src },
      key: entry?.key,
      letterId: letter?.id,
      attempts,
      error: findingText(history) ?? error ?? letter?.error,
      isPaused: letter?.reason === "paused",
      isInDoubt: call.isInDoubt === true && !isRefusedSince && !isReadOnly,
      ...(isReadOnly && { isReadOnly }),
      isCompensatedOnCancel: history?.hasResult || compensatesOnFailure(instance.chart, place),
      ...((letter?.reason === "paused" || attempts > 1) && { isUnmarkedRefusal }),
      ...(isRefusedSince && { isRefusedSince }),
      ...(letter?.afterSuccess && { afterSuccess: letter.afterSuccess }),
      ...(letter?.isRetryRefused && { isRetryRefused: true }),
      ...(hold && { hold }),
      pivot: place.isCompensation ? undefined : pivotOf(instance.chart, place.step),
    },
  };
}

/** What a lookup has found since a call stopped. It replaces the call's error, such as that of its deadline. */
function findingText(history: KeyHistory | undefined): string | undefined {
  if (history?.isRefused) return "its provider has since refused it, so it had no effect";
  return history?.isFound && history.hasResult
    ? "its provider has since finished it, so a resume goes on with its result"
    : undefined;
}

function historyOfCall(reading: InstanceFacts["reading"], id: string): KeyHistory | undefined {
  const key = reading?.records.calls.find((call) => call.id === id)?.idempotencyKey;
  return reading && findKeyHistory(reading.records, key);
}

/** A pending event as a cause. */
export function deliveryCause(delivery: DeliveryFacts): OwnCause {
  const { machineId, subject, type: event, error, waitingTimer, keptUntil } = delivery;
  return {
    status: keptUntil ? "waiting" : error === undefined ? "running" : "retrying",
    problem: { kind: "event-queued", event, error, waitingTimer, keptUntil },
    root: `delivery ${machineId} ${subject}`,
  };
}
