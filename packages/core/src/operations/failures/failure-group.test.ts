import { describe, expect, it } from "vitest";
import { parseChart } from "../../charts/parse-chart.ts";
import { sagaBuilder } from "../../sagas/saga-builder.ts";
import { failureTitle, groupFailure } from "./failure-group.ts";
import { minutesSinceRise, RISE_MINUTES } from "./failure-rise.ts";
import { reviewFailure, type StepFailure } from "./review-failure.ts";

const group = (message: string, more: Partial<StepFailure> = {}) =>
  groupFailure(
    "fulfil",
    { step: "charge", reason: "error", type: "Error", message, ...more },
    (text) => text,
  );

describe("groupFailure", () => {
  it("groups saga failures that differ only in ids and amounts, and omits those from the group's title", () => {
    const one = group("card answered 503 for order-42 of 12.90");
    expect(group("card answered 503 for order-43 of 7").fingerprint).toBe(one.fingerprint);
    expect(failureTitle(one)).toBe("card answered 503 for <id> of <n>");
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
    const items = { type: "ItemsFailedError", causes: [{ name: "Error", message: "sold out" }] };
    expect(group("1 of 3 items failed: a[0]: sold out", items)).toEqual(
      group("2 of 3 items failed: a[0]: sold out; a[1]: sold out", items),
    );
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

describe("reviewFailure for a saga that failed on an older Sagascope version", () => {
  const chart = parseChart(
    sagaBuilder("fulfil").step("charge", { invoke: "charge", compensate: "refund" }).build(),
  );

  it.each([
    [{ name: "Error", message: "socket hang up", code: "ECONNRESET" }, ["charge"]],
    [{ name: "Error", message: "card answered 504" }, ["charge"]],
    [{ name: "Error", message: "card answered 503" }, []],
  ])("infers from the stored error %o whether the step may have taken effect", (error, unknown) => {
    const context = { results: {}, compensated: [], error: { step: "charge", reason: "error" } };
    const call = {
      ref: "charge",
      status: "failed",
      idempotencyKey: "k",
      deaths: 0,
      stepIdempotencyKey: undefined,
      hasSucceededLate: false,
      isResolved: false,
      errors: [{ ...error, at: "", attempt: 1 }],
    };
    expect(reviewFailure(chart, { context }, [call])?.unknown).toEqual(unknown);
  });
});

describe("reviewFailure after an operator replayed a step's unknown outcome", () => {
  const chart = parseChart(
    sagaBuilder("pay").step("hold", { invoke: "hold", compensate: "release" }).build(),
  );
  const context = { results: {}, compensated: [], error: { step: "hold", reason: "error" } };
  const call = {
    deaths: 0,
    hasSucceededLate: false,
    isResolved: false,
    errors: [],
    stepIdempotencyKey: undefined,
  };
  const hold = { ...call, ref: "hold", status: "failed", idempotencyKey: "k", deaths: 1 };
  const release = {
    ...call,
    ref: "compensate_hold#7",
    idempotencyKey: "r",
    stepIdempotencyKey: "k",
  };

  it.each([
    ["done", { compensated: ["hold"], unknown: [] }],
    ["pending", { compensated: [], unknown: ["hold"] }],
    ["failed", { compensated: [], unknown: ["hold"] }],
  ])("lists the step as compensated only if the compensation is done: %s", (status, review) => {
    const calls = [hold, { ...release, status }];
    expect(reviewFailure(chart, { context, stepCalls: {} }, calls)).toMatchObject(review);
  });
});
