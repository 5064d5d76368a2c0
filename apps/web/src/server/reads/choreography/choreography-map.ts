import { defaultEventName } from "@sagascope/core";
import { type Chart, publicationsOf } from "@sagascope/core/charts";
import type { Choreography } from "@sagascope/core/internal";
import { choreographyOf, START_EVENT } from "@sagascope/core/internal";
import { groupBy } from "@sagascope/core/internal/group-by";
import { isSagaProgress, needsNoProducer } from "./expected-gaps.ts";

/**
 * The kind of a node on the choreography map. `outside` is a producer that is neither a machine nor an observed
 * service.
 */
export type MapNodeKind = "machine" | "service" | "outside" | "relay" | "feed";

interface TopicType {
  readonly topic: string;
  readonly type: string;
}

/** Recently recorded envelopes of one type from one producer. */
export interface SeenEnvelopes extends TopicType {
  /** The producer's node id. */
  readonly from: string;
  readonly count: number;
  readonly lastAt: Date;
}

/** The database inputs from which the map is built. */
export interface ChoreographyFacts {
  readonly machines: readonly {
    readonly machineId: string;
    readonly project: string;
    readonly version: string;
    readonly chart: Chart;
    /** The other charts that have running instances. */
    readonly previous?: readonly Chart[];
    /** The topic that the machine publishes to. */
    readonly topic: string;
    readonly active: number;
    /** The event with which `client.start` and schedules start the machine. */
    readonly startEvent?: string | undefined;
    /** All events of the chart that create an instance. */
    readonly startingEvents?: readonly string[] | undefined;
  }[];
  /** What each recurring schedule starts or publishes. */
  readonly schedules?: readonly (TopicType | { readonly machine: string })[];
  readonly routes: readonly (TopicType & { readonly machine: string; readonly event?: string })[];
  readonly observers: readonly {
    readonly name: string;
    readonly topic: string;
    /** The event types that the observed service is known to publish; empty means any. */
    readonly types: readonly string[];
  }[];
  /** The event types that imported services and declared receivers consume. */
  readonly consumers?: readonly (TopicType & { readonly name: string })[];
  /** Consumers other than machines. The type `*` matches the whole topic. */
  readonly relaysAndFeeds: readonly (TopicType & {
    readonly kind: "relay" | "feed";
    readonly name: string;
  })[];
  readonly seen: readonly SeenEnvelopes[];
  readonly letters: readonly {
    readonly consumer: string;
    readonly type: string;
    readonly open: number;
    /** Whether they come from a dead-letter source, so that `consumer` is the service that rejected them. */
    readonly isImported?: boolean;
  }[];
}

/** A producer or consumer. */
export interface MapNode {
  /** `<kind>:<name>` */
  readonly id: string;
  readonly kind: MapNodeKind;
  readonly name: string;
  /** Machines only: the project, the current chart version and the number of active instances. */
  readonly project?: string;
  readonly version?: string;
  readonly active?: number;
  /** The number of envelopes that this node published recently, to any consumer. */
  readonly said: number;
  readonly openLetters: number;
}

/** One event type flowing from a producer to a consumer. */
export interface MapLink extends TopicType {
  readonly from: string;
  readonly to: string;
  /** The receiving chart's event name; null if the consumer is not a chart. */
  readonly event: string | null;
  /** The number of recent envelopes, and when the last one was recorded. */
  readonly count: number;
  readonly lastAt: Date | null;
  /** This consumer's open dead letters of this type, from any producer. */
  readonly openLetters: number;
  /** Whether the link is part of a cycle that has no exit in the charts. */
  readonly isEndless: boolean;
  /** Whether the receiving chart has no transition for this event, so that every envelope is dead-lettered. */
  readonly isUnhandled: boolean;
  /** Set if the consumer is a relay or feed of the whole topic, which does not show that anything needs this type. */
  readonly isWholeTopic?: true;
  /** Set for a service's reply to a saga's request. */
  readonly isReply?: true;
  /** Set if the event creates an instance of its consumer. */
  readonly isStart?: true;
}

