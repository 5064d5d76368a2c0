import { describe, expect, it } from "vitest";
import { defineProject } from "./define-project.ts";
import { ANY_TYPE } from "./names.ts";
import type { ObserverDefinition, ProjectDefinition } from "./project.ts";
import { revisionHashOf } from "./revision-hash.ts";
import { findSender } from "./senders.ts";
import { subscriptionsOf } from "./subscriptions.ts";

const order = {
  chart: { id: "order", initial: "a", states: { a: { on: { GO: "a" } } } },
  logic: {},
};
const carrier: ObserverDefinition = { name: "carrier", topic: "parcels", source: "/carrier" };

const shop = (
  observers: readonly ObserverDefinition[],
  overrides: Partial<ProjectDefinition> = {},
) =>
  defineProject({
    name: "shop",
    topics: ["commands", "events"],
    machines: [order],
    routes: [{ topic: "commands", type: "go", machine: "order", event: "GO" }],
    observers,
    ...overrides,
  });

describe("a project with observers", () => {
  it("includes the observers' topics, and does not dead-letter unknown event types on them", () => {
    const { topics } = shop([carrier, { name: "mail", topic: "events" }]);
    expect(topics).toEqual([
      { name: "commands", onUnknown: "dead_letter" },
      { name: "events", onUnknown: "ignore" },
      { name: "parcels", onUnknown: "ignore" },
    ]);
    const catchAlls = subscriptionsOf(shop([carrier])).filter(({ type }) => type === ANY_TYPE);
    expect(catchAlls.map(({ topic }) => topic)).toEqual(["commands", "events"]);
  });

  it("can route and relay the events of an observed topic", () => {
    const route = { topic: "parcels", type: "parcel.lost", machine: "order", event: "GO" };
    const relay = { name: "copy", topic: "parcels", publish: async () => undefined };
    const sinks = subscriptionsOf(shop([carrier], { routes: [route], relays: [relay] }))
      .filter(({ topic }) => topic === "parcels")
      .map(({ type, sink }) => [type, sink]);
    expect(sinks).toEqual([
      ["parcel.lost", "order"],
      ["*", "copy"],
    ]);
  });

  it.each<[string, readonly ObserverDefinition[], string]>([
    ["an unusable name", [{ ...carrier, name: "the carrier" }], "observers[0].name must be"],
    ["a machine's name", [{ ...carrier, name: "order" }], "'order' is a machine"],
    ["an unusable topic", [{ ...carrier, topic: "" }], "observers[0].topic must be"],
    ["an empty source", [{ ...carrier, source: " " }], "observers[0].source must not be empty"],
    ["no types at all", [{ ...carrier, types: [] }], "observers[0].types must name a type"],
    ["a wildcard", [{ ...carrier, types: ["*"] }], "must be exact types, got '*'"],
    ["a wildcard as a final type", [{ ...carrier, finalTypes: ["*"] }], "finalTypes must be exact"],
    ["a pointer to compare by", [{ ...carrier, compareBy: "/kind" }], "must be one dotted path"],
    ["several fields to compare by", [{ ...carrier, compareBy: ["a"] as never }], 'got ["a"]'],
    ["final types that are no list", [{ ...carrier, finalTypes: "a" as never }], "must be a list"],
    [
      "a final type that it does not send",
      [{ ...carrier, types: ["a"], finalTypes: ["b"] }],
      "observers[0].finalTypes 'b' is not among the observer's types",
    ],
    [
      "one name twice on a topic",
      [carrier, { ...carrier, source: "/other" }],
      "'carrier' observes 'parcels' twice",
    ],
    [
      "two that cannot be distinguished",
      [carrier, { ...carrier, name: "courier" }],
      "observers[1].source must distinguish 'courier' from 'carrier'",
    ],
    [
      "two that list one type",
      [
        { ...carrier, types: ["a", "b"] },
        { ...carrier, name: "courier", types: ["b"] },
      ],
      "or list 'b' for only one",
    ],
  ])("is rejected with %s", (_what, observers, message) => {
    expect(() => shop(observers)).toThrow(message);
  });

  it("is rejected if an observed topic sets onUnknown to dead_letter", () => {
    const topics = [{ name: "parcels", onUnknown: "dead_letter" as const }, "commands", "events"];
    expect(() => shop([carrier], { topics })).toThrow("remove its onUnknown");
  });
});

describe("a project with receivers", () => {
  const depot = { name: "depot", topic: "parcels", types: ["packed"] };

  it.each<[string, readonly object[], string]>([
    ["no name", [{ ...depot, name: undefined }], "receivers[0].name must be"],
    ["a machine's name", [{ ...depot, name: "order" }], "'order' is a machine"],
    ["an unknown topic", [{ ...depot, topic: "parcel" }], "'parcel' is not among the topics"],
    ["no types", [{ ...depot, types: undefined }], "receivers[0].types must be a list"],
    ["an empty list of types", [{ ...depot, types: [] }], "receivers[0].types must name a type"],
    ["a wildcard", [{ ...depot, types: ["*"] }], "must be exact types, got '*'"],
    ["one name twice on a topic", [depot, depot], "'depot' receives from 'parcels' twice"],
  ])("is rejected with %s", (_what, receivers, message) => {
    expect(() => shop([carrier], { receivers: receivers as never })).toThrow(message);
  });

  it("subscribes them to nothing", () => {
    const project = shop([carrier], { receivers: [depot] });
    expect(subscriptionsOf(project)).toEqual(subscriptionsOf(shop([carrier])));
  });

  it("gets a new revision for receivers or final types, and otherwise keeps that of release 0.9.0", () => {
    const released = "47b3e9fa777250baaf539dc37ea0abfd7f6a75f90ba0e409a4535d6b3f4e0e37";
    expect(revisionHashOf(shop([carrier]))).toBe(released);
    expect(revisionHashOf(shop([{ ...carrier, finalTypes: [] }], { receivers: [] }))).toBe(
      released,
    );
    const changed = [
      shop([carrier], { receivers: [depot] }),
      shop([carrier], { receivers: [{ ...depot, types: ["lost"] }] }),
      shop([{ ...carrier, finalTypes: ["packed"] }]),
      shop([{ ...carrier, compareBy: "kind" }]),
    ];
    expect(new Set([released, ...changed.map(revisionHashOf)]).size).toBe(5);
  });
});

describe("findSender", () => {
  const { observers } = shop([
    carrier,
    { name: "depot", topic: "parcels", types: ["packed"] },
    { name: "customs", topic: "parcels", types: ["cleared"] },
    { name: "post", topic: "parcels" },
  ]);
  const sending = (name: string, ...types: string[]) => ({
    name,
    passages: types.map((type) => ({ direction: "sends" as const, topic: "parcels", type })),
  });
  const services = [sending("van", "packed", "left", "lost"), sending("ship", "lost")];

  it.each([
    ["/carrier", "packed", "carrier"],
    ["/external", "packed", "depot"],
    ["/external", "left", "van"],
    ["/external", "lost", "post"],
    ["/external", "unheard", "post"],
  ])("gives an event from %s of the type %s to %s", (source, type, sender) => {
    expect(findSender({ observers, services }, { topic: "parcels", source, type })).toBe(sender);
  });
});
