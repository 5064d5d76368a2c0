// The causes that lie in external services. docs/reference/diagnosis.md summarises these rules for users.

import { expectedSenders } from "../../projects/senders.ts";
import type { FoundCause } from "./diagnosis.ts";
import type { Doubt, ServiceEvent, Situation } from "./explanation.ts";
import { letterCause } from "./letter-causes.ts";
import {
  type Flow,
  flowOf,
  isAwaited,
  isBypassed,
  isContinued,
  isImported,
  isSilent,
  lastSeenOf,
  listed,
  receivedBy,
  rejecterOf,
  serviceOf,
  type TopicType,
  unansweredOf,
} from "./observed-flow.ts";
import { notStarted } from "./situation.ts";
import type { LetterFacts, SubjectFacts } from "./subject-facts.ts";
import { inSequence } from "./usually-text.ts";

/** The oldest of a service's imported dead letters of one type stands for its repeats. Its `consumer` is that service. */
function importedOf(letters: readonly LetterFacts[]): readonly LetterFacts[] {
  const imported = letters.filter(isImported);
  return imported
    .filter((one) => imported.find((other) => isRepeat(one, other)) === one)
    .map((one) => ({ ...one, consumer: serviceOf(one) }))
    .sort((one, other) => rejecterOf(one).localeCompare(rejecterOf(other), "en"));
}

function isRepeat(one: LetterFacts, other: LetterFacts): boolean {
  return rejecterOf(one) === rejecterOf(other) && one.eventType === other.eventType;
}

function failureOf(letter: LetterFacts): FoundCause {
  const at = notStarted({ machineId: rejecterOf(letter), subject: letter.subject });
  return { ...letterCause(letter, undefined), links: [], at };
}

/**
 * The dead letters that keep an event from the instance at `at`: those of its sender, or of the services before that
 * sender if it has received nothing yet.
 *
 * @param service - the sender, if the instance's chart names it
 */
export function failuresBefore(
  facts: SubjectFacts,
  at: Situation,
  awaited: TopicType,
  service?: string,
): FoundCause[] {
  const letters = importedOf(facts.letters.filter(({ subject }) => subject === at.subject));
  if (letters.length === 0) return [];
  const flow = flowOf(facts, at.subject);
  const senders = service === undefined ? expectedSenders(facts, awaited) : [service];
  const names = new Set(senders);
  for (const name of names) {
    const own = flow.services.find((one) => one.name === name);
    const hasFailed = letters.some(({ consumer }) => consumer === name);
    if (own === undefined || hasFailed || own.hasSent || receivedBy(flow, own).length > 0) continue;
    for (const before of own.receives.flatMap((one) => expectedSenders(facts, one)))
      names.add(before);
  }
  return letters
    .filter(({ consumer }) => names.has(consumer))
    .map((letter) => {
      const services = senders.includes(letter.consumer) ? [letter.consumer] : senders;
      const link = { kind: "awaits-event", at, event: awaited.type, services } as const;
      return { ...failureOf(letter), links: [link] };
    });
}

/** What is known of a subject without an instance: the dead letters that stop it, or else where it was last seen. */
export function observedCauses(facts: SubjectFacts, letters: readonly LetterFacts[]): FoundCause[] {
  const imported = importedOf(letters);
  const flow = flowOf(facts, facts.subject);
  // The newest of the events that a limited role can see need not be the last.
  if (facts.isPartial)
    return imported.map((letter) => ({ ...failureOf(letter), doubt: doubtOf(facts, []) }));
  const stopping = imported
    .filter((one) => findEndSince(facts, one) === undefined)
    .filter((one) => isStopping(flow, one) || !isCleared(facts, flow, one));
  const hasEnded = imported.some((one) => findEndSince(facts, one));
  const silent = hasEnded ? [] : silentOf(flow, imported);
  if (stopping.length > 0) {
    const isNeeded = ({ consumer }: LetterFacts): boolean =>
      flow.services.some((one) => one.name === consumer && isAwaited(flow, one));
    const isDoubted = (letter: LetterFacts): boolean =>
      flow.events.length > 0 && !isNeeded(letter) && !hasDocument(facts, letter.consumer);
    const rankOf = (letter: LetterFacts): number =>
      Number(!isNeeded(letter)) + Number(isDoubted(letter));
    return stopping
      .sort((one, other) => rankOf(one) - rankOf(other))
      .map((letter, at) => ({
        ...failureOf(letter),
        ...(isDoubted(letter) && {
          doubt: doubtOf(facts, inSequence(listed(facts, flow.events), facts.comparison)),
        }),
        ...(at === stopping.length - 1 && silent.length > 0 && { silent }),
      }));
  }
  const { candidates, undocumented } = lastSeenOf(facts, flow);
  const [last, ...rivals] = candidates;
  if (last === undefined || (imported.length === 0 && !isObserved(facts, flow))) return [];
  return [
    {
      status: "unknown",
      root: `events ${facts.subject}`,
      links: [],
      at: notStarted({ machineId: last.service ?? "", subject: facts.subject }),
      problem: { kind: "last-seen", ...last, rivals, undocumented, ...facts.comparison },
      ...(silent.length > 0 && { silent }),
    },
  ];
}

/**
 * The event with which a subject has ended since a service rejected an earlier one: a type in `finalTypes`, or the
 * cancellation of what its first event was about, as `order.cancelled` is after `order.placed`.
 */
