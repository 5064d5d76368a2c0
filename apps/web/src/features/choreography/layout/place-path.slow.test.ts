import Elk from "elkjs/lib/elk.bundled.js";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { sized } from "../../../../../../packages/core/src/testing/fixtures/soak.ts";
import {
  type Box,
  boundsOf,
  contains,
  crosses,
  overlap,
  segmentsOf,
} from "../../../lib/geometry.ts";
import type { NodeMark, PathMarks } from "../path/path-marks.ts";
import { type MapScene, sceneOf } from "../scene/map-scene.ts";
import { link, mapGraph, SHOP } from "../testing/map-graph.ts";
import { layoutInput, layoutMap } from "./layout-map.ts";
import { frameTitleOf, placeCallouts } from "./place-callouts.ts";
import { fillingViewport, PATH_ZOOM_MAX, placePath } from "./place-path.ts";

const elk = new Elk();
const layOut = (scene: MapScene, direction: "RIGHT" | "DOWN") =>
  layoutMap(layoutInput(scene, direction), (graph) => elk.layout(graph));

function marksOf(texts: readonly (readonly [string, string])[], arrowIds: string[]): PathMarks {
  const mark = (text: string): NodeMark => ({
    outline: "failed",
    tone: "red",
    text,
    isCallout: true,
  });
  return {
    nodes: new Map(texts.map(([id, text]) => [id, mark(text)])),
    arrows: new Map(arrowIds.map((id) => [id, "taken"])),
    stopId: undefined,
  };
}

/** Some nodes with callouts of any length, and some or all of the arrows. */
function anyMarks({ nodes, lines }: MapScene): fc.Arbitrary<PathMarks> {
  const arrowIds = lines.flatMap(({ arrows }) => arrows.map(({ id }) => id));
  const lengths = fc.array(fc.integer({ min: 3, max: 60 }), {
    minLength: nodes.length,
    maxLength: nodes.length,
  });
  return fc
    .tuple(
      fc.shuffledSubarray([...nodes], { minLength: 1 }),
      lengths,
      fc.oneof(fc.constant(arrowIds), fc.subarray(arrowIds)),
    )
    .map(([some, length, lit]) =>
      marksOf(
        some.map(({ id }, at) => [id, "n".repeat(length[at] ?? 0)]),
        lit,
      ),
    );
}

