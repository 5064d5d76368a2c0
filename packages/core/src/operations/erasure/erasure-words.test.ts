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

it("advises to give a field with an address, and names no flag, because the console shows the same words", () => {
  const kept = [{ machineId: "payout", subject: "42", reason: "sameNumber" }] as const;
  const words = wordsFor({ target: { address: "ada@example.org" }, kept, narrowed: ["42"] }, [
    "51",
  ]);
  expect(words.next?.[0]).toContain("Give a searchable field");
  expect(words.kept).toEqual([{ label: expect.any(String), keys: ["payout/42"] }]);
  expect(JSON.stringify(words)).not.toContain("--");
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
