// An observed order as its event types and their times, and the steps that it has passed.

import { groupBy } from "../../kernel/group-by.ts";
import type { TiedEvent, TopicEvent } from "./usually.ts";

/** Of more events with one time, only one order is tried. */
const TIED_MAX = 3;

/** One type of event in an order, however often it was repeated. */
export interface OrderEvent {
  /** Equal for the events of one topic, sender and type. */
  readonly key: string;
  readonly kind: TopicEvent;
  readonly firstMs: number;
  readonly lastMs: number;
  /** Whether an observer lists it in `finalTypes`. */
  readonly isFinal: boolean;
  /** Its stored position, if it was stored as soon as it was sent. */
  readonly liveSeq?: number | undefined;
  /** A hash of each `compareBy` value that it has, by the field's path. */
  readonly compared?: Readonly<Record<string, number>> | undefined;
  /** How many events of the same time are known to precede it. */
  readonly tieRank?: number;
}

/** Each of an order's event types once, in the order of their first times. */
export type Order = readonly OrderEvent[];

/** An order that has had all the event types of a step. */
export interface Peer {
  readonly order: Order;
  /** When it had the last of them. */
  readonly atMs: number;
  /** Its first other type. Undefined if it has not gone on. */
  readonly next: TiedEvent | undefined;
  /** Infinite if it has not gone on. */
  readonly tookMs: number;
  /** Whether it had no other type in between, and so was at exactly this step. */
  readonly isExact: boolean;
}

/** The orders that have had all of a step's types, in the order in which they got there. */
export function peersOf(keys: ReadonlySet<string>, orders: readonly Order[]): readonly Peer[] {
  return orders
    .flatMap((events): Peer | [] => {
      const shared = events.filter(({ key }) => keys.has(key));
      const [first, last] = [shared[0], shared.at(-1)];
      if (first === undefined || last === undefined || shared.length < keys.size) return [];
      // An equal time counts as later, because a stream processor may copy the time of its input.
      const otherSince = ({ firstMs }: OrderEvent) =>
        events.find((one) => !keys.has(one.key) && one.firstMs >= firstMs);
      const [next, later] = [otherSince(first), otherSince(last)];
      // An order that reached the same last event by a longer way says nothing about this one.
      if (next !== undefined && later === undefined) return [];
      const tookMs = (later?.firstMs ?? Infinity) - last.firstMs;
      const kind =
        next &&
        withTies(
          next,
          events.filter(({ key }) => !keys.has(key)),
        );
      return { order: events, atMs: last.firstMs, next: kind, tookMs, isExact: next === later };
    })
    .sort((one, other) => one.atMs - other.atMs);
}

/** The same for each of the tied events, whichever was stored first. */
export function withTies(event: OrderEvent, events: Order): TiedEvent {
  const [first = event.kind, ...tiedWith] = events
    .filter(({ firstMs, tieRank }) => firstMs === event.firstMs && tieRank === event.tieRank)
    .sort((one, other) => one.key.localeCompare(other.key, "en"))
    .map(({ kind }) => kind);
  return tiedWith.length > 0 ? { ...first, tiedWith } : first;
}

/** A set of event types that an order has had, and its `compareBy` values by then. */
export interface Visit {
  /** Sorted by key. */
  readonly events: Order;
  readonly kind: string;
  readonly atMs: number;
}

/** The steps that an order has passed, and last its current one. Events of equal time may have come in any order. */
export function visitsOf(order: Order): readonly Visit[] {
  return [...groupBy(order, ({ firstMs }) => firstMs)].flatMap(([atMs, tied]) => {
    const before = order.filter(({ firstMs }) => firstMs < atMs);
    return partsOf(tied.toSorted(byKey)).map((part): Visit => {
      const events = [...before, ...part];
      return { events: events.toSorted(byKey), kind: kindOf(events), atMs };
    });
  });
}

/** The non-empty subsets, with the whole set last. */
function partsOf(tied: Order): readonly Order[] {
  if (tied.length > TIED_MAX) return tied.map((_, at) => tied.slice(0, at + 1));
  return Array.from({ length: 2 ** tied.length - 1 }, (_, bits) =>
    tied.filter((_event, at) => ((bits + 1) >> at) & 1),
  );
}

/** The first value of each field counts. */
function kindOf(events: Order): string {
  const values = new Map(events.toReversed().flatMap((one) => Object.entries(one.compared ?? {})));
  return [...values].sort().join(" ");
}

function byKey(one: OrderEvent, other: OrderEvent): number {
  return one.key < other.key ? -1 : 1;
}
