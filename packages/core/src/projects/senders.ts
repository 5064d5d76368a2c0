// Which external service sends an event. docs/reference/diagnosis.md states this rule for users.

import type { Passage } from "../asyncapi/document-record.ts";

/** The envelope fields that identify its producer. */
export interface ObservedEnvelope {
  readonly topic: string;
  readonly source: string;
  /** The machine that published the envelope, if any. */
  readonly machineId?: string | null | undefined;
}

/** An observer, as it is declared or stored. */
interface Observer {
  readonly topic: string;
  readonly source?: string | null | undefined;
  readonly types?: readonly string[] | undefined;
  readonly finalTypes?: readonly string[] | undefined;
  readonly compareBy?: string | null | undefined;
}

/** What the projects' observers and the imported documents say about external services. */
export interface KnownServices {
  readonly observers: readonly (Observer & { readonly name: string })[];
  readonly services?: readonly { readonly name: string; readonly passages: readonly Passage[] }[];
}

type TopicType = Pick<Passage, "topic" | "type">;

/**
 * The service that sent an envelope: the observer with its source, the observer that lists its type, the only document
 * that sends it, or else the topic's observer without a source.
 */
export function findSender(
  known: KnownServices,
  envelope: ObservedEnvelope & TopicType,
): string | undefined {
  if (typeof envelope.machineId === "string") return undefined;
  const { named, others } = observersOf(known.observers, envelope);
  if (named !== undefined) return named.name;
  const documented = documentsSending(known, envelope);
  return documented.length === 1 ? documented[0] : others?.name;
}

/** Whether an observer declares that an order needs no further event after this one. */
export function isFinalType(
  { observers }: KnownServices,
  { topic, source, type }: ObservedEnvelope & TopicType,
): boolean {
  return observers.some(
    (one) =>
      one.topic === topic && (one.source ?? source) === source && one.finalTypes?.includes(type),
  );
}

/** The services that may send an event that has not arrived, and so has no source yet. */
export function expectedSenders(known: KnownServices, { topic, type }: TopicType): string[] {
  const listing = known.observers.filter((one) => one.topic === topic && one.types?.includes(type));
  return listing.length > 0
    ? [...new Set(listing.map(({ name }) => name))]
    : documentsSending(known, { topic, type });
}

/** The observer that names an envelope's source or type, and the one that takes the rest of its topic. */
function observersOf<One extends Observer>(
  observers: readonly One[],
  { topic, source, type }: ObservedEnvelope & { readonly type?: string },
): { readonly named: One | undefined; readonly others: One | undefined } {
  const withSource = (wanted: string | undefined): One[] =>
    observers.filter((one) => one.topic === topic && (one.source ?? undefined) === wanted);
  const listing = (all: readonly One[]) => all.find(({ types }) => type && types?.includes(type));
  const rest = (all: readonly One[]) =>
    all.length === 1 ? all[0] : all.find(({ types = [] }) => types.length === 0);
  const [own, open] = [withSource(source), withSource(undefined)];
  return { named: listing(own) ?? rest(own) ?? listing(open), others: rest(open) };
}

function documentsSending({ services = [] }: KnownServices, { topic, type }: TopicType): string[] {
  const isSent = (one: Passage): boolean =>
    one.direction === "sends" && one.topic === topic && one.type === type;
  return services.flatMap(({ name, passages }) => (passages.some(isSent) ? name : []));
}
