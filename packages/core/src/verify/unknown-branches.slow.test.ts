import { describe, expect, it } from "vitest";
import {
  assign,
  cancel,
  createMachine,
  enqueueActions,
  fromPromise,
  raise,
  sendTo,
  stopChild,
} from "xstate";
import type { LogicArgs } from "../charts/logic.ts";
import { fromXState } from "../projects/from-xstate.ts";
import type { VerifySettings } from "../projects/verify-settings.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { never, projectOf, undoable } from "../testing/fixtures/sagas/seeded-sagas.ts";
import { verifyProject } from "./verify-project.ts";

type Args = LogicArgs & {
  input: LogicArgs["context"];
  spawn: (src: string, options?: object) => object;
};

interface Parts {
  readonly context?: object;
  /** Actions that run when the charge succeeds. */
  readonly actions?: unknown;
  /** The state after the charge. */
  readonly deciding?: object;
  readonly verify?: VerifySettings;
}

const failsIf = (guard: unknown) => ({ always: [{ guard, target: "failed" }, "done"] });
const byFlag = failsIf(({ context }: Args) => context.flag === true);
const byEvent = { on: { BAD: "failed", GOOD: "done" } };

/** XState's action creators, without the types of a particular machine. */
const [set, send, sendToActor, cancelTimer, stop, enqueue] = [
  assign,
  raise,
  sendTo,
  cancel,
  stopChild,
  enqueueActions,
] as unknown as [Creator, Creator, Creator, Creator, Creator, Creator];
type Creator = (...parts: unknown[]) => unknown;

/** Verify a machine that charges, and then goes to `done` or `failed`. In `failed`, the charge is not refunded. */
function verify({ context = {}, actions = [], deciding = byFlag, verify: settings }: Parts) {
  const child = createMachine({
    context: ({ input }: Args) => ({ flag: input.flag }),
    initial: "deciding",
    states: {
      deciding: { always: { guard: ({ context }: Args) => context.flag === true, target: "over" } },
      over: { type: "final" },
    },
  } as never);
  const machine = createMachine(
    {
      id: "m",
      context,
      initial: "charging",
      states: {
        charging: {
          invoke: { src: "charge", onDone: { target: "deciding", actions }, onError: "refunding" },
        },
        deciding,
        refunding: { invoke: { src: "refund", onDone: "failed" } },
        done: { type: "final" },
        failed: { type: "final" },
      },
    } as never,
    {
      actors: { charge: fromPromise(never), refund: fromPromise(never), child },
      guards: { isTrue: (_args: unknown, value: unknown) => value === true },
    } as never,
  );
  const definition = fromXState(machine, { services: { refund: { attemptsMax: 2 } } });
  const [{ findings = [], bounds = [], notes = [] } = {}] = verifyProject(
    projectOf(definition, settings ?? { undoes: { refund: "charge" }, successStates: ["done"] }),
  );
  const silent = findings.filter(({ severity }) => severity === "silent").map(({ id }) => id);
  return { findings, bounds, notes, silent };
}

const flagsOf = ({ status }: { status: string }) =>
  status === "review" ? { flag: true } : { status };
const isNight = () => new Date().getUTCHours() === 25;

describe("verify, on code that branches on unknown data", () => {
  it.each<[string, Parts]>([
    [
      "an assign that writes a field only for some data",
      {
        actions: set(({ event }: Args) => (event.output.status === "review" ? { flag: true } : {})),
      },
    ],
    [
      "an assign that may return the context",
      {
        context: { flag: false },
        actions: set(({ context, event }: Args) =>
          event.output.status === "review" ? { ...context, flag: true } : context,
        ),
      },
    ],
    [
      "a conditional spread",
      {
        actions: set(({ event }: Args) => ({
          ...(event.output.status === "review" && { flag: true }),
        })),
      },
    ],
    ["a computed key", { actions: set(({ event }: Args) => ({ [event.output.status]: true })) }],
    [
      "a helper that tests a value and copies it",
      { actions: set(({ event }: Args) => flagsOf(event.output)) },
    ],
    [
      "a number computed from a value that is also copied",
      {
        actions: set(
          ({
            event: {
              output: { sum },
            },
          }: Args) => ({ sum, fee: sum * 2 }),
        ),
        deciding: failsIf(({ context }: Args) => context.fee > 100),
      },
    ],
    [
      "a test on a copy of the context",
      {
        actions: [
          set({ status: ({ event }: Args) => event.output.status }),
          set(({ context }: Args) => flagsOf({ ...context } as never)),
        ],
      },
    ],
    [
      "a context function",
      { context: ({ input }: Args) => (input.kind === "b2b" ? { flag: true } : {}) },
    ],
    [
      "the data of a raised event",
      {
        actions: send(
          ({
            event: {
              output: { status },
            },
          }: Args) => ({ type: "SEEN", status, isBad: status === "review" }),
        ),
        deciding: { on: { SEEN: failsIf(({ event }: Args) => event.isBad).always } },
      },
    ],
    [
      "a child's input",
      {
        deciding: {
          invoke: {
            src: "child",
            input: ({
              event: {
                output: { status },
              },
            }: Args) => ({ status, flag: status === "review" }),
            onDone: "failed",
          },
          after: { 50: "done" },
        },
      },
    ],
    [
      "two uses of a guard with unknown parameters",
      {
        actions: set(({ event }: Args) => ({ a: event.output.a, b: event.output.b })),
        deciding: {
          always: [
            { guard: { type: "isTrue", params: ({ context }: Args) => context.a }, target: "done" },
            ...failsIf({ type: "isTrue", params: ({ context }: Args) => context.b }).always,
          ],
        },
      },
    ],
    ["new Date() in a helper", { deciding: failsIf(() => isNight()) }],
    ["Date.now()", { deciding: failsIf(() => Date.now() < 0) }],
    ["Math.random()", { deciding: failsIf(() => Math.random() > 1) }],
    ["a stored random number", { actions: set({ flag: () => Math.random() > 1 }) }],
    ["process.env", { deciding: failsIf(() => process.env.NO_SUCH_SWITCH === "1") }],
  ])("finds a failure that is reachable through %s", (_title, parts) => {
    const globals = [Date, Date.now, Math.random, performance.now];

    expect(verify(parts)).toMatchObject({ bounds: [], silent: ["effect_left:charge"] });
    expect([Date, Date.now, Math.random, performance.now]).toEqual(globals);
  });
});

