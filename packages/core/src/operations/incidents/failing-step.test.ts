import { expect, it } from "vitest";
import { failsNearlyAll, isDown, passesMost, type StepOutcome } from "./failing-step.ts";

const NAMES = { p: "passed", r: "refused", e: "error" } as const;

/** Newest first. */
const outcomes = (letters: string, apartMs = 1_000): StepOutcome[] =>
  [...letters].map((letter, at) => ({
    outcome: NAMES[letter as keyof typeof NAMES],
    startedAt: new Date(-at * apartMs),
  }));

it("takes ten errors in a row for an outage, or five that span five minutes", () => {
  expect(isDown(outcomes(`${"e".repeat(10)}p`))).toBe(true);
  expect(isDown(outcomes("eeeeep", 75_000))).toBe(true);
  for (const letters of ["", "eeeeeeeeep", "peeeeeeeeee", "eeeeereeeee"])
    expect(isDown(outcomes(letters)), letters).toBe(false);
});

it("needs 45 failures among the last 50 sagas, so a burst of declined cards is no outage", () => {
  expect(failsNearlyAll(outcomes("ppppp".padEnd(50, "r")))).toBe(true);
  expect(failsNearlyAll(outcomes("pppppp".padEnd(99, "r")))).toBe(false);
  expect(failsNearlyAll(outcomes("r".repeat(30)))).toBe(false);
});

it("says that a step used to succeed only if at least half of some sagas passed it", () => {
  expect(["pppppr", "pppp", "ppppprrrrrr"].map((one) => passesMost(outcomes(one)))).toEqual([
    true,
    false,
    false,
  ]);
});
