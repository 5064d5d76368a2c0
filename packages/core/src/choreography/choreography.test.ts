import { describe, expect, it } from "vitest";
import { parseChart } from "../charts/parse-chart.ts";
import { choreographyOf } from "./choreography.ts";

const machine = (id: string, states: object, topic = "events") => ({
  chart: parseChart({ id, initial: Object.keys(states)[0], states }),
  topic,
});

const route = (type: string, machineId: string, event: string, topic = "events") => ({
  topic,
  type,
  machine: machineId,
  event,
});

/**
 * The events run order.placed → payment.captured → order.completed: the chain returns to the order machine, but does
 * not repeat.
 */
const order = machine("order", {
  open: { on: { PLACE: { target: "placed", meta: { publish: "order.placed" } } } },
  placed: { on: { PAID: { target: "done", meta: { publish: "order.completed" } } } },
  done: { type: "final" },
});
const payment = machine("payment", {
  idle: { on: { ORDERED: "capturing" } },
  capturing: {
    invoke: {
      id: "capture",
      src: "capture",
      onDone: { target: "captured", meta: { publish: "payment.captured" } },
    },
  },
  captured: { type: "final" },
});
const shop = {
  machines: [order, payment],
  routes: [
    route("place", "order", "PLACE", "commands"),
    route("order.placed", "payment", "ORDERED"),
    route("payment.captured", "order", "PAID"),
  ],
};

const echo = (id: string, says: string, target = "on") =>
  machine(id, {
    on: { on: { HEARD: { target, reenter: true, meta: { publish: says } } } },
    off: { type: "final" },
  });
const pingPong = (pongTarget?: string) => ({
  machines: [echo("ping", "ping.said"), echo("pong", "pong.said", pongTarget)],
  routes: [route("pong.said", "ping", "HEARD"), route("ping.said", "pong", "HEARD")],
});

