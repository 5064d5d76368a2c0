import { describe, expect, it } from "vitest";
import { defineProject, outboundTopicOf, type Project } from "../projects/define-project.ts";
import type { MachineDefinition } from "../projects/project.ts";
import type { VerifySettings } from "../projects/verify-settings.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { reproducePath } from "../testing/fixtures/sagas/reproduce-path.ts";
import {
  call,
  careful,
  chartOf,
  never,
  projectOf,
  REFUNDS,
  undoable,
} from "../testing/fixtures/sagas/seeded-sagas.ts";
import type { MachineVerification } from "./report.ts";
import { verifyProject } from "./verify-project.ts";

/** The result of a complete search, without the findings that end in a dead letter. */
function verify(project: Project) {
  const { bounds, notes, findings: all } = verifyProject(project)[0] as MachineVerification;
  expect(bounds).toEqual([]);
  const findings = all.filter(({ severity }) => severity !== "dead_letter");
  const alarms = findings.map(({ severity, id }) => `${severity} ${id}`);
  return { findings, alarms, notes: notes.join("\n") };
}

/** The calls that take effect when the engine follows the path of the first finding. */
async function booksOf(project: Project) {
  return (await reproducePath(project, "m", verify(project).findings[0]?.path ?? [])).applied;
}

function withoutFinals(states: object, more: object = {}): MachineDefinition {
  return chartOf(states, { states, ...more });
}

describe("verify, on a machine without final states", () => {
  const order = (afterFailure: string) =>
    withoutFinals({
      charging: call("charge", "shipping", "refunding"),
      shipping: call("ship", "shipped", afterFailure),
      refunding: call("refund", "rejected"),
      shipped: {},
      rejected: {},
    });
  const declared = { ...REFUNDS, successStates: ["shipped"], restingStates: ["rejected"] };

  it("says that it did not check for remaining effects until resting states are declared", () => {
    const { alarms, notes } = verify(projectOf(order("rejected"), REFUNDS));

    expect(alarms).toEqual(["warning cannot_finish:shipped", "warning cannot_finish:rejected"]);
    expect(notes).toContain(
      "'effect_left' was not checked, because the machine has no final state",
    );
  });

  it.each<[string, VerifySettings]>([
    ["a declared resting state", declared],
    ["a state without an exit", { ...declared, restingStates: [] }],
  ])("finds a missing refund in %s", async (_title, settings) => {
    const project = projectOf(order("rejected"), settings);

    expect(verify(project).alarms[0]).toBe("silent effect_left:charge");
    expect(await booksOf(project)).toEqual({ charge: 1 });
  });

  it("finds a missing refund in a resting state inside a success state", async () => {
    const states = { shipping: call("ship", "shipped", "lost"), shipped: {}, lost: {} };
    const project = projectOf(
      withoutFinals({ charging: call("charge", "paid"), paid: { initial: "shipping", states } }),
      { ...REFUNDS, successStates: ["paid"], restingStates: ["paid.lost"] },
    );

    expect(verify(project).alarms).toEqual(["silent effect_left:charge"]);
    expect(await booksOf(project)).toEqual({ charge: 1 });
  });

  it("reports nothing once the refund is there", () => {
    expect(verify(projectOf(order("refunding"), declared))).toMatchObject({
      alarms: [],
      notes: expect.not.stringContaining("effect_left"),
    });
  });
});

