import type { Saga, Scenario } from "./scenario.ts";

/** Give each saga that has orders a `cancelAfterMs` of two to seven ticks, without changing what the seed has drawn. */
export function withCancelAfter(scenario: Scenario): Scenario {
  const roots = [...new Set(scenario.orders.map(({ saga }) => saga))];
  const changed = new Map<Saga, Saga>(
    roots
      .filter(({ isXState }) => !isXState)
      .map((saga, at) => [saga, { ...saga, cancelAfterTicks: 2 + ((scenario.seed + at) % 6) }]),
  );
  const change = (saga: Saga): Saga => changed.get(saga) ?? saga;
  return {
    ...scenario,
    sagas: scenario.sagas.map(change),
    orders: scenario.orders.map((order) => ({ ...order, saga: change(order.saga) })),
  };
}