describe("choreographyOf", () => {
  it("links the machine that publishes an event type to the machine that the type is routed to [CHO-06]", () => {
    expect(choreographyOf(shop).links).toEqual([
      { from: "order", to: "payment", topic: "events", type: "order.placed", event: "ORDERED" },
      { from: "payment", to: "order", topic: "events", type: "payment.captured", event: "PAID" },
    ]);
  });

  it("does not report a cycle when two machines exchange events but change state with each one", () => {
    expect(choreographyOf(shop).cycles).toEqual([]);
  });

  it("lists event types without a consumer, routes without a producer, and routes whose event the machine does not handle", () => {
    const found = choreographyOf({
      ...shop,
      routes: [...shop.routes, route("order.placed", "order", "NEVER")],
    });
    expect(found.unheard).toEqual([{ machine: "order", topic: "events", type: "order.completed" }]);
    expect(found.unsaid).toEqual([route("place", "order", "PLACE", "commands")]);
    expect(found.unhandled).toEqual([route("order.placed", "order", "NEVER")]);
  });

  it("reports an endless cycle when two machines keep triggering each other [CHO-07] [TRB-29] [LIM-09]", () => {
    expect(choreographyOf(pingPong()).cycles).toEqual([
      {
        isEndless: true,
        links: [
          { from: "ping", to: "pong", topic: "events", type: "ping.said", event: "HEARD" },
          { from: "pong", to: "ping", topic: "events", type: "pong.said", event: "HEARD" },
        ],
      },
    ]);
  });

  it("reports a cycle as not endless when a final state ends it [TRB-29]", () => {
    expect(choreographyOf(pingPong("off")).cycles).toMatchObject([{ isEndless: false }]);
  });

  it("does not count a root-level transition as an endless cycle if it moves the machine to a final state", () => {
    const once = {
      chart: parseChart({
        id: "once",
        initial: "on",
        on: { HEARD: { target: ".off", meta: { publish: "once.said" } } },
        states: { on: {}, off: { type: "final" } },
      }),
      topic: "events",
    };
    const routes = [route("once.said", "once", "HEARD")];
    expect(choreographyOf({ machines: [once], routes }).cycles).toMatchObject([
      { isEndless: false },
    ]);
  });

  it("treats an external service declared as an observer as the producer of the event types that it lists", () => {
    const routes = [
      ...shop.routes,
      route("parcel.lost", "order", "PLACE", "parcels"),
      route("parcel.found", "order", "PLACE", "parcels"),
    ];
    const carrier = { name: "carrier", topic: "parcels", types: ["parcel.lost", "parcel.moved"] };
    const { links, unsaid, unheard } = choreographyOf({ ...shop, routes, observers: [carrier] });
    expect(unsaid.map(({ type }) => type)).toEqual(["place", "parcel.found"]);
    expect(links.slice(2)).toEqual([
      { from: "carrier", to: "order", topic: "parcels", type: "parcel.lost", event: "PLACE" },
    ]);
    expect(unheard).toEqual(choreographyOf(shop).unheard);
  });

  it("assumes that an external service that lists no event types produces all types that have no other producer", () => {
    const routes = [...shop.routes, route("parcel.lost", "order", "PLACE")];
    const carrier = { name: "carrier", topic: "events" };
    const { links, unsaid } = choreographyOf({ ...shop, routes, observers: [carrier] });
    expect(unsaid.map(({ type }) => type)).toEqual(["place"]);
    expect(links.filter(({ from }) => from === "carrier").map(({ type }) => type)).toEqual([
      "parcel.lost",
    ]);
  });

  it("finds a cycle that passes through a machine's service calls, timers and states tagged 'publish'", () => {
    const slow = machine("slow", {
      idle: { on: { HEARD: "waiting" } },
      waiting: { after: { 1000: "checking" } },
      checking: { invoke: { id: "c", src: "c", onDone: "told", onError: "idle" } },
      told: { tags: ["publish"], always: "idle" },
    });
    const { cycles } = choreographyOf({
      machines: [slow],
      routes: [route("xsm.slow.transition.told", "slow", "HEARD")],
    });
    expect(cycles).toMatchObject([{ isEndless: true, links: [{ from: "slow", to: "slow" }] }]);
  });

  it("does not report a cycle that needs an external event to continue", () => {
    const gated = machine("gated", {
      idle: { on: { HEARD: "held" } },
      held: { on: { RELEASE: { target: "idle", meta: { publish: "gated.said" } } } },
    });
    const { cycles } = choreographyOf({
      machines: [gated],
      routes: [route("gated.said", "gated", "HEARD")],
    });
    expect(cycles).toEqual([]);
  });

  it("matches wildcards, and uses the default event name if a route has none", () => {
    const listener = machine("listener", { on: { on: { "order.*": "on", X: "on" } } });
    const { links, unhandled } = choreographyOf({
      machines: [order, listener],
      routes: [
        { topic: "events", type: "order.placed", machine: "listener" },
        { topic: "events", type: "xsm.other.X", machine: "listener" },
      ],
    });
    expect(links).toMatchObject([{ to: "listener", event: "order.placed" }]);
    expect(unhandled).toEqual([]);
  });

  it("does not link a producer to a route on a different topic, and ignores routes to unknown machines", () => {
    const { links, unsaid } = choreographyOf({
      machines: [order, payment],
      routes: [
        route("order.placed", "payment", "ORDERED", "elsewhere"),
        route("order.placed", "unknown", "ORDERED"),
      ],
    });
    expect(links).toEqual([]);
    expect(unsaid).toMatchObject([{ topic: "elsewhere" }]);
  });

  it("reports one cycle per strongly connected component", () => {
    const ring = ["a", "b", "c"].map((id, at, all) =>
      echo(id, `${id}.said to ${all[(at + 1) % all.length]}`),
    );
    const routes = [
      route("a.said to b", "b", "HEARD"),
      route("b.said to c", "c", "HEARD"),
      route("c.said to a", "a", "HEARD"),
      ...pingPong().routes,
    ];
    const { cycles } = choreographyOf({ machines: [...ring, ...pingPong().machines], routes });
    expect(cycles.map(({ links }) => links.length)).toEqual([3, 2]);
  });
});
