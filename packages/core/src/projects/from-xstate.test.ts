import { describe, expect, it, vi } from "vitest";
import {
  type AnyActorRef,
  type AnyStateMachine,
  and,
  assign,
  createMachine,
  emit,
  enqueueActions,
  fromCallback,
  fromObservable,
  fromPromise,
  fromTransition,
  log,
  not,
  raise,
  sendTo,
  setup,
  spawnChild,
} from "xstate";
import { asyncapiDocument } from "../asyncapi/asyncapi-document.ts";
import { chartGraph } from "../charts/graph.ts";
import { parseChart } from "../charts/parse-chart.ts";
import { createEnvelope } from "../envelope/create-envelope.ts";
import { durableCall } from "../instances/actors/remote-actors.ts";
import { NonRetryableError } from "../kernel/retry-errors.ts";
import { operate } from "../testing/fixtures/operations/operate-instance.ts";
import { createMemoryEngine } from "../testing/kit/memory-engine.ts";
import { assertReplayConsistent } from "../testing/kit/replay-instance.ts";
import { defineProject } from "./define-project.ts";
import { fromXState, type XStateOptions } from "./from-xstate.ts";

const SUBJECT = "s-1";

async function started(machine: AnyStateMachine, options?: XStateOptions, input?: unknown) {
  const definition = fromXState(machine, options);
  const engine = createMemoryEngine(defineProject({ name: "p", machines: [definition] }));
  await engine.client.start(definition, SUBJECT, input);
  await engine.runUntilQuiet();
  return {
    engine,
    get: () => engine.client.get(definition, SUBJECT),
    result: () => engine.client.result(definition, SUBJECT),
    async send(event: { type: string; [field: string]: unknown }) {
      await engine.client.send(definition, SUBJECT, event);
      await engine.runUntilQuiet();
    },
    async errors() {
      await engine.advance(60_000);
      return (await engine.openLetters()).map(({ errors }) => errors.at(-1)?.message);
    },
  };
}

const one = (state: object, more: object = {}) =>
  createMachine({
    id: "m",
    initial: "a",
    states: { a: state, b: { type: "final" } },
    ...more,
  } as never);

describe("the chart that fromXState derives from a machine", () => {
  const machine = setup({
    guards: { isOpen: () => true },
    actors: { charge: fromPromise(async () => 1) },
    delays: { patience: 500 },
  }).createMachine({
    id: "Front desk",
    initial: "idle",
    states: {
      idle: {
        on: {
          BOOK: {
            guard: and(["isOpen", not(() => false)]),
            target: "paying",
            actions: [assign({}), emit({ type: "booked" })],
          },
        },
      },
      paying: { invoke: { src: "charge", onDone: "done" }, after: { patience: "idle" } },
      done: { type: "final" },
    },
  });

  it("names every guard, action, service and delay, inline ones too", () => {
    const { id, transitions, states } = chartGraph(parseChart(fromXState(machine).chart));
    expect(id).toBe("Front-desk");
    expect(transitions.map(({ event, to, guard, actions }) => [event, to, guard, actions])).toEqual(
      [
        ["BOOK", ["paying"], "and(isOpen, not(inline))", ["assign", "emit(booked)"]],
        ["after.patience", ["idle"], undefined, []],
        ["done.invoke.0.Front desk.paying", ["done"], undefined, []],
      ],
    );
    expect(states.flatMap(({ invokes }) => invokes.map(({ src }) => src))).toEqual(["charge"]);
  });

  it("lists the machine's consumed and emitted events in AsyncAPI", () => {
    const text = JSON.stringify(
      asyncapiDocument(parseChart(fromXState(machine, { emits: ["computed"] }).chart)),
    );
    for (const type of ["xsm.Front-desk.BOOK", "booked", "computed"])
      expect(text).toContain(`"${type}"`);
  });

  it("is built without modifying the original machine", () => {
    const before = JSON.stringify(machine.definition);
    fromXState(machine);
    expect(JSON.stringify(machine.definition)).toBe(before);
  });
});

