import { describe, expect, it } from "vitest";
import { type AnyActorRef, assign, createMachine, fromCallback, fromPromise } from "xstate";
import type { LogicArgs } from "../charts/logic.ts";
import { fromXState } from "../projects/from-xstate.ts";
import type { VerifySettings } from "../projects/verify-settings.ts";
import { call, never, projectOf } from "../testing/fixtures/sagas/seeded-sagas.ts";
import { isFailing, type MachineVerification } from "./report.ts";
import { verifyProject } from "./verify-project.ts";

type Case = [title: string, states: object, VerifySettings, verdicts: readonly string[]];

const FINAL = { type: "final" };
const ONCE: VerifySettings = { once: ["charge"], successStates: ["done"] };
const REFUNDS: VerifySettings = { undoes: { refund: "charge" }, successStates: ["done"] };
const [LEFT, TWICE, UNRETRIED] = [
  "effect_left:charge",
  "effect_twice:charge",
  "compensation_without_retry:refund",
] as const;
const ends = { done: FINAL, failed: FINAL };
const count = assign({ at: ({ context }: LogicArgs) => context.at + 1 });

function verify(states: object, settings: VerifySettings): MachineVerification {
  const child = createMachine({
    initial: "paying",
    states: {
      paying: { invoke: { id: "pay", src: fromPromise(never), onDone: "over" } },
      over: { type: "final" },
    },
  });
  const services = Object.fromEntries(
    ["charge", "refund", "ship"].map((name) => [name, fromPromise(never)]),
  );
  const context = ({ input }: { input: { items: unknown } }): object => ({
    items: input.items,
    at: 0,
  });
  const machine = createMachine(
    { id: "m", initial: Object.keys(states)[0], context, states } as never,
    {
      actors: { ...services, child, watch: fromCallback(() => undefined) },
    },
  );
  const project = projectOf(fromXState(machine), settings, { routes: undefined });
  return verifyProject(project, { statesMax: 300 })[0] as MachineVerification;
}

function expectVerdicts(...[, states, settings, verdicts]: Case): void {
  const { bounds, findings } = verify(states, settings);

  expect(bounds).toEqual([]);
  expect(
    findings.flatMap((one) => {
      if (isFailing(one)) return `fails ${one.id}`;
      if (one.assumption !== undefined) return `assumed ${one.id}`;
      return one.message.includes("; see ") ? `refers ${one.id}` : [];
    }),
  ).toEqual(verdicts);
}

function charging(input: (args: LogicArgs) => unknown, onDone: unknown, onError?: unknown): object {
  return { invoke: { src: "charge", input, onDone, onError } };
}

describe("verify, on an event that is not listed as external", () => {
  const order = (target: string, held: object = {}, more: object = {}): object => ({
    charging: call("charge", "held"),
    held: { on: { OK: "done", DROP: target }, ...held },
    ...ends,
    ...more,
  });
  const listed = { ...REFUNDS, externalEvents: ["OK"] };
  const entry = ({ self }: { self: AnyActorRef }): void => self.send({ type: "DROP" });
  const late = {
    shipping: call("ship", "waiting"),
    waiting: { on: { SENT: "done" }, after: { 1000: "done" } },
  };

  it.each<Case>([
    ["one without a sender", order("failed"), listed, [`assumed ${LEFT}`]],
    ["a machine without a list", order("failed"), REFUNDS, [`fails ${LEFT}`]],
    [
      "a running callback",
      order("failed", { invoke: { src: "watch" } }),
      listed,
      [`fails ${LEFT}`],
    ],
    ["a running child", order("failed", { invoke: { src: "child" } }), listed, [`fails ${LEFT}`]],
    ["an action that sends it", order("failed", { entry }), listed, [`fails ${LEFT}`]],
    [
      "a list that omits every exit",
      order("failed"),
      { ...listed, externalEvents: [] },
      [`fails ${LEFT}`],
    ],
    [
      "a dead end behind it",
      order("stuck", {}, { stuck: {} }),
      listed,
      ["assumed cannot_finish:stuck"],
    ],
    [
      "a dead end that a timer reaches too",
      order("stuck", { after: { 1000: "stuck" } }, { stuck: {} }),
      listed,
      ["fails cannot_finish:stuck"],
    ],
    [
      "a lost event behind it",
      order("shipping", {}, late),
      { ...listed, oneTimeEvents: ["SENT"] },
      ["assumed lost_event:SENT"],
    ],
    [
      "a lost event that a timer reaches too",
      order("shipping", { after: { 1000: "shipping" } }, late),
      { ...listed, oneTimeEvents: ["SENT"] },
      ["fails lost_event:SENT"],
    ],
    [
      "a refund behind it",
      order("undo", {}, { undo: call("refund", "failed", "failed") }),
      listed,
      [`assumed ${LEFT}`, `assumed ${UNRETRIED}`],
    ],
  ])("judges %s", expectVerdicts);
});