/** The graph of producers and consumers, both declared and observed. */
export interface ChoreographyMap {
  readonly nodes: readonly MapNode[];
  readonly links: readonly MapLink[];
  /** Each cycle's machines in order, and the event type that each sends to the next. */
  readonly cycles: readonly {
    readonly machines: readonly string[];
    readonly types: readonly string[];
    readonly isEndless: boolean;
  }[];
  /** Event types that are published but have no known consumer. Excludes the progress events of sagas. */
  readonly unheard: readonly (TopicType & {
    readonly machine: string;
    readonly count: number;
    /** The relays and feeds of the whole topic, if any. A consumer may exist behind them. */
    readonly forwardedBy?: readonly string[];
  })[];
  /**
   * Event types that have a route but no known producer: no machine, observed service or schedule, and no recent sender
   * or client.
   */
  readonly unsaid: readonly (TopicType & { readonly machine: string })[];
}

export function nodeId(kind: MapNodeKind, name: string): string {
  return `${kind}:${name}`;
}

type BareLink = Pick<
  MapLink,
  "from" | "to" | "topic" | "type" | "event" | "isWholeTopic" | "isReply"
>;

/** Combine the declared charts and routes with observed traffic. Pure. */
export function buildChoreographyMap(stored: ChoreographyFacts): ChoreographyMap {
  const declared = choreographyOf({
    machines: stored.machines,
    routes: stored.routes,
    observers: stored.observers.map(({ name, topic, types }) =>
      types.length === 0 ? { name, topic } : { name, topic, types },
    ),
  });
  const facts = { ...stored, seen: withRepliers(stored.seen, declared) };
  const ofCharts = declaredLinks(facts, declared).filter((link) => !isOtherSender(facts, link));
  const toServices = linksToServices(facts);
  const consumerId = consumerIds(facts, [...ofCharts, ...toServices]);
  const links = distinct([
    ...ofCharts,
    ...toServices,
    ...linksToRelaysAndFeeds(facts, consumerId),
    ...linksFromOutside(facts),
  ]).map((link) => complete(facts, declared, link));
  return {
    nodes: nodesOf(facts, links, consumerId),
    links,
    cycles: declared.cycles.map(({ links: steps, isEndless }) => ({
      machines: steps.map(({ from }) => from),
      types: steps.map(({ type }) => type),
      isEndless,
    })),
    unheard: unheardOf(facts, declared, links),
    unsaid: declared.unsaid
      .filter((route) => !needsNoProducer(facts, route))
      .filter(
        (route) => !links.some((link) => isSame(link, route) && link.to === machine(route.machine)),
      )
      .map(({ machine: name, topic, type }) => ({ machine: name, topic, type })),
  };
}

const machine = (name: string) => nodeId("machine", name);

/** Keeps the first of the links that carry one type between the same nodes. */
function distinct(links: readonly BareLink[]): readonly BareLink[] {
  const groups = groupBy(links, ({ from, to, topic, type }) =>
    JSON.stringify([from, to, topic, type]),
  );
  return [...groups.values()].flatMap((group) => group.slice(0, 1));
}

function unheardOf(
  facts: ChoreographyFacts,
  declared: Choreography,
  links: readonly MapLink[],
): ChoreographyMap["unheard"] {
  return declared.unheard
    .filter((publication) => !isSagaProgress(facts, publication))
    .filter((publication) => !facts.consumers?.some((consumer) => isSame(consumer, publication)))
    .flatMap((publication) => {
      const { count } = seenFrom(facts, machine(publication.machine), publication);
      const forwardedBy = facts.relaysAndFeeds
        .filter((one) => consumes(one, publication))
        .map(({ name }) => name);
      if (forwardedBy.length === 0) return [{ ...publication, count }];
      const hasConsumer = links.some((link) => isSame(link, publication) && !link.isWholeTopic);
      return hasConsumer ? [] : [{ ...publication, count, forwardedBy }];
    });
}

