import { seededRandom } from "../seeded-random.ts";

/**
 * The order scenarios and their frequencies in percent. Some orders use a choreography,
 * and the others use the saga `fulfil` or `purchase`.
 */
export const SCENARIO_PERCENT = {
  // The choreography of `sale`, `settlement` and `shipment`, each under its own subject.
  "sale-happy": 10,
  // Scenarios for the choreography of `order`, `payment` and `warehouse`.
  "order-happy": 30,
  "order-declined": 5, // the card is declined: cancelled
  "order-sold-out": 4, // paid, then sold out: cancelled and refunded
  "order-cancelled": 3, // the customer cancels shortly after ordering
  "order-stuck": 2, // the card issuer is unavailable for a minute: a dead letter that can be replayed
  // Scenarios for the saga `fulfil`.
  "saga-happy": 13,
  "saga-compensated": 3, // the carrier refuses the address: refunded, stock released
  "saga-stuck": 1, // the carrier refuses and the refund fails too: needs an operator
  // Scenarios for the saga `purchase`.
  "purchase-happy": 14,
  "purchase-pending": 2, // the charge is pending until the customer confirms it, and a webhook reports that
  "purchase-reviewed": 2, // a large order waits for its approval
  "purchase-retried": 3, // the card issuer is unavailable for a minute: retried, then completed
  "purchase-compensated": 3, // the carrier refuses the address: everything is undone
  "purchase-unknown": 1, // the card is charged, but the answer is lost: needs an operator
  // Scenarios with envelopes that cannot be handled.
  "unknown-type": 1, // a type without a route
  "unknown-currency": 1, // data that the machine's own code rejects
  "reused-id": 1, // a reused id with different data
  "late-cancel": 1, // a command for an order that has finished
} as const;

export type Scenario = keyof typeof SCENARIO_PERCENT;

const SCENARIOS = Object.entries(SCENARIO_PERCENT) as readonly (readonly [Scenario, number])[];

/** Fixed scenarios for the demo's first orders. Order 42 gets stuck, so that the user can replay it. */
const OPENING: Readonly<Record<number, Scenario>> = {
  40: "order-happy",
  41: "saga-happy",
  42: "order-stuck",
  43: "purchase-retried",
  44: "purchase-compensated",
  45: "purchase-unknown",
  46: "purchase-pending",
  47: "sale-happy",
};

/** Choose the scenario of order `number`. */
export function scenarioOf(seed: number, number: number): Scenario {
  const opening = OPENING[number];
  if (opening !== undefined) return opening;
  let left = seededRandom(seed, "scenario", number)() * 100;
  for (const [scenario, percent] of SCENARIOS) {
    left -= percent;
    if (left < 0) return scenario;
  }
  return "order-happy";
}
