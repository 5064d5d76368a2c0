import { expect, it } from "vitest";
import { heatMarksOf, type StateRow } from "./state-rows.ts";

const EMPTY: StateRow = {
  path: "capturing",
  isDrawn: true,
  isFinal: false,
  isContainer: false,
  active: 0,
  ended: 0,
  letters: 0,
  longestWaitMs: undefined,
  duration: { path: "capturing", stays: 400, medianMs: 594, p95Ms: 900 },
};

it.each([
  [{ ...EMPTY, active: 77, longestWaitMs: 240_000 }, "oldest 4 min"],
  [EMPTY, "median 594 ms"],
])(
  "heatMarksOf labels an occupied state with its longest current wait, and an empty state with its median duration",
  (row, text) => {
    const { states } = heatMarksOf([row], { ended: false, letters: false });
    expect(states.capturing?.fact?.text).toBe(text);
  },
);
