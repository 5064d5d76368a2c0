import { describe, expect, it } from "vitest";
import { assign } from "xstate";
import type { LogicArgs } from "../../packages/core/src/charts/logic.ts";
import { createEnvelope } from "../../packages/core/src/envelope/create-envelope.ts";
import { decodeEnvelope } from "../../packages/core/src/envelope/decode-envelope.ts";
import { defineProject } from "../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../packages/core/src/sagas/define-saga.ts";
import { createMemoryEngine } from "../../packages/core/src/testing/kit/memory-engine.ts";
import { refusing, sagaBench, startOf } from "./sagas/saga-project.ts";

const fulfil = () =>
  defineSaga("fulfil", { startEvent: "START" })
    .step("reserve", { invoke: "reserve", compensate: "release" })
    .step("charge", { invoke: "charge", compensate: "refund" })
    .step("ship", { invoke: "ship" });

describe("the documentation's examples", () => {
  const quickStart = defineProject({
    name: "quick-start",
    topics: ["commands", { name: "events", onUnknown: "ignore" }],
    machines: [
      {
        chart: {
          id: "order",
          initial: "open",
          context: { total: 0 },
          states: {
            open: {
              on: {
                PAY: {
                  target: "paid",
                  actions: ["keepTotal"],
                  meta: { publish: { type: "order.paid", data: ["total"] } },
                },
              },
            },
            paid: { type: "final" },
          },
        },
        logic: {
          actions: { keepTotal: assign({ total: ({ event }: LogicArgs) => event.payload.total }) },
        },
      },
    ],
    routes: [{ topic: "commands", type: "xsm.order.PAY", machine: "order" }],
  });

  it("quick start: a command sent twice is processed once and publishes once [EXA-01]", async () => {
    const engine = createMemoryEngine(quickStart);
    const pay = createEnvelope({
      type: "xsm.order.PAY",
      source: "/shop",
      subject: "o-42",
      data: { total: 99 },
    });
    await engine.publish("commands", pay, pay);

    expect(await engine.runOnce()).toMatchObject({ processed: 1, duplicates: 1 });

    const published = (await engine.inspect.events())
      .filter(({ direction }) => direction === "published")
      .map(({ envelope }) => decodeEnvelope(envelope));
    expect(published).toMatchObject([
      { type: "order.paid", data: { total: 99 }, causationid: pay.id, subject: "o-42" },
    ]);
  });

  it("saga: a failed shipment is compensated in reverse order [EXA-03]", async () => {
    const bench = sagaBench(fulfil(), { ship: refusing("no courier") });
    const engine = createMemoryEngine(bench.project);
    await engine.handle(startOf("fulfil", "o-1"));
    expect(bench.calls.map((call) => call.split(" ")[0])).toEqual([
      "reserve",
      "charge",
      "ship",
      "refund",
      "release",
    ]);
    expect(await engine.findInstance("fulfil", "o-1")).toMatchObject({
      states: ["failed"],
      context: { compensated: ["charge", "reserve"] },
    });
  });

  it("saga started by an event: runs as one instance per subject, and a failed compensation creates one dead letter [EXA-04]", async () => {
    const bench = sagaBench(fulfil(), {
      charge: refusing("card declined"),
      release: refusing("warehouse API down"),
    });
    const engine = createMemoryEngine(bench.project);
    const start = startOf("fulfil", "order-7", { sku: "a" });
    await engine.handle(start);
    expect(await engine.handle(start)).toBe("duplicate");
    expect((await engine.findInstance("fulfil", "order-7"))?.states).toEqual([
      "compensationFailed",
    ]);
    const letters = await engine.openLetters();
    expect(letters.map(({ errors }) => errors.map(({ message }) => message))).toEqual([
      ["card declined", "warehouse API down"],
    ]);
  });

  it("observers: external services' events are recorded but not handled [EXA-16]", async () => {
    const { routes } = quickStart;
    const engine = createMemoryEngine(
      defineProject({
        ...quickStart,
        routes: [
          ...routes,
          { topic: "parcels", type: "parcel.lost", machine: "order", event: "X" },
        ],
        observers: [{ name: "carrier", topic: "parcels", source: "/carrier" }],
      }),
    );
    const seen = createEnvelope({ type: "parcel.scanned", source: "/carrier", subject: "o-42" });
    await engine.publish("parcels", seen);
    expect(await engine.runUntilQuiet()).toMatchObject({ processed: 0, ignored: 1 });
    expect(await engine.inspect.events()).toMatchObject([{ id: seen.id, direction: "received" }]);
    expect(await engine.inspect.instances()).toEqual([]);
    expect(await engine.inspect.letters()).toEqual([]);
  });

  it("sample app: a poison message is dead-lettered, then replayed successfully after the bug is fixed [EXA-07]", async () => {
    let isFixed = false;
    const orders = [...quickStart.machines];
    const ledger = {
      chart: {
        id: "ledger",
        initial: "open",
        context: { sum: 0 },
        states: { open: { on: { "order.paid": { actions: ["book"] } } } },
      },
      attemptsMax: 1,
      logic: {
        actions: {
          book: assign({
            sum: ({ context, event }: LogicArgs) => {
              if (event.payload.total < 0 && !isFixed) throw new Error("negative total");
              return context.sum + event.payload.total;
            },
          }),
        },
      },
    };
    const engine = createMemoryEngine(
      defineProject({
        ...quickStart,
        machines: [...orders, ledger],
        routes: [...quickStart.routes, { topic: "events", type: "order.paid", machine: "ledger" }],
      }),
    );
    const pay = (subject: string, total: number) =>
      createEnvelope({ type: "xsm.order.PAY", source: "/shop", subject, data: { total } });
    const good = pay("o-1", 5);
    await engine.publish("commands", good, pay("o-2", -3), good);

    const result = await engine.runUntilQuiet();

    expect(result).toMatchObject({ processed: 3, duplicates: 1, deadLettered: 1 });
    const [letter] = await engine.openLetters();
    expect(letter).toMatchObject({ consumer: "ledger", subject: "o-2", eventType: "order.paid" });
    isFixed = true;
    const letterId = letter?.id ?? "";
    const dry = engine.request({ kind: "replay", letterId, dryRun: true });
    await engine.runUntilQuiet();
    expect(await engine.inspect.findCommand(dry)).toMatchObject({
      result: { outcome: "processed" },
    });
    expect(await engine.findInstance("ledger", "o-2")).toBeUndefined();
    engine.request({ kind: "replay", letterId, dryRun: false, reason: "totals may be negative" });
    await engine.runUntilQuiet();
    expect((await engine.findInstance("ledger", "o-2"))?.context).toEqual({ sum: -3 });
    expect(await engine.openLetters()).toEqual([]);
  });
});

describe("a command without a route", () => {
  const saga = sagaBench(fulfil());

  it("is counted as ignored if its topic sets onUnknown to ignore [TRB-31]", async () => {
    const engine = createMemoryEngine(saga.project);
    await engine.publish("events", startOf("fulfil"), startOf("fulfil"));
    expect(await engine.runOnce()).toMatchObject({ processed: 0, ignored: 2 });
  });

  it("is dead-lettered by default, whereas the same command is processed in a project that has a route for it [TRB-02] [TRB-31]", async () => {
    const unrouted = createMemoryEngine({ ...saga.project, routes: [] });
    expect(await unrouted.handle(startOf("fulfil"), "commands")).toBe(
      "dead_lettered:unknown_event",
    );
    const routed = createMemoryEngine(saga.project);
    expect(await routed.handle(startOf("fulfil"), "commands")).toBe("processed");
  });
});
