import { describe, expect, it } from "vitest";
import { assign, enqueueActions } from "xstate";
import type { CompiledMachine } from "../charts/compile-chart.ts";
import type { LogicArgs } from "../charts/logic.ts";
import { markPureLogic } from "../charts/pure-logic.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { countOne, failureOf, machineOf } from "../testing/fixtures/sagas/step-makers.ts";
import { serviceDone } from "./machine-events.ts";
import { startInstance, stepInstance } from "./step.ts";

/** Counts the steps that XState interprets. */
function watched(machine: CompiledMachine) {
  const { interpreter } = machine.internals;
  const transition = interpreter.transition.bind(interpreter);
  const seen = { interpreted: 0 };
  interpreter.transition = (...args) => {
    seen.interpreted += 1;
    return transition(...args);
  };
  return seen;
}

const counter = { context: { n: 0, items: [] }, states: { a: { on: { GO: { actions: "act" } } } } };
const stored = (snapshot: JsonValue): JsonValue => JSON.parse(JSON.stringify(snapshot));

describe("a cached step plan", () => {
  it("is reused for any instance with the same active states, including one loaded from storage", () => {
    const machine = machineOf(counter, { actions: { act: countOne } });
    const { snapshot } = startInstance(machine);
    const seen = watched(machine);

    const first = stepInstance(machine, snapshot, { type: "GO" });
    const second = stepInstance(machine, first.snapshot, { type: "GO" });
    const other = stored({ ...(snapshot as JsonObject), context: { n: 41, items: [] } });
    const third = stepInstance(machine, other, { type: "GO", payload: 1 });

    expect([first, second, third].map(({ context }) => context.n)).toEqual([1, 2, 42]);
    expect(third.transitions).toEqual(first.transitions);
    expect(seen.interpreted).toBe(1);
  });

  it("reports only the stored states after a transition to a history state and a state that it covers", () => {
    const machine = machineOf({
      type: "parallel",
      initial: undefined,
      on: { BOTH: { target: [".past", ".door.open"] }, OPEN: ".door.open" },
      states: {
        past: { type: "history" },
        door: { initial: "shut", states: { open: {}, shut: { tags: ["safe"] } } },
      },
    });
    const { snapshot } = startInstance(machine);
    for (const type of ["BOTH", "OPEN"])
      expect(stepInstance(machine, snapshot, { type })).toMatchObject({
        snapshot: { value: { door: "open" } },
        states: ["door.open"],
        tags: [],
      });
  });

  it("is not reused for a copied snapshot with different states, as after a migration", () => {
    const machine = machineOf({
      states: { a: { on: { GO: "b" } }, b: { on: { GO: "c" } }, c: {} },
    });
    const { snapshot } = startInstance(machine);
    stepInstance(machine, snapshot, { type: "GO" });

    const moved = stepInstance(
      machine,
      { ...(snapshot as JsonObject), value: "b" },
      { type: "GO" },
    );

    expect(moved.states).toEqual(["c"]);
  });

  it("is also recorded when the step starts from a snapshot read from storage", () => {
    const before = startInstance(machineOf(counter, { actions: { act: countOne } }));
    const machine = machineOf(counter, { actions: { act: countOne } });
    const seen = watched(machine);

    for (const n of [1, 2, 3]) {
      const snapshot = { ...(stored(before.snapshot) as JsonObject), context: { n, items: [] } };
      expect(stepInstance(machine, snapshot, { type: "GO" }).context.n).toBe(n + 1);
    }
    expect(seen.interpreted).toBe(1);
  });

  it("is never used for a step that evaluated a guard, a delay function or a conditional action", () => {
    const steps = {
      guard: machineOf(
        { context: { n: 0 }, states: { a: { on: { GO: { guard: "may", actions: "act" } } } } },
        { actions: { act: countOne }, guards: { may: ({ context }: LogicArgs) => context.n < 2 } },
      ),
      delay: machineOf(
        {
          context: { n: 0 },
          states: {
            a: { on: { GO: { target: "a", reenter: true, actions: "act" } }, after: { wait: "b" } },
            b: {},
          },
        },
        {
          actions: { act: countOne },
          delays: { wait: ({ context }: LogicArgs) => context.n * 1_000 },
        },
      ),
      action: machineOf(
        { context: { n: 0 }, states: { a: { on: { GO: { actions: "act" } } } } },
        {
          actions: {
            act: enqueueActions(({ context, enqueue }) => {
              if (context.n < 2) enqueue(countOne as never);
            }),
          },
        },
      ),
    };
    for (const machine of Object.values(steps)) {
      const seen = watched(machine);
      let last = startInstance(machine);
      for (let at = 0; at < 4; at += 1) {
        last = stepInstance(machine, last.snapshot, { type: "GO" });
      }
      expect(seen.interpreted).toBe(4);
    }
    const { delay } = steps;
    const once = stepInstance(delay, startInstance(delay).snapshot, { type: "GO" });
    const twice = stepInstance(delay, once.snapshot, { type: "GO" });
    expect([once, twice].map(({ timers }) => timers[0]?.delayMs)).toEqual([1_000, 2_000]);
  });

  it("does not let actions mutate the input snapshot or event", () => {
    const act = assign(({ context, event }: LogicArgs) => {
      context.items.push(event.payload.id);
      event.payload.touched = true;
      return {};
    });
    const machine = machineOf(counter, { actions: { act } });
    const { snapshot } = startInstance(machine);
    stepInstance(machine, snapshot, { type: "GO", payload: { id: 0 } });

    const payload = { id: 1 };
    const replayed = stepInstance(machine, snapshot, { type: "GO", payload });

    expect(replayed.context).toEqual({ n: 0, items: [1] });
    expect(payload).toEqual({ id: 1 });
    expect((snapshot as JsonObject).context).toEqual({ n: 0, items: [] });
  });

  it("returns a deeply frozen context that reuses unchanged objects from the previous context", () => {
    const act = assign(markPureLogic(({ event }: LogicArgs) => ({ last: event.payload })));
    const machine = machineOf(
      { ...counter, context: { last: null, big: { list: [1] } } },
      {
        actions: { act },
      },
    );
    const { snapshot } = startInstance(machine);
    const first = stepInstance(machine, snapshot, { type: "GO", payload: { deep: { n: 1 } } });
    const payload = { deep: { n: 2 } };
    const second = stepInstance(machine, first.snapshot, { type: "GO", payload });

    const { last, big } = second.context as { last: { deep: object }; big: object };
    expect(last).toEqual(payload);
    expect(last.deep).not.toBe(payload.deep);
    expect([second.context, last, last.deep, big].every(Object.isFrozen)).toBe(true);
    expect(big).toBe(first.context.big);
  });

  it("reports an assign action that throws with the same error as an uncached step", () => {
    const act = assign(({ event }: LogicArgs) => {
      if (event.payload === "bad") throw new Error("no such thing");
      return {};
    });
    const machine = machineOf(counter, { actions: { act } });
    const { snapshot } = startInstance(machine);
    const bad = () => stepInstance(machine, snapshot, { type: "GO", payload: "bad" });

    const interpreted = failureOf(bad);
    stepInstance(machine, snapshot, { type: "GO" });
    const replayed = failureOf(bad);

    expect(replayed).toMatchObject({ reason: "threw", message: interpreted.message });
  });

  it("fails the step if an assign action calls spawn() although it did not when the plan was recorded", () => {
    const act = assign(({ event, spawn }: LogicArgs & { spawn?: (src: string) => void }) => {
      if (event.payload === "spawn") spawn?.("work");
      return {};
    });
    const machine = machineOf(counter, { actions: { act }, services: { work: async () => null } });
    const { snapshot } = startInstance(machine);
    stepInstance(machine, snapshot, { type: "GO" });

    const failure = failureOf(() =>
      stepInstance(machine, snapshot, { type: "GO", payload: "spawn" }),
    );

    expect(failure.cause).toMatchObject({ message: expect.stringContaining("spawn()") });
  });

  it("is not recorded for a step with a guard, even if an action steps another machine before the guard runs", () => {
    const inner = machineOf(counter, { actions: { act: countOne } });
    const act = assign(() => {
      stepInstance(inner, startInstance(inner).snapshot, { type: "GO" });
      return {};
    });
    const machine: CompiledMachine = machineOf(
      {
        context: { n: 0 },
        states: {
          a: { on: { GO: { target: "b", actions: ["act", "count"] } } },
          b: { always: { target: "c", guard: "odd" }, on: { BACK: "a" } },
          c: { on: { BACK: "a" } },
        },
      },
      {
        actions: { act, count: countOne },
        guards: { odd: ({ context }: LogicArgs) => context.n % 2 === 1 },
      },
    );
    let last = startInstance(machine);
    const states = [1, 2, 3].map(() => {
      const gone = stepInstance(machine, last.snapshot, { type: "GO" });
      last = stepInstance(machine, gone.snapshot, { type: "BACK" });
      return gone.states[0];
    });
    expect(states).toEqual(["c", "b", "c"]);
  });

  it("is kept for at most 200 event types per set of active states", () => {
    const machine = machineOf(counter, { actions: { act: countOne } });
    const { snapshot } = startInstance(machine);
    const seen = watched(machine);
    for (let at = 0; at < 300; at += 1) stepInstance(machine, snapshot, { type: `OTHER_${at}` });
    stepInstance(machine, snapshot, { type: "OTHER_0" });
    stepInstance(machine, snapshot, { type: "OTHER_299" });
    expect(seen.interpreted).toBe(301);
  });

  it("treats context data that looks like an XState actor as plain data", () => {
    const machine = machineOf(counter, { actions: { act: countOne } });
    const odd = { xstate$$type: 1, id: "x" };
    const { snapshot } = startInstance(machine);
    const from = { ...(snapshot as JsonObject), context: { n: 0, items: [odd] } };
    for (let at = 0; at < 2; at += 1) {
      expect(stepInstance(machine, from, { type: "GO" }).context.items).toEqual([odd]);
    }
  });
});

it("step plan caching lets XState interpret each saga step only once, however many instances run", () => {
  const saga = defineSaga("fulfil", { startEvent: "START" })
    .step("reserve", { invoke: "reserve", compensate: "release", timeoutMs: 5_000 })
    .step("ship", { invoke: "ship" });
  const services = Object.fromEntries(
    ["reserve", "release", "ship"].map((name) => [name, async () => null]),
  );
  const machine = machineOf(saga.build(), { ...saga.logic(), services });
  const seen = watched(machine);
  for (const order of [1, 2, 3]) {
    let last = stepInstance(machine, startInstance(machine).snapshot, {
      type: "START",
      payload: { order },
    });
    for (const name of ["reserve", "ship"]) {
      last = stepInstance(machine, last.snapshot, serviceDone(name, { order, name }));
    }
    expect(last).toMatchObject({
      status: "done",
      context: {
        input: { order },
        results: { reserve: { order, name: "reserve" }, ship: { order, name: "ship" } },
      },
    });
  }
  expect(seen.interpreted).toBe(3);
});
