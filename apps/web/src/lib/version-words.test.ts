import { expect, it } from "vitest";
import { versionSuffix } from "./version-words.ts";

it("shows only a version that the chart declares", () => {
  expect(["0.0.1", "0.0.0", null].map(versionSuffix)).toEqual([" v0.0.1", "", ""]);
});
