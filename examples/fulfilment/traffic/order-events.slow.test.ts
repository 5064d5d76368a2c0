import { describe, expect, it } from "vitest";
import { readOrder } from "../order-details.ts";
import { orderEvents } from "./order-events.ts";
import { SCENARIO_PERCENT, scenarioOf } from "./scenarios.ts";

const NUMBERS = Array.from({ length: 5_000 }, (_, index) => 40 + index);

describe("the events that the demo's traffic generator creates for an order", () => {
  it("are identical, including their ids, for the same seed and order number", () => {
    for (const number of NUMBERS.slice(0, 200)) {
      expect(orderEvents(1, number)).toEqual(orderEvents(1, number));
    }
    expect(orderEvents(2, 40)).not.toEqual(orderEvents(1, 40));
  });

  it("have `order-<number>` as their subject, and share one correlation id", () => {
    for (const number of NUMBERS.slice(0, 200)) {
      for (const { event } of orderEvents(1, number)) {
        expect(event.subject).toBe(`order-${number}`);
        expect(event.correlationid).toBe(`till-1-${number}`);
      }
    }
  });

  it("carry a valid order, except in the unknown-currency scenario", () => {
    for (const number of NUMBERS) {
      const [first] = orderEvents(1, number);
      const read = () => readOrder(first?.event.data);
      if (scenarioOf(1, number) === "unknown-currency") {
        expect(read).toThrow("currency 'DOUBLOONS' is not one of EUR, GBP, USD");
      } else {
        expect(read).not.toThrow();
      }
    }
  });

  it("reuse an id only in the reused-id scenario", () => {
    for (const number of NUMBERS) {
      const ids = orderEvents(1, number).map(({ event }) => event.id);
      const isReused = new Set(ids).size < ids.length;
      expect(isReused).toBe(scenarioOf(1, number) === "reused-id");
    }
  });
});

describe("the demo's traffic scenarios", () => {
  it("have shares that add up to 100 percent, and occur about as often as declared", () => {
    const percents = Object.values(SCENARIO_PERCENT);
    expect(percents.reduce((sum, percent) => sum + percent, 0)).toBe(100);
    for (const [scenario, percent] of Object.entries(SCENARIO_PERCENT)) {
      const count = NUMBERS.filter((number) => scenarioOf(1, number) === scenario).length;
      expect(Math.abs(count - NUMBERS.length * (percent / 100))).toBeLessThan(90);
      expect(count).toBeGreaterThan(0);
    }
  });

  it("are fixed for orders 40 to 42 regardless of the seed, so that order 42 always gets stuck", () => {
    for (const seed of [1, 2, 3]) {
      expect([40, 41, 42].map((number) => scenarioOf(seed, number))).toEqual([
        "order-happy",
        "saga-happy",
        "order-stuck",
      ]);
    }
  });
});