describe("fromXState with constructs that cannot be persisted", () => {
  const observable = fromObservable(() => ({ subscribe: () => ({ unsubscribe() {} }) }));

  it.each([
    [one({ entry: "typo" }), "states.a.entry[0]: action 'typo' has no implementation"],
    [one({ on: { GO: { guard: not("typo") } } }), "states.a.on.GO[0].guard: guard 'typo' has no"],
    [one({ after: { soon: "b" } }), "states.a.after.soon: delay 'soon' has no implementation"],
    [one({ invoke: { src: "typo" } }), "states.a.invoke[0].src: actor 'typo' has no"],
    [one({ on: { GO: { guard: async () => false } } }), "a guard must be synchronous"],
    [one({ entry: assign(async () => ({})) }), "assign() must be synchronous"],
    [one({ invoke: { src: observable } }), "subscribe inside fromCallback()"],
    [
      one({}, { context: { seen: [new Set()] } }),
      "context.seen[0] of 'm' is a Set, which cannot be stored; use an array",
    ],
    [
      one({ invoke: { src: one({ meta: { defer: ["GO"] } }) } }),
      "states.a.meta.defer: works only in the root machine",
    ],
    [{ id: "m" }, "needs the result of createMachine()"],
  ])(
    "rejects an invalid machine at load time, and says where the problem is (case %#)",
    (machine, message) => {
      expect(() => fromXState(machine as never)).toThrow(message);
    },
  );

  it("only warns about an XState 5.0 machine that has no delayed actions", () => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => undefined);
    const old = one({ entry: raise({ type: "GO" }) });
    Reflect.deleteProperty(old, "getPersistedSnapshot");
    fromXState(old);
    expect(warn.mock.calls).toEqual([[expect.stringContaining("supported version is 5.1.0")]]);
    warn.mockRestore();
  });

  it("rejects an XState 5.0 machine with a delayed action, even as a child machine", () => {
    const old = one({ entry: raise({ type: "GO" }, { delay: 5 }) });
    Reflect.deleteProperty(old, "getPersistedSnapshot"); // imitates XState 5.0, which does not bind this method to the machine
    for (const machine of [old, one({ invoke: { src: old } })]) {
      expect(() => fromXState(machine)).toThrow("the oldest supported version is 5.1.0");
    }
  });

  it("rejects fromTransition logic that has a custom start() method", () => {
    const src = { ...fromTransition((n: number) => n + 1, 0), start: () => undefined };
    expect(() => fromXState(one({ invoke: { src } }))).toThrow("custom actor logic with start()");
  });

  it("warns when a child machine is wrapped with custom methods that would never be called", () => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => undefined);
    const kid = one({});
    fromXState(one({ invoke: { src: { ...kid, start: () => undefined } } }));
    expect(warn.mock.calls).toEqual([[expect.stringContaining("are not called")]]);
  });

  it("rejects a bigint in an instance's input, because it would arrive as a string", async () => {
    await expect(started(one({}), {}, { cents: 5n })).rejects.toThrow(
      "input.cents is of type bigint, which is not JSON; send it as a string",
    );
  });

  it("rejects a `classes` option that contains non-classes", () => {
    expect(() => fromXState(one({}), { classes: [new Error()] } as never)).toThrow(
      "classes must be an array of classes",
    );
  });

  it("rejects a misspelt option", () => {
    expect(() => fromXState(one({}), { previus: [] } as never)).toThrow("previus is not an option");
  });

  it.each([
    [
      assign({ rooms: () => ({ by: new Map() }) }),
      "context.rooms.by of machine 'm' is a Map, which cannot be stored; use a plain object",
    ],
    [assign({ url: () => new URL("a:b") }), "context.url of machine 'm' is an instance of URL"],
    [assign({ run: () => () => 1 }), "context.run of machine 'm' is a function"],
    [
      assign({ ref: ({ spawn }) => spawn(fromPromise(async () => 1)) }),
      "add it to setup({ actors })",
    ],
    [enqueueActions(({ enqueue }) => enqueue(() => undefined)), "enqueue it by name"],
  ])(
    "fails the step and leaves the instance unchanged when the construct is only found at run time (case %#)",
    async (actions, message) => {
      const run = await started(one({ on: { GO: { target: "b", actions } } }));
      await run.send({ type: "GO" });
      expect(await run.errors()).toEqual([expect.stringContaining(message)]);
      expect(await run.get()).toMatchObject({ status: "active", value: "a" });
    },
  );

  it("dead-letters a child machine's unstorable context instead of passing the error to the parent's onError", async () => {
    const child = one({ entry: assign({ seen: () => new Set() }) });
    const run = await started(one({ invoke: { id: "kid", src: child, onError: "b" } }));
    expect(await run.errors()).toEqual([expect.stringContaining("context.seen of actor")]);
  });

  it("dead-letters a promise result that cannot be stored, without retrying the call or taking onError", async () => {
    const work = vi.fn(async () => new Map());
    const run = await started(one({ invoke: { src: fromPromise(work), onError: "b" } }));
    expect(await run.errors()).toEqual([expect.stringContaining("is a Map")]);
    expect([work.mock.calls.length, (await run.get())?.value]).toEqual([1, "a"]);
  });

  it("dead-letters a step whose action mutates the context in place", async () => {
    const entry = ({ context }: { context: { n: number } }) => context.n++;
    const run = await started(one({ entry }, { context: { n: 0 } }));
    expect(await run.errors()).toEqual([expect.stringContaining("read only")]);
  });
});

