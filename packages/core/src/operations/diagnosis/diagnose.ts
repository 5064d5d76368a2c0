import { omit } from "../../kernel/omit.ts";
import { sagaModelOf } from "../../sagas/saga-model.ts";
import { isNamesake } from "../story/story-members.ts";
import { initialStatesOf } from "./awaited-events.ts";
import { deepestWaitFirst, onlyAborts } from "./deepest-wait.ts";
import {
  type Diagnosis,
  type FamilyEffects,
  type FoundCause,
  mostUrgent,
  toDiagnosis,
} from "./diagnosis.ts";
import { endedCauses, leftOpen } from "./ended-causes.ts";
import type { LateEvent, Situation } from "./explanation.ts";
import { failedOrdersOf, isLeftWaiting, isUnfinishedWork } from "./failed-order.ts";
import { followCauses, requestsOf } from "./follow-causes.ts";
import { hasIdleChildren, hiddenBelow } from "./hidden-children.ts";
import { withLateCauses } from "./late-events.ts";
import { asideStanding, letterCause, toLateEvent } from "./letter-causes.ts";
import { findUnpaidWait, roleOf } from "./letter-role.ts";
import { isImported, rejecterOf } from "./observed-flow.ts";
import { withRecordAction } from "./offer.ts";
import { deliveryCause, type Inquiry, locate, throughChild } from "./own-causes.ts";
import { isAt, type Position } from "./place.ts";
import { stoppedByChild } from "./restart-advice.ts";
import { doubtfulFailures, observedCauses, withOtherFailures } from "./service-causes.ts";
import { childrenOf, notStarted, situationOf } from "./situation.ts";
import type { InstanceFacts, LetterFacts, SubjectFacts } from "./subject-facts.ts";

const UNSHOWN = [
  "chart",
  "calls",
  "timers",
  "timerDueAt",
  "cancelAt",
  "hasHeldTimer",
  "wakeAt",
  "round",
  "consumed",
  "turnedBy",
  "endReason",
  "ledger",
  "reading",
  "undoReading",
  "lastLookups",
  "effects",
] as const;

/** A subject's instance in one machine, with its diagnosis. */
export interface DiagnosedInstance extends Omit<InstanceFacts, (typeof UNSHOWN)[number]> {
  readonly diagnosis: Diagnosis;
}

/** A subject's state in every machine, and the reason for it. */
export interface SubjectDiagnosis {
  /** Undefined if the subject has no instance, open dead letter, pending delivery or observed event. */
  readonly diagnosis: Diagnosis | undefined;
  /** The subject's instances, oldest first. */
  readonly instances: readonly DiagnosedInstance[];
  /** The subject's open dead letters, whether or not they block anything. */
  readonly letters: readonly LetterFacts[];
}

/** Diagnose a subject and each of its instances. The console's pages and the CLI all show this result. */
export function diagnose(read: SubjectFacts): SubjectDiagnosis {
  const late = read.letters.filter((letter) => roleOf(read, letter) !== "lead");
  const answer = search(read, late);
  if (late.length === 0) return answer;
  const noisy = search(read, []);
  return {
    ...answer,
    diagnosis: answer.diagnosis && withLateCauses(answer.diagnosis, noisy.diagnosis),
    instances: answer.instances.map((one) => ({
      ...one,
      diagnosis: withLateCauses(one.diagnosis, noisy.instances.find(isAt(one))?.diagnosis),
    })),
  };
}

