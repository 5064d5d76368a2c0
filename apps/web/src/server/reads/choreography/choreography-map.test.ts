import { defineSaga } from "@sagascope/core";
import { parseChart } from "@sagascope/core/charts";
import { describe, expect, it } from "vitest";
import { buildChoreographyMap, type ChoreographyFacts } from "./choreography-map.ts";

const publishingChart = (id: string, trigger: string, said: string) =>
  parseChart({
    id,
    initial: "open",
    states: { open: { on: { [trigger]: { target: "open", meta: { publish: said } } } } },
  });
const machine = (chart: ReturnType<typeof publishingChart>) => ({
  machineId: chart.id,
  project: "shop",
  version: "1",
  chart,
  topic: "events",
  active: 2,
});
const LAST = new Date("2026-11-30T03:00:00Z");
const seen = (from: string, type: string, count: number, topic = "events") => ({
  from,
  topic,
  type,
  count,
  lastAt: LAST,
});

const FACTS: ChoreographyFacts = {
  machines: [
    machine(publishingChart("order", "PLACE", "order.placed")),
    machine(publishingChart("mail", "SEND", "mail.sent")),
  ],
  routes: [
    { topic: "commands", type: "shop.place", machine: "order", event: "PLACE" },
    { topic: "events", type: "order.placed", machine: "mail", event: "SEND" },
    { topic: "parcels", type: "parcel.lost", machine: "mail", event: "SEND" },
  ],
  observers: [],
  relaysAndFeeds: [],
  seen: [
    seen("outside:/till", "shop.place", 7, "commands"),
    seen("machine:order", "order.placed", 5),
  ],
  letters: [{ consumer: "mail", type: "order.placed", open: 3 }],
};
const map = (changes: Partial<ChoreographyFacts> = {}) =>
  buildChoreographyMap({ ...FACTS, ...changes });
const linkOf = (to: string, type: string, from = map()) =>
  from.links.find((link) => link.to === to && link.type === type);

describe("the choreography map", () => {
  it("draws a feed and a service of one name as one node, with one link per type", () => {
    const booking = defineSaga("booking")
      .request("hold", {
        service: "seats",
        command: "seat.hold",
        success: "seat.held",
        timeoutMs: 1_000,
      })
      .machine();
    const { nodes, links } = map({
      machines: [machine(parseChart(booking.chart))],
      routes: [],
      relaysAndFeeds: [{ kind: "feed", name: "seats", topic: "events", type: "seat.hold" }],
    });
    expect(nodes.map(({ id }) => id)).toEqual(["machine:booking", "service:seats"]);
    expect(links.filter(({ type }) => type === "seat.hold")).toMatchObject([
      { from: "machine:booking", to: "service:seats" },
    ]);
  });

  it("links a producer to its routed consumer, with event and dead-letter counts", () => {
    expect(linkOf("machine:mail", "order.placed")).toEqual({
      from: "machine:order",
      to: "machine:mail",
      topic: "events",
      type: "order.placed",
      event: "SEND",
      count: 5,
      lastAt: LAST,
      openLetters: 3,
      isEndless: false,
      isUnhandled: false,
    });
  });

  it("marks the links that start their consumer", () => {
    const { links } = map({
      machines: FACTS.machines.map((one) => ({ ...one, startingEvents: ["PLACE"] })),
    });
    expect(links.filter(({ isStart }) => isStart).map(({ type }) => type)).toEqual(["shop.place"]);
  });

  it("draws a declared link that has no traffic", () => {
    const link = linkOf("machine:mail", "order.placed", map({ seen: [] }));
    expect(link).toMatchObject({ count: 0, lastAt: null });
  });

  it("adds an external producer for the source of events that no machine published", () => {
    expect(linkOf("machine:order", "shop.place")).toMatchObject({
      from: "outside:/till",
      count: 7,
    });
    expect(map().nodes.map(({ id, said }) => [id, said])).toContainEqual(["outside:/till", 7]);
  });

  it("reports a route as having no producer until a matching event is seen", () => {
    expect(map().unsaid).toEqual([{ machine: "mail", topic: "parcels", type: "parcel.lost" }]);
    expect(map({ seen: [seen("outside:/van", "parcel.lost", 1, "parcels")] }).unsaid).toEqual([
      { machine: "order", topic: "commands", type: "shop.place" },
    ]);
  });

  it("treats an observed service as the producer of its topic's events", () => {
    const observed = map({
      observers: [{ name: "carrier", topic: "parcels", types: [] }],
      seen: [seen("service:carrier", "parcel.lost", 4, "parcels")],
    });
    expect(linkOf("machine:mail", "parcel.lost", observed)).toMatchObject({
      from: "service:carrier",
      count: 4,
    });
    expect(observed.unsaid.map(({ type }) => type)).toEqual(["shop.place"]);
  });

  it("reports an event without a consumer until a relay or feed consumes it", () => {
    expect(map().unheard).toEqual([
      { machine: "mail", topic: "events", type: "mail.sent", count: 0 },
    ]);
    const relayed = map({
      relaysAndFeeds: [{ kind: "relay", name: "out", topic: "events", type: "mail.sent" }],
    });
    expect(relayed.unheard).toEqual([]);
    expect(linkOf("relay:out", "mail.sent", relayed)).toMatchObject({
      from: "machine:mail",
      event: null,
    });
    const fed = map({
      relaysAndFeeds: [{ kind: "feed", name: "lake", topic: "events", type: "*" }],
    });
    expect(fed.links.filter(({ to }) => to === "feed:lake").map(({ type }) => type)).toEqual([
      "order.placed",
      "mail.sent",
    ]);
  });

  it("still reports an event that only a whole-topic relay takes, until an imported service consumes it", () => {
    const relaysAndFeeds = [{ kind: "relay", name: "bus", topic: "events", type: "*" }] as const;
    const relayed = map({ relaysAndFeeds });
    expect(relayed.unheard).toMatchObject([{ type: "mail.sent", forwardedBy: ["bus"] }]);
    expect(linkOf("relay:bus", "mail.sent", relayed)?.isWholeTopic).toBe(true);
    const consumers = [{ name: "crm", topic: "events", type: "mail.sent" }];
    expect(map({ relaysAndFeeds, consumers }).unheard).toEqual([]);
  });

  it("draws an imported service that only consumes, from machines and from external producers", () => {
    const { nodes, links } = map({
      consumers: [
        { name: "crm", topic: "events", type: "order.placed" },
        { name: "crm", topic: "commands", type: "shop.place" },
      ],
    });
    expect(nodes.map(({ id }) => id)).toContain("service:crm");
    expect(links.filter(({ to }) => to === "service:crm")).toMatchObject([
      { from: "machine:order", count: 5 },
      { from: "outside:/till", count: 7 },
    ]);
  });

  it("marks an endless event cycle between machines, and a route whose event the chart does not handle", () => {
    const cycle = map({
      routes: [
        ...FACTS.routes,
        { topic: "events", type: "mail.sent", machine: "order", event: "PLACE" },
        { topic: "commands", type: "shop.close", machine: "order", event: "CLOSE" },
      ],
      seen: [seen("outside:/till", "shop.close", 1, "commands")],
    });
    expect(cycle.cycles).toEqual([
      {
        machines: expect.arrayContaining(["order", "mail"]),
        types: expect.arrayContaining(["order.placed", "mail.sent"]),
        isEndless: true,
      },
    ]);
    expect(linkOf("machine:order", "mail.sent", cycle)?.isEndless).toBe(true);
    expect(linkOf("machine:order", "shop.close", cycle)?.isUnhandled).toBe(true);
  });

  it("draws a saga's command to the service that it names, and that service's replies", () => {
    const request = {
      service: "payments",
      command: "charge",
      success: "charged",
      timeoutMs: 1_000,
    };
    const drawn = map({
      machines: [machine(parseChart(defineSaga("order").request("pay", request).build()))],
      routes: [{ topic: "commands", type: "charged", machine: "order" }],
      seen: [
        seen("outside:/pay-1", "charged", 2, "commands"),
        seen("outside:/pay-2", "charged", 3, "commands"),
      ],
    });
    expect(drawn.nodes.map(({ id }) => id)).toEqual(["machine:order", "service:payments"]);
    expect(drawn.links).toMatchObject([
      { from: "machine:order", to: "service:payments", type: "charge" },
      { from: "service:payments", to: "machine:order", type: "charged", count: 5 },
    ]);
    expect(drawn.unheard.map(({ type }) => type)).toContain("charge");
  });

  it("counts dead letters of every type on the machine's node", () => {
    const letters = [...FACTS.letters, { consumer: "mail", type: "gone", open: 1 }];
    expect(map({ letters }).nodes.find(({ id }) => id === "machine:mail")?.openLetters).toBe(4);
  });
});

