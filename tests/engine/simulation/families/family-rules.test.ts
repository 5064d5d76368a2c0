import { describe, expect, it } from "vitest";
import type { Report } from "../world.ts";
import type { Taken } from "./actions.ts";
import { resumeRestartsChild } from "./family-rules.ts";

describe("the rule for a machine's resume that promises to run its failed saga again", () => {
  const order = { saga: { isXState: true } };
  const before = { order, requestCount: 1, lookupCount: 1 };
  const resume = { ...before, name: "advised resume", restartsChild: true, command: {} };
  const lookup = { ...before, name: "lookup", command: { kind: "lookup" } };

  it.each([
    ["accepts a further request", [resume], 2, 1, 0],
    ["accepts a further lookup", [resume], 1, 2, 0],
    ["accepts a lookup before an operator's", [resume, { ...lookup, lookupCount: 2 }], 1, 3, 0],
    ["reports a saga that contacts no provider", [resume], 1, 1, 1],
    ["reports it even if an operator then asks the provider", [resume, lookup], 1, 2, 1],
  ])("%s", (_, taken, requestCount, lookupCount, violationCount) => {
    const requests = Array.from({ length: requestCount });
    const saga = { result: "failed", requests, lookupCount, children: [] };
    const root = { order, requests: [], lookupCount: 0, children: [saga] } as unknown as Report;
    expect([...resumeRestartsChild(root, taken as Taken[])]).toHaveLength(violationCount);
  });
});