/** The `late` dead letters take no part in the search, so they cannot change its result. They are only mentioned. */
function search(read: SubjectFacts, late: readonly LetterFacts[]): SubjectDiagnosis {
  const facts = { ...read, letters: read.letters.filter((letter) => !late.includes(letter)) };
  const inquiry = inquiryOf(facts);
  const { subject } = facts;
  const isOwn = (letter: LetterFacts): boolean =>
    letter.subject === subject && !isByChance(facts, letter);
  const letters = facts.letters.filter(isOwn);
  const own = facts.instances
    .filter((instance) => instance.subject === subject && !isByChance(facts, instance))
    .map((instance) => ({
      instance,
      found: causesOf(inquiry, instance),
      below: lettersBelow(inquiry, instance),
    }));
  const sources = own.map(({ instance }) => instance);
  const orders = failedOrdersOf(facts, sources);
  const left = leftWaitingBy(inquiry, orders, sources);
  // A failed order is the outcome, whatever its parts have made of that.
  const isOutcome = ({ status, links, at }: FoundCause): boolean =>
    status === "finished"
      ? orders.length === 0 || orders.some(isAt(at))
      : !left.some(isAt(links[0]?.at ?? at));
  const causes = own.flatMap(({ found }) => found).filter(isOutcome);
  // Report a dead letter that blocks no instance as a cause only if no instance is blocked.
  const isBlocked = causes.some(({ status }) => status === "blocked");
  const pending = own.length > 0 ? [] : queued(facts, subject);
  const hasInstance = facts.instances.some((one) => one.subject === subject);
  const direct = [
    ...(own.length > 0 ? [] : observedCauses(facts, letters)).filter(
      ({ status }) =>
        status === "blocked" || (pending.length === 0 && !(hasInstance && letters.length === 0)),
    ),
    ...causes,
    ...(isBlocked ? [] : asides(inquiry, sources, letters, causes)),
    ...(isBlocked ? [] : doubtfulFailures(facts, causes, letters)),
    ...own.flatMap(({ below }) => below),
    ...pending,
  ];
  // An instance whose number may be equal by chance is reported as it would be under another one.
  const byChance = own.flatMap(({ instance, found, below }) =>
    facts.story?.coincident?.some(isAt(instance)) ? [...found, ...below] : [],
  );
  const certain = direct.filter((cause) => !byChance.includes(cause));
  const further = causesElsewhere(inquiry, certain);
  const elsewhere = further.filter((cause) => cause.isAside || isOutcome(cause));
  // An instance that the subject's events have reached says more than the last of them.
  const known = certain.filter(
    ({ problem }) => problem.kind !== "last-seen" || elsewhere.length === 0,
  );
  const all = [
    ...known,
    ...elsewhere,
    ...byChance.filter((cause) => cause.isAside || isOutcome(cause)),
  ];
  const continuesIn = findContinuation(facts, further);
  const withContinuation = (cause: FoundCause): FoundCause =>
    continuesIn && cause.status === "finished" && certain.includes(cause)
      ? { ...cause, continuesIn }
      : cause;
  const toNote = (letter: LetterFacts): LateEvent => toLateEvent(read, letter);
  const instances = own.map(({ instance, found, below }) => ({
    ...omit(instance, UNSHOWN),
    diagnosis: toDiagnosis(
      facts,
      [...found.map(withContinuation), ...lateHarmOf(inquiry, instance), ...below],
      effectsOf(facts, [instance, ...blockedElsewhere(facts, found)]),
      late.filter((letter) => isBelow(facts, instance, letter)).map(toNote),
    ),
  }));
  const consequences = facts.letters.filter(
    (one) => one.subject !== subject && isConsequence(facts, one),
  );
  const reported = withOtherFailures(facts, mostUrgent(all), [...letters, ...consequences]);
  // An instance that has the subject's number by chance may have started another instance of the subject's machine.
  const isOfAnotherOrder = ({ machineId }: LetterFacts): boolean =>
    Boolean(facts.story?.coincident?.length) && sources.some((one) => one.machineId === machineId);
  const isReported = (letter: LetterFacts): boolean =>
    isOwn(letter) ||
    (isConsequence(facts, letter) && !isOfAnotherOrder(letter)) ||
    sources.some((instance) => isBelow(facts, instance, letter));
  return {
    diagnosis:
      all.length === 0
        ? undefined
        : toDiagnosis(
            facts,
            reported,
            effectsOf(facts, [...sources, ...blockedElsewhere(facts, all)]),
            late.filter(isReported).map(toNote),
            left.map((one) => situationOf(facts, one)),
          ),
    instances,
    letters: read.letters.filter(isOwn),
  };
}

/** The subject's instances, and those that it has started, whose waits have outlived one of these failed orders. */
function leftWaitingBy(
  facts: Inquiry,
  orders: readonly InstanceFacts[],
  own: readonly InstanceFacts[],
): InstanceFacts[] {
  return facts.instances.filter(
    (one) =>
      one.status === "active" &&
      (own.includes(one) || isStarted(facts, one)) &&
      orders.some((order) => isLeftWaiting(facts, order, one, causesOf(facts, one))),
  );
}

function isBelow(facts: SubjectFacts, parent: InstanceFacts, letter: LetterFacts): boolean {
  return childrenOf(facts, parent).some(
    ({ instance }) => isAt(instance)(letter) || isBelow(facts, instance, letter),
  );
}

