import type { DiagnosedCause, Usually } from "@sagascope/core/internal";
import { shownCausesOf, withTied } from "@sagascope/core/internal/words";
import type { MapLink, MapNode, SubjectPath } from "../choreography.ts";
import { mapNodeName } from "../choreography.ts";
import { arrowId } from "../scene/map-lines.ts";
import type { MapGraph } from "../scene/map-scene.ts";

type Envelope = SubjectPath["envelopes"][number];

/** Begins the id of a consumer that is only listed, such as a project that dead-letters an event without a route. */
const UNDRAWN = "undrawn:";

export interface Receiver {
  /** A node's id. */
  readonly to: string;
  /** `sent`: published for a service, whose handling is not recorded. */
  readonly outcome: Envelope["consumers"][number]["outcome"] | "sent";
  readonly letterId: string | null;
}

/** An envelope on a subject's path, or consecutive envelopes with the same type, ends and outcomes. */
export interface PathStep {
  readonly envelope: Envelope;
  readonly count: number;
  readonly from: string;
  readonly receivers: readonly Receiver[];
}

/** An event that would move the subject on. */
export interface ExpectedEvent {
  readonly type: string;
  /** Undefined if no producer is known. */
  readonly from: string | undefined;
  /** Undefined if no receiver is known. */
  readonly to: string | undefined;
  /** Set if it is only inferred from similar orders. */
  readonly isUsual?: true;
  /** False if its producer must first receive another event, or be repaired. */
  readonly isNext: boolean;
}

/** A story in terms of the map's nodes. */
export interface TracedPath {
  readonly steps: readonly PathStep[];
  /** The next event first. */
  readonly expected: readonly ExpectedEvent[];
}

export function tracePath(graph: MapGraph, path: SubjectPath): TracedPath {
  const expected = shownCausesOf(path.diagnosis).flatMap((cause) => expectedBy(graph, cause));
  return { steps: stepsOf(graph, path.envelopes), expected: distinct(expected) };
}

/**
 * Add the nodes and links that only the path has, such as a client or a sender that was last seen days ago. A pending
 * delivery adds none, because it lasts only a moment.
 */
export function withPath(graph: MapGraph, { steps, expected }: TracedPath): MapGraph {
  const drawn = new Set(graph.links.filter(({ isWholeTopic }) => !isWholeTopic).map(arrowId));
  const hops = [
    ...steps.flatMap(({ from, receivers, envelope: { topic, type } }) =>
      receivers
        .filter(({ to, outcome }) => outcome !== "pending" && !to.startsWith(UNDRAWN))
        .map(({ to }) => ({ from, to, topic, type })),
    ),
    ...expected.flatMap(({ from, to, type }) =>
      from === undefined || to === undefined ? [] : { from, to, topic: "", type },
    ),
  ];
  const links = distinct(hops)
    .filter((hop) => !drawn.has(arrowId(hop)))
    .map(
      (hop): MapLink => ({
        ...hop,
        event: null,
        count: 0,
        lastAt: null,
        openLetters: 0,
        isEndless: false,
        isUnhandled: false,
      }),
    );
  const nodes = distinct(links.flatMap(({ from, to }) => [from, to]))
    .filter((id) => !graph.nodes.some((node) => node.id === id))
    .map(
      (id): MapNode => ({
        id,
        kind: id.split(":")[0] as MapNode["kind"],
        name: mapNodeName(id),
        said: 0,
        openLetters: 0,
      }),
    );
  return { ...graph, nodes: [...graph.nodes, ...nodes], links: [...graph.links, ...links] };
}

function stepsOf(graph: MapGraph, envelopes: readonly Envelope[]): readonly PathStep[] {
  const steps: PathStep[] = [];
  const keyOf = ({ envelope, from, receivers }: PathStep): string =>
    JSON.stringify([envelope.type, from, receivers]);
  const seen = new Set<string>();
  for (const envelope of envelopes) {
    // A sender may repeat an event, as after a lost response. A copy that was recognised as a duplicate is no step.
    const identity = JSON.stringify([envelope.topic, envelope.source, envelope.id]);
    if (seen.has(identity) && envelope.consumers.length === 0) continue;
    seen.add(identity);
    const isOfType = ({ topic, type }: Pick<MapLink, "topic" | "type">): boolean =>
      topic === envelope.topic && type === envelope.type;
    const links = graph.links.filter(isOfType);
    const from = senderOf(envelope, links);
    const receivers = receiversOf(
      graph,
      envelope,
      links.filter((link) => link.from === from),
    );
    const isSagaProgress =
      envelope.machineId !== null &&
      receivers.length === 0 &&
      links.every(({ isWholeTopic }) => isWholeTopic) &&
      !graph.unheard.some(isOfType);
    if (isSagaProgress) continue;
    const step = { envelope, count: 1, from, receivers };
    const last = steps.at(-1);
    if (last && keyOf(last) === keyOf(step))
      steps[steps.length - 1] = { ...last, count: last.count + 1 };
    else steps.push(step);
  }
  return steps;
}

