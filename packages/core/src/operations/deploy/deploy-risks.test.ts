import { describe, expect, it } from "vitest";
import { assign, createMachine } from "xstate";
import type { LogicArgs } from "../../charts/logic.ts";
import { defineProject, type Project } from "../../projects/define-project.ts";
import { fromXState } from "../../projects/from-xstate.ts";
import type { MachineDefinition, Route } from "../../projects/project.ts";
import { defineSaga } from "../../sagas/define-saga.ts";
import {
  deploy,
  objections,
  sent,
  started,
  verdictsOf,
} from "../../testing/fixtures/sagas/deploy-machine.ts";
import { createMemoryEngine, type MemoryEngine } from "../../testing/kit/memory-engine.ts";

const projectOf = (machine: MachineDefinition, routes?: readonly Route[]) =>
  defineProject({ name: "p", machines: [machine], routes });

function verdictOf(project: Project, engine: MemoryEngine) {
  const [verdict] = verdictsOf(project, engine);
  if (verdict === undefined) throw new Error("no instance is running");
  return { problem: verdict.problem, risk: verdict.risk, warning: verdict.warning };
}

describe("a project with its own routes", () => {
  const saga = (version: string, event: string) =>
    defineSaga("m", { version })
      .waitFor("payment", { event: "PAID" })
      .waitFor("delivery", { event })
      .machine();
  const routes = (...events: string[]) =>
    events.map((type) => ({ topic: "in", type, machine: "m" }));
  const first = saga("1", "DELIVERED");

  it("fails the check if it drops the route of an event that an instance has yet to receive", async () => {
    const engine = await started(first);
    expect(verdictOf(projectOf(first, routes("PAID")), engine).risk).toContain(
      "may wait for 'DELIVERED', which no route",
    );
    expect(verdictOf(projectOf(first, routes("DELIVERED")), engine).risk).toContain("'PAID'");
    await sent(engine, "PAID");
    expect(verdictOf(projectOf(first, routes("DELIVERED")), engine)).toEqual({});
  });

  it("fails the check if a type that running instances need becomes another event", async () => {
    const second = { ...saga("2", "RECEIVED"), previous: [first] };
    const diverted = {
      topic: "p.commands",
      type: "xsm.m.DELIVERED",
      machine: "m",
      event: "RECEIVED",
    };
    const project = projectOf(second, [...routes("PAID", "DELIVERED"), diverted]);
    expect(verdictOf(project, await started(first)).risk).toContain("'DELIVERED'");
  });

  it("needs no route for events that clients send, but warns about those that only a previous version handles", async () => {
    const { database, clock } = await started(first);
    const engine = createMemoryEngine(projectOf(first, []), { database, clock });
    expect(verdictOf(engine.project, engine)).toEqual({});
    expect(
      verdictOf(projectOf({ ...saga("2", "RECEIVED"), previous: [first] }, []), engine),
    ).toEqual({
      warning: expect.stringContaining("may wait for 'DELIVERED'"),
    });
  });
});

describe("a saga that is edited under the same version", () => {
  const invoke = async () => null;
  const begin = () => defineSaga("m").waitFor("go", { event: "GO" });
  const request = { service: "bank", command: "pay", success: "paid", timeoutMs: 1_000 };
  const wait = { event: "OK", when: () => true };

  it.each([
    [
      "is no longer 'readOnly'",
      begin().step("a", { invoke, readOnly: true }),
      begin().step("a", { invoke }),
    ],
    [
      "uses 'pay.v2' where its instances use 'pay'",
      begin().request("a", request),
      begin().request("a", { ...request, command: "pay.v2" }),
    ],
    [
      "may read the result of 'tax'",
      begin().request("a", request),
      begin().step("tax", { invoke }).request("a", request),
    ],
    [
      "may read the result of 'score'",
      begin().waitFor("a", wait),
      begin().step("score", { invoke }).waitFor("a", wait),
    ],
  ])("is held if a step %s", async (why, before, after) => {
    expect(objections(after.machine(), await started(before.machine()))).toEqual({
      problem: expect.stringContaining(`step 'a' ${why}`),
    });
  });
});

describe("a renamed context field", () => {
  const parts = (context: object, assignment: object = {}) => ({
    chart: { id: "m", context, on: { PAID: { actions: "keep" }, SENT: { actions: "mark" } } },
    logic: { actions: { keep: assign(assignment as never), mark: assign({ isSent: true }) } },
  });
  const machine = (...args: Parameters<typeof parts>) => {
    const { chart, logic } = parts(...args);
    return fromXState(createMachine(chart as never, logic as never));
  };
  const verdictAfter = async (before: MachineDefinition, after: MachineDefinition) => {
    const engine = await started(before);
    await sent(engine, "PAID", { id: "c-1" });
    return verdictOf(projectOf(after), engine);
  };
  const asCharge = ({ event }: LogicArgs) => ({ chargeId: [event.id, "a, b"].join() });
  const asPayment = ({ event }: LogicArgs) => ({ paymentId: event.id });

  const RENAMED = /store '.*chargeId' in the context, .*paymentId'/;

  it.each([
    ["a JSON chart", parts],
    ["an XState machine", machine],
  ])("holds the instances of %s until its old code is back", async (_kind, define) => {
    const [before, after] = [define({ bill: { chargeId: 7 } }), define({ bill: { paymentId: 0 } })];
    const first = await started(before);
    expect(verdictOf(projectOf(after), first).problem).toMatch(RENAMED);

    expect((await sent(deploy(after, first), "SENT")).context).toEqual({ bill: { chargeId: 7 } });
    const restored = deploy(before, first);
    await restored.advance(60_000);
    expect((await restored.client.get("m", "s"))?.context).toEqual({
      bill: { chargeId: 7 },
      isSent: true,
    });
  });

  it.each([
    [
      "if it begins as undefined",
      machine({ chargeId: undefined }, asCharge),
      machine({ paymentId: undefined }, asPayment),
    ],
    ["if only a function sets it", machine({}, asCharge), machine({}, asPayment)],
  ])("puts instances at risk %s", async (_where, before, after) => {
    expect((await verdictAfter(before, after)).risk).toMatch(RENAMED);
  });

  it.each([
    asCharge,
    ({ event }: LogicArgs) => ({ ...event }),
    ({ event }: LogicArgs) => ({ [event.id]: true }),
    (args: LogicArgs) => asCharge(args),
  ])("is not reported for unchanged code: %#", async (assignment) => {
    expect(await verdictAfter(machine({}, assignment), machine({}, assignment))).toEqual({});
  });
});