/** The active instance at which the most urgent of a subject's consequences begins, unless it serves other stories too. */
function findContinuation(
  { story }: SubjectFacts,
  elsewhere: readonly FoundCause[],
): Position | undefined {
  const [cause] = mostUrgent(elsewhere);
  const at = cause?.links[0]?.at ?? cause?.at;
  if (!at?.isStarted || at.ending !== undefined || story?.shared.some(isAt(at))) return undefined;
  return { machineId: at.machineId, subject: at.subject };
}

/** Whether a machine, or its dead letter, has one of the story's subjects only by chance. */
function isByChance(
  { story }: SubjectFacts,
  { machineId, subject }: Pick<LetterFacts, "machineId" | "subject">,
): boolean {
  return (
    story !== undefined && machineId !== undefined && isNamesake(story, { machineId, subject })
  );
}

/**
 * What a subject's consequences add: a dead letter if nothing blocks the subject itself, and unfinished work once its own
 * instances have ended.
 */
function causesElsewhere(facts: Inquiry, own: readonly FoundCause[]): readonly FoundCause[] {
  const { story, subject } = facts;
  if (story === undefined || own.some(({ status }) => status === "blocked")) return [];
  const isServing = (one: InstanceFacts): boolean =>
    story.shared.some(isAt(one)) &&
    story.arrivals.some(
      (to) => isAt(one)(to) && one.calls.some(({ causeId }) => causeId === to.id),
    );
  const all = facts.instances
    .filter((one) => isStarted(facts, one) || isServing(one) || story.coincident?.some(isAt(one)))
    .flatMap((one) => [
      ...causesOf(facts, one).filter(({ status }) => status === "blocked" || !isIdle(facts, one)),
      ...lettersBelow(facts, one),
    ]);
  // An instance may only be listening, so its wait counts only if it leads to one of the others, to a shared instance's failure,
  // or to a shared instance that it has asked.
  const isDirect = ({ links }: FoundCause): boolean => links[0]?.kind !== "awaits-event";
  const found = all.filter(
    (cause) =>
      all.some((one) => one.root === cause.root && isDirect(one)) ||
      (story.shared.some(isAt(cause.at)) &&
        (["blocked", "retrying"].includes(cause.status) || requestsOf(facts, cause).length > 0)),
  );
  const failures = found.filter(({ status, problem }) => status === "blocked" && problem.letterId);
  const unreported = facts.letters
    .filter((letter) => isConsequence(facts, letter) && !letter.isRetrying)
    .filter((letter) => own.length === 0 || !isImported(letter))
    .filter((letter) => letter.subject !== subject || isByChance(facts, letter))
    .filter((letter) => !facts.children?.some(({ child }) => child.subject === letter.subject))
    .filter(({ id }) => ![...own, ...found].some(({ problem }) => problem.letterId === id))
    .slice(0, 1)
    .map((letter) => aside(facts, letter));
  const isOver = own.every(
    ({ status, problem }) => status === "finished" || problem.kind === "last-seen",
  );
  const ended = own.filter(({ status }) => status === "finished");
  const subjectEnd = isOver ? mostUrgent(ended)[0]?.at : undefined;
  return [
    ...(failures.length > 0 ? failures : unreported),
    ...(isOver ? found.filter(isUnfinishedWork) : []),
  ].map((cause) => ({ ...cause, isElsewhere: true, ...(subjectEnd && { subjectEnd }) }));
}

/** Whether the diagnosed subject has started an instance, or the one that a dead letter belongs to. */
function isStarted(facts: SubjectFacts, one: Pick<LetterFacts, "machineId" | "subject">): boolean {
  const started = facts.story?.consequences.started ?? [];
  return started.some(({ subject }) => subject === one.subject) && !isByChance(facts, one);
}

function isConsequence(facts: SubjectFacts, letter: LetterFacts): boolean {
  const { story, subject } = facts;
  return (
    story?.letterIds.has(letter.id) === true &&
    (story.subject === subject ||
      story.consequences.letterIds.has(letter.id) ||
      isStarted(facts, letter))
  );
}

/** Whether an instance has handled an event, and is back where it only waits to be started again. */
function isIdle({ deliveries }: SubjectFacts, instance: InstanceFacts): boolean {
  const { chart, states, consumed = [], calls } = instance;
  const initial = initialStatesOf(chart);
  return (
    consumed.length > 0 &&
    calls.length === 0 &&
    !deliveries.some(isAt(instance)) &&
    states.every((state) => initial.includes(state))
  );
}

