import { describe, expect, it } from "vitest";
import { failurePattern, groupFailure } from "./failure-group.ts";
import { minutesSinceRise, RISE_MINUTES } from "./failure-rise.ts";
import { rootFailureIn, type StepFailure } from "./step-failure.ts";

const group = (message: string, more: Partial<StepFailure> = {}) =>
  groupFailure(
    "fulfil",
    { step: "charge", reason: "error", type: "Error", message, ...more },
    (text) => text,
  );

describe("groupFailure", () => {
  it("groups saga failures that differ only in ids and amounts, and omits those from the group's pattern", () => {
    const one = group("card answered 503 for order-42 of 12.90");
    expect(group("card answered 503 for order-43 of 7").fingerprint).toBe(one.fingerprint);
    expect(failurePattern(one)).toBe("card answered 503 for <id> of <n>");
  });

  it("separates saga failures that differ in step, status code, underlying error, or whether a compensation failed", () => {
    const message = "card answered 503";
    const groups = [
      group(message),
      group("card answered 402"),
      group(message, { step: "ship" }),
      group(message, { reason: "compensation" }),
      group(message, { causes: [{ name: "Error", message: "getaddrinfo ENOTFOUND bank" }] }),
    ];
    expect(new Set(groups.map(({ fingerprint }) => fingerprint)).size).toBe(groups.length);
    expect(groups.at(-1)?.error).toBe("card answered 503: getaddrinfo ENOTFOUND bank");
  });

  it("puts forEach failures in the same group however many items failed", () => {
    const thrown = (message: string) => [{ name: "Error", message, at: "", attempt: 1 }];
    const groups = [
      "1 of 1 item failed: charge[0]: sold out",
      "2 of 3 items failed: charge[0]: sold out; charge[1]: sold out",
    ].map((message) => {
      const error = { step: "charge", reason: "error", type: "Error", message };
      const calls = [{ ref: "charge", errors: thrown(message), itemErrors: thrown("sold out") }];
      return group(message, rootFailureIn({ context: { error, compensated: [] } }, calls));
    });
    expect(groups).toEqual([group("sold out"), group("sold out")]);
  });
});

describe("minutesSinceRise", () => {
  const steady = (count: number) => Array.from({ length: RISE_MINUTES }, () => count);
  const day = (share: number) => ({ failedBefore: 100_000 * share, endedBefore: 100_000 });

  it.each([
    ["the usual share", { failed: steady(17), ended: steady(100), ...day(0.17) }, undefined],
    [
      "the usual share of more traffic",
      { failed: steady(170), ended: steady(1_000), ...day(0.17) },
      undefined,
    ],
    [
      "a new machine's declined cards",
      { failed: steady(17), ended: steady(100), ...day(0), endedBefore: 0 },
      undefined,
    ],
    ["single cases", { failed: steady(0).with(58, 4), ended: steady(4), ...day(0) }, undefined],
    [
      "an outage that is over",
      { failed: steady(0).with(39, 90), ended: steady(100), ...day(0.01) },
      20,
    ],
    ["an outage of a quiet machine", { failed: steady(1), ended: steady(1), ...day(0.01) }, 0],
    [
      "an outage where most sagas fail anyway",
      { failed: steady(100), ended: steady(100), ...day(0.6) },
      0,
    ],
  ])("reports whether and when the saga failure rate rose, given %s", (_, counts, minutes) => {
    expect(minutesSinceRise(counts)).toBe(minutes);
  });
});
