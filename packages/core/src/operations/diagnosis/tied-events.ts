// The order of events that have the same time. A stream processor gives its output the timestamp of its input.

import { groupBy } from "../../kernel/group-by.ts";
import type { Order, OrderEvent } from "./observed-order.ts";

/** Two intakes race, so the stored order counts only if it is one way this many times as often as the other. */
const STORED_FACTOR = 4;

/**
 * Returns a function that sorts an order's events of equal time by the evidence in `orders`, and gives them a `tieRank`.
 * Without evidence, they get the same rank and keep their places.
 */
export function tieBreakerOf(orders: readonly Order[]): (order: Order) => Order {
  const uses = groupBy(
    orders.flatMap((order) => order.map((event) => ({ order, event }))),
    ({ event }) => event.key,
  );
  const hasOwnTime = (key: string): boolean =>
    (uses.get(key) ?? []).some(({ order, event }) => tiedWith(order, event).length === 0);

  const isEarlier = (key: string, otherKey: string): boolean => {
    const pairs = (uses.get(key) ?? []).flatMap(({ order, event }) =>
      order.flatMap((other) => (other.key === otherKey ? { event, other } : [])),
    );
    const countBy = (field: "firstMs" | "liveSeq", sign: number): number =>
      pairs.filter(({ event, other }) => sign * (Number(other[field]) - Number(event[field])) > 0)
        .length;
    const [earlier, later] = [countBy("firstMs", 1), countBy("firstMs", -1)];
    if (earlier + later > 0) return later === 0;
    // A type that never has a time of its own copies it.
    if (hasOwnTime(key) !== hasOwnTime(otherKey)) return hasOwnTime(key);
    return countBy("liveSeq", 1) > STORED_FACTOR * countBy("liveSeq", -1);
  };

  const known = new Map<string, boolean>();
  const precedes = (one: OrderEvent, other: OrderEvent): boolean => {
    const pair = `${one.key} ${other.key}`;
    if (!known.has(pair)) known.set(pair, isEarlier(one.key, other.key));
    return known.get(pair) === true;
  };
  return (order) =>
    order
      .map((event) => ({
        ...event,
        tieRank: tiedWith(order, event).filter((other) => precedes(other, event)).length,
      }))
      .sort((one, other) => one.firstMs - other.firstMs || one.tieRank - other.tieRank);
}

function tiedWith(order: Order, event: OrderEvent): Order {
  return order.filter((other) => other !== event && other.firstMs === event.firstMs);
}
