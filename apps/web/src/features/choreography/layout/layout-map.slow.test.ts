import Elk from "elkjs/lib/elk.bundled.js";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { sized } from "../../../../../../packages/core/src/testing/fixtures/soak.ts";
import { overlap } from "../../../lib/geometry.ts";
import { bundlesOf, type MapLink, type MapNode } from "../choreography.ts";
import { bundleLabelLines, layoutMap } from "./layout-map.ts";

const elk = new Elk();
const node = (name: string): MapNode => ({
  id: `machine:${name}`,
  kind: "machine",
  name,
  said: 0,
  openLetters: 0,
});
const link = (from: string, to: string, type: string, changes: Partial<MapLink> = {}): MapLink => ({
  from: `machine:${from}`,
  to: `machine:${to}`,
  topic: "events",
  type,
  event: type,
  count: 0,
  lastAt: null,
  openLetters: 0,
  isEndless: false,
  isUnhandled: false,
  ...changes,
});

describe("choreography map arrows", () => {
  it("bundle all links between two nodes, with the most frequent event type first", () => {
    const [bundle, ...others] = bundlesOf([
      link("a", "b", "one", { count: 1 }),
      link("a", "b", "two", { count: 2 }),
    ]);
    expect(others).toEqual([]);
    expect(bundle?.links.map(({ type }) => type)).toEqual(["two", "one"]);
  });

  it.each([
    ["failed", [link("a", "b", "x", { openLetters: 1 }), link("a", "b", "y", { count: 3 })]],
    ["failed", [link("a", "b", "x", { isUnhandled: true })]],
    ["warning", [link("a", "b", "x", { isEndless: true, count: 3 })]],
    ["rest", [link("a", "b", "x", { count: 3 })]],
    ["untaken", [link("a", "b", "x")]],
  ] as const)(
    "use the '%s' style when their most severe link calls for it",
    (appearance, links) => {
      expect(bundlesOf(links)[0]?.look).toBe(appearance);
    },
  );

  it("show each type's event count and failure count", () => {
    const [bundle] = bundlesOf([link("a", "b", "one", { count: 48, openLetters: 2 })]);
    expect(bundle && bundleLabelLines(bundle)).toEqual([{ text: "one", count: "48, 2 failed" }]);
  });

  it("list the three most frequent event types and summarize the rest as 'and N more'", () => {
    const types = ["one", "two", "three", "four", "five", "six"];
    const [bundle] = bundlesOf(types.map((type, at) => link("a", "b", type, { count: 6 - at })));
    expect(bundle && bundleLabelLines(bundle)).toEqual([
      { text: "one", count: "6" },
      { text: "two", count: "5" },
      { text: "three", count: "4" },
      { text: "and 3 more", count: "" },
    ]);
  });
});

describe("layoutMap", () => {
  it.each(["RIGHT", "DOWN"] as const)(
    "has no overlapping nodes or labels in direction %s",
    async (direction) => {
      const names = fc.uniqueArray(fc.constantFrom(..."abcdefghij"), {
        minLength: 1,
        maxLength: 10,
      });
      const drawings = names.chain((all) =>
        fc.record({
          names: fc.constant(all),
          pairs: fc.array(fc.tuple(fc.constantFrom(...all), fc.constantFrom(...all), fc.nat(3)), {
            maxLength: 16,
          }),
        }),
      );
      await fc.assert(
        fc.asyncProperty(drawings, async ({ names: all, pairs }) => {
          const links = pairs.map(([from, to, n]) => link(from, to, `type.${n}.of.some.length`));
          const layout = await layoutMap(all.map(node), links, direction, (graph) =>
            elk.layout(graph),
          );
          const places = layout.nodes.map(({ box }) => box);
          const labels = layout.bundles.flatMap(({ label }) => label ?? []);
          const boxes = [...places, ...labels];
          for (const [at, box] of boxes.entries()) {
            expect(boxes.slice(at + 1).filter((other) => overlap(box, other))).toEqual([]);
          }
          for (const { points } of layout.bundles) expect(points.length).toBeGreaterThan(1);
        }),
        { numRuns: sized(10, 40) },
      );
    },
  );
});
