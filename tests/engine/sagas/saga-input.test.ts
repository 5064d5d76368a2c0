import { describe, expect, expectTypeOf, it, onTestFinished, vi } from "vitest";
import { z } from "zod";
import { InvalidInputError } from "../../../packages/core/src/client/errors.ts";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { InvalidConfigError } from "../../../packages/core/src/kernel/errors.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { machineStartsOf } from "../../../packages/core/src/projects/machine-starts.ts";
import { machineDocumentOf } from "../../../packages/core/src/projects/project-documents.ts";
import { projectWarningsOf } from "../../../packages/core/src/projects/project-warnings.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import {
  createMemoryEngine,
  type MemoryEngine,
} from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { assertReplayConsistent } from "../../../packages/core/src/testing/kit/replay-instance.ts";
import { createProviders, refusal, startOrder } from "./forward-shop.ts";

/** Its output is not a valid input, so a second run of the schema would show. */
const input = z
  .object({
    from: z.string(),
    to: z.string(),
    euros: z.string().transform(Number),
    currency: z.string().default("EUR"),
  })
  .refine(({ from, to }) => from !== to, { path: ["to"], error: "must be another account" });
const GOOD = { from: "a", to: "b", euros: "12" };
const PARSED = { from: "a", to: "b", euros: 12, currency: "EUR" };
const BAD = { ...GOOD, to: "a" };
const PROBLEM = "input.to is invalid: must be another account";

const lettersOf = async (engine: MemoryEngine) =>
  engine.database.letters.rows().map(({ reason, errors }) => `${reason}: ${errors[0]?.message}`);

describe.each([undefined, "START"])("an input schema, with the start event %s", (startEvent) => {
  function declare(name = "order") {
    const shop = createProviders();
    const saga = defineSaga(name, { input, startEvent })
      .step("book", {
        async invoke(call) {
          expectTypeOf(call.context.input.euros).toEqualTypeOf<number>();
          return shop.perform("book", call);
        },
      })
      .machine();
    return { shop, saga };
  }

  it("runs once, before the first step, and not again at a restart", async () => {
    const { shop, saga } = declare();
    const { engine, after } = await startOrder([saga], GOOD);
    expect(await after()).toMatchObject({ state: "completed", input: PARSED });
    await assertReplayConsistent(engine, "order", "o-1");

    shop.errors.set("book", refusal);
    const again = await startOrder([saga], GOOD);
    await again.after();
    shop.errors.clear();
    await again.operate({ kind: "restart" });
    expect(await again.after()).toMatchObject({ state: "completed", input: PARSED });
  });

  it("makes a caller that has the saga throw, and stores nothing", async () => {
    const { saga } = declare();
    const engine = createMemoryEngine(defineProject({ name: "bank", machines: [saga] }));
    await expect(engine.client.start(saga, "t-1", BAD)).rejects.toMatchObject({
      setting: "input.to",
      message: PROBLEM,
    });
    // @ts-expect-error a caller passes the schema's input, not its output
    await expect(engine.client.start(saga, "t-1", PARSED)).rejects.toThrow("input.euros");
    expect(await engine.inspect.events()).toEqual([]);
  });

  it.each([
    [BAD, PROBLEM],
    [undefined, "input.from is invalid"],
  ])("dead-letters a start by name with %j", async (given, problem) => {
    const { shop, saga } = declare();
    const { engine, after } = await startOrder([saga], given);
    expect(await after()).toMatchObject({ state: undefined, letters: ["corrupt"] });
    expect(await lettersOf(engine)).toEqual([expect.stringContaining(problem)]);
    await expect(engine.client.result("order", "o-1")).rejects.toThrow(problem);
    expect(shop.calls).toEqual([]);
  });

  it("applies to a child, also when its parent runs it again", async () => {
    const { shop, saga } = declare("transfer");
    const order = defineSaga<typeof GOOD>("order")
      .step("pay", { invoke: saga, input: ({ context }) => context.input })
      .machine();
    const refused = await startOrder([order, saga], BAD);
    expect(await refused.after()).toMatchObject({ state: "steps.pay", letters: ["paused"] });

    shop.errors.set("book", refusal);
    const { engine, after, operate } = await startOrder([order, saga], GOOD);
    await after();
    shop.errors.clear();
    await operate({ kind: "restart" });
    expect(await after()).toMatchObject({ state: "completed" });
    const child = await engine.client.get(saga, "order/o-1/pay/1");
    expect(child?.context.input).toEqual(PARSED);
  });

  it.each([undefined, []])("is shown in AsyncAPI and the start form, with routes %j", (routes) => {
    const { saga } = declare();
    const project = defineProject({ name: "bank", machines: [saga], routes });
    const shown = { required: ["from", "to", "euros"] };
    expect(machineStartsOf(project, saga)).toMatchObject([{ takes: "input", schema: shown }]);
    const { components } = machineDocumentOf(project, saga);
    expect(Object.values(Object(components).schemas)).toContainEqual(
      expect.objectContaining(shown),
    );
    expect(projectWarningsOf(project)).toEqual([]);
  });
});

