import { describe, expect, it } from "vitest";
import { ALERT_SIGNALS } from "./alert-rule.ts";
import { EVALUATE_MS, raisedWithinMs } from "./raised-within.ts";

/** The documented maximum alert latency. */
const PROMISED_MS = 30_000;
/** The time allowed for the lease and signal queries; far more than a healthy database needs. */
const DATABASE_MS = 5_000;

describe("an alert", () => {
  it.each(ALERT_SIGNALS)(
    "for %s is raised and sent within the documented 30 s, even if the evaluating worker dies [OPS-01]",
    (signal) => {
      expect(raisedWithinMs(signal) + DATABASE_MS).toBeLessThan(PROMISED_MS);
    },
  );

  it("is raised within the documented 30 s for every signal, even if one evaluation is missed", () => {
    const slowest = Math.max(...ALERT_SIGNALS.map(raisedWithinMs));
    expect(slowest + EVALUATE_MS).toBeLessThan(PROMISED_MS);
  });
});
