import { expect, it } from "vitest";
import { createActor, createMachine } from "xstate";
import { compileChart } from "../../charts/compile-chart.ts";
import { parseChart } from "../../charts/parse-chart.ts";
import { fromXState } from "../../projects/from-xstate.ts";
import { startInstance, stepInstance } from "../step.ts";
import { adoptActor } from "./adopt-actor.ts";
import type { LiveActor, TreeRun } from "./tree-run.ts";

it("a step fails if the application's XState creates an actor without a private member that the engine replaces", () => {
  const actor = createActor(createMachine({})) as unknown as LiveActor;
  Reflect.deleteProperty(actor, "_actorScope");
  const run = {} as TreeRun;
  expect(() => adoptActor(run, actor)).toThrow(
    "xstate is a version whose actors lack '_actorScope'",
  );
  expect(run.failure?.error).toMatchObject({ code: "INVALID_CONFIG" });
});

it("a parent handles the error of a child that starts a machine under a system id that is in use", () => {
  const invoke = { src: createMachine({}), systemId: "taken" };
  const machine = createMachine({
    id: "parent",
    invoke,
    initial: "idle",
    states: {
      idle: { on: { GO: "running" } },
      running: { invoke: { src: createMachine({ invoke }), onError: "failed" } },
      failed: {},
    },
  });
  const { chart, logic } = fromXState(machine);
  const compiled = compileChart(parseChart(chart), logic);
  const { states } = stepInstance(compiled, startInstance(compiled).snapshot, { type: "GO" });
  expect(states).toEqual(["failed"]);
});
