// What similar orders did at the point where an order is now. docs/reference/diagnosis.md states this rule for users.

import { groupBy } from "../../kernel/group-by.ts";
import type { NextEvent, TiedEvent, TopicEvent, Usually } from "./usually.ts";

/** Fewer similar orders give no verdict. */
export const PEERS_MIN = 20;
/** An order that did not go on outweighs this many that did, so a baseline needs more than 95%. */
const MISS_WEIGHT = 19;
/** A baseline covers at least this share of the peers, so that it includes nights and weekends. */
const BASELINE_SHARE_MIN = 1 / 4;
/** An order is quiet once it has waited this many times as long as its baseline did. */
const WAIT_FACTOR = 3;
const WAIT_MIN_MS = 60_000;
/** At a usual end, at most this share of the peers went on. */
const END_SHARE_MAX = 1 / 10;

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
  /** How many events of the same time are known to precede it. */
  readonly tieRank?: number;
}

/** Each of an order's event types once, in the order of their first times. */
export type Order = readonly OrderEvent[];

/** An order that has had all the event types of the judged one. */
export interface Peer {
  readonly order: Order;
  /** When it had the last of them. */
  readonly atMs: number;
  /** Its first other type. Undefined if it has not gone on. */
  readonly next: TiedEvent | undefined;
  /** Infinite if it has not gone on. */
  readonly tookMs: number;
  /** Whether it had no other type in between, and so was at exactly the same point. */
  readonly isExact: boolean;
}

/** The orders that have had all the types of `own`, in the order in which they got there. Only the set of types matters. */
export function peersOf(own: Order, orders: readonly Order[]): readonly Peer[] {
  const keys = new Set(own.map(({ key }) => key));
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
function withTies(event: OrderEvent, events: Order): TiedEvent {
  const [first = event.kind, ...tiedWith] = events
    .filter(({ firstMs, tieRank }) => firstMs === event.firstMs && tieRank === event.tieRank)
    .sort((one, other) => one.key.localeCompare(other.key, "en"))
    .map(({ kind }) => kind);
  return tiedWith.length > 0 ? { ...first, tiedWith } : first;
}

/** Judge an order by its peers, which must not include it. Undefined if it has no event. */
export function usuallyNext(
  own: Order,
  allPeers: readonly Peer[],
  nowMs: number,
): Usually | undefined {
  const last = own.at(-1);
  if (last === undefined) return undefined;
  const waitedMs = Math.max(0, nowMs - last.firstMs);
  const wait = {
    after: withTies(last, own),
    waitedMs,
    ...(own.some(({ lastMs }) => lastMs > last.firstMs) && { hasRepeats: true as const }),
  };
  const final = own.findLast(({ isFinal }) => isFinal);
  if (final !== undefined) return { verdict: "final", ...wait, final: final.kind, of: 0, next: [] };

  // An earlier order has had at least as long as this one, so orders in flight do not distort the shares.
  const earlier = allPeers.filter(({ atMs }) => atMs < last.firstMs);
  const exact = earlier.filter(({ isExact }) => isExact);
  // If the faster of two parallel steps is missing, no healthy order has been at exactly this point.
  const peers = goneOn(exact).length >= PEERS_MIN ? exact : earlier;
  const faster = waitedMs >= WAIT_MIN_MS ? findBaseline(peers, waitedMs / WAIT_FACTOR) : undefined;
  const baseline = faster ?? findBaseline(peers, Infinity);
  if (baseline !== undefined)
    return { verdict: faster ? "quiet" : "on-its-way", ...wait, ...evidenceOf(baseline, peers) };

  if (exact.length < PEERS_MIN) {
    // Later orders decide nothing, because a deploy may have added a step. They are all that the first orders can be compared with.
    const anyTime = allPeers.filter(({ isExact }) => isExact);
    const shown = anyTime.length > 0 ? anyTime : allPeers;
    return { verdict: "too-few", ...wait, of: shown.length, next: countNext(shown) };
  }
  return {
    verdict: goneOn(exact).length <= exact.length * END_SHARE_MAX ? "usual-end" : "unclear",
    ...wait,
    of: exact.length,
    next: countNext(exact),
    oldestMs: nowMs - (exact[0]?.atMs ?? nowMs),
  };
}

/** Whether an order without a verdict has waited at a point from which most similar ones went on. */
export function mayBeQuiet({ verdict, waitedMs, of, next }: Usually): boolean {
  const count = next.reduce((sum, one) => sum + one.count, 0);
  return verdict === "too-few" && waitedMs >= WAIT_MIN_MS && count > of / 2;
}

/** The oldest peers, or else the newest, as far as they went on within `limitMs`. This leaves out an outage at either end. */
function findBaseline(peers: readonly Peer[], limitMs: number): readonly Peer[] | undefined {
  return findRun(peers, limitMs) ?? findRun(peers.toReversed(), limitMs);
}

function findRun(peers: readonly Peer[], limitMs: number): readonly Peer[] | undefined {
  const lengthMin = Math.max(PEERS_MIN, peers.length * BASELINE_SHARE_MIN);
  let [score, best, length] = [0, 0, 0];
  for (const [index, { tookMs }] of peers.entries()) {
    score += tookMs < limitMs ? 1 : -MISS_WEIGHT;
    if (score > best && index + 1 >= lengthMin) [best, length] = [score, index + 1];
  }
  return length > 0 ? peers.slice(0, length) : undefined;
}

function evidenceOf(
  baseline: readonly Peer[],
  peers: readonly Peer[],
): Pick<Usually, "of" | "next" | "withinMs" | "slower" | "others"> {
  const times = Float64Array.from(baseline, ({ tookMs }) => tookMs).sort();
  const withinMs = times[Math.ceil(times.length * 0.95) - 1] ?? 0;
  const areNewer = baseline[0] === peers[0];
  const rest = areNewer ? peers.slice(baseline.length) : peers.slice(0, -baseline.length);
  return {
    of: baseline.length,
    next: countNext(baseline.filter(({ tookMs }) => tookMs <= withinMs)),
    withinMs,
    slower: times.filter((ms) => ms > withinMs && ms < Infinity).length,
    ...(rest.length > 0 && { others: { areNewer, of: rest.length, goneOn: goneOn(rest).length } }),
  };
}

function goneOn(peers: readonly Peer[]): readonly TiedEvent[] {
  return peers.map(({ next }) => next).filter((next) => next !== undefined);
}

function keyOf({ event, service, topic, tiedWith = [] }: TiedEvent): string {
  return `${event}\0${service}\0${topic}\0${tiedWith.map(keyOf)}`;
}

function countNext(peers: readonly Peer[]): readonly NextEvent[] {
  return [...groupBy(goneOn(peers), keyOf).values()]
    .flatMap((same) => (same[0] ? { ...same[0], count: same.length } : []))
    .sort((one, other) => other.count - one.count);
}
