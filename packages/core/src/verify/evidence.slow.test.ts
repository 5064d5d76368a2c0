import { describe, expect, it } from "vitest";
import type { LogicArgs } from "../charts/logic.ts";
import type { MachineDefinition } from "../projects/project.ts";
import type { VerifySettings } from "../projects/verify-settings.ts";
import {
  call,
  careful,
  chartOf,
  never,
  projectOf,
  REFUNDS,
} from "../testing/fixtures/sagas/seeded-sagas.ts";
import { verifyProject } from "./verify-project.ts";

type Case = [title: string, MachineDefinition, VerifySettings, verdicts: readonly string[]];

const ONCE: VerifySettings = { once: ["charge"] };
const [LEFT, TWICE] = ["effect_left:charge", "effect_twice:charge"] as const;
const idle = { on: { PAY: "charging" } };

/** Compares the findings that fail, and those that rest on an assumption. */
function expectVerdicts(...[, machine, settings, verdicts]: Case): void {
  const logic = {
    ...machine.logic,
    guards: {
      ...machine.logic.guards,
      hasCode: ({ event }: LogicArgs) => event.error.message === "402",
    },
    services: { ...machine.logic.services, query: never },
  };
  const [result] = verifyProject(projectOf({ ...machine, logic }, settings, { routes: undefined }));

  expect(result?.bounds).toEqual([]);
  expect(
    result?.findings
      .filter(({ severity, assumption }) => severity === "silent" || assumption !== undefined)
      .map(({ severity, id }) => `${severity === "silent" ? "fails" : "assumed"} ${id}`),
  ).toEqual(verdicts);
}

function endless(states: object): MachineDefinition {
  return chartOf(states, { states });
}

function either(guard: string, target: string, otherwise: string): readonly unknown[] {
  return [{ guard, target }, otherwise];
}

describe("verify, on a guard that may tell whether a call took effect", () => {
  const approving = {
    ...careful,
    charging: call("charge", either("isApproved", "shipping", "failed"), "refunding"),
  };
  const querying = (onError: string) =>
    chartOf({
      charging: call("charge", "done", "asking"),
      asking: call("query", either("isApproved", "done", "charging"), onError),
    });

  it.each<Case>([
    ["a result that may be a refusal", chartOf(approving), REFUNDS, [`assumed ${LEFT}`]],
    [
      "a call declared to have no refusals",
      chartOf(approving),
      { ...REFUNDS, refusalStates: { charge: [] } },
      [`fails ${LEFT}`],
    ],
    [
      "a missing refund behind a refusal",
      chartOf({ ...approving, shipping: call("ship", "done", "failed") }),
      REFUNDS,
      [`fails ${LEFT}`],
    ],
    [
      "a guard that ignores the result",
      chartOf({ charging: call("charge", either("isInsured", "done", "failed")) }),
      ONCE,
      [`fails ${LEFT}`],
    ],
    [
      "a failed check after a charge",
      chartOf({
        charging: call("charge", "asking"),
        asking: call("query", either("isApproved", "done", "failed")),
      }),
      ONCE,
      [`fails ${LEFT}`],
    ],
    [
      "an error that may be a refusal",
      chartOf({
        ...careful,
        charging: call("charge", "shipping", either("hasCode", "failed", "refunding")),
      }),
      REFUNDS,
      [`assumed ${LEFT}`],
    ],
    [
      "errors that all skip the refund",
      chartOf({ charging: call("charge", "done", either("hasCode", "failed", "failed")) }),
      REFUNDS,
      [`fails ${LEFT}`],
    ],
    [
      "a retry of some errors",
      chartOf({
        charging: call("charge", "done", either("hasCode", "pause", "alarm")),
        pause: { after: { 1000: "charging" } },
      }),
      ONCE,
      [`fails ${TWICE}`],
    ],
    ["a retry after a status query", querying("alarm"), ONCE, [`assumed ${TWICE}`]],
    ["a retry after a failed status query", querying("charging"), ONCE, [`fails ${TWICE}`]],
  ])("judges %s", expectVerdicts);

  it("says what it assumed", () => {
    expect(
      verifyProject(projectOf(chartOf(approving), REFUNDS))[0]?.findings[0]?.message,
    ).toContain(
      "assuming that 'charge' has taken effect when a guard on the result of 'charge' leads to 'failed'",
    );
  });
});