describe("values in an XState machine", () => {
  it("survive storage unchanged, including dates, bigints, Infinity, undefined and buffers", async () => {
    const values = {
      at: new Date(5),
      big: 2n ** 70n,
      max: Infinity,
      none: undefined,
      list: [undefined],
      bytes: Buffer.from("x"),
    };
    const lookalike = { xstate$$type: 1, id: "kid", sagascope$value: 1 };
    const src = fromPromise(async ({ input }) => ({ ...(input as object), ...lookalike }));
    const onDone = { target: "b", actions: assign(({ event }) => event.output) };
    const machine = one(
      { invoke: { id: "kid", src, input: () => values, onDone } },
      { output: ({ context }: never) => context },
    );
    expect(await (await started(machine)).result()).toStrictEqual({ ...values, ...lookalike });
  });

  it("include the getter properties of a promise's result, such as the status of a Response", async () => {
    const src = fromPromise(async () => new Response("", { status: 201 }));
    const actions = assign(({ event }) => ({ ok: event.output.ok, code: event.output.status }));
    const run = await started(one({ invoke: { src, onDone: { actions } } }));
    expect((await run.get())?.context).toEqual({ ok: true, code: 201 });
  });

  it.each([new ArrayBuffer(2), new Float32Array(2)])(
    "are rejected rather than altered when a result is binary data other than a Uint8Array: %o",
    async (result) => {
      const run = await started(one({ invoke: { src: fromPromise(async () => result) } }));
      expect(await run.errors()).toEqual([expect.stringContaining("use a Buffer or an array")]);
    },
  );

  it("distinguish null and undefined results", async () => {
    for (const value of [null, undefined]) {
      const onDone = { target: "b", actions: assign({ got: ({ event }) => event.output }) };
      const run = await started(one({ invoke: { src: fromPromise(async () => value), onDone } }));
      expect((await run.get())?.context).toStrictEqual({ got: value });
    }
  });

  it("include a thrown error, which reaches onError with its class and keeps its fields in the context", async () => {
    class Declined extends Error {
      code = 51;
    }
    const onError = {
      guard: ({ event }: { event: { error: unknown } }) => event.error instanceof Declined,
      target: "b",
      actions: assign({ error: ({ event }) => event.error }),
    };
    const run = await started(
      one({ invoke: { src: fromPromise(() => Promise.reject(new Declined("no"))), onError } }),
    );
    const { error } = (await run.get())?.context ?? {};
    expect([error instanceof Error, error.message, error.code]).toEqual([true, "no", 51]);
  });

  it("include an event's own `data.type` under `payload`, without overwriting the event's type", async () => {
    const run = await started(
      one({ on: { "error.card": { actions: assign({ event: ({ event }) => event }) } } }),
    );
    const data = { type: "visa", last: 4 };
    await run.engine.publish(
      "p.commands",
      createEnvelope({ type: "xsm.m.error.card", subject: SUBJECT, data }),
    );
    await run.engine.runUntilQuiet();
    expect((await run.get())?.context).toEqual({
      event: { type: "error.card", last: 4, payload: data },
    });
  });
});

