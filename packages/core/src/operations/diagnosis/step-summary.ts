// What similar orders did at a step, and the verdict on an order that is there.

import { groupBy } from "../../kernel/group-by.ts";
import { omit } from "../../kernel/omit.ts";
import { DAY_MS } from "../../kernel/time-units.ts";
import { type Order, type Peer, peersOf, withTies } from "./observed-order.ts";
import {
  hasGoneOn,
  hasOpeningHours,
  isEverClosed,
  isExpectedToGoOn,
  isQuiet,
  PEERS_MIN,
  summarizeStep,
  type UsualStep,
  usualWaitOf,
  WAIT_FACTOR,
  WAIT_MIN_MS,
} from "./usual-step.ts";
import type { NextEvent, TiedEvent, TopicEvent, Usually } from "./usually.ts";

/** At a usual end, at most this share of the similar orders went on. */
const END_SHARE_MAX = 1 / 10;
/** If this many of the first orders went on, the step is no end, however many have stopped there since. */
const FIRST_GONE_MIN = 3;
/** A type answers an event only if it comes no earlier in this share of the orders that have both. */
const ANSWER_SHARE_MIN = 0.95;
/** This many consecutive timed-out orders indicate an outage. */
const TIMEOUT_RUN_MIN = 3;
const [RENEW_EARLY_MS, RENEW_MIN_MS, RENEW_MAX_MS] = [10_000, 5 * 60_000, 6 * 3_600_000];

/** All that is stored about a step. */
export interface StepSummary {
  /** How many similar orders were compared, and when the oldest arrived. */
  readonly of: number;
  readonly firstMs: number;
  /** The most frequent first. */
  readonly next: readonly NextEvent[];
  /** The most frequent last event of the orders at the step. */
  readonly after?: TiedEvent | undefined;
  /** The event that the most frequent next one answers. With parallel steps, that need not be the last. */
  readonly trigger?: TiedEvent | undefined;
  /** Whether usually nothing follows. */
  readonly isEnd: boolean;
  readonly usual?: UsualStep | undefined;
}

/** Whether enough orders went on from exactly these types. If the faster of two parallel steps is missing, none has. */
export function hasEnoughPeers(peers: readonly Peer[]): boolean {
  return peers.filter((one) => one.isExact && hasGoneOn(one)).length >= PEERS_MIN;
}

/**
 * @param orders - a sample of the orders that have had the step's types, with ties broken
 * @param further - orders that have had these types and more, in whichever order
 */
export function summaryOf(
  keys: ReadonlySet<string>,
  orders: readonly Order[],
  nowMs: number,
  further: readonly Order[] = orders,
): StepSummary {
  const all = peersOf(keys, orders);
  const exact = all.filter(({ isExact }) => isExact);
  const isParallel = !hasEnoughPeers(exact) && all.filter(hasGoneOn).length >= PEERS_MIN;
  const peers = withoutTimeoutRuns(isParallel ? all : exact);
  const usual = summarizeStep(peers, nowMs);
  const next = countTypes(peers.flatMap((one) => one.next ?? []));
  const waiting = peers.filter((one) => !hasGoneOn(one));
  const owns = (waiting.length > 0 ? waiting : peers).map(({ order }) =>
    order.filter(({ key }) => keys.has(key)),
  );
  const [after] = countTypes(owns.flatMap((own) => lastOf(own) ?? []));
  const typical = owns.find((own) => after && keyOf(lastOf(own) ?? after) === keyOf(after));
  return {
    of: peers.length,
    firstMs: peers[0]?.atMs ?? nowMs,
    next,
    after: typical && lastOf(typical),
    trigger: typical && triggerOf(typical, next[0], further),
    isEnd: isEnd(peers, usual),
    usual,
  };
}

/**
 * Leave out runs of orders that advanced much more slowly than the first orders, and with a different next event, as when a
 * timeout cancels them during an outage. Otherwise the timeout would become the usual wait. A run that lasts a day or more is
 * kept, because the process has then changed.
 */
function withoutTimeoutRuns(peers: readonly Peer[]): readonly Peer[] {
  const gone = peers.filter(hasGoneOn);
  const first = gone.slice(0, PEERS_MIN);
  const [usual] = countTypes(first.flatMap((one) => one.next ?? []));
  const limitMs = Math.max(WAIT_MIN_MS, ...first.map(({ tookMs }) => WAIT_FACTOR * tookMs));
  const runs: Peer[][] = [[]];
  for (const one of gone) {
    const hasUsualType = one.next && usual && keyOf(one.next) === keyOf(usual);
    if (hasUsualType) runs.push([]);
    else if (one.tookMs > limitMs) runs.at(-1)?.push(one);
  }
  const isOutage = (run: readonly Peer[]): boolean =>
    run.length >= TIMEOUT_RUN_MIN && (run.at(-1)?.atMs ?? 0) - (run[0]?.atMs ?? 0) < DAY_MS;
  const timedOut = new Set(runs.filter(isOutage).flat());
  return peers.filter((one) => !timedOut.has(one));
}