/** The instances under other subjects whose families need the repair, so that their effects are shown with it. */
function blockedElsewhere(facts: SubjectFacts, causes: readonly FoundCause[]): InstanceFacts[] {
  const tops = causes
    .filter(({ status }) => status === "blocked")
    .map(
      ({ links, at }) => links[links.findLastIndex(({ kind }) => kind !== "child") + 1]?.at ?? at,
    );
  return facts.instances.filter(
    (one) => (one.subject !== facts.subject || isByChance(facts, one)) && tops.some(isAt(one)),
  );
}

function effectsOf(facts: SubjectFacts, instances: readonly InstanceFacts[]): FamilyEffects {
  const below = (one: InstanceFacts) => childrenOf(facts, one).map(({ instance }) => instance);
  // A machine that is not a saga has no ledger, so the sagas that it has invoked list their own steps.
  const listing = instances.flatMap((one) => (sagaModelOf(one.chart) ? one : below(one)));
  const hiddenMachines = facts.isPartial ? hiddenBelow(facts, instances) : [];
  return {
    inEffect: listing
      .flatMap(({ effects }) => effects?.listed ?? [])
      .map((one) => withRecordAction(facts, one)),
    inEffectCount: listing.reduce((sum, { effects }) => sum + (effects?.count ?? 0), 0),
    ...(hiddenMachines.length > 0 && { hiddenMachines }),
    areChildrenIdle: instances.every(hasIdleChildren),
  };
}

function inquiryOf(facts: SubjectFacts): Inquiry {
  const known = new Map<string, readonly FoundCause[]>();
  const inquiry: Inquiry = {
    ...facts,
    causesOfChild(child) {
      const key = JSON.stringify([child.machineId, child.subject]);
      if (!known.has(key)) {
        // A child can wait for an event of its parent, which leads back here.
        known.set(key, []);
        known.set(key, causesOfChild(inquiry, child));
      }
      return known.get(key) ?? [];
    },
  };
  return inquiry;
}

function causesOfChild(facts: Inquiry, child: Position): readonly FoundCause[] {
  const instance = facts.instances.find(isAt(child));
  if (instance !== undefined) return causesOf(facts, instance);
  const letters = facts.letters.filter(isAt(child)).map((letter) => aside(facts, letter));
  return mostUrgent([...letters, ...queued(facts, child.subject)]);
}

/** The most urgent causes of one instance; at least one. */
function causesOf(facts: Inquiry, instance: InstanceFacts): readonly FoundCause[] {
  const at = situationOf(facts, instance);
  const found = instance.failure ? [] : followCauses(facts, instance);
  const live = deepestWaitFirst(
    instance,
    found.filter(({ isDeadEnd }) => !isDeadEnd),
  );
  const causes = mostUrgent(
    (live.length > 0 ? live : found.slice(0, 1)).map((cause) =>
      omit(cause, ["hops", "exit", "isDeadEnd"]),
    ),
  );
  const [first] = causes;
  // A resume cannot run a machine's failed saga again until what that saga has left open is settled.
  if (first?.problem.kind === "dead-letter" && first.problem.source === "state") {
    const below = leftOpenBelow(facts, at, instance);
    const own = below.length > 0 ? first : stoppedByChild(facts, instance, first);
    return mostUrgent([...below, own, ...causes.slice(1)]);
  }
  if (first === undefined) {
    if (instance.status !== "active") return mostUrgent(endedCauses(facts, at, instance));
    const root = `instance ${instance.machineId}`;
    return [locate(at, { status: "unknown", root, problem: { kind: "unexplained" } })];
  }
  // If no producer can publish the event any more, report that, although a timer or an external event may still advance
  // the instance.
  const stranded = found.find(
    ({ isDeadEnd, status, exit }) =>
      isDeadEnd && status === "blocked" && !onlyAborts(instance, exit?.name),
  );
  const hasProducer = live.some(({ hops }) => hops > 0);
  if (first.status !== "waiting" || hasProducer || stranded === undefined) return causes;
  return [
    { ...first, deadEnd: { links: stranded.links, at: stranded.at, problem: stranded.problem } },
  ];
}

/**
 * The dead letters that block no instance: every unknown outcome in the family of an active saga, or else the first of
 * the others that are not imported. The rest appear in the subject's list of dead letters.
 */
