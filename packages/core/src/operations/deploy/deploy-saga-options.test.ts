import { describe, expect, it } from "vitest";
import { type AnyActorLogic, createMachine, fromPromise } from "xstate";
import { chartVersionOf } from "../../projects/chart-version.ts";
import { defineProject } from "../../projects/define-project.ts";
import { fromXState } from "../../projects/from-xstate.ts";
import type { MachineDefinition } from "../../projects/project.ts";
import { fromSaga } from "../../sagas/child-saga.ts";
import { defineSaga } from "../../sagas/define-saga.ts";
import { RetryPolicy } from "../../sagas/retry-policy.ts";
import { sagaBuilder } from "../../sagas/saga-builder.ts";
import { checkDeploy } from "./check-deploy.ts";

const invoke = async () => null;
const retry = new RetryPolicy();
const [one, two] = [
  defineSaga("one").step("x", { invoke }),
  defineSaga("two").step("x", { invoke }),
];
const child = (saga: typeof one) => ({ invoke: saga.machine(), input: () => ({}) });
const step = (a: object = {}, b: object = {}) =>
  defineSaga("m")
    .step("a", { invoke, ...a })
    .step("b", { invoke, ...b })
    .machine();
/** A step that pauses only if its options say so. */
const builtStep = (options: object) =>
  sagaBuilder("m")
    .step("a", { invoke, ...options })
    .step("b", { invoke })
    .machine();
const batch = (options: object = {}) =>
  defineSaga("m")
    .forEach("a", { items: () => [], invoke, ...options })
    .machine();
const continues = { timeoutMs: 1, onTimeout: "continue" } as const;
const wait = (options: object = {}) =>
  defineSaga("m")
    .waitFor("a", { event: "A", ...options })
    .waitFor("z", { event: "Z", ...continues })
    .machine();
const request = (options: object = {}) =>
  defineSaga("m")
    .request("a", {
      service: "s",
      command: "do",
      success: "ok",
      failure: "no",
      timeoutMs: 1,
      ...options,
    })
    .machine();
const invoking = (run: AnyActorLogic) =>
  fromXState(createMachine({ id: "m", invoke: { src: "run" } }, { actors: { run } }));
const undo = { command: "undo", success: "undone", timeoutMs: 1 };
const computed = { event: "A", timeoutMs: () => 1 };
const pivot = { pivot: true };
const pauses = { pauseOn: "retryable-error" };
const list = { event: ["A", "B"] };

function verdictOf(
  before: MachineDefinition,
  after: MachineDefinition,
  first: MachineDefinition = one.machine(),
) {
  const project = defineProject({ name: "p", machines: [after, first, two.machine()] });
  const inUse = { id: 1, ...chartVersionOf(before.chart), instances: 1, examples: [] };
  const { problem, risk, warning } = checkDeploy(project, [inUse])[0] ?? {};
  return { problem, risk, warning };
}

describe("project check", () => {
  it.each([
    [
      "problem",
      "the saga 'one' instead of a function",
      step({ compensate: invoke }),
      step(child(one)),
    ],
    [
      "problem",
      "a function instead of the saga 'one'",
      batch(child(one)),
      batch({ compensate: invoke }),
    ],
    ["problem", "the saga 'two' instead of the saga 'one'", step(child(one)), step(child(two))],
    [
      "problem",
      "'run' runs the saga 'two'",
      invoking(fromSaga(one.machine())),
      invoking(fromSaga(two.machine())),
    ],
    [
      "problem",
      "'run' runs a function",
      invoking(fromSaga(one.machine())),
      invoking(fromPromise(invoke)),
    ],
    ["problem", "needs logic that is missing", request({ retry }), request()],
    ["problem", "returns each item's outcome", batch(), batch({ tolerate: { count: 1 } })],
    ["problem", "returns each item's result", batch({ tolerate: { count: 1 } }), batch()],
    ["problem", "returns { event, data }", wait(), wait(list)],
    ["problem", "returns the event's data", wait(continues), wait()],
    [
      "problem",
      "no longer continues after its timeout",
      wait({ ...list, ...continues }),
      wait(list),
    ],
    ["problem", "uses 'A' where its instances use 'A' or 'B'", wait(list), wait({ event: ["A"] })],
    ["problem", "'a' is no longer the pivot", step(pivot), step()],
    ["problem", "'b' is no longer the pivot", step({}, pivot), step(pivot)],
    [
      "problem",
      "may read the result of 'new'",
      defineSaga("m").waitFor("a", computed).machine(),
      defineSaga("m").step("new", { invoke }).waitFor("a", computed).machine(),
    ],
    ["warning", "without 'pivot' of step 'a'", step({ retry }), step({ retry, ...pivot })],
    [
      "warning",
      "'pauseOn' for the timeout",
      builtStep({ timeoutMs: 1 }),
      builtStep({ timeoutMs: 1, ...pauses }),
    ],
    ["warning", "the change to 'pauseOn'", request(pauses), request()],
    ["warning", "'pauseOn' of step 'a'", request(pauses), request({ pauseOn: "any-error" })],
    ["warning", "'retry' of step 'a'", request(), request({ retry })],
    [
      "warning",
      "'retry' in the compensation",
      request({ compensate: undo }),
      request({ compensate: { ...undo, retry } }),
    ],
    [
      "warning",
      "the change to 'tolerate'",
      batch({ tolerate: { count: 1 } }),
      batch({ tolerate: { share: 1 } }),
    ],
    ["warning", "the event 'B'", wait({ event: ["A"] }), wait(list)],
    ["warning", "'onTimeout'", wait(list), wait({ ...list, ...continues })],
  ] as const)("reports a %s: %s", (kind, text, before, after) => {
    expect(verdictOf(before, after)[kind]).toContain(text);
    expect(verdictOf(before, before)).toEqual({});
  });

  it.each([
    ["reordered events", wait(list), wait({ event: ["B", "A"] })],
    ["a retry for a call that can pause", step(pivot), step({ ...pivot, retry })],
    ["the removal of a call's pauseOn", builtStep({ ...pauses, retry }), builtStep({ retry })],
  ])("passes %s", (_title, before, after) => {
    expect(verdictOf(before, after)).toEqual({});
  });

  it("says nothing of an appended step's options, because running instances lack that step", () => {
    const longer = defineSaga("m")
      .step("a", { invoke })
      .step("b", { invoke })
      .step("c", { invoke, compensate: invoke, when: () => true, retry })
      .machine();
    expect(verdictOf(step(), longer)).toEqual({});
  });

  it("warns that running children will not give their parent a new result", () => {
    const shorter = defineSaga("one").step("x", { invoke });
    const longer = defineSaga("one").step("x", { invoke }).step("y", { invoke }).machine();
    expect(verdictOf(shorter.machine(), step(child(one)), longer).warning).toMatch(
      /step 'y'.*parent 'm'/,
    );
    expect(verdictOf(shorter.machine(), step(), longer)).toEqual({});
  });
});
