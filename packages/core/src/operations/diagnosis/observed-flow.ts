// What a subject's events and the imported documents show about external services. Two topics of a broker are stored in
// any order, so only `isSuperseded` depends on the order of the events.

import type { Passage } from "../../asyncapi/document-record.ts";
import { groupBy } from "../../kernel/group-by.ts";
import { expectedSenders, findSender } from "../../projects/senders.ts";
import type { SentEvent } from "./explanation.ts";
import type { LetterFacts, SubjectFacts } from "./subject-facts.ts";

export type TopicType = Pick<Passage, "topic" | "type">;

/** An event of the subject, with the service that sent it. */
export interface SeenEvent extends TopicType {
  readonly sender: string | undefined;
}

/** A service whose events are known: from its document, as far as that matches the projects' topics, or from its observer. */
export interface FlowService {
  readonly name: string;
  readonly receives: readonly TopicType[];
  readonly sends: readonly TopicType[];
  /** Whether it has sent one of the subject's events, or may have. */
  readonly hasSent: boolean;
}

export interface Flow {
  /** Oldest first. */
  readonly events: readonly SeenEvent[];
  readonly services: readonly FlowService[];
  /** The events that a document sends or receives. */
  readonly described: readonly TopicType[];
}

/** Whether a dead letter comes from a dead-letter source. */
export function isImported({ source }: Pick<LetterFacts, "source">): boolean {
  return source === "external";
}

/** The name under which a dead letter's failure is reported. */
export function rejecterOf({ rejectedBy, consumer }: LetterFacts): string {
  return rejectedBy?.name ?? consumer;
}

/** The service whose part in a subject's flow an imported dead letter may hold up. */
export function serviceOf({ rejectedBy, consumer }: LetterFacts): string {
  return rejectedBy?.isDeclared ? rejectedBy.name : consumer;
}

export function isSame(one: TopicType): (other: TopicType) => boolean {
  return ({ topic, type }) => topic === one.topic && type === one.type;
}

/** A limited role sees only some events, so it gets no services: each would look silent. */
export function flowOf(facts: SubjectFacts, subject: string): Flow {
  const events = facts.events
    .filter((one) => one.subject === subject)
    .sort((one, other) => Number(BigInt(one.seq ?? 0) - BigInt(other.seq ?? 0)))
    .map(({ topic, type, source = "", machineId }) => ({
      topic,
      type,
      sender: findSender(facts, { topic, type, source, machineId }),
    }));
  // A service can only have rejected what was sent, even if no intake has stored that.
  const rejected = facts.letters.flatMap((one) =>
    one.subject === subject && isImported(one) ? one.eventType : [],
  );
  const services = (facts.isPartial ? [] : (facts.services ?? [])).map(({ name, messages }) => {
    const eventsOf = (way: Passage["direction"]) =>
      messages.flatMap(({ direction, events }) => (direction === way ? events : []));
    const sends = eventsOf("sends");
    const isOpen = messages.some(({ direction, isPattern }) => direction === "sends" && isPattern);
    const hasSent =
      events.some((one) => one.sender === name || sends.some(isSame(one))) ||
      sends.some(({ type }) => rejected.includes(type)) ||
      (isOpen && events.some((one) => !isDocumented(facts, one, "sends")));
    return { name, receives: eventsOf("receives"), sends, hasSent };
  });
  const described = services.flatMap(({ sends, receives }) => [...sends, ...receives]);
  const others = rejectersOf(facts, subject, events).filter(
    ({ name }) => !services.some((one) => one.name === name),
  );
  return { events, services: [...services, ...others], described };
}

/** An observer lists only what its service sends, but a dead letter shows what that service receives. */
function rejectersOf(
  facts: SubjectFacts,
  subject: string,
  events: readonly SeenEvent[],
): FlowService[] {
  const letters = facts.letters.filter((one) => one.subject === subject && isImported(one));
  return [...groupBy(letters, serviceOf)].flatMap(([name, own]) => {
    const receives = events.filter(({ type }) => own.some(({ eventType }) => eventType === type));
    const sends = facts.observers.flatMap(({ topic, types, ...observer }) =>
      observer.name === name ? types.map((type) => ({ topic, type })) : [],
    );
    const hasSent = events.some((one) => one.sender === name || sends.some(isSame(one)));
    return receives.length > 0 && sends.length > 0 ? { name, receives, sends, hasSent } : [];
  });
}

