import { describe, expect, it } from "vitest";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { operate } from "../../../packages/core/src/testing/fixtures/operations/operation-bench.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";

/** A machine that reacts to `order.*`. Each route uses the envelope's type as the event name. */
const project = defineProject({
  name: "wildcards",
  topics: ["in", "events"],
  routes: ["order.placed", "order.line.added", "stock.counted"].map((type) => ({
    topic: "in",
    type,
    machine: "notes",
    event: type,
  })),
  machines: [
    {
      chart: {
        id: "notes",
        initial: "empty",
        states: {
          empty: { on: { "order.*": "noted" } },
          noted: { on: { "order.*": "full", CLEAR: "empty" } },
          full: { type: "final" },
        },
      },
      logic: {},
    },
  ],
});

const event = (type: string) => createEnvelope({ type, source: "/test", subject: "n-1" });

describe("a transition on a wildcard event such as order.*", () => {
  it("is taken for every event with that prefix, and for no other event", async () => {
    const engine = createMemoryEngine(project);
    const states = async () => (await engine.findInstance("notes", "n-1"))?.states;
    expect(await engine.handle(event("order.placed"), "in")).toBe("processed");
    expect(await states()).toEqual(["noted"]);
    expect(await engine.handle(event("stock.counted"), "in")).toBe("dead_lettered:unknown_event");
    expect(await engine.handle(event("order.line.added"), "in")).toBe("processed");
    expect(await states()).toEqual(["full"]);
  });

  it("is also taken for a matching event sent by an operator, who is shown the accepted events if the event does not match", async () => {
    const engine = createMemoryEngine(project);
    await engine.handle(event("order.placed"), "in");
    const send = (type: string) =>
      operate(engine, { kind: "send", event: type }, { machineId: "notes", subject: "n-1" });
    expect((await send("orders.lost")).refusals).toEqual([
      "the chart has no transition on 'orders.lost'; its events are CLEAR, order.*",
    ]);
    expect(await send("order.cancelled")).toMatchObject({ outcome: "processed" });
    expect((await engine.findInstance("notes", "n-1"))?.states).toEqual(["full"]);
  });
});
