import { expect, it } from "vitest";
import type { ErasureCounts, ErasurePlan } from "./erasure.ts";
import { describeErasurePlan } from "./erasure-words.ts";

const counts = {} as ErasureCounts;

function warningsFor(subject: string, machines: readonly string[]): readonly string[] {
  const plan: ErasurePlan = {
    target: { subjects: [subject] },
    subjects: [subject],
    instances: machines.map((machineId) => ({
      machineId,
      subject,
      isRunning: false,
      isBySubjectOnly: false,
    })),
    unfinished: { runningInstances: 0, openDeadLetters: 0, pendingCalls: 0, pendingMessages: 0 },
    remaining: { mentions: [], related: [], auditEntries: 0 },
  };
  return describeErasurePlan({ counts, plan }).warnings;
}

it("warns that instances may be unrelated only if several have the same number", () => {
  expect(warningsFor("42", ["order", "payment"])).toEqual([
    expect.stringMatching(/may be unrelated.*: 42\./),
  ]);
  expect([warningsFor("42", ["order"]), warningsFor("order-42", ["order", "payment"])]).toEqual([
    [],
    [],
  ]);
});

it("names the other shares, also after the erasure", () => {
  expect(describeErasurePlan({ counts, plan: null }, { index: 2, count: 3 }).next).toEqual([
    "This database holds only share 2/3. Run the same erasure in 1/3, 3/3.",
  ]);
  expect(describeErasurePlan({ counts, plan: null }).next).toEqual([]);
});
