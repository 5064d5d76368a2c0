import { expect, it } from "vitest";
import type { Effect, StepRun, StepStatus } from "@/server/reads/sagas/saga-run.ts";
import { compareRuns } from "./compare-runs.ts";

const step = (name: string, status: StepStatus, effect: Effect, more = {}) =>
  ({ name, status, effects: [{ effect, count: 1 }], ...more }) as unknown as StepRun;
const checks = (screenMs: number, taxMs: number) => [
  step("screen", "done", "read-only", { durationMs: screenMs }),
  step("tax", "done", "read-only", { durationMs: taxMs, attempts: taxMs }),
];
const completed = [step("reserve", "done", "applied"), step("book", "done", "applied")];
const refused = step("book", "failed", "refused");
const undone = [step("reserve", "done", "undone"), refused];
const stuck = [step("reserve", "done", "applied", { compensation: { status: "failed" } }), refused];

it.each([
  ["the order of parallel steps", completed, completed, undefined, []],
  ["a failed step", completed, undone, "book", ["reserve", "book"]],
  ["a failed compensation", undone, stuck, "reserve", ["reserve"]],
  ["a step of one version", completed.slice(0, 1), completed, "book", ["book"]],
])("compares two sagas that differ in %s", (_what, one, other, at, differing) => {
  const { pairs, divergence } = compareRuns(
    { steps: [...checks(1, 9), ...one] },
    { steps: [...checks(9, 1), ...other] },
  );
  expect(divergence).toBe(at);
  expect(pairs.filter(({ differs }) => differs).map(({ name }) => name)).toEqual(differing);
});