describe("verify, on an instance that is used again after a success", () => {
  const till = (next: string, settings: VerifySettings = {}) =>
    projectOf(
      withoutFinals({
        idle: { on: { PAY: "charging" } },
        ready: { on: { PAY: "charging" } },
        charging: call("charge", "paid"),
        paid: { on: { NEXT: next } },
        refunding: call("refund", "idle", "idle"),
        shipping: call("ship", "idle", "idle"),
        cancelled: { on: { NEXT: "idle" } },
      }),
      { ...REFUNDS, successStates: ["paid"], externalEvents: ["PAY", "NEXT"], ...settings },
    );

  it.each<[string, Project, readonly string[]]>([
    ["a new order from the initial state", till("idle"), []],
    ["a new order from a start state", till("ready", { startStates: ["ready"] }), []],
    [
      "a failed refund that returns to the initial state",
      till("refunding", { restingStates: ["idle"] }),
      ["silent effect_left:charge", "silent effect_twice:charge"],
    ],
    ["a second charge for the same order", till("charging"), ["silent effect_twice:charge"]],
    [
      "a paid order that is cancelled",
      till("cancelled", { restingStates: ["cancelled"] }),
      ["silent effect_left:charge"],
    ],
  ])("recognises %s", (_title, project, alarms) => {
    expect(verify(project).alarms).toEqual(alarms);
  });

  it("does not take the failure of a declared call for a new order", () => {
    const { alarms } = verify(till("shipping", { once: ["ship"], restingStates: ["idle"] }));

    expect(alarms).toContain("silent effect_left:charge");
  });

  it("names a call that it took for a new order, also if the effect has no compensation", () => {
    const { notes } = verify(till("shipping", { undoes: {}, once: ["charge"] }));

    expect(notes).toContain(
      "the return to a start state that follows 'ship' was assumed to begin new work",
    );
  });

  it("names the undeclared states in which an effect can remain", () => {
    expect(verify(till("cancelled")).notes).toContain(
      "'effect_left' was not checked in 'cancelled'",
    );
  });

  it("names the event that it took for a new order, and a declared call that never runs", () => {
    const { notes } = verify(till("idle", { once: ["ship"] }));

    expect(notes).toContain("'NEXT' was assumed to begin new work");
    expect(notes).toContain("no searched path calls 'refund', 'ship', so they were not checked");
  });

  it("finds the second charge of a double click on a deferred button", async () => {
    const project = projectOf(
      withoutFinals(
        { idle: { on: { PAY: "charging" } }, charging: call("charge", "idle") },
        { meta: { defer: ["PAY"] } },
      ),
      { once: ["charge"], successStates: ["idle"], externalEvents: ["PAY"] },
    );

    expect(verify(project).alarms).toEqual(["silent effect_twice:charge"]);
    expect(await booksOf(project)).toEqual({ charge: 2 });
  });
});

describe("verify, on a compensation in a machine that takes one order after another", () => {
  it.each<[string, afterFailure: string, isFound: boolean]>([
    ["does not count the next order's compensation", "idle", true],
    ["does not count that of an order that starts at once", "charging", true],
    ["counts another attempt for the same order", "pause", false],
  ])("%s as a retry", (_title, afterFailure, isFound) => {
    const machine = withoutFinals({
      idle: { on: { PAY: "charging" } },
      charging: call("charge", "shipping"),
      shipping: call("ship", "paid", "refunding"),
      refunding: call("refund", "idle", afterFailure),
      pause: { after: { 1000: "refunding" } },
      paid: { on: { PAY: "idle" } },
    });
    const settings = { ...REFUNDS, successStates: ["paid"], externalEvents: ["PAY"] };

    const { alarms } = verify(projectOf({ ...machine, services: {} }, settings));

    expect(alarms.includes("silent compensation_without_retry:refund")).toBe(isFound);
  });
});

describe("verify, on a call that returns its refusal as a result", () => {
  const till = (refusalStates: VerifySettings["refusalStates"], states: object = {}) =>
    projectOf(
      withoutFinals({
        idle: { on: { PAY: "charging" } },
        charging: call("charge", [{ guard: "isApproved", target: "shipping" }, "idle"]),
        shipping: call("ship", "paid", "refunding"),
        refunding: call("refund", "idle"),
        paid: {},
        ...states,
      }),
      {
        ...REFUNDS,
        successStates: ["paid"],
        restingStates: ["idle"],
        externalEvents: ["PAY"],
        refusalStates,
      },
    );
  const perCall = { charge: ["idle"] };
  const both = ["silent effect_left:charge", "silent effect_twice:charge"];

  it("advises a declaration for that call, which removes the findings", () => {
    const { alarms, findings } = verify(till([]));

    expect(alarms).toEqual(both);
    for (const { fix } of findings)
      expect(fix).toContain(`'verify.refusalStates', as { "charge": [`);
    expect(verify(till(perCall)).alarms).toEqual([]);
  });

  it.each<[string, object]>([
    ["a later failure", { shipping: call("ship", "paid", "idle") }],
    [
      "an approval, in the same step",
      { shipping: { always: [{ guard: "isInsured", target: "paid" }, "idle"] } },
    ],
    [
      "a timeout",
      { charging: call("charge", [{ guard: "isApproved", target: "paid" }, "idle"], "idle") },
    ],
  ])("still finds a charge that reaches the same state after %s", (_title, states) => {
    expect(verify(till(perCall, states)).alarms).toEqual(both);
  });

  it("says so if the declaration covers every result", () => {
    expect(verify(till({ charge: ["idle", "shipping"] })).notes).toContain(
      "a successful 'charge' was not checked",
    );
  });

  it("refuses an unknown call or state", () => {
    expect(() => verify(till({ pay: ["idle"] }))).toThrow("unknown call 'pay'");
    expect(() => verify(till({ charge: ["idel"] }))).toThrow("unknown state 'idel'");
  });
});

