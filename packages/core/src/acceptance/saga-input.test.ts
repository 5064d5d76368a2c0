import { describe, expect, expectTypeOf, it } from "vitest";
import { z } from "zod";
import { createEnvelope } from "../envelope/create-envelope.ts";
import { defineProject } from "../projects/define-project.ts";
import { machineStartsOf } from "../projects/machine-starts.ts";
import { machineDocumentOf } from "../projects/project-documents.ts";
import { projectWarningsOf } from "../projects/project-warnings.ts";
import { sagaBuilder } from "../sagas/saga-builder.ts";
import { createMemoryEngine, type MemoryEngine } from "../testing/kit/memory-engine.ts";
import { assertReplayConsistent } from "../testing/kit/replay-instance.ts";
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
    const saga = sagaBuilder(name, { input, startEvent })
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
    const order = sagaBuilder<typeof GOOD>("order")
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
    sagaBuilder("order", { input: schema }).waitFor("go", { event: "GO" }).machine();

  it("is not bypassed by a route that starts the saga with another event", async () => {
    const routes = [{ topic: "in", type: "go", machine: "order", event: "GO" }];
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

  it("applies, with a warning, if JSON Schema cannot express it", async () => {
    const saga = sagaWith(z.custom((value) => value === 7));
    const project = defineProject({ name: "bank", machines: [saga] });
    expect(projectWarningsOf(project)).toEqual([expect.stringContaining("do not show it")]);
    await expect(createMemoryEngine(project).client.start(saga, "o-1", 8)).rejects.toThrow("input");
  });

  it("must be a Standard Schema", () => {
    expect(() => sagaBuilder("order", { input: { type: "object" } as never })).toThrow(
      "must be a Standard Schema",
    );
  });
});

describe("a route with 'parse'", () => {
  async function send(data: object) {
    const saga = sagaBuilder("order").waitFor("paid", { event: "PAID" }).machine();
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
