import { expect, it } from "vitest";
import { heatMarksOf, type StateRow } from "./state-rows.ts";

const EMPTY: StateRow = {
  path: "capturing",
  name: "capturing",
  isDrawn: true,
  isContainer: false,
  active: 0,
  letters: 0,
  longestWaitMs: undefined,
};

it.each([
  [{ ...EMPTY, active: 77, longestWaitMs: 240_000 }, "oldest 4 min"],
  [EMPTY, undefined],
])("heatMarksOf labels only an occupied state with its longest current wait", (row, text) => {
  const { states } = heatMarksOf([row], { letters: false });
  expect(states.capturing?.fact?.text).toBe(text);
});
