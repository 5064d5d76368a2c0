// Gives orders a priority, and checks that every instance of their families keeps it.
import { createDice, type Order } from "./scenario.ts";
import type { Report } from "./world.ts";

/** Half of the orders get a priority. It is drawn with separate dice, so the rest of a seed's scenario stays the same. */
export function withPriority(order: Order): Order {
  const dice = createDice("priority", order.subject, order.startTick, order.faultRate);
  return { ...order, priority: dice.pick(["high", "low", undefined, undefined]) };
}

export function withPriorities<Scenario extends { readonly orders: readonly Order[] }>(
  scenario: Scenario,
): Scenario {
  return { ...scenario, orders: scenario.orders.map(withPriority) };
}

/** Require every call and event of an instance and of its descendants to have the priority of the order's first start. */
export function* priorityIsKept({ order, calls, events, children }: Report): Iterable<string> {
  const work = [
    ...calls.map(({ ref, priority }) => [`the call ${ref}`, priority ?? undefined]),
    ...events.map(({ type, envelope }) => [type, JSON.parse(envelope).sagascopepriority]),
  ];
  for (const [name, priority] of work)
    if (priority !== order.priority)
      yield `${name} of ${order.subject} has the priority ${priority}, instead of ${order.priority}`;
  for (const child of children) yield* priorityIsKept(child);
}
