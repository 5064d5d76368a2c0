import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { assign, raise } from "xstate";
import { type CompiledMachine, compileChart } from "../charts/compile-chart.ts";
import type { LogicArgs } from "../charts/logic.ts";
import { parseChart } from "../charts/parse-chart.ts";
import { markPureLogic } from "../charts/pure-logic.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import {
  RANDOM_EVENTS,
  RANDOM_NAMES,
  randomCharts,
} from "../testing/fixtures/inputs/random-chart.ts";
import { sized } from "../testing/fixtures/soak.ts";
import { StepFailedError } from "./errors.ts";
import { type EngineEvent, serviceDone, serviceFailed, timerFired } from "./machine-events.ts";
import { startInstance, stepInstance } from "./step.ts";
import type { StepResult } from "./step-result.ts";

const STEPS_MAX = 12;
/** With a fresh seed, fewer walks can miss the required rate of effects by chance. */
const WALKS = sized(12, 320);
const TIMEOUT_MS = sized(120_000, 480_000);

/** Mutates its arguments, as user logic may. */
const scribble = assign(({ context, event }: LogicArgs) => {
  context.seen.push(event.payload ?? event.output ?? event.type);
  if (event.payload !== undefined) event.payload.touched = true;
  return { n: context.n + 1 };
});
const count = assign(
  markPureLogic(({ context, event }: LogicArgs) => ({
    n: context.n + 1,
    last: { of: event.payload ?? null },
  })),
);

const logic = {
  guards: { [RANDOM_NAMES.guard]: ({ context }: LogicArgs) => context.n % 2 === 0 },
  services: { [RANDOM_NAMES.service]: async () => null },
  actions: {
    [RANDOM_NAMES.action]: raise({ type: "E" }),
    scribble,
    count,
    mail: async () => undefined,
  },
};

/** Adds actions and publications to a random chart's states and transitions, using `choices` in document order. */
function withActions(chart: JsonObject, choices: readonly number[]): object {
  let at = 0;
  const next = () => choices[at++ % choices.length] ?? 0;
  const jobs = [
    ["scribble"],
    ["count"],
    [{ type: "mail", params: { to: "x" } }],
    ["count", "mail"],
    [],
  ];
  const visit = (state: JsonObject, path: string): object => {
    const { states = {}, entry = [], ...rest } = state as Record<string, JsonValue>;
    const isReal = rest.type !== "history";
    const children = Object.entries(states as JsonObject).map(([key, child]) => [
      key,
      visit(child as JsonObject, `${path}.${key}`),
    ]);
    return {
      ...(busy(rest) as JsonObject),
      ...(isReal && next() % 3 === 0 ? { tags: ["publish"] } : {}),
      ...(isReal
        ? { entry: [...(entry as JsonValue[]), ...(jobs[next() % jobs.length] ?? [])] }
        : {}),
      ...(children.length === 0 ? {} : { states: Object.fromEntries(children) }),
    };
  };
  const busy = (part: JsonValue): JsonValue => {
    if (Array.isArray(part)) return part.map(busy);
    if (typeof part !== "object" || part === null) return part;
    const own = Object.entries(part).map(([key, value]) => [key, busy(value)]);
    const isTransition = "target" in part || "guard" in part || "reenter" in part;
    if (!isTransition || "history" in part) return Object.fromEntries(own);
    const meta =
      next() % 2 === 0 ? { meta: { publish: { type: "m.taken", data: ["n", "none"] } } } : {};
    return {
      ...Object.fromEntries(own),
      actions: jobs[next() % jobs.length],
      ...meta,
    } as JsonValue;
  };
  return { ...visit(chart, "m"), context: { n: 0, seen: [], last: null } };
}

const make = (chart: object) => compileChart(parseChart(chart), logic);

/** A copy of the machine with an empty step cache. */
const uncached = (machine: CompiledMachine): CompiledMachine => ({ ...machine });

function eventsOf(machine: CompiledMachine, payload: number): readonly EngineEvent[] {
  const refs = [...new Set(machine.consumedEvents)];
  return [
    ...RANDOM_EVENTS.map((type) => ({ type, payload: { payload } })),
    ...refs.flatMap((name) => {
      const ref = name.replace(/^(done\.invoke|error\.platform)\./, "");
      return [serviceDone(ref, { payload }), serviceFailed(ref, { name: "Error", message: "no" })];
    }),
    ...[...machine.internals.timers.keys()].map((event) => timerFired({ event })),
  ];
}

/** A step's result, or its error message. */
function outcomeOf(step: () => StepResult): StepResult | string {
  try {
    return step();
  } catch (error) {
    if (error instanceof StepFailedError) return error.message;
    throw error;
  }
}

/** Counts the calls to a machine's XState interpreter. */
function countInterpreted({ internals: { interpreter } }: CompiledMachine) {
  const counts = { interpreted: 0 };
  const transition = interpreter.transition.bind(interpreter);
  interpreter.transition = (...args) => {
    counts.interpreted += 1;
    return transition(...args);
  };
  return counts;
}

describe("a step replayed from its cached plan", () => {
  it("gives the same result as XState for random charts with guards, actions and services", {
    timeout: TIMEOUT_MS,
  }, () => {
    const seen = { steps: 0, interpreted: 0, effects: 0, publications: 0 };
    const walks = fc.record({
      chart: randomCharts,
      furniture: fc.array(fc.nat(1_000), { minLength: 5, maxLength: 40 }),
      choices: fc.array(fc.nat(), { minLength: 1, maxLength: STEPS_MAX }),
    });
    fc.assert(
      fc.property(walks, ({ chart, furniture, choices }) => {
        const json = withActions(chart, furniture);
        const machine = make(json);
        const reference = make(json);
        const counts = countInterpreted(machine);
        const walk = (payload: number, isCounted: boolean) => {
          const before = counts.interpreted;
          let last = outcomeOf(() => startInstance(machine));
          expect(last).toEqual(outcomeOf(() => startInstance(uncached(reference))));
          for (const choice of choices) {
            if (typeof last === "string") break;
            const { snapshot } = last;
            const stored = JSON.stringify(snapshot);
            const events = eventsOf(machine, payload);
            const event = events[choice % events.length] as EngineEvent;
            const kept = JSON.stringify(event);
            const step = outcomeOf(() => stepInstance(machine, snapshot, event));
            expect(step).toEqual(
              outcomeOf(() => stepInstance(uncached(reference), snapshot, event)),
            );
            expect([JSON.stringify(snapshot), JSON.stringify(event)]).toEqual([stored, kept]);
            if (isCounted) seen.steps += 1;
            if (typeof step === "string") continue;
            if (isCounted) seen.effects += step.effects.length;
            if (isCounted) seen.publications += step.publications.length;
            last =
              choice % 2 === 0
                ? step
                : { ...step, snapshot: JSON.parse(JSON.stringify(step.snapshot)) };
          }
          if (isCounted) seen.interpreted += counts.interpreted - before;
        };
        walk(1, false);
        walk(2, true);
      }),
      { numRuns: WALKS },
    );
    // Check that the test is meaningful: most steps were replayed from the cache, and they produced effects and
    // publications.
    expect(seen.interpreted).toBeLessThan(seen.steps / 2);
    expect(Math.min(seen.effects, seen.publications)).toBeGreaterThan(WALKS / 2);
  });
});
