import { describe, expect, it } from "vitest";
import { assign, createMachine, enqueueActions, fromPromise } from "xstate";
import type { LogicArgs } from "../charts/logic.ts";
import { engineNow } from "../kernel/engine-time.ts";
import { defineProject, type Project } from "../projects/define-project.ts";
import { fromXState } from "../projects/from-xstate.ts";
import type { MachineDefinition } from "../projects/project.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { sagaBuilder } from "../sagas/saga-builder.ts";
import {
  call,
  careful,
  chartOf,
  checkout,
  never,
  projectOf,
  REFUNDS,
  twice,
  undoable,
} from "../testing/fixtures/sagas/seeded-sagas.ts";
import { assertVerified } from "../testing/kit/assert-verified.ts";
import { verifyProject } from "./verify-project.ts";

/** The findings of the first machine that do not end in a dead letter. */
function alarmsOf(project: Project): readonly string[] {
  const [{ findings = [], bounds } = {}] = verifyProject(project);
  expect(bounds).toEqual([]);
  return findings
    .filter(({ severity }) => severity !== "dead_letter")
    .map(({ severity, id }) => `${severity} ${id}`);
}

function withLogic(
  machine: MachineDefinition,
  logic: MachineDefinition["logic"],
): MachineDefinition {
  return { ...machine, logic: { ...machine.logic, ...logic } };
}

const publish = (target: string, type: string) => ({ target, meta: { publish: type } });

describe("verify, on correct machines", () => {
  it.each<[string, Project]>([
    ["a chart that refunds after any failure", projectOf(chartOf(careful), REFUNDS)],
    [
      "an XState machine with a child and inline code",
      projectOf(checkout("refunding"), { undoes: { refund: "paying/charge" } }),
    ],
    [
      "a declined charge that is not refunded",
      projectOf(
        chartOf({
          ...careful,
          charging: call(
            "charge",
            [{ guard: "isApproved", target: "shipping" }, "declined"],
            "refunding",
          ),
          declined: { always: "failed" },
        }),
        { ...REFUNDS, refusalStates: ["declined"] },
      ),
    ],
    [
      "a guard that is evaluated twice on the same input",
      projectOf(
        chartOf({
          deciding: { always: [{ guard: "isInsured", target: "charging" }, "shipping"] },
          ...careful,
          shipping: call("ship", "done", [{ guard: "isInsured", target: "refunding" }, "failed"]),
        }),
        REFUNDS,
      ),
    ],
    [
      "a timer that an earlier one always cancels",
      projectOf(
        chartOf({ ...careful, shipping: { after: { 1000: "done", 2000: "failed" } } }),
        REFUNDS,
      ),
    ],
    [
      "a retry loop that a counter ends",
      projectOf(
        chartOf({
          shipping: call("ship", "done", [
            { guard: "hasTries", target: "shipping", reenter: true, actions: "count" },
            "failed",
          ]),
        }),
      ),
    ],
    [
      "an early event that the chart defers",
      projectOf(
        chartOf(
          { shipping: call("ship", "unpaid", "failed"), unpaid: { on: { PAID: "done" } } },
          { meta: { defer: ["PAID"] } },
        ),
        { externalEvents: ["PAID"] },
      ),
    ],
    [
      "a sleep until a date from the input",
      projectOf(
        defineSaga<{ at: string }>("m")
          .step("charge", undoable)
          .sleep("rest", { until: ({ context }) => context.input.at })
          .step("ship", undoable)
          .machine(),
      ),
    ],
  ])("reports no silent finding or warning for %s", (_title, project) => {
    expect(alarmsOf(project)).toEqual([]);
  });
});

describe("verify, on guards with unknown results", () => {
  const branching = chartOf({
    charging: call("charge", { target: "deciding", actions: "note" }, "alarm"),
    deciding: { always: [{ guard: "holds", target: "done" }, "failed"] },
  });

  it.each<[string, (args: LogicArgs) => object, (args: LogicArgs) => boolean]>([
    [
      "a flag that an assign computed from a result",
      ({ context, event }) => ({ ...context, ok: event.output.status !== "void" }),
      ({ context }) => context.ok,
    ],
    [
      "a field of a result that was spread into the context",
      ({ event }) => ({ ...event.output }),
      ({ context }) => context.risk === undefined,
    ],
    [
      "the context after an assign refused the stand-in",
      ({ event }) => JSON.parse(event.output),
      ({ context }) => context.tries === 0,
    ],
    ["the engine's time", () => ({}), () => engineNow() > 0],
  ])("explores both results of a guard on %s", (_title, note, holds) => {
    const machine = withLogic(branching, { guards: { holds }, actions: { note: assign(note) } });

    expect(alarmsOf(projectOf(machine, REFUNDS))).toEqual(["silent effect_left:charge"]);
  });
});