describe("verify, on a saga step whose condition reads process.env", () => {
  it("explores both the true and the false branch", () => {
    const saga = defineSaga("m")
      .step("insure", { invoke: never, when: () => process.env.NO_SUCH_SWITCH === "1" })
      .step("ship", undoable)
      .machine();

    expect(verifyProject(projectOf(saga))[0]?.findings[0]).toMatchObject({
      id: "effect_left:insure",
      severity: "silent",
    });
  });
});

describe("verify, on code that it cannot analyse", () => {
  const typed = ({ event }: Args) => ({ type: event.output.status === "review" ? "BAD" : "GOOD" });
  const id = ({ event }: Args) => (event.output.status === "review" ? "a" : "b");

  it.each<[string, unknown, string]>([
    ["a raised type", send(typed), "only 'GOOD' was followed"],
    [
      "a sent type",
      sendToActor(({ self }: { self: object }) => self, typed),
      "only 'GOOD' was followed",
    ],
    ["a cancelled timer", cancelTimer(id), "the id of an actor or timer"],
    [
      "an enqueued cancellation",
      enqueue((args: { enqueue: { cancel: Creator } }) => args.enqueue.cancel(id)),
      "the id of an actor or timer",
    ],
    ["a stopped actor", stop(id), "the id of an actor or timer"],
    [
      "a conditional spawn",
      set({
        ref: ({ event, spawn }: Args) => (event.output.status === "review" ? spawn("child") : null),
      }),
      "a spawn()",
    ],
  ])(
    "marks its search as incomplete (bounded) for %s that depends on a service call's result",
    (_title, actions, reason) => {
      expect(verify({ actions, deciding: byEvent }).bounds).toEqual([
        expect.stringContaining(reason),
      ]);
    },
  );
});

describe("verify, on code that does not branch on unknown data", () => {
  const context = { flag: false };

  it.each<[string, Parts]>([
    ["a copied field", { context, actions: set({ id: ({ event }: Args) => event.output.id }) }],
    [
      "computed fields with fixed keys",
      {
        context,
        actions: set(({ context, event }: Args) => ({
          ...context,
          size: event.output.sum > 9 ? "large" : "small",
        })),
      },
    ],
    [
      "statements before the result",
      {
        context,
        actions: set(({ event }: Args) => {
          const id = String(event.output.id);
          return { id };
        }),
      },
    ],
    [
      "a literal beside a computed input",
      { context: ({ input }: Args) => ({ flag: false, sum: Number(input.sum) }) },
    ],
    [
      "an event with a fixed type",
      {
        actions: send(({ event }: Args) => ({ type: "GOOD", sum: event.output.sum * 2 })),
        deciding: { on: { GOOD: "done" } },
      },
    ],
    [
      "a spawn with an unknown input",
      {
        context,
        actions: set({
          ref: ({ event, spawn }: Args) => spawn("child", { id: "c", input: event.output }),
        }),
      },
    ],
    ["a date that does not read the clock", { deciding: failsIf(() => new Date(0).getTime() > 0) }],
  ])("completes without a false finding for %s", (_title, parts) => {
    expect(verify(parts)).toMatchObject({ bounds: [], silent: [] });
  });
});

describe("verify, on a service call listed in the 'once' setting but not in 'undoes'", () => {
  it("reports the call if a failure leaves its effect in place, and notes which other calls were not checked", () => {
    const { silent, notes } = verify({
      deciding: { always: "failed" },
      verify: { once: ["charge"], successStates: ["done"] },
    });

    expect(silent).toEqual(["effect_left:charge"]);
    expect(notes).toEqual([expect.stringContaining("the effects of 'refund' were not checked")]);
  });
});

describe("verify's messages", () => {
  it("name services and delays instead of generated ids", () => {
    const { findings } = verify({ deciding: { after: { 50: "failed" } } });
    const texts = findings.flatMap(({ message, path }) => [
      message,
      ...path.map(({ text }) => text),
    ]);

    expect(texts).toContain("if 'refund' fails, the instance waits in 'refunding' for an operator");
    expect(texts).toContain("the 50 ms timer of 'deciding' fires");
    expect(texts.join()).not.toMatch(/0\.m\.|after\./);
  });
});
