import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { raise } from "xstate";
import { StepFailedError } from "../instances/errors.ts";
import {
  type EngineEvent,
  type MachineEvent,
  serviceDone,
  serviceFailed,
  timerFired,
} from "../instances/machine-events.ts";
import { startInstance, stepInstance } from "../instances/step.ts";
import type { StepResult } from "../instances/step-result.ts";
import {
  RANDOM_EVENTS,
  RANDOM_NAMES,
  randomCharts,
} from "../testing/fixtures/inputs/random-chart.ts";
import { sized } from "../testing/fixtures/soak.ts";
import { type CompiledMachine, compileChart } from "./compile-chart.ts";
import { chartGraph } from "./graph.ts";
import { parseChart } from "./parse-chart.ts";
import { type Reachability, reachabilityOf } from "./reachability.ts";

const STEPS_MAX = 14;
const WALKS = sized(50, 150);
const TIMEOUT_MS = 120_000;
const FAILED = "error.platform.";

/** An instance's pending services and timers. */
interface Waiting {
  readonly services: ReadonlySet<string>;
  readonly timers: ReadonlyMap<string, string>;
}

/**
 * Compile a chart with a pseudo-random guard. Reachability analysis assumes that every guard can both pass and fail.
 */
function machineOf(chart: object, seed: number): CompiledMachine {
  let state = seed;
  const toss = () => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) & 0x7fffffff;
    return state % 65_536 < 32_768;
  };
  return compileChart(parseChart(chart), {
    guards: { [RANDOM_NAMES.guard]: toss },
    services: { [RANDOM_NAMES.service]: async () => null },
    actions: { [RANDOM_NAMES.action]: raise({ type: "E" }) },
  });
}

function eventsFor({ services, timers }: Waiting): readonly (MachineEvent | EngineEvent)[] {
  return [
    ...RANDOM_EVENTS.map((type) => ({ type })),
    ...[...services].flatMap((ref) => [
      serviceDone(ref, null),
      serviceFailed(ref, { name: "Error", message: "failed" }),
    ]),
    ...[...timers.values()].map((event) => timerFired({ event })),
  ];
}

function waitingAfter(before: Waiting, event: EngineEvent, step: StepResult): Waiting {
  const services = new Set(before.services);
  const timers = new Map(before.timers);
  services.delete(event.actorId ?? "");
  for (const ref of step.stoppedEffects) services.delete(ref);
  for (const { kind, ref } of step.effects) if (kind === "invoke") services.add(ref);
  for (const [ref, type] of timers) if (type === event.type) timers.delete(ref);
  for (const ref of step.stoppedTimers) timers.delete(ref);
  for (const { ref, event: type } of step.timers) timers.set(ref, type);
  return { services, timers };
}

/** Take a random walk through a chart. As in the engine, a failed step has no effect. */
function walk(machine: CompiledMachine, choices: readonly number[]): readonly StepResult[] {
  const none: Waiting = { services: new Set(), timers: new Map() };
  const first = orFailed(() => startInstance(machine));
  if (first === undefined) return [];
  const steps = [first];
  let last = first;
  let waiting = waitingAfter(none, { type: "" }, first);
  for (const choice of choices) {
    const events = eventsFor(waiting);
    const event = events[choice % events.length] as EngineEvent;
    const next = orFailed(() => stepInstance(machine, last.snapshot, event));
    if (next === undefined) continue;
    if (last.status === "done") break;
    waiting = waitingAfter(waiting, event, next);
    steps.push(next);
    last = next;
  }
  return steps;
}

function orFailed(act: () => StepResult): StepResult | undefined {
  try {
    return act();
  } catch (error) {
    if (error instanceof StepFailedError) return undefined;
    throw error;
  }
}

const walks = fc.record({
  chart: randomCharts,
  seed: fc.nat(),
  choices: fc.array(fc.nat(), { minLength: 1, maxLength: STEPS_MAX }),
});

/** Describes each way in which a step contradicts a prediction; empty if there are none. */
type FindMispredictions = (
  predicted: Reachability,
  step: StepResult,
  isNext: boolean,
) => readonly string[];