describe("verify, on a call for the next item or request", () => {
  const item = ({ context }: LogicArgs): unknown => context.items[context.at];
  const all = ({ context }: LogicArgs): unknown => context.items;
  const loop = (input: typeof item, onError?: unknown): object => ({
    charging: charging(input, "next", onError),
    next: {
      entry: count,
      always: [{ guard: ({ context }: LogicArgs) => context.at < 3, target: "charging" }, "done"],
    },
    ...ends,
  });
  const laterRetry = [
    { guard: ({ context }: LogicArgs) => context.at > 0, target: "charging", reenter: true },
    "failed",
  ];
  const PAY = {
    target: "charging",
    actions: assign({ items: ({ event }: LogicArgs) => event.items }),
  };
  const till = (onError: object, onDone: object = { PAY }): object => ({
    idle: { on: { PAY } },
    charging: charging(all, "done", "error"),
    error: { on: onError },
    done: { on: onDone },
    loading: call("ship", "done", "error"),
  });
  const reused = { ...ONCE, restingStates: ["error"], startStates: ["done"] };

  it.each<Case>([
    ["a loop over items", loop(item), ONCE, [`assumed ${TWICE}`]],
    [
      "a loop declared to be one piece of work",
      loop(item),
      { ...ONCE, startStates: [] },
      [`fails ${TWICE}`],
    ],
    ["a loop with one input", loop(all), ONCE, [`fails ${TWICE}`]],
    ["a loop after a timeout", loop(item, "next"), ONCE, [`fails ${TWICE}`]],
    ["a retry of later items", loop(item, laterRetry), ONCE, [`fails ${TWICE}`]],
    [
      "an edited order",
      { charging: charging(all, "review"), review: { on: { PAY, OK: "done" } }, ...ends },
      ONCE,
      [`fails ${TWICE}`],
    ],
    ["a new request", till({ PAY }), reused, [`assumed ${TWICE}`]],
    ["a Retry button beside it", till({ PAY, RETRY: "charging" }), reused, [`fails ${TWICE}`]],
    ["a Retry button with data", till({ RETRY: PAY }), reused, [`fails ${TWICE}`]],
    ["a form for one order", till({ PAY }, {}), reused, [`fails ${TWICE}`]],
    [
      "a request after a refresh",
      till({ LOAD: "loading" }, { PAY: "charging" }),
      reused,
      [`assumed ${TWICE}`],
    ],
    [
      "a dismissed error",
      till({ DISMISS: "done" }, { PAY: "charging" }),
      reused,
      [`fails ${TWICE}`],
    ],
  ])("judges %s", expectVerdicts);
});