function declaredLinks(facts: ChoreographyFacts, declared: Choreography): readonly BareLink[] {
  const services = new Set(facts.observers.map(({ name }) => name));
  return declared.links.map(({ from, to, topic, type, event, request }) => ({
    from: request === "reply" || services.has(from) ? nodeId("service", from) : machine(from),
    to: request === "command" ? nodeId("service", to) : machine(to),
    topic,
    type,
    event: request === "command" ? null : event,
    ...(request === "reply" && { isReply: true }),
  }));
}

/** An observer without types is not drawn as the producer of what another service declares, unless it was seen to send that. */
function isOtherSender(facts: ChoreographyFacts, link: BareLink): boolean {
  const own = facts.observers.filter(({ name }) => nodeId("service", name) === link.from);
  const declares = ({ topic, types }: ChoreographyFacts["observers"][number]): boolean =>
    topic === link.topic && types.includes(link.type);
  return (
    own.length > 0 &&
    !link.isReply &&
    !own.some(declares) &&
    facts.observers.some(declares) &&
    seenFrom(facts, link.from, link).count === 0
  );
}

/** Attribute a reply to the service that its request names, regardless of its `source`. */
function withRepliers(
  seen: readonly SeenEnvelopes[],
  { links }: Choreography,
): readonly SeenEnvelopes[] {
  return seen.map((envelopes) => {
    const reply = links.find((link) => link.request === "reply" && isSame(link, envelopes));
    return reply === undefined ? envelopes : { ...envelopes, from: nodeId("service", reply.from) };
  });
}

type ConsumerId = (consumer: ChoreographyFacts["relaysAndFeeds"][number]) => string;

/** A relay or feed with the name of a service is how that service receives its events, so they share its node. */
function consumerIds({ observers }: ChoreographyFacts, links: readonly BareLink[]): ConsumerId {
  const nodes = new Set([
    ...observers.map(({ name }) => nodeId("service", name)),
    ...links.flatMap(({ from, to }) => [from, to]),
  ]);
  return ({ kind, name }) => nodeId(nodes.has(nodeId("service", name)) ? "service" : kind, name);
}

function publishedByMachines({
  machines,
}: ChoreographyFacts): readonly (TopicType & { readonly from: string })[] {
  return machines.flatMap(({ machineId, topic, chart }) =>
    publicationsOf(chart).map(({ type }) => ({ from: machine(machineId), topic, type })),
  );
}

function linksToRelaysAndFeeds(
  facts: ChoreographyFacts,
  consumerId: ConsumerId,
): readonly BareLink[] {
  return publishedByMachines(facts).flatMap((publication) =>
    facts.relaysAndFeeds
      .filter((consumer) => consumes(consumer, publication))
      .map((consumer): BareLink => {
        const to = consumerId(consumer);
        const isWholeTopic = consumer.type === "*" && to !== nodeId("service", consumer.name);
        return { ...publication, to, event: null, ...(isWholeTopic && { isWholeTopic }) };
      }),
  );
}

/** Links each external service to every declared or observed producer of the types that it receives or has rejected. */
function linksToServices(facts: ChoreographyFacts): readonly BareLink[] {
  const published = [
    ...publishedByMachines(facts),
    ...facts.observers.flatMap(({ name, topic, types }) =>
      types.map((type) => ({ from: nodeId("service", name), topic, type })),
    ),
    ...facts.seen.filter(({ from }) => !from.startsWith(machine(""))),
  ];
  const rejected = facts.letters.flatMap(({ consumer: name, type, isImported }) =>
    published.flatMap((one) =>
      isImported && one.type === type ? { name, topic: one.topic, type } : [],
    ),
  );
  return [...(facts.consumers ?? []), ...rejected].flatMap(({ name, ...consumed }) =>
    published
      .filter((publication) => isSame(publication, consumed))
      .map(({ from }) => ({ from, to: nodeId("service", name), ...consumed, event: null })),
  );
}

/** External producers are not declared, so they are inferred from observed events. */
function linksFromOutside({ seen, routes }: ChoreographyFacts): readonly BareLink[] {
  return seen
    .filter(({ from }) => from.startsWith(nodeId("outside", "")))
    .flatMap((envelopes) =>
      routes
        .filter((route) => isSame(route, envelopes))
        .map(({ machine: to, topic, type, event }) => ({
          from: envelopes.from,
          to: machine(to),
          topic,
          type,
          event: event ?? defaultEventName(type),
        })),
    );
}

