import type { Random } from "../seeded-random.ts";
import type { CloudEvent, TimedEvent } from "./order-events.ts";
import type { PostOutcome } from "./post-events.ts";

export interface TrafficSetup {
  /** Orders per second. */
  readonly rate: number;
  /** The number of orders to place; `Infinity` for an endless run. */
  readonly orders: number;
  /** Maximum requests in flight. */
  readonly concurrency: number;
  /** Returns the next order number; undefined if none is available right now. */
  readonly nextNumber: () => number | undefined;
  readonly eventsOf: (number: number) => readonly TimedEvent[];
  readonly post: (events: readonly CloudEvent[]) => Promise<PostOutcome>;
  /** The source of retry jitter. */
  readonly random: Random;
  readonly nowMs: () => number;
  /** Called when the endpoint permanently rejects events. */
  readonly onRefused: (status: number, reason: string) => void;
}

export interface TrafficCounts {
  readonly orders: number;
  readonly accepted: number;
  readonly retried: number;
  readonly refused: number;
  /** The number of events that are not yet due, or are waiting for a retry. */
  readonly waiting: number;
  readonly inFlight: number;
}

/** A traffic generator. It has no timer of its own, so call `tick` every few milliseconds. */
export interface Traffic {
  tick(): void;
  counts(): TrafficCounts;
  /** Whether all orders have been placed, and all their events stored or rejected. */
  isDone(): boolean;
}

/** The unsent events of one order. */
interface PendingOrder {
  readonly events: readonly TimedEvent[];
  readonly dueMs: number;
  readonly tries: number;
}

/** Orders placed immediately at the start, so that the console has something to show. */
const OPENING_ORDERS = 3;
const BATCH_MAX = 100;
/**
 * The backlog size at which new orders wait (backpressure). A backlog this large means that the endpoint is down or
 * slow.
 */
const WAITING_MAX = 2_000;
const RETRY_FIRST_MS = 250;
const RETRY_MAX_MS = 5_000;

/** Create a generator that places orders at a steady rate, batching events that are due together. */
export function createTraffic(setup: TrafficSetup): Traffic {
  let waiting: PendingOrder[] = [];
  let credit = OPENING_ORDERS;
  let creditedMs = setup.nowMs();
  const counts = { orders: 0, accepted: 0, retried: 0, refused: 0, inFlight: 0 };

  function placeOrders(nowMs: number): void {
    const earned = ((nowMs - creditedMs) / 1_000) * setup.rate;
    credit = Math.min(credit + earned, Math.max(OPENING_ORDERS, setup.rate));
    creditedMs = nowMs;
    while (credit >= 1 && counts.orders < setup.orders && waiting.length < WAITING_MAX) {
      const number = setup.nextNumber();
      if (number === undefined) return;
      waiting.push({ events: setup.eventsOf(number), dueMs: nowMs, tries: 0 });
      counts.orders += 1;
      credit -= 1;
    }
  }

  async function send(pendingOrders: readonly PendingOrder[]): Promise<void> {
    counts.inFlight += 1;
    const time = new Date().toISOString();
    const heads = pendingOrders.flatMap(({ events }) => events[0] ?? []);
    const result = await setup.post(heads.map(({ event }) => ({ ...event, time })));
    counts.inFlight -= 1;
    if (result.outcome === "unavailable") {
      counts.retried += heads.length;
      waiting.push(
        ...pendingOrders.map((pendingOrder) =>
          withBackoff(pendingOrder, result.retryAfterMs, setup),
        ),
      );
    } else if (result.outcome === "refused") {
      counts.refused += heads.length;
      setup.onRefused(result.status, result.reason);
    } else {
      counts.accepted += heads.length;
      waiting.push(...pendingOrders.flatMap((pendingOrder) => next(pendingOrder, setup.nowMs())));
    }
  }

  return {
    tick() {
      const nowMs = setup.nowMs();
      placeOrders(nowMs);
      const ready = waiting.filter(({ dueMs }) => dueMs <= nowMs);
      const slots = setup.concurrency - counts.inFlight;
      const taken = new Set(ready.slice(0, slots * BATCH_MAX));
      waiting = waiting.filter((pendingOrder) => !taken.has(pendingOrder));
      for (const batch of batchesOf([...taken])) void send(batch);
    },
    counts: () => ({ ...counts, waiting: waiting.length }),
    isDone: () => counts.orders >= setup.orders && waiting.length === 0 && counts.inFlight === 0,
  };
}

function next({ events }: PendingOrder, nowMs: number): PendingOrder[] {
  const [, ...rest] = events;
  const [head] = rest;
  return head === undefined ? [] : [{ events: rest, dueMs: nowMs + head.afterMs, tries: 0 }];
}

/**
 * Exponential backoff with jitter: the delay is drawn from the upper half of its range, so that retries are not
 * synchronised.
 */
function withBackoff(
  pendingOrder: PendingOrder,
  retryAfterMs: number | undefined,
  { nowMs, random }: Pick<TrafficSetup, "nowMs" | "random">,
): PendingOrder {
  const most = Math.min(RETRY_FIRST_MS * 2 ** pendingOrder.tries, RETRY_MAX_MS);
  const waitMs = retryAfterMs ?? most * (0.5 + random() / 2);
  return { ...pendingOrder, dueMs: nowMs() + waitMs, tries: pendingOrder.tries + 1 };
}

function batchesOf(pendingOrders: readonly PendingOrder[]): readonly (readonly PendingOrder[])[] {
  const count = Math.ceil(pendingOrders.length / BATCH_MAX);
  return Array.from({ length: count }, (_, index) =>
    pendingOrders.slice(index * BATCH_MAX, (index + 1) * BATCH_MAX),
  );
}