function asides(
  facts: Inquiry,
  instances: readonly InstanceFacts[],
  letters: readonly LetterFacts[],
  reported: readonly FoundCause[],
): readonly FoundCause[] {
  const open = instances.flatMap((instance) =>
    instance.status === "active" ? leftOpen(facts, situationOf(facts, instance), instance) : [],
  );
  const blocked = open.filter(({ status }) => status === "blocked");
  if (blocked.length > 0) return blocked.map((cause) => ({ ...cause, isAside: true }));
  // A dead letter needs no operator while it is being replayed, or while the child that it reports is being repaired.
  const isInRepair = (letter: LetterFacts): boolean =>
    (letter.isRetrying === true &&
      instances.some(({ calls }) => calls.some(({ id }) => id === letter.effectId))) ||
    [...reported, ...open].some(
      ({ problem, links: [link] }) =>
        problem.letterId === letter.id ||
        (link?.kind === "child" && link.at.ending !== undefined && isAt(link.at)(letter)),
    );
  return letters
    .filter((letter) => !isInRepair(letter) && !isImported(letter))
    .sort((one, other) => Number(one.isRetrying ?? false) - Number(other.isRetrying ?? false))
    .slice(0, 1)
    .map((letter) => aside(facts, letter));
}

/**
 * The late answers that have undone or doubled a step of a running saga, which need not have stopped yet, and the payments
 * that a saga has missed. While a saga waits for a service, which can take hours, all its unknown outcomes count.
 */
function lateHarmOf(facts: Inquiry, instance: InstanceFacts): readonly FoundCause[] {
  if (instance.status !== "active")
    return facts.letters
      .filter((letter) => isAt(instance)(letter) && findUnpaidWait(letter, instance, facts.routes))
      .map((letter) => aside(facts, letter));
  const waitsForService = instance.retries?.some(({ waitingFor }) => waitingFor);
  return leftOpen(facts, situationOf(facts, instance), instance)
    .filter(({ status, links }) => status === "blocked" && links.length === 0)
    .filter(
      ({ problem }) =>
        problem.kind === "unknown-outcome" &&
        (waitsForService ||
          problem.compensation === "confirmed" ||
          problem.isDuplicate ||
          problem.isMissed ||
          problem.isContradicted),
    )
    .map((cause) => ({ ...cause, isAside: true }));
}

/** Every open dead letter of an instance's descendants that is not being repaired. */
function lettersBelow(facts: Inquiry, parent: InstanceFacts): readonly FoundCause[] {
  const at = situationOf(facts, parent);
  return childrenOf(facts, parent).flatMap(({ instance: child, ...place }) => {
    const left = child.status === "active" ? leftOpen(facts, situationOf(facts, child), child) : [];
    const reported = [...facts.causesOfChild(child), ...left].filter(
      ({ status, links, problem }) =>
        status === "blocked" && links.length === 0 && problem.letterId,
    );
    const others = facts.letters
      .filter(isAt(child))
      .filter(({ reason, source }) => reason !== "unknown_outcome" && source !== "state")
      .filter(({ effectId }) => !child.calls.some(({ id }) => id === effectId))
      .map((letter) => aside(facts, letter));
    return [...reported, ...others, ...lettersBelow(facts, child)].map((cause) =>
      throughChild(at, place, { ...cause, isAside: true }),
    );
  });
}

function leftOpenBelow(facts: Inquiry, at: Situation, instance: InstanceFacts): FoundCause[] {
  return leftOpen(facts, at, instance).filter(({ links }) => links.length > 0);
}

function aside(facts: SubjectFacts, letter: LetterFacts): FoundCause {
  const { machineId, subject } = letter;
  const key = { machineId: rejecterOf(letter), subject };
  const instance = machineId === undefined ? undefined : facts.instances.find(isAt(key));
  const at = instance === undefined ? notStarted(key) : situationOf(facts, instance);
  const cause = letterCause(letter, instance, facts.routes);
  const problem =
    cause.problem.kind === "dead-letter"
      ? {
          ...cause.problem,
          ...asideStanding(facts.routes, letter, instance, roleOf(facts, letter)),
        }
      : cause.problem;
  return {
    ...locate(at, { ...cause, problem }),
    machineId,
    isAside: true,
  };
}

function queued(facts: SubjectFacts, subject: string): FoundCause[] {
  return facts.deliveries
    .filter((delivery) => delivery.subject === subject && !isByChance(facts, delivery))
    .slice(0, 1)
    .map((delivery) => ({
      ...locate(notStarted(delivery), deliveryCause(delivery)),
      machineId: undefined,
    }));
}