describe("promise actors", () => {
  it("keep one idempotency key across retries and a later replay of their dead letter", async () => {
    const calls: unknown[] = [];
    let isUp = false;
    const bake = fromPromise(async ({ self }) => {
      calls.push(durableCall(self));
      if (!isUp) throw new Error("oven is cold");
    });
    const oven = setup({ actors: { bake } }).createMachine(
      one({ invoke: { id: "tray", src: "bake", onDone: "b" } }).config as never,
    );
    const machine = one({ invoke: { id: "kid", src: "oven", onDone: "b" } }).provide({
      actors: { oven },
    });
    const run = await started(machine, { services: { "oven/bake": { attemptsMax: 2 } } });
    expect(await run.errors()).toEqual(["oven is cold"]);
    await expect(run.result()).rejects.toMatchObject({
      reason: "stuck",
      message: expect.stringContaining("oven is cold"),
    });

    isUp = true;
    const [letter] = await run.engine.openLetters();
    run.engine.request({
      kind: "replay",
      letterId: letter?.id ?? "",
      dryRun: false,
      reason: "warm",
    });
    await run.result();

    const call = { machineId: "m", subject: SUBJECT, idempotencyKey: "m/s-1/kid/tray/1" };
    expect(calls).toEqual([1, 2, 1].map((attempt) => ({ ...call, attempt })));
  });

  it("are not retried after a non-retryable error", async () => {
    const work = vi.fn(() => Promise.reject(new NonRetryableError("void")));
    const run = await started(one({ invoke: { src: fromPromise(work) } }));
    expect([await run.errors(), work.mock.calls.length]).toEqual([["void"], 1]);
  });

  it("can be spawned in parallel and awaited through actor references stored in the context", async () => {
    const machine = setup({
      actors: { square: fromPromise(async ({ input }: { input: number }) => input ** 2) },
    }).createMachine({
      context: ({ spawn }) => ({
        refs: [1, 2, 3].map((input) => spawn("square", { input })) as AnyActorRef[],
      }),
      initial: "joining",
      states: {
        joining: {
          always: {
            guard: ({ context }) =>
              context.refs.every((ref: AnyActorRef) => ref.getSnapshot().status === "done"),
            target: "done",
          },
        },
        done: { type: "final" },
      },
      output: ({ context }) => context.refs.map((ref: AnyActorRef) => ref.getSnapshot().output),
    });
    const run = await started(machine);
    expect(await run.result()).toEqual([1, 4, 9]);
    await assertReplayConsistent(run.engine, "machine", SUBJECT);
  });
});

