import fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  type AnyActorRef,
  assign,
  createMachine,
  emit,
  fromPromise,
  raise,
  spawnChild,
  stopChild,
} from "xstate";
import { compileChart } from "../../charts/compile-chart.ts";
import { parseChart } from "../../charts/parse-chart.ts";
import type { JsonValue } from "../../kernel/json.ts";
import { fromXState } from "../../projects/from-xstate.ts";
import { sized } from "../../testing/fixtures/soak.ts";
import { type MachineEvent, serviceDone, serviceFailed } from "../machine-events.ts";
import { startInstance, stepInstance } from "../step.ts";
import type { TreeSnapshot } from "./tree-snapshot.ts";
import { jsonTextOf } from "./tree-text.ts";

const IDS = ["first", "7", 'a"b', ...Array.from({ length: 33 }, (_, n) => `item-${n}`)];

interface Context {
  readonly results: unknown[];
  readonly first?: AnyActorRef;
  readonly statuses?: string;
  readonly at: Date;
}

const batch = createMachine(
  {
    id: "batch",
    types: {} as { context: Context },
    context: ({ spawn }) => {
      const [first] = IDS.map((id) => spawn("item", { id }));
      return { results: [], first, at: new Date(0) };
    },
    initial: "running",
    on: {
      "xstate.done.actor.*": {
        actions: [
          assign({ results: ({ context, event }) => [...context.results, event.output] }),
          emit({ type: "answered" }),
          function noted() {},
        ],
      },
      "xstate.error.actor.*": {
        actions: assign({ results: ({ context, event }) => [...context.results, event.error] }),
      },
      LOOK: {
        actions: assign({
          statuses: ({ context, self }) =>
            JSON.stringify(
              [context.first, ...Object.values(self.getSnapshot().children)].map((child) => {
                const { status, output } = child?.getSnapshot() ?? {};
                return [status, output];
              }),
            ),
        }),
      },
      CHANGE_IN_PLACE: {
        actions: assign(({ context }) => {
          context.results.push(context.at.setTime(context.at.getTime() + 1));
          return {};
        }),
      },
      THROW: {
        actions: assign(({ context }) => {
          context.results.push("lost");
          throw new Error("refused");
        }),
      },
      STOP: { actions: stopChild("item-1") },
      SPAWN: { actions: spawnChild("item", { id: ({ context }) => `n${context.results.length}` }) },
      LATER: { actions: raise({ type: "LOOK" }, { delay: 5 }) },
      FINISH: ".finished",
    },
    states: {
      running: { on: { TOGGLE: "paused" } },
      paused: { on: { TOGGLE: "running" }, after: { 100: "running" } },
      finished: { type: "final" },
    },
  },
  { actors: { item: fromPromise(async () => 1) } },
);
const { chart, logic } = fromXState(batch);
const machine = compileChart(parseChart(chart), logic);

const id = fc.constantFrom(...IDS);
const type = fc.constantFrom(
  "LOOK",
  "CHANGE_IN_PLACE",
  "THROW",
  "STOP",
  "SPAWN",
  "LATER",
  "TOGGLE",
);
const anyEvent = fc.oneof(
  { weight: 8, arbitrary: id.map((ref) => serviceDone(ref, { ref })) },
  { weight: 1, arbitrary: id.map((ref) => serviceFailed(ref, { name: "Error", message: "no" })) },
  { weight: 4, arbitrary: type.map((name): MachineEvent => ({ type: name })) },
);

function attempt(snapshot: JsonValue, event: MachineEvent) {
  try {
    return { step: stepInstance(machine, snapshot, event) };
  } catch (error) {
    return { error: String(error) };
  }
}

const answer = (snapshot: JsonValue, ref: string) =>
  stepInstance(machine, snapshot, serviceDone(ref, ref)).snapshot;
const childOf = (snapshot: JsonValue, ref: string) =>
  (snapshot as unknown as TreeSnapshot).children?.[ref];

describe("stepping a large XState actor tree from cached actors", () => {
  it("gives the same results as restoring each snapshot from JSON", () => {
    const property = fc.property(fc.array(anyEvent, { maxLength: 20, size: "max" }), (some) => {
      const events = [...some, { type: "LOOK" }, { type: "FINISH" }];
      let { snapshot } = startInstance(machine, undefined, "b-1");
      const taken = events.map((event) => {
        const before = JSON.stringify(snapshot);
        const outcome = attempt(snapshot, event);
        snapshot = outcome.step?.snapshot ?? snapshot;
        return { event, before, outcome, text: jsonTextOf(snapshot) };
      });
      for (const { event, before, outcome, text } of taken) {
        const restored = attempt(JSON.parse(before), event);
        expect(JSON.stringify(outcome)).toBe(JSON.stringify(restored));
        expect(text).toBe(restored.step ? JSON.stringify(restored.step.snapshot) : before);
      }
    });
    fc.assert(property, { numRuns: sized(25, 2_000) });
  });

  it("re-serializes only the child actor that finished", () => {
    const first = answer(startInstance(machine).snapshot, "item-1");
    const second = answer(first, "item-2");
    expect(childOf(second, "item-3")).toBe(childOf(first, "item-3"));
    expect(childOf(second, "item-2")?.snapshot.status).toBe("done");
  });

  it("does not carry changes from an uncommitted step into the next step", () => {
    const first = answer(startInstance(machine).snapshot, "item-1");
    answer(first, "item-2");
    const other = answer(first, "item-3");
    expect(other).toMatchObject({ context: { results: ["item-1", "item-3"] } });
    expect(childOf(other, "item-2")?.snapshot.status).toBe("active");
  });

  it("stops running calls when the machine is done, and leaves finished calls marked as done", () => {
    const answered = IDS.slice(2).reduce(answer, startInstance(machine).snapshot);
    const step = stepInstance(machine, answered, { type: "FINISH" });
    expect([...step.stoppedEffects].sort()).toEqual(["7", "first"]);
    expect(IDS.map((ref) => childOf(step.snapshot, ref)?.snapshot.status)).toEqual(
      IDS.map((_, at) => (at < 2 ? "stopped" : "done")),
    );
  });
});
