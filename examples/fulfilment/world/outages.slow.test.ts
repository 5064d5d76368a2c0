import { describe, expect, it } from "vitest";
import { isInOutage } from "./outages.ts";

const HOUR_S = 3_600;

/** The seconds that fall within an outage, over the given number of hours. */
const outageSeconds = (hours: number, perHour: number) =>
  Array.from({ length: hours * HOUR_S }, (_, second) => second).filter((second) =>
    isInOutage(1, "card", second * 1_000, perHour),
  );

describe("the demo's simulated outages", () => {
  it("occur at about the configured rate, and last 5 to 15 seconds on average", () => {
    const seconds = outageSeconds(50, 6).length;
    expect(seconds).toBeGreaterThan(50 * 6 * 5 * 0.7);
    expect(seconds).toBeLessThan(50 * 6 * 15 * 1.3);
  });

  it("never occur in the first minute, or at a rate of zero", () => {
    expect(Math.min(...outageSeconds(1, 60))).toBeGreaterThanOrEqual(60);
    expect(outageSeconds(1, 0)).toEqual([]);
  });
});
