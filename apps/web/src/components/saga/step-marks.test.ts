import { expect, it } from "vitest";
import type { SagaRun, StepRun } from "@/server/reads/sagas/saga-run.ts";
import { caveatOf, marksOfRun } from "./step-marks.ts";

function runOf(step: Partial<StepRun>): SagaRun {
  const timing = { spans: [], durationMs: 0, runningMs: 0, compensationMs: 0 };
  return {
    declared: [],
    steps: [{ name: "pay", status: "done", attempts: 1, effects: [], ...timing, ...step }],
    states: [],
    isActive: false,
    isAbandoned: true,
    isCancelled: false,
    isTerminated: false,
    startedAt: new Date(0),
    durationMs: 0,
  };
}

it.each([
  ["compensation-skipped", "Undo skipped", "Compensation skipped"],
  ["resolved", "Marked resolved", "Outcome unconfirmed"],
  ["step-skipped", "Declared done", "Outcome unconfirmed"],
  ["applied", "Done", undefined],
  ["child-missing", "Child not visible", "Child not visible"],
  ["kept", "Kept", undefined],
  ["undone-by-hand", "Undone by hand", undefined],
  ["undone", "Undone", undefined],
] as const)("says only what is known about an item that is %s", (effect, label, caveat) => {
  const run = runOf({
    items: { total: 3, succeeded: 3, failed: 0 },
    effects: [
      { effect, count: 1 },
      { effect: "undone", count: 2 },
    ],
  });
  expect(marksOfRun(run).get("pay")?.label).toBe(label);
  expect(caveatOf(run)).toBe(caveat);
});

it.each([
  [undefined, "applied", undefined],
  [1, "refused", "With item errors"],
  [1, "unknown", "With item errors"],
] as const)(
  "qualifies Completed with %s tolerated errors and an item that is %s",
  (tolerated, effect, caveat) => {
    const run = runOf({ tolerated, effects: [{ effect, count: 1 }] });
    expect(caveatOf({ ...run, isAbandoned: false })).toBe(caveat);
  },
);