describe("machine, callback and reducer actors", () => {
  it("can be spawned and sent events by XState 5.18 actions, whose internal type names differ", async () => {
    const kid = createMachine({
      id: "kid",
      initial: "a",
      states: { a: { on: { GO: "b" } }, b: { type: "final" } },
    });
    const entry = Object.assign(spawnChild(kid, { id: "kid" }), { type: "snapshot.spawnChild" });
    const actions = Object.assign(sendTo("kid", { type: "GO" }), { type: "xsnapshot.sendTo" });
    const run = await started(
      one({ entry, on: { GO: { actions }, "xstate.done.actor.kid": "b" } }),
    );
    await run.send({ type: "GO" });
    expect([await run.errors(), (await run.get())?.status]).toEqual([[], "done"]);
  });

  it("are stopped and restarted when their state is re-entered through a history state", async () => {
    const cleanup = vi.fn();
    const inner = { invoke: { src: fromCallback(() => () => cleanup()) }, on: { GO: "back" } };
    const run = await started(
      one({
        initial: "inner",
        states: { inner, back: { history: "shallow" } },
        on: { AGAIN: { target: "a", reenter: true } },
      }),
    );
    for (const type of ["AGAIN", "GO", "GO"]) await run.send({ type });
    const pending = (await run.engine.inspect.effects()).filter(
      ({ status }) => status === "pending",
    );
    expect([await run.errors(), pending.length, cleanup.mock.calls.length]).toEqual([[], 1, 3]);
  });

  it("find each other by systemId, and by a reference passed as input", async () => {
    const counter = fromTransition((n: number) => n + 1, 0);
    const child = createMachine({
      context: ({ input }) => input as { parent: AnyActorRef },
      on: {
        PING: {
          actions: [
            sendTo(({ system }) => system.get("count"), { type: "INC" }),
            sendTo(({ context }) => context.parent, { type: "PONG" }),
          ],
        },
      },
    });
    const run = await started(
      one(
        {
          invoke: [
            { id: "kid", src: child, input: ({ self }: never) => ({ parent: self }) },
            {
              src: counter,
              systemId: "count",
              onSnapshot: { actions: assign({ count: ({ event }) => event.snapshot.context }) },
            },
          ],
          on: {
            GO: { actions: sendTo("kid", { type: "PING" }) },
            PONG: { actions: assign({ pongs: ({ context }) => context.pongs + 1 }) },
          },
        },
        { context: { pongs: 0 } },
      ),
    );
    await run.send({ type: "GO" });
    await run.send({ type: "GO" });
    expect((await run.get())?.context).toEqual({ pongs: 2, count: 2 });
  });

  it("include callback actors, which exchange events with the parent and are cleaned up when their state is exited", async () => {
    const cleanup = vi.fn();
    let sendLate = () => {};
    const echo = fromCallback<{ type: "X"; n: number }>(({ receive, sendBack }) => {
      receive(({ n }) => sendBack({ type: "ECHO", n }));
      sendLate = () => sendBack({ type: "ECHO", n: -1 });
      return cleanup;
    });
    const run = await started(
      createMachine({
        id: "m",
        initial: "a",
        on: { ECHO: { actions: assign({ n: ({ event }) => event.n }) } },
        states: {
          a: {
            invoke: { id: "echo", src: echo },
            on: { GO: { actions: sendTo("echo", { type: "X", n: 7 }) }, STOP: "b" },
          },
          b: {},
        },
      }),
    );
    await run.send({ type: "GO" });
    expect(await run.errors()).toEqual([]); // a minute passes, which is longer than the call timeout
    expect([(await run.get())?.context, cleanup.mock.calls.length]).toEqual([{ n: 7 }, 0]);

    await run.send({ type: "STOP" });
    sendLate();
    await vi.waitFor(() => expect(run.engine.database.deliveries.rows()).toHaveLength(1));
    expect(await run.errors()).toEqual([]);
    expect([(await run.get())?.context, cleanup.mock.calls.length]).toEqual([{ n: 7 }, 1]);
  });
});

it("masks what log() writes, by the built-in rules and the machine's", async () => {
  const logger = vi.fn();
  const value = { to: "ann@x.org", password: "hunter2", loyalty: "L-17", city: "Uppsala" };
  const actions = [log(() => value, "for ann@x.org"), log("sent to 12 Quince Lane")];
  await started(createMachine({ id: "m", entry: actions }), {
    logger,
    redaction: { extraKeys: ["loyalty"] },
  });
  expect(logger.mock.calls).toEqual([
    ["for ***", { to: "***", password: "***", loyalty: "***", city: "Uppsala" }],
    ["sent to ***"],
  ]);
});

