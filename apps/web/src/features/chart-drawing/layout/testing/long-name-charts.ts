import fc from "fast-check";
import { randomCharts } from "../../../../../../../packages/core/src/testing/fixtures/inputs/random-chart.ts";

/** Realistically long replacements for the short names in random charts. */
const NAMES: readonly (readonly [RegExp, string])[] = [
  [/"E":/g, '"warehouse.reservation.confirmed.by.hand":'],
  [/"F":/g, '"PAYMENT_AUTHORIZATION_REQUESTED_ONCE_MORE":'],
  [/\bs0\b/g, "reservationOfStock"],
  [/\bmaybe\b/g, "thereIsStillTimeForIt"],
  [/\bwork\b/g, "reserveStockInTheWarehouse"],
];

/** Random charts, half of which have long event, state, guard and service names. */
export const longNameCharts = fc
  .tuple(randomCharts, fc.boolean())
  .map(([chart, hasLongNames]): object => (hasLongNames ? withLongNames(chart) : chart));

function withLongNames(chart: object): object {
  const text = NAMES.reduce(
    (json, [name, longer]) => json.replace(name, longer),
    JSON.stringify(chart),
  );
  return JSON.parse(text);
}
