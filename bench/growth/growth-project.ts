import { createHash } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import {
  assign,
  defineProject,
  fromXState,
  type JsonObject,
  type Project,
  sagaBuilder,
} from "@sagascope/core";
import { fromPromise, setup, assign as xstateAssign } from "xstate";
import { COMMANDS } from "../contenders/bench-project.ts";

const CONTEXT_LINES = 100;
const LINE_BYTES = 500;
const SERVICE_MS = 100;

/** About 500 bytes that compress as poorly as ids and tokens do. */
function lineOf(index: number): JsonObject {
  const hash = createHash("shake256", { outputLength: (LINE_BYTES - 24) / 2 });
  return { index, text: hash.update(String(index)).digest("hex") };
}

const lines = Array.from({ length: CONTEXT_LINES }, (_line, index) => lineOf(index));

const logic = {
  actions: {
    count: assign({ total: ({ context }) => context.total + 1 }),
    append: assign({ lines: ({ context }) => [...context.lines, lineOf(context.lines.length)] }),
    setSteps: assign({ steps: ({ event }) => event.payload.steps }),
  },
  guards: {
    isDone: ({ context }: { context: JsonObject }) =>
      !(Number(context.total) < Number(context.steps)),
  },
  services: { answer: async () => "ok" },
};

const counter = (id: string, context: JsonObject, actions: readonly string[]) => ({
  chart: { id, initial: "open", context, states: { open: { on: { GO: { actions } } } } },
  logic,
});

/** A chart that calls a service once per step. */
const caller = {
  id: "caller",
  initial: "idle",
  context: { total: 1, steps: 0, lines },
  states: {
    idle: { on: { GO: { target: "calling", actions: ["setSteps"] } } },
    calling: { invoke: { src: "answer", onDone: { target: "called", actions: ["count"] } } },
    called: { always: [{ guard: "isDone", target: "done" }, { target: "calling" }] },
    done: { type: "final" },
  },
} as const;

const sleeper = {
  id: "sleeper",
  initial: "asleep",
  states: { asleep: { after: { 86400000: "awake" }, on: { GO: "awake" } }, awake: {} },
};

function saga(id: string, service: () => Promise<string>) {
  const builder = sagaBuilder(id, { startEvent: "GO" })
    .step("reserve", { invoke: "service" })
    .step("charge", { invoke: "service" })
    .step("ship", { invoke: "service" });
  return { chart: builder.build(), logic: { ...builder.logic(), services: { service } } };
}

/** A saga that keeps a result of 1 MB while it sleeps, makes a call, and sleeps again. */
const large = sagaBuilder("large", { startEvent: "GO" })
  .step("fetch", {
    invoke: async ({ subject }) => ({ text: Buffer.alloc(1e6, `${subject} `).toString() }),
  })
  .sleep("term", { durationMs: 86_400_000 })
  .step("file", { invoke: () => setTimeout(SERVICE_MS, "ok") })
  .sleep("review", { durationMs: 86_400_000 })
  .machine();

/** A saga whose input is large. */
const largeStart = sagaBuilder("largeStart", { startEvent: "GO" })
  .step("file", { invoke: () => setTimeout(SERVICE_MS, "ok") })
  .machine();

const actors = { item: fromPromise(async ({ input }) => input) };

const timedCall = (target: string) =>
  ({ invoke: { src: "item", onDone: target }, after: { 60000: "late" } }) as const;

/** A machine that makes three service calls, each with a timeout. */
const timed = setup({ actors }).createMachine({
  id: "timed",
  initial: "idle",
  states: {
    idle: { on: { GO: "reserve" } },
    reserve: timedCall("charge"),
    charge: timedCall("ship"),
    ship: timedCall("done"),
    late: { type: "final" },
    done: { type: "final" },
  },
});

/** A machine that spawns `size` promise actors and counts their results. */
const fanOut = setup({ actors }).createMachine({
  id: "fan-out",
  context: { size: 0, done: 0 },
  initial: "idle",
  states: {
    idle: { on: { GO: "running" } },
    running: {
      entry: xstateAssign(({ event, spawn }) => {
        for (let n = 0; n < event.size; n += 1) spawn("item", { id: `item-${n}`, input: n });
        return { size: event.size };
      }),
      on: {
        "xstate.done.actor.*": {
          actions: xstateAssign({ done: ({ context }) => context.done + 1 }),
        },
      },
      always: { guard: ({ context }) => context.done === context.size, target: "finished" },
    },
    finished: { type: "final" },
  },
});

/** The machines of all cases. Each consumes the event type that equals its id. */
export function growthProject(receiptTtlMs?: number): Project {
  const machines = [
    counter("counter", { total: 0 }, ["count"]),
    counter("constant", { total: 0, lines }, ["count"]),
    counter("growing", { total: 0, lines }, ["count", "append"]),
    { chart: caller, logic },
    { chart: sleeper, logic: {} },
    saga("quick", async () => "ok"),
    saga("slow", () => setTimeout(SERVICE_MS, "ok")),
    large,
    largeStart,
    fromXState(timed),
    fromXState(fanOut),
  ];
  return defineProject({
    name: "growth",
    topics: [COMMANDS, { name: "events", onUnknown: "ignore" }],
    routes: machines
      .map(({ chart }) => (chart as { id: string }).id)
      .map((id) => ({
        topic: COMMANDS,
        type: id,
        machine: id,
        event: "GO",
      })),
    machines: machines.map((machine) => ({ ...machine, receiptTtlMs })),
  });
}
