import { describe, expect, it } from "vitest";
import { link, mapGraph, SHOP } from "../testing/map-graph.ts";
import { findOnMap, placesOf } from "./find-on-map.ts";
import { arrowStyle, linesOf } from "./map-lines.ts";
import { type MapScene, sceneOf } from "./map-scene.ts";

const namesOf = ({ nodes }: MapScene): string => nodes.map(({ name }) => name).join(" ");

describe("the map's scene", () => {
  it("opens with projects as frames, and without labels or whole-topic relays", () => {
    const scene = sceneOf(SHOP, {});
    expect(namesOf(scene)).toBe("basket order packing shipment carrier storefront warehouse");
    expect(scene.frames).toEqual(["fulfilment", "ordering"]);
    expect(scene.nodes.find(({ name }) => name === "carrier")?.project).toBe("fulfilment");
    expect(scene.lines.flatMap(({ label }) => label)).toEqual([]);
    expect(scene.lines.map(({ arrows }) => arrows.length)).toEqual([2, 2, 1, 1, 1]);
  });

  it.each([
    [
      { at: "machine:order" },
      "order shipment storefront",
      ["order.paid", "shipment.dispatched", "checkout.accepted"],
    ],
    [{ at: "machine:basket" }, "basket", []],
    [{ at: "relay:bus" }, "order bus", ["order.paid"]],
    [{ type: "carrier.pickedUp" }, "shipment carrier", ["carrier.pickedUp"]],
    [{ type: "carrier.book" }, "shipment", []],
    [{ project: "ordering" }, "basket order fulfilment storefront", []],
  ])("focuses on %j and its neighbours", (focus, names, labels) => {
    const scene = sceneOf(SHOP, focus);
    expect(namesOf(scene)).toBe(names);
    expect(scene.lines.flatMap(({ label }) => label)).toEqual(labels);
  });

  it("draws only the nodes on a subject's path, and the whole map until it has one", () => {
    const scene = sceneOf(SHOP, {}, new Set(["machine:order", "machine:shipment"]));
    expect(namesOf(scene)).toBe("order shipment");
    expect(scene.lines).toHaveLength(1);
    expect(sceneOf(SHOP, {}, new Set())).toEqual(sceneOf(SHOP, {}));
  });

  it("opens on projects with 100 machines, or on the machines of a subject's path", () => {
    const fifty = (prefix: string) => Array.from({ length: 50 }, (_, at) => `${prefix}${at}`);
    const large = mapGraph({ a: fifty("a"), b: fifty("b") }, [
      link("a1", "a2", "x"),
      link("a2", "b1", "y"),
    ]);
    expect(sceneOf(large, {})).toMatchObject({
      nodes: [
        { id: "project:a", machines: 50 },
        { id: "project:b", machines: 50 },
      ],
      lines: [{ from: "project:a", to: "project:b" }],
    });
    expect(namesOf(sceneOf(large, {}, new Set(["machine:a2", "machine:b1"])))).toBe("a2 b1");
  });
});

describe("the map's arrows", () => {
  const labelOf = (...types: string[]) =>
    linesOf(
      types.map((type) => link("a", "b", type)),
      true,
    )[0]?.label;

  it.each([
    ["failed", [link("a", "b", "x", { openLetters: 1 }), link("a", "b", "y", { count: 3 })]],
    ["failed", [link("a", "b", "x", { isUnhandled: true })]],
    ["warning", [link("a", "b", "x", { isEndless: true, count: 3 })]],
    ["rest", [link("a", "b", "x", { count: 3 })]],
    ["untaken", [link("a", "b", "x")]],
  ] as const)("use the '%s' style when their most severe link calls for it", (style, links) => {
    expect(arrowStyle({ links })).toBe(style);
  });

  it("list three event types and count the rest", () => {
    expect(labelOf(..."fedcba")).toEqual(["a", "b", "c", "and 3 more"]);
  });

  it("keep the end of a long type", () => {
    expect(labelOf("com.example.billing.journal.entry.posted.v1")).toEqual([
      "com.example.…journal.entry.posted.v1",
    ]);
  });
});

it("finds machines, projects and event types, and offers any text as a subject", () => {
  const targetsOf = (text: string) => findOnMap(placesOf(SHOP), text).map(({ target }) => target);
  expect(targetsOf("Order")).toEqual([
    { at: "machine:order" },
    { project: "ordering" },
    { type: "order.paid" },
    { subject: "Order" },
  ]);
  expect(targetsOf(" order-42 ")).toEqual([{ subject: "order-42" }]);
  expect(targetsOf(" ")).toEqual([]);
});