describe("the choreography map's warnings", () => {
  const saga = defineSaga("trip", { startEvent: "BOOK" })
    .step("hotel", { invoke: async () => null, compensate: async () => null })
    .request("flight", {
      service: "airline",
      command: "seat.book",
      success: "seat.booked",
      timeoutMs: 1,
    })
    .machine();
  const route = { topic: "commands", type: "trip.asked", machine: "trip", event: "BOOK" };
  const machines = [{ ...machine(parseChart(saga.chart)), startEvent: "BOOK" }];
  const trip = (changes: Partial<ChoreographyFacts> = {}) =>
    map({ machines, routes: [route], seen: [], ...changes });

  it("include a saga's command that has no consumer, but not its unconsumed progress events", () => {
    expect(trip().unheard.map(({ type }) => type)).toEqual(["seat.book"]);
  });

  it.each<[string, Partial<ChoreographyFacts>]>([
    ["a schedule starts the machine", { schedules: [{ machine: "trip" }] }],
    ["a schedule publishes the type", { schedules: [{ topic: "commands", type: "trip.asked" }] }],
    [
      "a client starts the machine",
      { seen: [seen("outside:client", "sagascope.start", 1, "@trip")] },
    ],
    ["a client sends the event", { seen: [seen("outside:client", "BOOK", 1, "@trip")] }],
    [
      "the route is a default",
      { routes: [{ ...route, topic: "shop.commands", type: "xsm.trip.BOOK" }] },
    ],
  ])("do not include a missing producer for a route if %s", (_case, changes) => {
    expect(trip(changes).unsaid).toEqual([]);
  });

  it("include a missing producer when the only schedules and clients target other machines or events", () => {
    const others = [
      seen("outside:client", "sagascope.start", 1, "@mail"),
      seen("outside:client", "OTHER", 1, "@trip"),
    ];
    expect(trip({ schedules: [{ machine: "mail" }], seen: others }).unsaid).toHaveLength(1);
  });
});
