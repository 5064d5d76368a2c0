import { expect, it } from "vitest";
import type { ErasureCounts, ErasurePlan } from "./erasure.ts";
import { describeErasurePlan } from "./erasure-words.ts";

const counts = {} as ErasureCounts;

function wordsFor(more: Partial<ErasurePlan>, mentions: readonly string[] = []) {
  const plan: ErasurePlan = {
    target: { subjects: ["42"] },
    subjects: ["42"],
    instances: [],
    unfinished: { runningInstances: 0, openDeadLetters: 0, pendingCalls: 0, pendingMessages: 0 },
    remaining: { mentions, related: [], auditEntries: 0 },
    ...more,
  };
  return describeErasurePlan({ counts, plan });
}

it("warns that instances may be unrelated only if several have the same number", () => {
  const sharedNumbers = [{ subject: "42", consumers: ["order", "payment"] }];
  expect(wordsFor({ sharedNumbers }).warnings).toEqual([
    expect.stringMatching(/may be unrelated.*: 42 \(order, payment\)\./),
  ]);
  expect(wordsFor({}).warnings).toEqual([]);
});

it("advises to include mentions before applying, and to give a field with an address", () => {
  const address = "ada@example.org";
  const advice = (target: ErasurePlan["target"], mentions: string[]) =>
    wordsFor({ target }, mentions)
      .next?.join(" ")
      .match(/--[a-z-]+/g) ?? [];
  expect(advice({ address }, ["51"])).toEqual(["--include-mentions", "--field", "--value"]);
  expect(advice({ address, field: "customer", value: "Ada" }, [])).toEqual([]);
  expect(advice({ subjects: ["42"], includeMentions: true }, ["51"])).toEqual([]);
});

it("does not suggest that only backups remain once the dry run has been deleted", () => {
  expect(describeErasurePlan({ counts, plan: null }).remains[0]).toMatch(/dry run listed/);
});

it("names the other shares, also after the erasure", () => {
  expect(describeErasurePlan({ counts, plan: null }, { index: 2, count: 3 }).next).toEqual([
    "This database holds only share 2/3. Run the same erasure in 1/3, 3/3.",
  ]);
  expect(describeErasurePlan({ counts, plan: null }).next).toEqual([]);
});