function senderOf({ machineId, service, source }: Envelope, links: readonly MapLink[]): string {
  if (machineId !== null) return `machine:${machineId}`;
  const reply = links.find(({ isReply }) => isReply);
  return reply?.from ?? (service === null ? `outside:${source}` : `service:${service}`);
}

function receiversOf(
  { nodes, unheard }: MapGraph,
  { consumers, topic, type }: Envelope,
  links: readonly MapLink[],
): readonly Receiver[] {
  const externalId = (name: string): string =>
    nodes.find((node) => node.kind !== "machine" && node.name === name)?.id ?? `${UNDRAWN}${name}`;
  // A service's dead letter does not keep the event from the other services, as a relay's does.
  const isForwarded = consumers.every(
    ({ name, isMachine }) =>
      isMachine || [UNDRAWN, "service:"].some((kind) => externalId(name).startsWith(kind)),
  );
  const hasNoTransport = unheard.some((one) => one.topic === topic && one.type === type);
  const declared = links
    .filter(({ event, isWholeTopic }) => event === null && !isWholeTopic && !hasNoTransport)
    .map(({ to }): Receiver => ({ to, outcome: isForwarded ? "sent" : "pending", letterId: null }));
  const recorded = consumers
    .filter(({ isMachine, outcome }) => isMachine || outcome === "failed")
    .map(
      ({ name, isMachine, outcome, letterId }): Receiver => ({
        to: isMachine ? `machine:${name}` : externalId(name),
        outcome,
        letterId,
      }),
    );
  // A consumer is listed twice if it handled the event and its call then failed. The failure replaces the other entry.
  const all = [...recorded, ...declared, ...recorded.filter(({ outcome }) => outcome === "failed")];
  return [...new Map(all.map((one) => [one.to, one])).values()];
}

/** The diagnosis's chain of awaited events, from its far end back to the subject. */
function expectedBy(graph: MapGraph, cause: DiagnosedCause): readonly ExpectedEvent[] {
  const { links, at, problem, status } = cause;
  if (status === "finished" || problem.kind === "dead-end") return [];
  if (problem.kind === "last-seen") return usuallyNextOf(graph, problem.usually);
  const next = awaitedAt(graph, cause).map((one) => ({
    ...one,
    to: `machine:${at.machineId}`,
    isNext: true,
  }));
  const isMoving = next.length === 0 && (status === "running" || status === "waiting");
  const later = links.flatMap((link, index) =>
    link.kind === "awaits-event"
      ? {
          type: link.event,
          from: link.services
            ? `service:${link.services[0]}`
            : `machine:${(links[index + 1]?.at ?? at).machineId}`,
          to: `machine:${link.at.machineId}`,
          isNext: isMoving && index === links.length - 1,
        }
      : [],
  );
  return [...next, ...later.toReversed()];
}

/** The most frequent next event of an order that nearly all similar ones went on from. */
function usuallyNextOf(graph: MapGraph, usually: Usually | undefined): readonly ExpectedEvent[] {
  const [next] = usually?.next ?? [];
  if (next === undefined || (usually?.verdict !== "quiet" && usually?.verdict !== "on-its-way"))
    return [];
  return withTied(next).flatMap((one) => usualLinesOf(graph, one));
}

function usualLinesOf(graph: MapGraph, next: Usually["after"]): readonly ExpectedEvent[] {
  const from = next.service === undefined ? undefined : `service:${next.service}`;
  const receivers = graph.links
    .filter((one) => one.topic === next.topic && one.type === next.event && !one.isWholeTopic)
    .flatMap((one) => (one.from === (from ?? one.from) ? one.to : []));
  return (receivers.length > 0 ? receivers : [undefined]).map((to) => ({
    type: next.event,
    from,
    to,
    isNext: true,
    isUsual: true,
  }));
}

function awaitedAt(
  graph: MapGraph,
  { at, problem }: DiagnosedCause,
): readonly Pick<ExpectedEvent, "type" | "from">[] {
  const incoming = graph.links.filter(({ to }) => to === `machine:${at.machineId}`);
  const withProducers = (name: string): readonly Pick<ExpectedEvent, "type" | "from">[] => {
    const found = incoming.filter(({ type, event }) => type === name || event === name);
    // A sender that was merely seen, such as an operator, counts only if no producer is declared.
    const declared = found.filter(({ from }) => !from.startsWith("outside:"));
    if (found.length === 0) return [{ type: name, from: undefined }];
    return (declared.length > 0 ? declared : found).map(({ type, from }) => ({ type, from }));
  };
  if (problem.kind === "awaits-event") return withProducers(problem.event);
  if (problem.kind === "awaits-timer") return problem.events.flatMap(withProducers);
  if (problem.kind !== "awaits-reply") return [];
  return [
    { from: `service:${problem.service}`, type: problem.success ?? `reply to ${problem.command}` },
  ];
}

function distinct<Item>(items: readonly Item[]): Item[] {
  return [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];
}
