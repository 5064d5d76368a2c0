import { describe, expect, it, vi } from "vitest";
import { assign, spawnChild } from "xstate";
import { chartWarningsOf } from "../charts/chart-warnings.ts";
import { parseChart } from "../charts/parse-chart.ts";
import { createEnvelope } from "../envelope/create-envelope.ts";
import { createMemoryEngine } from "../testing/kit/memory-engine.ts";
import { defineMachine } from "./define-machine.ts";
import { defineProject } from "./define-project.ts";
import type { MachineDefinition } from "./project.ts";

const types = {} as { context: { dogs: number }; events: { type: "ADMIT"; count: number } };

it("defineMachine runs a typed chart, and the compiler reports mistakes in the chart", async () => {
  const kennel = defineMachine({
    types,
    chart: {
      id: "kennel",
      initial: "open",
      context: { dogs: 0 },
      states: { open: { on: { ADMIT: { guard: "hasRoom", actions: ["count", "bark"] } } } },
    },
    logic: {
      guards: { hasRoom: ({ context, event }) => context.dogs + event.payload.count < 5 },
      actions: {
        count: assign({ dogs: ({ context, event }) => context.dogs + event.payload.count }),
        bark: ({ context, idempotencyKey }) => [context.dogs, idempotencyKey],
      },
    },
  });
  const engine = createMemoryEngine(defineProject({ name: "p", machines: [kennel] }));
  await engine.client.start(kennel, "k");
  for (const count of [3, 3]) await engine.client.send(kennel, "k", { type: "ADMIT", count });
  await engine.runUntilQuiet();
  expect((await engine.client.get(kennel, "k"))?.context.dogs).toBe(3);

  const context = { dogs: 0 };
  // @ts-expect-error a misspelt key
  defineMachine({ types, logic: {}, chart: { id: "k", context, intial: "open" } });
  defineMachine({
    types,
    logic: { guards: { hasRoom: () => true } },
    // @ts-expect-error a misspelt guard
    chart: { id: "k", context, on: { ADMIT: { guard: "hasRooom" } } },
  });
  defineMachine({
    types,
    chart: { id: "k", context },
    // @ts-expect-error a misspelt field
    logic: { guards: { a: ({ context }) => context.dgos } },
  });
  defineMachine({
    types,
    chart: { id: "k", context },
    // @ts-expect-error the fields of an event are under payload
    logic: { guards: { a: ({ event }) => event.count } },
  });
  defineMachine({
    types,
    chart: { id: "k", context },
    // @ts-expect-error a value of the wrong type
    logic: { actions: { a: assign({ dogs: "many" }) } },
  });
});

describe("a JSON chart", () => {
  async function run(busy: object, logic: MachineDefinition["logic"], sent = ["GO"], root = {}) {
    const chart = {
      id: "m",
      initial: "idle",
      states: { idle: { on: { GO: "busy" } }, busy, over: { type: "final" } },
      ...root,
    };
    const routes = [...new Set(sent)].map((type) => ({
      topic: "in",
      type,
      machine: "m",
      starts: type === "GO",
    }));
    const engine = createMemoryEngine(
      defineProject({ name: "p", topics: ["in", "events"], routes, machines: [{ chart, logic }] }),
    );
    for (const type of sent) await engine.publish("in", createEnvelope({ type, subject: "s" }));
    await engine.advance(60_000);
    const letters = (await engine.openLetters()).map(({ reason }) => reason);
    return { ...(await engine.findInstance("m", "s")), letters, engine };
  }

  it.each(["xstate.done.actor.bed", "xstate.done.actor.*", "*"])(
    "handles a spawned child's result with a transition on '%s'",
    async (key) => {
      const logic = {
        actions: { sow: spawnChild("water", { id: "bed" }) },
        services: { water: async () => 1 },
      };
      expect((await run({ entry: "sow", on: { [key]: "over" } }, logic)).states).toEqual(["over"]);
    },
  );

  it("passes params to a plain action function, and passes an empty array as a service's input unchanged", async () => {
    const [note, water] = [vi.fn(), vi.fn(async () => 1)];
    await run(
      { entry: { type: "note", params: { n: 2 } }, invoke: { src: "water", input: [] } },
      { actions: { note }, services: { water } },
    );
    expect(note.mock.calls[0]?.[1]).toEqual({ n: 2 });
    expect(water.mock.calls[0]?.at(0)).toMatchObject({ input: [] });
  });

  it("does not pass an event to the parent state if the child state maps that event to undefined", async () => {
    expect(
      (await run({ on: { SELL: undefined } }, {}, ["GO", "SELL"], { on: { SELL: ".over" } }))
        .states,
    ).toEqual(["busy"]);
  });

  it("can publish an event type that has no route without a dead letter, although the same type from another producer is dead-lettered", async () => {
    const { letters, engine } = await run(
      { on: { SELL: { target: "over", meta: { publish: "sold" } } } },
      {},
      ["GO", "SELL"],
    );
    expect(letters).toEqual([]);
    expect(await engine.handle(createEnvelope({ type: "sold", subject: "s" }), "events")).toBe(
      "dead_lettered:unknown_event",
    );
  });

  it("is not started by a route with starts: false", async () => {
    const { status, engine } = await run({ on: { SELL: "over" } }, {}, ["SELL"]);
    await engine.advance(15 * 60_000);
    const letters = (await engine.openLetters()).map(({ reason }) => reason);
    expect([status, letters]).toEqual([undefined, ["no_instance"]]);
  });

  it("can have an editor's `types` field and context code string, if logic.context supplies the initial context", async () => {
    const root = { types: {}, context: "{{fresh()}}" };
    expect((await run({}, { context: () => ({ n: 1 }) }, ["GO"], root)).context).toEqual({ n: 1 });
    await expect(run({}, {}, ["GO"], root)).rejects.toThrow("give its value in logic.context");
  });

  it("has warnings for branches that can never be taken and states that can never be entered", () => {
    const always = [
      { guard: "g", target: "b" },
      { guard: "g", target: "b" },
      { target: "b" },
      { target: "a" },
    ];
    const chart = parseChart({
      id: "m",
      initial: "a",
      states: { a: { always }, b: {}, c: { initial: "d", states: { d: {} } } },
    });
    expect(chartWarningsOf(chart).map(({ path, problem }) => `${path} ${problem}`)).toEqual([
      "states.a.always[1] can never be taken, because [0] has the same guard",
      "states.a.always[3] can never be taken, because [2] has no guard",
      "states.c can never be entered",
    ]);
  });
});
