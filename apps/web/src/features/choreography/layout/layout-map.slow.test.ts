import Elk from "elkjs/lib/elk.bundled.js";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { sized } from "../../../../../../packages/core/src/testing/fixtures/soak.ts";
import { type Box, boundsOf, contains, overlap, pointAlong } from "../../../lib/geometry.ts";
import { type MapScene, sceneOf } from "../scene/map-scene.ts";
import { link, mapGraph, SHOP } from "../testing/map-graph.ts";
import { layoutInput, layoutMap } from "./layout-map.ts";
import { frameId } from "./map-layout.ts";

const elk = new Elk();
const layOut = (scene: MapScene, direction: "RIGHT" | "DOWN" = "RIGHT") =>
  layoutMap(layoutInput(scene, direction), (graph) => elk.layout(graph));

describe("layoutMap", () => {
  it.each(["RIGHT", "DOWN"] as const)(
    "joins each line's nodes, and overlaps no nodes or labels, in direction %s",
    async (direction) => {
      const name = fc.constantFrom(..."abcdefgh", "service:x", "service:y");
      const pairs = fc.array(fc.tuple(name, name, fc.nat(3)), { maxLength: 16 });
      const focuses = fc.constantFrom({}, { at: "machine:a" }, { project: "one" });
      await fc.assert(
        fc.asyncProperty(pairs, focuses, async (all, focus) => {
          const links = all.map(([from, to, n]) => link(from, to, `type.${n}.of.some.length`));
          const scene = sceneOf(
            mapGraph({ one: [..."abcd"], two: [..."efg"], three: ["h"] }, links),
            focus,
          );
          const layout = await layOut(scene, direction);
          const boxOf = (id: string) => layout.boxes.get(id) as Box;
          const labels = [...layout.routes.values()].flatMap(({ label }) => label ?? []);
          const boxes = [...scene.nodes.map(({ id }) => boxOf(id)), ...labels];
          for (const [at, box] of boxes.entries()) {
            expect(boxes.slice(at + 1).filter((other) => overlap(box, other))).toEqual([]);
          }
          for (const { id, project } of scene.nodes)
            for (const frame of scene.frames)
              expect(overlap(boxOf(id), boxOf(frameId(frame)))).toBe(frame === project);
          for (const { id, from, to } of scene.lines) {
            const { start, points = [] } = layout.routes.get(id) ?? {};
            for (const [share, end] of (start === from ? [from, to] : [to, from]).entries())
              expect(contains(boundsOf([boxOf(end)], 1), pointAlong(points, share))).toBe(true);
          }
        }),
        { numRuns: sized(10, 40) },
      );
    },
  );

  it("places a flow from left to right, although events also flow back", async () => {
    const { boxes } = await layOut(sceneOf(SHOP, {}));
    const flow = [
      "service:storefront",
      "machine:order",
      "machine:shipment",
      "machine:packing",
      "service:warehouse",
    ];
    const xOf = (id: string): number => boxes.get(id)?.x ?? 0;
    expect(flow.toReversed().sort((one, other) => xOf(one) - xOf(other))).toEqual(flow);
  });

  it("fits 36 unlinked machines of three projects on a desktop screen", async () => {
    const twelve = (prefix: string) => Array.from({ length: 12 }, (_, at) => `${prefix}${at}`);
    const { width, height } = await layOut(
      sceneOf(mapGraph({ a: twelve("a"), b: twelve("b"), c: twelve("c") }, []), {}),
    );
    expect(width).toBeLessThan(1_200);
    expect(height).toBeLessThan(740);
  });
});