describe("an input schema", () => {
  const sagaWith = (schema: z.ZodType) =>
    defineSaga("order", { input: schema }).waitFor("go", { event: "GO" }).machine();

  it("is not bypassed by a route that starts the saga with another event", async () => {
    const routes = [{ topic: "in", type: "go", machine: "order", event: "GO", starts: true }];
    const engine = createMemoryEngine(
      defineProject({ name: "bank", machines: [sagaWith(input)], routes }),
    );
    await engine.publish("in", createEnvelope({ type: "go", source: "/t", subject: "o-1" }));
    await engine.advance(0);
    expect(await engine.inspect.instances()).toEqual([]);
    expect(await lettersOf(engine)).toEqual([expect.stringContaining("input.from is invalid")]);
  });

  it("must be synchronous", async () => {
    const saga = sagaWith(z.string().refine(async () => true));
    const engine = createMemoryEngine(defineProject({ name: "bank", machines: [saga] }));
    await expect(engine.client.start(saga, "o-1", "text")).rejects.toThrow("is asynchronous");
  });

  it("throws a subclass for bad input, and not for a wrong argument", async () => {
    const saga = sagaWith(input);
    const { client } = createMemoryEngine(defineProject({ name: "bank", machines: [saga] }));
    for (const given of [BAD, { ...GOOD, at: new Date() }]) {
      const error = await client.start(saga, "o-1", given).catch((thrown) => thrown);
      expect(error).toBeInstanceOf(InvalidInputError);
      expect(error).toBeInstanceOf(InvalidConfigError);
      expect(error.code).toBe("INVALID_CONFIG");
    }
    await expect(client.start(saga, " ", GOOD)).rejects.not.toBeInstanceOf(InvalidInputError);
  });

  const broken = (): never => {
    throw new RangeError("no such rate");
  };
  it.each([
    [
      "throws",
      z.object({ a: z.string().transform(String).refine(broken), b: z.string().refine(broken) }),
      "threw: no such rate",
    ],
    [
      "throws in another library",
      { "~standard": { validate: broken } } as never,
      "threw: no such rate",
    ],
    [
      "rejects",
      z.object({ a: z.string().refine(() => Promise.reject(new Error("down"))) }),
      "is asynchronous",
    ],
  ])(
    "shows the cause if it %s, and leaves no rejection unhandled",
    async (_how, schema, problem) => {
      const unhandled = vi.fn();
      process.on("unhandledRejection", unhandled);
      onTestFinished(() => void process.off("unhandledRejection", unhandled));
      const saga = sagaWith(schema);
      const { engine, after } = await startOrder([saga], { a: "1", b: "2" });
      await after();
      expect(await lettersOf(engine)).toEqual([expect.stringContaining(problem)]);
      await expect(engine.client.start(saga, "o-2", { a: "1", b: "2" })).rejects.toThrow(problem);
      await new Promise((resolve) => setImmediate(resolve));
      expect(unhandled).not.toHaveBeenCalled();
    },
  );

  it.each([
    [{ from: "a", to: "b", euros: "1" }, undefined],
    [{ from: "a", to: "b" }, /schedule 'nightly'.*input\.euros is invalid/],
  ])("is tried on the input %j of a schedule", (given, refusal) => {
    const schedule = { name: "nightly", cron: "0 3 * * *", input: given };
    const saga = defineSaga("order", { input, startEvent: "START" })
      .waitFor("go", { event: "GO" })
      .machine();
    for (const target of [{ machine: "order" }, { topic: "in", type: "start" }]) {
      const routes = [{ topic: "in", type: "start", machine: "order", event: "START" }];
      const schedules = [{ ...schedule, ...target }];
      const define = () => defineProject({ name: "bank", machines: [saga], routes, schedules });
      if (refusal) expect(define).toThrow(refusal);
      else expect(define).not.toThrow();
    }
  });

  it("applies, with a warning, if JSON Schema cannot express it", async () => {
    const saga = sagaWith(z.custom((value) => value === 7));
    const project = defineProject({ name: "bank", machines: [saga] });
    expect(projectWarningsOf(project)).toEqual([expect.stringContaining("do not show it")]);
    await expect(createMemoryEngine(project).client.start(saga, "o-1", 8)).rejects.toThrow("input");
  });

  it("must be a Standard Schema", () => {
    expect(() => defineSaga("order", { input: { type: "object" } as never })).toThrow(
      "must be a Standard Schema",
    );
  });
});

