import { describe, expect, it } from "vitest";
import { assign } from "xstate";
import type { LogicArgs } from "../../../packages/core/src/charts/logic.ts";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { decodeEnvelope } from "../../../packages/core/src/envelope/decode-envelope.ts";
import type { LogFields } from "../../../packages/core/src/kernel/logger.ts";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";

/** The event flow from the documentation: order.placed → payment.captured → order.completed. */
const shop = defineProject({
  name: "shop",
  topics: ["commands", { name: "events", onUnknown: "ignore" }],
  machines: [
    {
      chart: {
        id: "order",
        version: "3",
        initial: "open",
        context: { total: 0 },
        states: {
          open: {
            on: {
              PLACE: {
                target: "placed",
                actions: ["keepTotal"],
                meta: { publish: { type: "order.placed", data: ["total"] } },
              },
            },
          },
          placed: { on: { PAID: { target: "done", meta: { publish: "order.completed" } } } },
          done: { type: "final" },
        },
      },
      logic: {
        actions: { keepTotal: assign({ total: ({ event }: LogicArgs) => event.payload.total }) },
      },
    },
    {
      chart: {
        id: "payment",
        version: "1",
        initial: "idle",
        states: {
          idle: { on: { "order.placed": "capturing" } },
          capturing: {
            invoke: {
              id: "capture",
              src: "capture",
              onDone: { target: "captured", meta: { publish: "payment.captured" } },
            },
          },
          captured: { type: "final" },
        },
      },
      logic: { services: { capture: async () => "tx-1" } },
    },
  ],
  routes: [
    { topic: "commands", type: "xsm.order.PLACE", machine: "order" },
    { topic: "events", type: "order.placed", machine: "payment" },
    { topic: "events", type: "payment.captured", machine: "order", event: "PAID" },
  ],
});

const place = (subject = "o-42") =>
  createEnvelope({ type: "xsm.order.PLACE", source: "/shop", subject, data: { total: 99 } });

describe("machines that react to each other", () => {
  it("receive a routed event under the name set by the route or, by default, the name derived from the envelope type [CHO-01] [CHO-02]", async () => {
    const engine = createMemoryEngine(shop);
    const unrouted = createEnvelope({ type: "parcel.lost", source: "/x", subject: "o-42" });
    await engine.publish("commands", place());
    await engine.publish("events", unrouted);

    const result = await engine.runUntilQuiet();

    expect(result).toMatchObject({ processed: 3, deadLettered: 0 });
    expect(result.ordered).toContainEqual([unrouted.id, "ignored"]);
    expect(await engine.findInstance("order", "o-42")).toMatchObject({ states: ["done"] });
    expect(await engine.findInstance("payment", "o-42")).toMatchObject({ states: ["captured"] });
  });

  it("have one instance per machine and subject [CHO-03]", async () => {
    const engine = createMemoryEngine(shop);
    await engine.publish("commands", place("a"), place("b"));
    await engine.runUntilQuiet();
    const keys = (await engine.inspect.instances()).map(
      ({ machineId, subject }) => `${machineId}:${subject}`,
    );
    expect(keys.sort()).toEqual(["order:a", "order:b", "payment:a", "payment:b"]);
  });

  it("pass an event on to one more machine with each runOnce call, until no work is left [CHO-04]", async () => {
    const engine = createMemoryEngine(shop);
    await engine.publish("commands", place());
    expect(await engine.runOnce()).toMatchObject({ processed: 1, steps: 0 });
    expect(await engine.runOnce()).toMatchObject({ processed: 1, steps: 1 });
    expect(await engine.runOnce()).toMatchObject({ processed: 1 });
    expect(await engine.runOnce()).toMatchObject({ processed: 0, steps: 0 });
    expect(await engine.runUntilQuiet({ maxRounds: 1 })).toMatchObject({ processed: 0 });
  });

  it("publish events that each name the previous event as their cause, and share one correlation id and subject [CHO-06] [EXA-05] [DSP-22] [OBX-11]", async () => {
    const engine = createMemoryEngine(shop);
    const command = place();
    await engine.publish("commands", command);
    await engine.runUntilQuiet();

    const chain = (await engine.inspect.events()).map(({ envelope }) => decodeEnvelope(envelope));

    expect(chain.map(({ type }) => type)).toEqual([
      "xsm.order.PLACE",
      "order.placed",
      "payment.captured",
      "order.completed",
    ]);
    for (const [at, envelope] of chain.entries()) {
      if (at === 0) continue;
      expect(envelope.causationid).toBe(chain[at - 1]?.id);
      expect(envelope.correlationid).toBe(command.id);
      expect(envelope.subject).toBe("o-42");
    }
    expect(chain[1]).toMatchObject({
      data: { total: 99 },
      machineid: "order",
      machineversion: "3",
      source: "xsm/order",
    });
  });
});

describe("machines that trigger each other in a cycle", () => {
  const echo = (id: string, publishes: string, target = "on") => ({
    chart: {
      id,
      initial: "on",
      states: {
        on: { on: { HEARD: { target, reenter: true, meta: { publish: publishes } } } },
        off: { type: "final" },
      },
    },
    logic: {},
  });
  const cyclicProject = (pongTarget: string) =>
    defineProject({
      name: "circle",
      topics: [{ name: "events", onUnknown: "ignore" }],
      machines: [echo("ping", "ping.said"), echo("pong", "pong.said", pongTarget)],
      routes: [
        { topic: "events", type: "pong.said", machine: "ping", event: "HEARD" },
        { topic: "events", type: "ping.said", machine: "pong", event: "HEARD" },
      ],
    });
  const first = () => createEnvelope({ type: "ping.said", source: "/x", subject: "c-1" });

  it("make runUntilQuiet fail with NOT_QUIET once it reaches maxRounds [CHO-05] [TRB-29]", async () => {
    const engine = createMemoryEngine(cyclicProject("on"));
    await engine.publish("events", first());
    await expect(engine.runUntilQuiet({ maxRounds: 20 })).rejects.toMatchObject({
      code: "NOT_QUIET",
      rounds: 20,
    });
  });

  it("cause a warning at engine creation, and a dead letter once the causation chain is too long [CHO-07] [LIM-09]", async () => {
    const warnings: LogFields[] = [];
    const logger = {
      ...silentLogger,
      warn: (_m: string, fields: LogFields = {}) => warnings.push(fields),
    };
    const engine = createMemoryEngine(cyclicProject("on"), { logger });
    expect(warnings).toEqual([
      { circle: ["ping publishes ping.said", "pong publishes pong.said"] },
    ]);
    await engine.publish("events", first());
    await engine.runUntilQuiet();
    expect(await engine.openLetters()).toMatchObject([{ reason: "causation_depth" }]);
  });

  it("become idle when one of them finishes [TRB-29]", async () => {
    const engine = createMemoryEngine(cyclicProject("off"));
    await engine.publish("events", first());
    await engine.runUntilQuiet({ maxRounds: 20 });
    expect(await engine.openLetters()).toMatchObject([{ reason: "unused_event" }]);
  });

  it.each([0, -1, 1.5, Number.NaN, true, "5"])(
    "make runUntilQuiet reject the invalid maxRounds value %s [CHO-05] [TRB-30]",
    async (maxRounds) => {
      const engine = createMemoryEngine(shop);
      await expect(engine.runUntilQuiet({ maxRounds: maxRounds as number })).rejects.toMatchObject({
        code: "INVALID_CONFIG",
        setting: "maxRounds",
      });
    },
  );
});