describe("verify's state-space search of a saga", () => {
  const names = Array.from({ length: 10 }, (_, at) => `p${at}`);
  const retried = { ...undoable, retry: twice, timeoutMs: 2_000 };

  it("completes in under 2,000 states for ten parallel steps with timeouts and retries", () => {
    const steps = Object.fromEntries(
      names.map((name) => [name, name === "p6" ? { invoke: never } : retried]),
    );
    const saga = sagaBuilder("m").parallel("all", steps).step("last", undoable).machine();

    const [{ findings = [], bounds } = {}] = verifyProject(projectOf(saga), { statesMax: 2_000 });

    expect(bounds).toEqual([]);
    const alarms = findings.filter(({ severity }) => severity !== "dead_letter");
    expect(alarms).toMatchObject([{ id: "effect_left:p6", severity: "silent" }]);
  });
});

it("verify stops the search of a machine whose context grows with every event after 500 steps", () => {
  const collector = createMachine({
    id: "m",
    context: { items: [] as unknown[] },
    on: {
      ADD: { actions: assign({ items: ({ context, event }) => [...context.items, event.item] }) },
    },
  });

  const [result] = verifyProject(
    defineProject({ name: "shop", machines: [fromXState(collector)] }),
  );

  expect(result).toMatchObject({
    bounds: ["it stopped at paths of 500 steps"],
    findings: [{ message: expect.stringMatching(/^the machine waits for 'ADD'/) }],
  });
  expect(result?.states).toBeLessThan(1_100);
});

it("verify leaves an eventless loop on unknown data, and reports the search as bounded", () => {
  const draining = withLogic(
    chartOf({
      draining: { always: [{ guard: "hasMore", actions: "drop" }, "review"] },
      review: {},
    }),
    {
      guards: { hasMore: ({ context }: LogicArgs) => context.input.length > 0 },
      actions: { drop: assign(({ context }: LogicArgs) => ({ input: context.input.slice(1) })) },
    },
  );

  expect(verifyProject(projectOf(draining))[0]).toMatchObject({
    bounds: ["a loop on guard 'hasMore' was followed only 12 times in one step"],
    findings: [{ id: "cannot_finish:review" }],
  });
});

describe("verify's analysis of event sources", () => {
  const waiting = defineSaga("m").waitFor("approval", { event: "APPROVE" }).machine();
  const routes = [{ topic: "events", type: "approved", machine: "m", event: "APPROVE" }];
  const unanswered = "unanswered_wait:steps.approval";
  const states = { open: { on: { APPROVE: "closed" } }, closed: { type: "final" } };
  const chart = { chart: { id: "m", initial: "open", states }, logic: {} };

  it.each<[string, Project, readonly string[]]>([
    ["no route to a saga", projectOf(waiting), []],
    ["no route to a chart", projectOf(chart), ["silent unanswered_wait:open"]],
    [
      "a route that no one publishes to",
      projectOf(waiting, {}, { routes }),
      [`silent ${unanswered}`],
    ],
    ["a default route to a saga", defineProject({ name: "shop", machines: [waiting] }), []],
    [
      "a default route to a chart",
      defineProject({ name: "shop", machines: [chart] }),
      ["warning unanswered_wait:open"],
    ],
    ["a declaration", projectOf(chart, { externalEvents: ["APPROVE"] }), []],
    [
      "an observer",
      projectOf(waiting, {}, { routes, observers: [{ name: "crm", topic: "events" }] }),
      [],
    ],
    [
      "a topic for outside producers",
      projectOf(waiting, {}, { routes: routes.map((one) => ({ ...one, topic: "commands" })) }),
      [],
    ],
  ])(
    "reports a wait as unanswered only if nothing can send its event (%s)",
    (_title, project, alarms) => {
      expect(alarmsOf(project)).toEqual(alarms);
    },
  );

  function conversation(states: object): Project {
    const bank = chartOf({ idle: { on: { asked: publish("done", "answered") } } }, { id: "bank" });
    const both = [
      { type: "asked", machine: "bank" },
      { type: "answered", machine: "m" },
    ];
    return projectOf(
      chartOf(states),
      {},
      { machines: [bank], routes: both.map((one) => ({ ...one, topic: "events" })) },
    );
  }
  const awaiting = { on: { answered: "done" } };

  it("assumes that a reply cannot arrive before its request is sent", () => {
    const states = { shipping: call("ship", publish("awaiting", "asked"), "failed"), awaiting };

    expect(alarmsOf(conversation(states))).toEqual([]);
  });

  it("reports a reply as lost if it can arrive while a service call is still running", () => {
    const states = {
      asking: { always: publish("shipping", "asked") },
      shipping: call("ship", "awaiting", "failed"),
      awaiting,
    };

    expect(alarmsOf(conversation(states))).toEqual(["silent lost_event:answered"]);
  });

  it("reports a deadlock between two machines that wait for each other", () => {
    const states = { awaiting: { on: { answered: publish("done", "asked") } } };

    expect(alarmsOf(conversation(states))).toEqual(["silent unanswered_wait:awaiting"]);
  });
});