function isSame(one: TopicType, other: TopicType): boolean {
  return one.topic === other.topic && one.type === other.type;
}

function consumes(consumer: TopicType, publication: TopicType): boolean {
  return (
    consumer.topic === publication.topic &&
    (consumer.type === "*" || consumer.type === publication.type)
  );
}

function complete(facts: ChoreographyFacts, declared: Choreography, link: BareLink): MapLink {
  const isLink = (other: TopicType & { readonly from: string; readonly to: string }) =>
    isSame(link, other) && machine(other.from) === link.from && machine(other.to) === link.to;
  const consumer = facts.machines.find(({ machineId }) => machine(machineId) === link.to);
  const isStart = [START_EVENT, ...(consumer?.startingEvents ?? [])].some(
    (event) => event === link.event,
  );
  return {
    ...link,
    ...(isStart && { isStart }),
    ...seenFrom(facts, link.from, link),
    openLetters: total(
      facts.letters.filter(
        ({ consumer, type, isImported }) =>
          nodeId(isImported ? "service" : "machine", consumer) === link.to && type === link.type,
      ),
    ),
    isEndless: declared.cycles.some(({ isEndless, links }) => isEndless && links.some(isLink)),
    isUnhandled: declared.unhandled.some(
      (route) => machine(route.machine) === link.to && isSame(link, route),
    ),
  };
}

function seenFrom({ seen }: ChoreographyFacts, from: string, publication: TopicType) {
  const rows = seen.filter((one) => one.from === from && isSame(one, publication));
  const latest = Math.max(...rows.map(({ lastAt }) => lastAt.getTime()));
  const count = rows.reduce((sum, row) => sum + row.count, 0);
  return { count, lastAt: rows.length === 0 ? null : new Date(latest) };
}

function nodesOf(
  facts: ChoreographyFacts,
  links: readonly MapLink[],
  consumerId: ConsumerId,
): readonly MapNode[] {
  const endsOf = (kind: MapNodeKind) =>
    links.flatMap(({ from, to }) => [from, to]).filter((id) => id.startsWith(nodeId(kind, "")));
  return [
    ...facts.machines.map(({ machineId, project, version, active }) => ({
      id: machine(machineId),
      kind: "machine" as const,
      name: machineId,
      project,
      version,
      active,
      said: countPublishedBy(facts, machine(machineId)),
      openLetters: lettersOf(facts, machine(machineId), machineId),
    })),
    ...unique(
      [...facts.observers.map(({ name }) => nodeId("service", name)), ...endsOf("service")],
      facts,
    ),
    ...unique(endsOf("outside"), facts),
    ...unique(
      facts.relaysAndFeeds.map(consumerId).filter((id) => !id.startsWith(nodeId("service", ""))),
      facts,
    ),
  ];
}

function unique(ids: readonly string[], facts: ChoreographyFacts): readonly MapNode[] {
  return [...new Set(ids)].map((id) => {
    const at = id.indexOf(":");
    const name = id.slice(at + 1);
    return {
      id,
      kind: id.slice(0, at) as MapNodeKind,
      name,
      said: countPublishedBy(facts, id),
      openLetters: lettersOf(facts, id, name),
    };
  });
}

function countPublishedBy({ seen }: ChoreographyFacts, id: string): number {
  return seen.filter(({ from }) => from === id).reduce((sum, { count }) => sum + count, 0);
}

/** Imported dead letters count only for a service, because their queue may have the name of a machine. */
function lettersOf({ letters }: ChoreographyFacts, id: string, name: string): number {
  const isService = id === nodeId("service", name);
  return total(letters.filter((row) => row.consumer === name && (isService || !row.isImported)));
}

function total(letters: ChoreographyFacts["letters"]): number {
  return letters.reduce((sum, { open }) => sum + open, 0);
}