function isDocumented(facts: SubjectFacts, event: TopicType, way: Passage["direction"]): boolean {
  return (facts.services ?? []).some(({ passages }) =>
    passages.some((one) => one.direction === way && isSame(event)(one)),
  );
}

export function receiversOf({ services }: Flow, event: TopicType): readonly FlowService[] {
  return services.filter(({ receives }) => receives.some(isSame(event)));
}

/** Whether a service should send something, and has sent nothing. */
export function isSilent({ sends, hasSent }: FlowService): boolean {
  return sends.length > 0 && !hasSent;
}

/** The subject's events that a service receives. */
export function receivedBy({ events }: Flow, { receives }: FlowService): readonly TopicType[] {
  return receives.filter((one) => events.some(isSame(one)));
}

/** Whether another service needs one of a service's events to send its own. */
export function isAwaited(flow: Flow, service: FlowService): boolean {
  return service.sends.some((one) => isContinued(flow, one));
}

export function isContinued(flow: Flow, event: TopicType): boolean {
  return receiversOf(flow, event).some(({ sends }) => sends.length > 0);
}

/** Whether no service needs this one, and the subject has gone on from each of the events without it. */
export function isBypassed(
  flow: Flow,
  service: FlowService,
  events: readonly TopicType[],
): boolean {
  const hasGoneOn = (event: TopicType): boolean =>
    receiversOf(flow, event).some(({ sends }) =>
      sends.some((one) => flow.events.some(isSame(one)) && isContinued(flow, one)),
    );
  return !isAwaited(flow, service) && events.length > 0 && events.every(hasGoneOn);
}

/** The events that no receiver has answered, oldest first. */
export function unansweredOf(flow: Flow): readonly SeenEvent[] {
  return flow.events.filter((one) => !receiversOf(flow, one).some(({ hasSent }) => hasSent));
}

/** The unanswered events that may be the last, and the types of those that neither a document nor an observer names. */
export function lastSeenOf(
  facts: SubjectFacts,
  flow: Flow,
): { readonly candidates: readonly SentEvent[]; readonly undocumented: readonly string[] } {
  const unanswered = unansweredOf(flow);
  const open = unanswered.length > 0 ? unanswered : flow.events;
  const named = open.filter(
    (one) => flow.described.some(isSame(one)) || expectedSenders(facts, one).length > 0,
  );
  // Only documents describe a whole process. An observer lists the types that had been seen when it was written.
  const isDescribed = flow.events.some((one) => flow.described.some(isSame(one)));
  if (named.length === 0 || !isDescribed)
    return { candidates: listed(facts, open), undocumented: [] };
  const others = open.filter((one) => !named.includes(one));
  return {
    candidates: listed(
      facts,
      named.filter((one) => !isSuperseded(facts, named, one)),
    ),
    undocumented: [...new Set(others.map(({ type }) => type))].sort(),
  };
}

/** Whether its sender has sent a further type through the same intake, which keeps their order. A repeat does not count. */
function isSuperseded(
  { services = [] }: SubjectFacts,
  events: readonly SeenEvent[],
  event: SeenEvent,
): boolean {
  const carrierOf = (one: SeenEvent): number | undefined => {
    const carriers = (services.find(({ name }) => name === one.sender)?.messages ?? [])
      .filter((message) => message.direction === "sends" && message.events.some(isSame(one)))
      .flatMap((message) => message.carriers);
    return new Set(carriers).size === 1 ? carriers[0] : undefined;
  };
  const carrier = carrierOf(event);
  const first = events.findIndex(isSame(event));
  return (
    carrier !== undefined &&
    events.some(
      (one) =>
        one.sender === event.sender &&
        events.findIndex(isSame(one)) > first &&
        carrierOf(one) === carrier,
    )
  );
}

/** Each type once per sender, in alphabetical order. */
export function listed(
  { unnamedSenders = [] }: SubjectFacts,
  events: readonly SeenEvent[],
): readonly SentEvent[] {
  return [...new Map(events.map((one) => [`${one.type} ${one.sender}`, one]))]
    .sort(([one], [other]) => one.localeCompare(other, "en"))
    .map(([, { type, sender }]) => ({
      event: type,
      service: sender,
      ...(sender !== undefined && unnamedSenders.includes(sender) && { isUnnamed: true as const }),
    }));
}