describe("verify, on a second call that may be new work", () => {
  const till = endless({ idle, charging: call("charge", "idle") });
  const shop = (next: string) =>
    endless({
      loading: call("query", "idle"),
      idle: { on: { PAY: "charging", NEXT: "cancelled" } },
      charging: call("charge", "paid"),
      paid: { on: { NEXT: next } },
      cancelled: {},
    });
  const declared = { ...ONCE, successStates: ["paid"], restingStates: ["idle", "cancelled"] };

  it.each<Case>([
    ["the next order", till, ONCE, [`assumed ${TWICE}`]],
    [
      "a machine declared to take one order",
      till,
      { ...ONCE, startStates: [] },
      [`fails ${TWICE}`],
    ],
    [
      "a click after a timeout",
      endless({ idle, charging: call("charge", "idle", "idle") }),
      ONCE,
      [`fails ${TWICE}`],
    ],
    [
      "a click after a later failure",
      endless({
        idle,
        charging: call("charge", "shipping"),
        shipping: call("ship", "idle", "idle"),
      }),
      ONCE,
      [`fails ${TWICE}`],
    ],
    [
      "a Back button before the end",
      chartOf({
        idle,
        charging: call("charge", "review"),
        review: { on: { BACK: "idle", OK: "done" } },
      }),
      ONCE,
      [`fails ${TWICE}`],
    ],
    ["a return to the first wait", shop("idle"), declared, [`assumed ${LEFT}`, `assumed ${TWICE}`]],
    ["a paid order that is cancelled", shop("cancelled"), declared, [`fails ${LEFT}`]],
    [
      "a refund for each attempt",
      chartOf({ idle, ...careful, refunding: call("refund", "idle") }),
      REFUNDS,
      ["assumed effect_twice:refund"],
    ],
  ])("judges %s", expectVerdicts);
});

describe("verify, on an event for the whole machine that interrupts a call", () => {
  const leading = (target: string) =>
    chartOf(
      { idle, charging: call("charge", "shipping"), shipping: call("ship", "done") },
      { on: { STOP: target } },
    );

  it.each<Case>([
    ["a reset", leading(".idle"), ONCE, [`assumed ${TWICE}`]],
    [
      "a reset from another system",
      leading(".idle"),
      { ...ONCE, oneTimeEvents: ["STOP"] },
      [`fails ${TWICE}`],
    ],
    ["a reset that skips a refund", leading(".idle"), REFUNDS, [`fails ${TWICE}`]],
    ["a cancellation", leading(".failed"), ONCE, [`fails ${LEFT}`]],
  ])("judges %s", expectVerdicts);
});

describe("verify, on a state that may be an intended end", () => {
  const late = chartOf({
    charging: call("charge", "shipping"),
    shipping: call("ship", "done", "stopped"),
    stopped: {},
  });

  it.each<Case>([
    ["one without an effect", late, { once: [] }, ["assumed cannot_finish:stopped"]],
    [
      "one whose charge has its own finding",
      chartOf({ idle, charging: call("charge", "stopped"), stopped: {} }),
      { ...ONCE, restingStates: ["idle"] },
      [`fails ${LEFT}`, "assumed cannot_finish:stopped"],
    ],
    ["one with a charge", late, ONCE, ["fails cannot_finish:stopped"]],
    [
      "a form that refuses its input",
      chartOf({ idle: { on: { PAY: { guard: "isInsured", target: "done" } } } }),
      ONCE,
      ["assumed cannot_finish:idle"],
    ],
  ])("judges %s", expectVerdicts);
});

describe("verify, on a refund that is attempted once", () => {
  const id = "compensation_without_retry:refund";
  const machine = (states: object = {}) => ({
    ...chartOf({ ...careful, refunding: call("refund", "failed", "failed"), ...states }),
    services: {},
  });

  it.each<Case>([
    ["fails once for one cause", machine(), REFUNDS, [`fails ${id}`]],
    [
      "also fails for a second cause",
      machine({ shipping: call("ship", "done", "failed") }),
      REFUNDS,
      [`fails ${LEFT}`, `fails ${id}`],
    ],
    [
      "does not hide the charge behind an accepted finding",
      machine(),
      { ...REFUNDS, accept: { [id]: "no key" } },
      [`fails ${LEFT}`, `fails ${id}`],
    ],
  ])("%s", expectVerdicts);
});
