import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { findNodeProblem, OLDEST_NODE } from "./node-version.mjs";

describe("findNodeProblem", () => {
  it.each(["20.19.0", "20.20.2", "22.0.0", "26.1.0"])("accepts Node %s", (version) => {
    expect(findNodeProblem(version)).toBeUndefined();
  });

  it.each(["18.20.8", "20.18.3", "12.0.0"])(
    "rejects Node %s with a one-line message",
    (version) => {
      expect(findNodeProblem(version)).toBe(`Node 20.19 or newer is needed, this is ${version}`);
    },
  );

  it("uses the same minimum Node version as package.json", () => {
    const { engines } = JSON.parse(readFileSync("package.json", "utf8"));
    expect(engines.node).toBe(`>=${OLDEST_NODE.join(".")}`);
  });
});
