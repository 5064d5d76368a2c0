import { expect, it } from "vitest";
import { failureAttentionItems, retryAttentionItems } from "./failure-attention.ts";
import type { Overview } from "./overview.ts";

const group = (step: string, more = {}) => ({
  fingerprint: step,
  step,
  machineId: "payout",
  count: 1,
  attempt: 2,
  ...more,
});

it("lists every large group of failures once, whether or not its rate has risen", () => {
  const largeFailures = [..."abcde"].map((step) => group(step, { count: 90 }));
  const overview = {
    largeFailures,
    risenFailures: largeFailures.slice(4),
    at: new Date(0),
  } as unknown as Overview;
  expect(failureAttentionItems(overview).map(({ what }) => what)).toEqual(
    [..."eabcd"].map((step) => `${step} failed in 90 payout sagas`),
  );
});

it("lists retries that are many, repeated or slow, but not a single brief one", () => {
  const groups = [
    group("many", { count: 5 }),
    group("repeated", { attempt: 3 }),
    group("slow", { nextAt: new Date(600_000) }),
    group("brief", { nextAt: new Date(500) }),
  ];
  const overview = { retrying: { groups }, at: new Date(0) } as unknown as Overview;
  expect(retryAttentionItems(overview).map(({ key }) => key)).toEqual([
    "retry many",
    "retry repeated",
    "retry slow",
  ]);
});