describe("operator actions on an XState machine", () => {
  const make = (effects: string[]) =>
    createMachine({
      id: "m",
      initial: "a",
      states: {
        a: {
          on: { GO: { target: "b", actions: [log("going"), emit({ type: "gone", far: true })] } },
        },
        b: {
          invoke: {
            src: fromPromise(async ({ input }) => void effects.push(`call ${input}`)),
            input: ({ event }) => event.n,
            onDone: "c",
          },
        },
        c: { type: "final" },
      },
    });

  it("a dry run of sending an event makes no calls, logs nothing and publishes nothing", async () => {
    const effects: string[] = [];
    const { engine, get } = await started(make(effects), {
      logger: (line) => effects.push(`log ${line}`),
    });
    const report = await operate(
      engine,
      "m",
      SUBJECT,
      { kind: "send", event: "GO", payload: { n: 3 } },
      true,
    );
    expect(report).toMatchObject({
      after: { states: ["b"] },
      publications: [{ type: "gone", data: { far: true } }],
    });
    expect([effects, (await get())?.value]).toEqual([[], "a"]);
  });

  it("a rewind makes the step's call again with its original input", async () => {
    const effects: string[] = [];
    const run = await started(make(effects), { logger: (line) => effects.push(`log ${line}`) });
    await run.send({ type: "GO", n: 3 });
    await operate(run.engine, "m", SUBJECT, { kind: "rewind", revision: 2 });
    expect([effects, (await run.get())?.status]).toEqual([
      ["call 3", "log going", "call 3"],
      "done",
    ]);
  });

  it("a rewind also makes a child machine's call again", async () => {
    const inputs: unknown[] = [];
    const src = fromPromise(async ({ input }) => inputs.push(input));
    const kid = one({ invoke: { src, input: 7, onDone: "b" } });
    const run = await started(one({ invoke: { src: kid, onDone: "b" } }));
    const { refusals } = await operate(run.engine, "m", SUBJECT, { kind: "rewind", revision: 1 });
    expect([refusals, inputs, (await run.get())?.status]).toEqual([[], [7, 7], "done"]);
  });
});

describe("a project with an XState machine", () => {
  it("rejects a machine that is not wrapped in fromXState(), and a policy for an unknown service", () => {
    const machine = one({ invoke: { src: "pay" } }).provide({
      actors: { pay: fromPromise(async () => 1) },
    });
    expect(() => defineProject({ name: "p", machines: [machine as never] })).toThrow(
      "wrap it in fromXState()",
    );
    const machines = [fromXState(machine, { services: { pay: {}, pya: {} } })];
    expect(() => defineProject({ name: "p", machines })).toThrow(
      /policy for 'pya' has no effect.*its services: 'pay'/,
    );
  });

  it("starts an instance only on the machine's default start event", async () => {
    const machine = one({ on: { GO: "b" } }, { context: ({ input }: never) => ({ input }) });
    const engine = createMemoryEngine(
      defineProject({ name: "p", machines: [fromXState(machine)] }),
    );
    const send = (event: string, subject: string) =>
      engine.handle(createEnvelope({ type: `xsm.m.${event}`, subject, data: { n: 1 } }));
    await send("GO", "early");
    await engine.advance(15 * 60_000);
    expect(await engine.openLetters()).toMatchObject([{ subject: "early", reason: "no_instance" }]);
    expect(await send("sagascope.start", SUBJECT)).toBe("processed");
    expect(await send("GO", SUBJECT)).toBe("processed");
    expect(await engine.client.get("m", SUBJECT)).toMatchObject({
      status: "done",
      context: { input: { n: 1 } },
    });
    expect(await engine.client.get("m", "early")).toBeUndefined();
  });
});