describe("assertVerified", () => {
  const faulty = defineSaga("m").step("charge", { invoke: never }).step("ship", undoable).machine();

  it("throws with the steps that lead to a silent failure, unless verify.accept lists the finding", () => {
    expect(() => assertVerified(projectOf(faulty))).toThrow(
      /effect_left:charge.*\n.*\n.*'charge' succeeds.*\n.*3\. 'ship' fails with a non-retryable error -> failed/,
    );

    const accepting = projectOf(faulty, {
      accept: { "effect_left:charge": "a deposit", "effect_left:gone": "old" },
    });
    expect(assertVerified(accepting)[0]?.notes).toEqual([
      "'verify.accept' lists 'effect_left:gone', which was not found",
    ]);
    expect(() => assertVerified(accepting, { failOn: "dead_letter" })).toThrow("effect_left:ship");
  });

  it("throws if the search reaches its state limit, and does not report unexplored states as stuck", () => {
    const endless = projectOf(
      chartOf({ counting: { on: { ADD: { actions: "count" }, END: "done" } } }),
      { externalEvents: ["ADD", "END"] },
    );

    expect(() => assertVerified(endless, { statesMax: 50 })).toThrow(
      /BOUNDED[\s\S]*limit of 50 states/,
    );
    expect(assertVerified(endless, { statesMax: 50, allowBounded: true })[0]?.findings).toEqual([]);
  });

  it("reports the search as incomplete (bounded) for code that it cannot analyse, and runs none of the machine's side effects", () => {
    const ran: string[] = [];
    const machine = createMachine({
      id: "m",
      initial: "calling",
      entry: () => ran.push("entry"),
      states: {
        calling: {
          invoke: {
            src: fromPromise(async () => ran.push("call")),
            onDone: {
              target: "done",
              actions: "cancelReminder",
            },
          },
        },
        done: { type: "final" },
      },
    }).provide({
      actions: {
        cancelReminder: enqueueActions(
          ({ event, enqueue }) => event.output && enqueue.cancel("reminder"),
        ),
      },
    });

    expect(() => assertVerified(projectOf(fromXState(machine)))).toThrow(
      "enqueueActions() reads unknown data",
    );
    expect(ran).toEqual([]);
  });

  it.each([
    [
      { undoes: { refund: "chrage" } },
      "verify.undoes of machine 'm' names the unknown call 'chrage'",
    ],
    [{ successStates: ["shiped"] }, "unknown state 'shiped'"],
    [{ restingStates: ["idle"] }, "unknown state 'idle'"],
    [{ startStates: ["idle"] }, "unknown state 'idle'"],
    [{ oneTimeEvents: ["PAYED"] }, "unknown event 'PAYED'"],
    [{ externalEvents: "PAID" }, "must be an array"],
    [{ accept: ["effect_left:charge"] }, "must map each finding's id to a reason"],
    [{ undo: {} }, "verify.undo of machine 'm' is not a setting"],
  ])("rejects the invalid settings %j", (settings, message) => {
    expect(() => assertVerified(projectOf(chartOf(careful), settings as never))).toThrow(message);
  });
});