describe("verify, on a compensation whose one attempt may be intended", () => {
  const order = (more: object): object => ({
    charging: call("charge", "shipping"),
    shipping: call("ship", "done", "undo"),
    undo: call("refund", "failed", "unpaid"),
    unpaid: FINAL,
    ...ends,
    ...more,
  });
  const fails = [`fails ${UNRETRIED}`, `refers ${LEFT}`];
  const swallowing = call("refund", "failed", "failed");
  const undo = call("refund", "done", "done");

  it.each<Case>([
    ["a failure state of its own", order({}), REFUNDS, fails],
    [
      "the same, if only the single attempt is accepted",
      order({}),
      { ...REFUNDS, accept: { [UNRETRIED]: "monitored" } },
      [`fails ${LEFT}`],
    ],
    ["a shared failure state", order({ undo: swallowing }), REFUNDS, fails],
    [
      "a failure that is only logged",
      order({ unpaid: call("ship", "failed", "failed") }),
      REFUNDS,
      fails,
    ],
    [
      "a failure that is shown briefly",
      order({ unpaid: { after: { 1000: "failed" } } }),
      REFUNDS,
      fails,
    ],
    [
      "a second place that swallows it",
      order({
        shipping: call("ship", "held", "undo"),
        held: { on: { OK: "done", STOP: "swallowing" } },
        swallowing,
      }),
      REFUNDS,
      fails,
    ],
    [
      "a clean-up",
      order({ shipping: call("ship", "undo", "undo"), undo }),
      REFUNDS,
      [`assumed ${UNRETRIED}`],
    ],
    [
      "a refund after a faultless cancellation",
      order({ shipping: { on: { OK: "done", STOP: "undo" } }, undo }),
      REFUNDS,
      [`fails ${UNRETRIED}`],
    ],
  ])("judges %s", expectVerdicts);
});

describe("verify, on dead ends with one cause", () => {
  const stuck = (src: string, next: string): object => call(src, next, { actions: count });
  const chain = (src: string): object => ({
    a: stuck("ship", "b"),
    b: stuck(src, "done"),
    ...ends,
  });
  const regions = {
    x: { initial: "a", states: { a: stuck("ship", "done"), ...ends } },
    y: { initial: "b", states: { b: call("charge", "done", "failed"), ...ends } },
  };

  it.each<Case>([
    ["one service", chain("ship"), {}, ["fails cannot_finish:a", "refers cannot_finish:b"]],
    ["two services", chain("charge"), {}, ["fails cannot_finish:a", "fails cannot_finish:b"]],
    [
      "an accepted first finding",
      chain("ship"),
      { accept: { "cannot_finish:a": "rare" } },
      ["fails cannot_finish:b"],
    ],
    [
      "another region",
      { p: { type: "parallel", states: regions, onDone: "done" }, ...ends },
      {},
      ["fails cannot_finish:p.x.a+p.y.done", "refers cannot_finish:p.x.a+p.y.failed"],
    ],
  ])("judges %s", expectVerdicts);
});

describe("the report of verify", () => {
  it("tracks a child's call by its invoke id", () => {
    const { findings, notes } = verify(
      { a: { invoke: { src: "child", onDone: "failed" } }, ...ends },
      { ...ONCE, once: ["child/pay"] },
    );

    expect(findings[0]).toMatchObject({ id: "effect_left:child/pay", severity: "silent" });
    expect(notes).toEqual([]);
  });

  it("distinguishes services that share an invoke id", () => {
    const request = (src: string, onDone: string): object => ({
      invoke: { id: "request", src, onDone },
    });
    const { findings, notes } = verify(
      { a: request("charge", "b"), b: request("ship", "failed"), ...ends },
      ONCE,
    );

    expect(findings[0]?.path[1]).toMatchObject({
      name: "request",
      text: "'request' (charge) succeeds",
    });
    expect(notes).toEqual([expect.stringContaining("the effects of 'ship' were not checked")]);
  });

  it("prefers a guess to a long detour, and does not suggest declared refusals", () => {
    const guard = ({ context }: LogicArgs): boolean => context.items.isEmpty;
    const states = {
      a: call("charge", [{ guard, target: "b" }, "b"]),
      b: {
        on: { STOP: { guard: ({ event }: LogicArgs) => event.isSure, target: "failed" }, GO: "c" },
      },
      c: call("ship", "d"),
      d: call("ship", "e"),
      e: call("ship", "failed"),
      ...ends,
    };
    const [finding] = verify(states, { ...ONCE, refusalStates: { charge: ["done"] } }).findings;

    expect(finding?.path.at(-1)?.name).toBe("STOP");
    expect(finding?.fix).not.toContain("refusalStates");
  });

  it("names the field that bounds a search", () => {
    expect(verify({ a: { on: { ADD: { actions: count } } } }, {}).notes).toContainEqual(
      expect.stringContaining("'context.at' kept growing"),
    );
  });
});