describe("placePath", () => {
  it.each(["RIGHT", "DOWN"] as const)(
    "joins each callout to its node, and covers no node, project name, lit line or callout, in direction %s",
    async (direction) => {
      const name = fc.constantFrom(..."abcdefgh", "service:x", "service:y");
      const pairs = fc.array(fc.tuple(name, name), { maxLength: 24, size: "max" });
      const projects = fc.constantFrom<Record<string, string[]>>(
        { one: [..."abcdefgh"] },
        { one: [..."abcd"], two: [..."efgh"] },
      );
      await fc.assert(
        fc.asyncProperty(pairs, projects, fc.gen(), async (all, machines, pick) => {
          const scene = sceneOf(
            mapGraph(
              machines,
              all.map(([from, to]) => link(from, to, "type")),
            ),
            {},
          );
          const layout = await layOut(scene, direction);
          const fixed = [
            ...scene.nodes.map(({ id }) => layout.boxes.get(id) as Box),
            ...scene.frames.map((project) => frameTitleOf(layout, project) as Box),
          ];
          for (let path = 0; path < 4; path++) {
            const marks = pick(anyMarks, scene);
            const { callouts, bounds } = placePath(scene, layout, marks);
            const lit = scene.lines
              .filter(({ arrows }) => arrows.some(({ id }) => marks.arrows.has(id)))
              .flatMap(({ id }) => segmentsOf(layout.routes.get(id)?.points ?? []));
            expect([...callouts.keys()]).toEqual([...marks.nodes.keys()]);
            for (const [id, { box, stem }] of callouts) {
              const node = layout.boxes.get(id) as Box;
              const others = [...callouts.values()]
                .map((one) => one.box)
                .filter((one) => one !== box);
              expect([...fixed, ...others].filter((other) => overlap(box, other))).toEqual([]);
              expect(lit.filter(([from, to]) => crosses(from, to, box))).toEqual([]);
              expect([overlap(stem, node, 0.01), overlap(stem, box, 0.01)]).toEqual([true, true]);
              const { x, y, width, height } = boundsOf([node, box], 0);
              for (const corner of [
                { x, y },
                { x: x + width, y: y + height },
              ])
                expect(contains(bounds as Box, corner)).toBe(true);
            }
          }
        }),
        { numRuns: sized(4, 100) },
      );
    },
  );

  it("puts a callout directly below its node if there is room, and frames only the path", async () => {
    const scene = sceneOf(
      mapGraph({ one: ["a", "b", "c"] }, [link("a", "b", "x"), link("b", "c", "y")]),
      {},
    );
    const layout = await layOut(scene, "RIGHT");
    const { callouts, bounds } = placePath(scene, layout, marksOf([["machine:a", "waits"]], []));
    const node = layout.boxes.get("machine:a") as Box;
    expect(callouts.get("machine:a")?.box.y).toBe(node.y + node.height + 6);
    expect(overlap(bounds as Box, layout.boxes.get("machine:b") as Box)).toBe(false);
  });

  it("has room for a callout next to each node of a column, so that it names no neighbour", async () => {
    const column = ["b", "c", "d"];
    const links = column.flatMap((id) => [link("a", id, "x"), link(id, "e", "y")]);
    const scene = sceneOf(mapGraph({ one: ["a", ...column, "e"] }, links), {});
    const layout = await layOut(scene, "RIGHT");
    const lit = scene.lines.flatMap(({ arrows }) => arrows.map(({ id }) => id));
    for (const id of column.map((name) => `machine:${name}`)) {
      const { callouts } = placePath(scene, layout, marksOf([[id, "shipment-47 is waiting"]], lit));
      expect(callouts.get(id)?.stem).toMatchObject({ width: 1, height: 6 });
    }
  });

  it("keeps a callout next to a node that has neighbours on every side", () => {
    const places = { a: [0, 0], b: [0, -52], c: [0, 52], d: [-180, 0], e: [190, 21] } as const;
    const scene = sceneOf(mapGraph({ one: Object.keys(places) }, []), {});
    const boxes = new Map(
      Object.entries(places).map(([id, [x, y]]) => [
        `machine:${id}`,
        { x, y, width: 126, height: 32 },
      ]),
    );
    const layout = { width: 500, height: 140, boxes, routes: new Map() };
    const texts = new Map([["machine:a", "order-42 is blocked"]]);
    expect(placeCallouts(scene, layout, texts, new Set()).get("machine:a")?.box.x).toBe(126 + 6);
  });

  it("has no bounds for a path that is not drawn", async () => {
    const scene = sceneOf(SHOP, {});
    const marks = marksOf([["undrawn:billing", "dead letter"]], []);
    expect(placePath(scene, await layOut(scene, "RIGHT"), marks).bounds).toBeUndefined();
  });
});

describe("fillingViewport", () => {
  const place = { clientWidth: 1_000, clientHeight: 600 };
  const map = { width: 5_000, height: 2_000 };

  it("fills the canvas with an area, and centres it", () => {
    const area = { x: 400, y: 1_000, width: 800, height: 160 };
    expect(fillingViewport(map, area, place, 0.85)).toEqual({ x: -500, y: -1_050, zoom: 1.25 });
  });

  it.each([
    [40, 0],
    [-20, 25],
  ])("shows no empty space beyond the map's edge, except for a callout: y %i", (top, y) => {
    const area = { x: 400, y: top, width: 800, height: 160 };
    expect(fillingViewport(map, area, place, 0.85).y).toBeCloseTo(y);
  });

  it("limits the zoom for a small area", () => {
    const area = { x: 0, y: 0, width: 100, height: 50 };
    expect(fillingViewport(map, area, place, 0.85).zoom).toBe(PATH_ZOOM_MAX);
  });

  it("shows the part around the centre of an area that is too large to read", () => {
    const area = { x: 100, y: 0, width: 4_000, height: 600 };
    const centre = { x: 2_450, y: 0, width: 100, height: 30 };
    expect(fillingViewport(map, area, place, 1, centre)).toMatchObject({ x: -2_000, zoom: 1 });
  });
});