function lastOf(order: Order): TiedEvent | undefined {
  const last = order.at(-1);
  return last && withTies(last, order);
}

function triggerOf(
  own: Order,
  next: TopicEvent | undefined,
  orders: readonly Order[],
): TiedEvent | undefined {
  const answers = orders.flatMap((order) => {
    const answer = order.find(({ kind }) => next && typeKeyOf(kind) === typeKeyOf(next));
    return answer ? { order, atMs: answer.firstMs } : [];
  });
  const at = own.findLastIndex(({ key }) => {
    const early = answers.filter(({ order, atMs }) =>
      order.some((one) => one.key === key && one.firstMs > atMs),
    );
    return early.length <= answers.length * (1 - ANSWER_SHARE_MIN);
  });
  return lastOf(at < 0 ? own : own.slice(0, at + 1));
}

/** An outage is no end, however long it lasts. */
function isEnd(peers: readonly Peer[], usual: UsualStep | undefined): boolean {
  const gone = peers.filter(hasGoneOn).length;
  if (peers.length < PEERS_MIN || gone > peers.length * END_SHARE_MAX) return false;
  if (usual !== undefined) return usual.share <= END_SHARE_MAX;
  return gone < FIRST_GONE_MIN || gone <= peers.findLastIndex(hasGoneOn) / 2;
}

export function typeKeyOf({ topic, service, event }: TopicEvent): string {
  return JSON.stringify([topic, service, event]);
}

function keyOf(event: TiedEvent): string {
  return [event, ...(event.tiedWith ?? [])].map(typeKeyOf).join();
}

function countTypes(events: readonly TiedEvent[]): readonly NextEvent[] {
  return [...groupBy(events, keyOf).values()]
    .flatMap((same) => (same[0] ? { ...same[0], count: same.length } : []))
    .sort((one, other) => other.count - one.count);
}

/** A summary is renewed when its step is a tenth older. A share of 0 means that too few orders were due, which soon changes. */
export function lifetimeOf({ firstMs, usual }: StepSummary, nowMs: number): number {
  const minMs = usual?.share === 0 ? RENEW_EARLY_MS : RENEW_MIN_MS;
  return Math.min(RENEW_MAX_MS, Math.max(minMs, (nowMs - firstMs) / 10));
}

/** The verdict on an order, by the summary of its current step. Undefined if it has no event. */
export function judgeOrder(own: Order, summary: StepSummary, nowMs: number): Usually | undefined {
  const last = own.at(-1);
  if (last === undefined) return undefined;
  const wait = {
    ...judgeWait(withTies(last, own), last.firstMs, summary, nowMs),
    ...(own.some(({ lastMs }) => lastMs > last.firstMs) && { hasRepeats: true as const }),
  };
  const final = own.findLast(({ isFinal }) => isFinal)?.kind;
  const { after, waitedMs } = wait;
  return final ? { verdict: "final", after, waitedMs, final, of: 0, next: [] } : wait;
}

/** The verdict on an open order that reached a step at `atMs`. */
export function judgeWait(
  after: TiedEvent,
  atMs: number,
  { of, next, usual, firstMs, isEnd }: StepSummary,
  nowMs: number,
): Usually {
  const wait = { after, waitedMs: Math.max(0, nowMs - atMs), of, next };
  if (isExpectedToGoOn(usual) && atMs > usual.sinceMs) {
    const isLate = isQuiet(usual, atMs, nowMs);
    return {
      verdict: isLate ? "quiet" : "on-its-way",
      ...wait,
      withinMs: usualWaitOf(usual, atMs),
      ...(isEverClosed(usual) && { hasClosedHours: true }),
      ...(isLate && !hasOpeningHours(usual, nowMs) && { isUnconfirmed: true }),
    };
  }
  if (of < PEERS_MIN || isExpectedToGoOn(usual)) return { verdict: "too-few", ...wait };
  return { verdict: isEnd ? "usual-end" : "unclear", ...wait, oldestMs: nowMs - firstMs };
}

/** A message that waits at a stuck receiver confirms a stall, whatever the opening hours. */
export function withBrokerFacts(usually: Usually, isConfirmed: boolean): Usually {
  return isConfirmed ? omit(usually, ["isUnconfirmed"]) : usually;
}

/** Whether an order without a verdict has waited at a step from which most similar ones went on. */
export function mayBeQuiet({ verdict, waitedMs, of, next }: Usually): boolean {
  const count = next.reduce((sum, one) => sum + one.count, 0);
  return verdict === "too-few" && waitedMs >= WAIT_MIN_MS && count >= of / 2;
}