describe("verify, on an event that is ignored or dead-lettered if it arrives early", () => {
  const waiting = (target: string) =>
    chartOf({ charging: call("charge", "waiting", "failed"), waiting: { on: { GO: target } } });
  const [single, looping] = [waiting("done"), waiting("charging")];
  const external = { externalEvents: ["GO"] };
  const oneTime = { oneTimeEvents: ["GO"] };
  const routed = {
    routes: [{ topic: "bank", type: "paid", machine: "m", event: "GO" }],
    observers: [{ name: "bank", topic: "bank" }],
  };

  it.each<[string, Project, severity: string, advisesDeferring: boolean]>([
    ["is declared as sent once", projectOf(single, oneTime), "silent", true],
    ["is routed from another system", projectOf(single, {}, routed), "silent", true],
    ["is sent once, but repeats a call", projectOf(looping, oneTime), "silent", false],
    ["is routed, but repeats a call", projectOf(looping, {}, routed), "warning", false],
    ["may be a button", projectOf(single, external), "warning", false],
  ])("chooses severity and advice for one that %s", (_title, project, severity, defers) => {
    const { alarms, findings } = verify(project);

    expect(alarms).toEqual([`${severity} lost_event:GO`]);
    expect(findings[0]?.fix.includes("meta.defer")).toBe(defers);
  });

  it("fails for a repeatable event that another machine publishes under a custom key", () => {
    const bank = chartOf(
      { paying: { on: { PAY: { target: "done", meta: { publish: { type: "paid" } } } } } },
      { id: "bank" },
    );
    const project = defineProject({
      name: "p",
      machines: [looping, bank],
      routes: [
        {
          topic: outboundTopicOf(bank),
          type: "paid",
          machine: "m",
          event: "GO",
          keyFrom: "/data/order",
        },
      ],
    });

    expect(verify(project).alarms).toEqual(["silent lost_event:GO"]);
  });

  it("only notes a button that can be pressed again", () => {
    expect(verify(projectOf(looping, external))).toMatchObject({
      alarms: [],
      notes: expect.stringContaining("some states ignore 'GO'"),
    });
  });
});

describe("verify's warnings about effects", () => {
  const approval = { externalEvents: ["APPROVE"] };
  const saga = (wait: { timeoutMs?: number }) =>
    defineSaga("m")
      .step("charge", undoable)
      .waitFor("approval", { event: "APPROVE", ...wait });

  it.each<[string, Project, id: string, books: object]>([
    [
      "a saga's wait without a timeout",
      projectOf(saga({}).machine(), approval),
      "wait_without_timeout:steps.approval",
      { charge: 1 },
    ],
    [
      "a wait whose timer only repeats",
      projectOf(
        chartOf(
          {
            ...careful,
            shipping: {
              on: { APPROVE: "done" },
              after: { 1000: { target: "shipping", reenter: true } },
            },
          },
          { meta: { defer: ["APPROVE"] } },
        ),
        { ...REFUNDS, ...approval },
      ),
      "wait_without_timeout:shipping",
      { charge: 1 },
    ],
    [
      "a success after a refund",
      projectOf(chartOf({ ...careful, refunding: call("refund", "done", "alarm") }), REFUNDS),
      "success_after_compensation:charge",
      { charge: 1, refund: 1 },
    ],
  ])("reports %s", async (_title, project, id, books) => {
    expect(verify(project).alarms).toEqual([`warning ${id}`]);
    expect(await booksOf(project)).toEqual(books);
  });

  const orRefund = (guard: string, target: string) => [{ guard, target }, "declined"];

  it.each<[string, object]>([
    ["never ran", { deciding: { always: orRefund("isInsured", "charging") }, ...careful }],
    ["was refused", { ...careful, charging: call("charge", orRefund("isApproved", "shipping")) }],
  ])("reports the refund of a charge that %s", (reason, states) => {
    const machine = chartOf({ ...states, declined: { always: "refunding" } });

    const { findings } = verify(projectOf(machine, { ...REFUNDS, refusalStates: ["declined"] }));

    expect(findings).toMatchObject([
      { id: "compensation_without_effect:refund", message: expect.stringContaining(reason) },
    ]);
    expect(findings[0]?.path.at(-1)).toMatchObject({
      states: ["refunding"],
      guards: [{ passes: false }],
    });
  });

  it("has no warning or note for a saga with a timeout and a read-only step", () => {
    const machine = saga({ timeoutMs: 1_000 })
      .step("quote", { invoke: never, readOnly: true })
      .machine();

    expect(verify(projectOf(machine, approval))).toMatchObject({ alarms: [], notes: "" });
  });
});