function findEndSince(
  facts: SubjectFacts,
  { subject, eventType }: LetterFacts,
): string | undefined {
  const types = flowOf(facts, subject).events.map(({ type }) => type);
  const rejectedAt = types.indexOf(eventType);
  if (facts.isPartial || rejectedAt < 0) return undefined;
  const isEnd = (type: string): boolean => {
    const [, noun] = /^(.+)cancell?ed$/i.exec(type) ?? [];
    return (
      facts.observers.some(({ finalTypes }) => finalTypes?.includes(type)) ||
      (noun !== undefined && types[0]?.startsWith(noun) === true)
    );
  };
  // A service that has rejected the end itself, or what followed it, may owe a refund.
  const endAt = types.findIndex(isEnd);
  return endAt > rejectedAt ? types[endAt] : undefined;
}

/** The imported dead letters of a subject that waits for an event of an unknown sender, which may be any of their services. */
export function doubtfulFailures(
  facts: SubjectFacts,
  causes: readonly FoundCause[],
  letters: readonly LetterFacts[],
): FoundCause[] {
  const [link] = causes.flatMap(({ problem, at }) => {
    if (problem.kind !== "awaits-event" || problem.step !== undefined) return [];
    const { event, services, machines } = problem;
    const isKnown = facts.routes.some(
      (route) => route.type === event && expectedSenders(facts, route).length > 0,
    );
    return isKnown || machines ? [] : ({ kind: "awaits-event", at, event, services } as const);
  });
  if (link === undefined) return [];
  const doubt = doubtOf(facts, []);
  return importedOf(letters).map((letter) => ({
    ...failureOf(letter),
    links: [link],
    isAside: true,
    doubt,
  }));
}

function doubtOf({ isPartial }: SubjectFacts, seen: Doubt["seen"]): Doubt {
  return { documents: isPartial ? "hidden" : "missing", seen };
}

function hasDocument({ services = [] }: SubjectFacts, service: string): boolean {
  return services.some(({ name }) => name === service);
}

/**
 * Whether documents show that the subject does not depend on a dead letter's service: no service needs a further event from
 * it, or another one continues from the rejected event.
 */
function isCleared(facts: SubjectFacts, flow: Flow, { consumer, eventType }: LetterFacts): boolean {
  const documented = flow.services.filter(({ name }) => hasDocument(facts, name));
  const own = documented.find(({ name, receives }) => name === consumer && receives.length > 0);
  if (own !== undefined)
    return !own.sends.some(
      (sent) => isContinued(flow, sent) && !flow.events.some(({ type }) => type === sent.type),
    );
  return documented.some(
    ({ receives, sends }) => sends.length > 0 && receives.some(({ type }) => type === eventType),
  );
}

/** What a machine has published is left over from an instance that retention has deleted. */
function isObserved({ events, subject, observers }: SubjectFacts, flow: Flow): boolean {
  return (
    !events.some((one) => one.subject === subject && one.machineId) &&
    flow.events.some(({ topic, sender }) => sender || observers.some((one) => one.topic === topic))
  );
}

/** The services that have received an event and neither answered nor rejected it, those that others wait for first. */
function silentOf(flow: Flow, letters: readonly LetterFacts[]): ServiceEvent[] {
  return flow.services
    .filter((one) => isSilent(one) && !letters.some(({ consumer }) => consumer === one.name))
    .filter((one) => !isBypassed(flow, one, receivedBy(flow, one)))
    .sort((one, other) => Number(isAwaited(flow, other)) - Number(isAwaited(flow, one)))
    .flatMap((one) =>
      receivedBy(flow, one)
        .slice(0, 1)
        .map(({ type }) => ({ service: one.name, event: type })),
    );
}

/** Whether the records show that the subject has stopped at a dead letter, in whichever order they were stored. */
function isStopping(flow: Flow, { consumer, eventType }: LetterFacts): boolean {
  if (flow.events.length === 0) return true;
  const own = flow.services.find(({ name }) => name === consumer);
  const isRejected = ({ type }: TopicType): boolean => type === eventType;
  const rivals = flow.services.filter(
    (one) => one !== own && isSilent(one) && receivedBy(flow, one).some(isRejected),
  );
  if (own !== undefined && isSilent(own)) {
    if (isAwaited(flow, own)) return true;
    const received = receivedBy(flow, own);
    return !isBypassed(flow, own, received) && !rivals.some((one) => isAwaited(flow, one));
  }
  if (rivals.length > 0 || !flow.events.some(isRejected)) return false;
  const unanswered = unansweredOf(flow);
  if (unanswered.length > 0) return unanswered.every(isRejected);
  // A service that drives the others has always sent something, so every event looks answered.
  return own?.sends.some(({ type }) => !flow.events.some((one) => one.type === type)) === true;
}

/** Name, after the last cause, the imported dead letters that none of the causes reports. */
export function withOtherFailures(
  facts: SubjectFacts,
  causes: readonly FoundCause[],
  letters: readonly LetterFacts[],
): readonly FoundCause[] {
  const reported = letters.filter(({ id }) =>
    causes.some(({ problem }) => problem.letterId === id),
  );
  const others = importedOf(letters).filter(
    (letter) => !reported.some((one) => isRepeat(one, letter)),
  );
  const otherFailures = others.map((one) => {
    const endedBy = facts.instances.length === 0 ? findEndSince(facts, one) : undefined;
    return {
      service: rejecterOf(one),
      event: one.eventType,
      letterId: one.id,
      ...(endedBy && { endedBy }),
    };
  });
  return causes.map((cause, at) =>
    at === causes.length - 1 && otherFailures.length > 0 ? { ...cause, otherFailures } : cause,
  );
}
