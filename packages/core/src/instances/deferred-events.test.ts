import { describe, expect, it } from "vitest";
import { assign, createMachine } from "xstate";
import { compileChart } from "../charts/compile-chart.ts";
import type { LogicArgs } from "../charts/logic.ts";
import { parseChart } from "../charts/parse-chart.ts";
import { fromXState } from "../projects/from-xstate.ts";
import { DEFERRED_MAX, deferredEventsOf } from "./deferred-events.ts";
import { startInstance, stepInstance } from "./step.ts";

const chart = {
  id: "m",
  initial: "busy",
  context: { got: [] },
  states: {
    busy: { meta: { defer: ["ADD"] }, on: { READY: "ready" } },
    ready: { on: { ADD: { target: "busy", actions: "add" }, OTHER: "busy" } },
  },
};
const actions = {
  add: assign({
    got: ({ context, event }: LogicArgs) => [...context.got, event.n ?? event.payload.n],
  }),
};

describe.each([
  ["a JSON chart", { chart, logic: { actions } }],
  ["an XState machine", fromXState(createMachine(chart as never, { actions } as never))],
])("deferred events of %s", (_kind, definition) => {
  const machine = compileChart(parseChart(definition.chart), definition.logic);
  const run = (...types: string[]) =>
    types.reduce(
      ({ snapshot }, type, n) =>
        stepInstance(machine, JSON.parse(JSON.stringify(snapshot)), { type, payload: { n } }),
      startInstance(machine),
    );

  it("are consumed oldest first and once each, as soon as a transition handles them", () => {
    const once = run("ADD", "ADD", "OTHER", "READY");
    expect([once.states, once.context.got]).toEqual([["busy"], [0]]);
    expect(deferredEventsOf(once.snapshot)).toEqual([{ type: "ADD", payload: { n: 1 } }]);

    const all = run("ADD", "ADD", "OTHER", "READY", "READY", "READY");
    expect([all.states, all.context.got, deferredEventsOf(all.snapshot)]).toEqual([
      ["ready"],
      [0, 1],
      [],
    ]);
  });

  it("are limited to 100, and the step leaves a further one for the planner to report", () => {
    const many = Array<string>(DEFERRED_MAX).fill("ADD");
    expect(deferredEventsOf(run(...many).snapshot)).toHaveLength(DEFERRED_MAX);
    expect(run(...many, "ADD").snapshot).toEqual(run(...many).snapshot);
  });
});
