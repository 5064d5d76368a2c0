import { parseChart } from "@sagascope/core/charts";
import { chartGraph } from "@sagascope/core/internal/charts";
import { describe, expect, it } from "vitest";
import { layoutKey } from "./layout-key.ts";

const HASH = "sha256:1";
const graphOf = (states: object, more: object = {}) =>
  chartGraph(parseChart({ id: "order", initial: "a", ...more, states }));
const A = { a: { on: { GO: "b" } } };
const B = { b: { type: "final" } };

describe("layoutKey", () => {
  it("is equal for chart versions that look the same", () => {
    const described = graphOf(
      { a: { ...A.a, description: "waits" }, ...B },
      { description: "orders" },
    );
    expect(layoutKey(described, HASH)).toBe(layoutKey(graphOf({ ...A, ...B }), HASH));
  });

  it("changes when the chart's structure hash changes, or when the chart looks different despite an equal hash", () => {
    const keys = [
      layoutKey(graphOf({ ...A, ...B }), HASH),
      layoutKey(graphOf({ ...A, ...B }), "sha256:2"),
      layoutKey(graphOf({ ...B, ...A }), HASH),
      layoutKey(
        graphOf({ a: { on: { GO: { target: "b", meta: { publish: { type: "went" } } } } }, ...B }),
        HASH,
      ),
      layoutKey(graphOf({ ...A, ...B }), undefined),
    ];
    expect(new Set(keys).size).toBe(keys.length);
  });
});
