import { expect, it } from "vitest";
import { defineSaga } from "../sagas/define-saga.ts";
import { defineProject } from "./define-project.ts";
import { machineStartsOf } from "./machine-starts.ts";
import type { MachineDefinition, Route } from "./project.ts";

const schema = { type: "object", required: ["room"] };
const route = { topic: "in", type: "asked" };
const saga = (startEvent?: string) =>
  defineSaga("m", startEvent ? { startEvent } : {})
    .step("one", { invoke: async () => 1 })
    .machine();
const chart = {
  id: "m",
  initial: "idle",
  on: { ABORT: ".open" },
  states: { idle: { on: { ASK: "open" } }, open: { on: { CLOSE: "idle" } } },
};

function startsOf(machine: MachineDefinition, ...routes: readonly Omit<Route, "machine">[]) {
  const project = defineProject({
    name: "p",
    machines: [machine],
    routes: routes.map((each) => ({ ...each, machine: "m" })),
    schemas: { asked: schema },
  });
  return machineStartsOf(project, machine);
}

it("machineStartsOf offers starting a saga with input, using the schema and route of its start event", () => {
  expect(startsOf(saga("ASK"), { ...route, event: "ASK" })).toEqual([
    { takes: "input", event: "ASK", schema, route },
  ]);
});

it("machineStartsOf offers only a start with schemaless input for a saga that has no start event", () => {
  expect(startsOf(saga())).toEqual([{ takes: "input" }]);
});

it("machineStartsOf offers starting a chart without input by a routed event of its initial state, or with no data", () => {
  const others = ["CLOSE", "ABORT"].map((type) => ({ topic: "in", type }));
  expect(startsOf({ chart, logic: {} }, ...others, { ...route, event: "ASK" })).toEqual([
    { takes: "event", event: "ASK", schema, route },
    { takes: "nothing" },
  ]);
});

it("machineStartsOf omits routes with `starts: false`", () => {
  expect(startsOf({ chart, logic: {} }, { ...route, event: "ASK", starts: false })).toEqual([
    { takes: "nothing" },
  ]);
});