describe("a route with 'parse'", () => {
  async function send(data: object) {
    const saga = defineSaga("order").waitFor("paid", { event: "PAID" }).machine();
    const project = defineProject({
      name: "bank",
      machines: [saga],
      schemas: { paid: input },
      routes: [{ topic: "in", type: "paid", machine: "order", event: "PAID", parse: true }],
    });
    expect(projectWarningsOf(project)).toEqual([]);
    const engine = createMemoryEngine(project);
    await engine.client.start(saga, "o-1");
    await engine.publish(
      "in",
      createEnvelope({ type: "paid", source: "/t", subject: "o-1", data }),
    );
    await engine.advance(0);
    return engine;
  }

  it("delivers the output of the whole schema", async () => {
    const engine = await send(GOOD);
    expect(await engine.client.result("order", "o-1")).toEqual({ paid: PARSED });
    await assertReplayConsistent(engine, "order", "o-1");
  });

  it("dead-letters what a refinement refuses, also from a client", async () => {
    const engine = await send(BAD);
    await engine.client.send("order", "o-1", { type: "PAID", ...BAD });
    await engine.advance(0);
    const letter = expect.stringMatching(/^corrupt: .*data.to is invalid/);
    expect(await lettersOf(engine)).toEqual([letter, letter]);
  });
});

describe("a schema that is both a saga's input and its route's 'parse'", () => {
  const amount = z.object({ amount: z.number().transform((euros) => euros * 100) });
  const saga = defineSaga("order", { input: amount, startEvent: "requested" })
    .step("charge", { invoke: async ({ context }) => context.input.amount })
    .machine();
  const projectWith = (schema: typeof amount) =>
    defineProject({
      name: "bank",
      machines: [saga],
      schemas: { requested: schema },
      routes: [{ topic: "in", type: "requested", machine: "order", parse: true }],
    });

  it("transforms once, for a client and for an event", async () => {
    const project = projectWith(amount);
    expect(projectWarningsOf(project)).toEqual([]);
    const engine = createMemoryEngine(project);
    await engine.client.start(saga, "o-1", { amount: 5 });
    await engine.publish(
      "in",
      createEnvelope({ type: "requested", subject: "o-2", data: { amount: 5 } }),
    );
    for (const subject of ["o-1", "o-2"])
      expect(await engine.client.result(saga, subject)).toEqual({ charge: 500 });
  });

  it("is refused if the route has a copy of it", () => {
    expect(() => projectWith(amount.extend({}))).toThrow(
      "data.amount of 'requested' is transformed twice",
    );
  });
});

describe("a resume of a paused step in a cancelled saga", () => {
  it.each([
    [refusal, "processed", []],
    [Object.assign(new Error("reset"), { code: "ECONNRESET" }), "failed", ["unknown_outcome"]],
  ] as const)("that then fails with %s is %s", async (error, outcome, letters) => {
    const shop = createProviders();
    shop.errors.set("ship", refusal);
    const order = sagaBuilder("order")
      .step("charge", shop.undoable("charge"))
      .step("ship", { ...shop.undoable("ship"), pauseOn: "any-error" });
    const { engine, after, operate } = await startOrder([order.machine()]);
    await after();
    await engine.client.cancel("order", "o-1");
    await after();
    shop.errors.set("ship", error);
    expect(await operate({ kind: "resume" })).toMatchObject({ result: { outcome } });
    expect(await after()).toMatchObject({ state: "failed", letters });
    expect(shop.books()).toEqual([]);
  });

  it.each(["step", "forEach"] as const)(
    "has succeeded if the child of a %s cannot start",
    async (kind) => {
      const shop = createProviders();
      const child = sagaBuilder("transfer", { input })
        .step("book", shop.undoable("book"))
        .machine();
      const begun = sagaBuilder("order").step("charge", shop.undoable("charge"));
      const options = { invoke: child, input: () => BAD };
      const order =
        kind === "step"
          ? begun.step("pay", options)
          : begun.forEach("pay", { ...options, items: () => [1] });
      const { engine, after, operate } = await startOrder([order.machine(), child]);
      await after();
      await engine.client.cancel("order", "o-1");
      expect(await after()).toMatchObject({ letters: ["paused"] });
      expect(await operate({ kind: "resume" })).toMatchObject({ result: { outcome: "processed" } });
      expect(await after()).toMatchObject({ state: "failed", letters: [] });
      expect(shop.books()).toEqual([]);
    },
  );
});
