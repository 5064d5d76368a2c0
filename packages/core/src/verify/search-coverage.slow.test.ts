import { describe, expect, it } from "vitest";
import { assign, createMachine, fromPromise, sendTo } from "xstate";
import type { LogicArgs } from "../charts/logic.ts";
import { fromXState } from "../projects/from-xstate.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { call, never, projectOf, undoable } from "../testing/fixtures/sagas/seeded-sagas.ts";
import type { MachineVerification } from "./report.ts";
import { verifyProject } from "./verify-project.ts";

/** Verify a machine that leaves a charge behind if it gets past `idle`. */
function verify(idle: object, actions: object = {}): MachineVerification {
  const child = createMachine({
    initial: "waiting",
    states: {
      waiting: { on: { PAY: { guard: ({ event }) => event.amount === 7, target: "over" } } },
      over: { type: "final" },
    },
  });
  const states = { idle, charging: call("charge", "failed"), failed: { type: "final" } };
  const machine = createMachine(
    { id: "m", initial: "idle", states } as never,
    { actors: { child, charge: fromPromise(never) }, actions } as never,
  );
  const settings = { once: ["charge"], successStates: [], externalEvents: ["PAY"] };
  return verifyProject(projectOf(fromXState(machine), settings))[0] as MachineVerification;
}

describe("verify, on an event that is forwarded through params", () => {
  const whole = (_: unknown, event: unknown) => event;
  const relay = (params: (args: LogicArgs) => unknown, pick: unknown) =>
    verify(
      call("child", "charging", undefined, { on: { PAY: { actions: { type: "relay", params } } } }),
      { relay: sendTo("child", pick as never) },
    );

  it.each<[string, (args: LogicArgs) => unknown, unknown]>([
    ["the params", ({ event }) => event, whole],
    ["a field", ({ event }) => ({ event }), (_: unknown, { event }: LogicArgs) => event],
  ])("follows it as %s, and keeps its data unknown", (_title, params, pick) => {
    const { bounds, findings } = relay(params, pick);

    expect(bounds).toEqual([]);
    expect(findings[0]).toMatchObject({ id: "effect_left:charge", severity: "silent" });
  });

  it("is bounded if unknown data chooses the event", () => {
    const { bounds } = relay(({ event }) => (event.isOwn ? event : { type: "OTHER" }), whole);

    expect(bounds).toEqual([expect.stringContaining("depends on unknown data")]);
  });
});

describe("verify, on declared calls that it does not reach", () => {
  const keep = assign({ controller: () => new AbortController() });
  const unnamed = assign({ ref: ({ spawn }) => spawn(fromPromise(never)) });

  it.each<[step: string, reason: string, idle: object]>([
    [
      "the step for 'PAY'",
      "AbortController",
      { on: { PAY: { target: "charging", actions: keep } } },
    ],
    ["its start", "has no name", { entry: unnamed, on: { PAY: "charging" } }],
  ])("says that the engine cannot store the machine after %s", (step, reason, idle) => {
    const { bounds, notes } = verify(idle);

    expect(bounds).toEqual([
      expect.stringContaining(`cannot store this machine, so ${step} would also fail`),
    ]);
    expect(bounds[0]).toContain(reason);
    expect(notes).toContain("no searched path calls 'charge', so it was not checked");
  });

  it("names a saga's steps beyond the limit, including one that had only started", () => {
    const saga = defineSaga("m").step("charge", undoable).step("ship", { invoke: never });

    const [result] = verifyProject(projectOf(saga.machine()), { statesMax: 2 });

    expect(result?.notes).toEqual([
      expect.stringContaining("'charge', 'ship', so they were not checked"),
    ]);
  });
});
