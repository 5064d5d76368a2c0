import { describe, expect, it } from "vitest";
import { assign, createMachine, fromPromise } from "xstate";
import type { LogicArgs } from "../charts/logic.ts";
import { fromXState } from "../projects/from-xstate.ts";
import type { MachineDefinition } from "../projects/project.ts";
import type { VerifySettings } from "../projects/verify-settings.ts";
import {
  call,
  chartOf,
  never,
  projectOf,
  REFUNDS,
} from "../testing/fixtures/sagas/seeded-sagas.ts";
import type { Finding } from "./report.ts";
import { verifyProject } from "./verify-project.ts";

const ONCE: VerifySettings = { once: ["charge"] };
const FINAL = { type: "final" };

function find(
  machine: MachineDefinition,
  settings: VerifySettings,
  kind: Finding["kind"] = "effect_left",
): Finding | undefined {
  const [result] = verifyProject(projectOf(machine, settings, { routes: undefined }));
  return result?.findings.find((finding) => finding.kind === kind);
}

function stepsOf(finding: Finding | undefined): readonly string[] | undefined {
  return finding?.path.map(({ text }) => text);
}

describe("the path of a finding", () => {
  it("is longer if that avoids a guessed guard", () => {
    const machine = chartOf({
      charging: call("charge", "paid"),
      paid: { on: { STOP: { guard: "isInsured", target: "failed" }, SHIP: "shipping" } },
      shipping: call("ship", "done", "failed"),
    });

    expect(stepsOf(find(machine, REFUNDS))).toEqual([
      "the instance starts",
      "'charge' succeeds",
      "event 'SHIP' arrives",
      "'ship' fails",
    ]);
  });

  it("skips a loop on a guard, or counts its rounds", () => {
    const always = [
      {
        guard: ({ context }: LogicArgs) => context.item.next,
        actions: assign({ item: ({ context }: LogicArgs) => context.item.next }),
      },
      { target: "charging" },
    ];
    const states = { looping: { always }, charging: call("charge", "failed"), failed: FINAL };
    const context = ({ input }: { input: unknown }) => ({ item: input });
    const machine = fromXState(
      createMachine({ id: "m", initial: "looping", context, states } as never, {
        actors: { charge: fromPromise(never) },
      }),
    );
    const settings = { ...ONCE, successStates: [] };
    const start = "the instance starts; guard 'looping: guard 1 of always' is";

    expect(stepsOf(find(machine, settings))?.[0]).toBe(`${start} false`);
    expect(stepsOf(find(machine, settings, "cannot_finish"))?.[0]).toBe(`${start} true (12 times)`);
  });
});

describe("a guard on the result of a child machine", () => {
  const once = { once: ["pay/charge"], successStates: ["done"] };

  function parent(onError?: string): MachineDefinition {
    const output = ({ event }: LogicArgs) => event.output;
    const ofChild = {
      charging: call("charge", "paid", onError),
      paid: { ...FINAL, output },
      unpaid: { ...FINAL, output: ({ event }: LogicArgs) => ({ error: event.error.message }) },
    };
    const pay = createMachine({ initial: "charging", output, states: ofChild } as never, {
      actors: { charge: fromPromise(never) },
    });
    const guard = ({ event }: LogicArgs) => Boolean(event.output.error);
    const states = {
      paying: call("pay", [{ guard, target: "failed" }, "done"]),
      done: FINAL,
      failed: FINAL,
    };
    return fromXState(
      createMachine({ id: "m", initial: "paying", states } as never, {
        actors: { pay, refund: fromPromise(never) },
      }),
    );
  }

  it("may detect a refusal", () => {
    expect(find(parent(), once)).toMatchObject({
      severity: "warning",
      assumption: expect.stringContaining("a guard on the result of 'pay/charge'"),
    });
  });

  it("fails if the call is declared to have no refusals", () => {
    expect(find(parent(), { ...once, refusalStates: { "pay/charge": [] } })?.severity).toBe(
      "silent",
    );
  });

  it.each<[string, VerifySettings]>([
    ["warning", once],
    ["silent", { undoes: { refund: "pay/charge" }, successStates: ["done"] }],
  ])("does not hide a timeout whose severity is %s", (severity, settings) => {
    const finding = find(parent("unpaid"), settings);

    expect(finding?.severity).toBe(severity);
    expect(finding?.path.at(-1)).toMatchObject({ result: "timeout" });
  });
});

describe("a call without a compensation", () => {
  const machine = chartOf({ charging: call("charge", "done", "failed") });

  it("gets a warning that gives its reason", () => {
    expect(find(machine, ONCE)?.message).toContain(
      "a warning because the call's outcome is unknown",
    );
  });

  it("gets advice that works if it cannot be undone", () => {
    expect(find(machine, ONCE)?.fix).toContain("end in a state tagged 'dead-letter'");
    expect(find(chartOf({ charging: call("charge", "done", "alarm") }), ONCE)?.severity).toBe(
      "dead_letter",
    );
  });

  it("is noted as unchecked, unless the machine declares that it has no effects", () => {
    expect(verifyProject(projectOf(machine))[0]?.notes.join()).toContain("were not checked");
    expect(verifyProject(projectOf(machine, { once: [] }))[0]?.notes).toEqual([]);
  });
});