/** Walk many charts, and check each step against the predictions made at every earlier step. */
function expectPredicted(findMispredictions: FindMispredictions): void {
  fc.assert(
    fc.property(walks, ({ chart, seed, choices }) => {
      const machine = machineOf(chart, seed);
      const steps = walk(machine, choices);
      const predicted = steps.map(({ states }) => reachabilityOf(machine.chart, states));
      const mispredictions = steps.flatMap((step, at) =>
        predicted
          .slice(0, at)
          .flatMap((reach, before) =>
            findMispredictions(reach, step, before === at - 1).map(
              (what) => `${before} > ${at}: ${what}`,
            ),
          ),
      );
      expect(mispredictions).toEqual([]);
    }),
    { numRuns: WALKS },
  );
}

describe("reachabilityOf on random charts", () => {
  it("predicts every state that a random run later enters", { timeout: TIMEOUT_MS }, () => {
    expectPredicted(({ reachable, unreachable }, { entered, states }) => [
      ...entered.filter((path) => path !== "" && !reachable.includes(path)),
      ...states.filter((path) => unreachable.includes(path)),
    ]);
  });

  it("predicts the first transition of the next step", { timeout: TIMEOUT_MS }, () => {
    expectPredicted(({ possibleNext }, { transitions: [first] }, isNext) =>
      isNext && first !== undefined && !possibleNext.some(({ id }) => id === first.id)
        ? [first.id]
        : [],
    );
  });

  it("predicts every service that is later called, and whether its failure is handled", {
    timeout: TIMEOUT_MS,
  }, () => {
    expectPredicted(({ mayStillFail }, { effects, transitions }) => [
      ...effects
        .filter(
          ({ kind, ref }) =>
            kind === "invoke" && !mayStillFail.some(({ invoke }) => invoke === ref),
        )
        .map(({ ref }) => ref),
      ...transitions
        .map(({ event }) => event)
        .filter((event) => event.startsWith(FAILED))
        .filter((event) => {
          const risk = mayStillFail.find(({ invoke }) => event === `${FAILED}${invoke}`);
          return risk?.isHandled !== true;
        }),
    ]);
  });

  it("classifies each state as active, reachable or unreachable, and predicts nothing for a finished instance", {
    timeout: TIMEOUT_MS,
  }, () => {
    fc.assert(
      fc.property(walks, ({ chart, seed, choices }) => {
        const machine = machineOf(chart, seed);
        const { states: all } = chartGraph(machine.chart);
        for (const { status, states } of walk(machine, choices)) {
          const reach = reachabilityOf(machine.chart, states);
          const { possibleNext, reachable, unreachable, mayStillFail } = reach;
          if (status === "done") {
            expect([possibleNext, reachable, mayStillFail]).toEqual([[], [], []]);
          }
          expect(reachable.filter((path) => unreachable.includes(path))).toEqual([]);
          const unclassified = all
            .filter(({ path, kind }) => path !== "" && kind !== "history")
            .map(({ path }) => path)
            .filter((path) => !reachable.includes(path) && !unreachable.includes(path));
          const isActive = (path: string) =>
            states.some((leaf) => `${leaf}.`.startsWith(`${path}.`));
          expect(unclassified.filter((path) => !isActive(path))).toEqual([]);
        }
      }),
      { numRuns: WALKS },
    );
  });

  it("is exercised by charts that take many transitions and have many unreachable states", () => {
    let taken = 0;
    let unreachable = 0;
    fc.assert(
      fc.property(walks, ({ chart, seed, choices }) => {
        const machine = machineOf(chart, seed);
        for (const { transitions, states } of walk(machine, choices)) {
          taken += transitions.length;
          unreachable += reachabilityOf(machine.chart, states).unreachable.length;
        }
      }),
      { numRuns: WALKS },
    );
    expect(taken).toBeGreaterThan(WALKS);
    expect(unreachable).toBeGreaterThan(WALKS);
  });
});
