import { inspect } from "node:util";
import { expect, it } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import {
  createMemoryEngine,
  type MemoryEngine,
} from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { createProviders, refusal, startOrder } from "../sagas/forward-shop.ts";

const MIB = 2 ** 20;

async function endEventOf(engine: MemoryEngine) {
  const event = (await engine.inspect.events()).findLast(({ type }) => type.startsWith("xsm."));
  return JSON.parse(event?.envelope ?? "{}");
}

it.each([
  ["completed", undefined],
  ["failed", refusal],
])("a saga whose results exceed an event ends as %s", async (state, error) => {
  const shop = createProviders();
  if (error) shop.errors.set("report", error);
  const order = defineSaga("order", { publishResults: ["small", "pay"] })
    .step("small", { invoke: async () => "kept", readOnly: true })
    .forEach("pay", {
      items: () => [1, 2, 3],
      invoke: async (call) => ({ ...(await shop.perform("pay", call)), text: "é".repeat(MIB / 5) }),
      compensate: shop.compensate,
    })
    .step("report", shop.final("report"));
  const { engine, after } = await startOrder([order.machine()]);
  expect(await after()).toMatchObject({ state, letters: [], results: { pay: { length: 3 } } });
  expect(shop.books()).toHaveLength(error ? 0 : 4);
  const { omitted, data } = await endEventOf(engine);
  expect([omitted, data.results.small, data.results.pay]).toEqual([
    "results.pay",
    "kept",
    undefined,
  ]);
});

it.each([
  [62, undefined],
  [63, "results.fetch"],
])("a saga whose result is nested %d levels deep completes", async (levels, omitted) => {
  const nested = Array.from({ length: levels }).reduce<unknown>((inner) => [inner], 1);
  const order = defineSaga("order", { publishResults: ["fetch"] }).step("fetch", {
    invoke: async () => nested,
  });
  const { engine, after } = await startOrder([order.machine()]);
  expect(await after()).toMatchObject({ state: "completed", results: { fetch: nested } });
  expect((await endEventOf(engine)).omitted).toBe(omitted);
});

it("a child saga receives a large number in its input as a number", async () => {
  const sum = defineSaga<{ units: number }>("sum")
    .step("add", { invoke: async ({ context }) => context.input.units + 1e15 })
    .machine();
  const order = defineSaga("order").step("send", { invoke: sum, input: () => ({ units: 2e18 }) });
  const { after } = await startOrder([order.machine(), sum]);
  expect(await after()).toMatchObject({ results: { send: { add: 2.001e18 } } });
});

it("a long result is the same for later steps, compensations and the caller, whether or not it was read before", async () => {
  const listOf = (subject: string) => ({
    subject,
    lines: Array.from({ length: 100 }, (_, at) => ({ at })),
  });
  const seen: unknown[] = [];
  const order = defineSaga<{ fails: boolean }>("order")
    .step("list", {
      invoke: async ({ subject }) => listOf(subject),
      compensate: async ({ result }) => void seen.push(inspect(result)),
    })
    .step("pay", {
      async invoke({ context }) {
        if (context.input.fails) throw refusal;
      },
    })
    .machine();
  const engine = createMemoryEngine(defineProject({ name: "shop", machines: [order] }));
  const subjects = ["unread", "undone", "copied"];
  for (const subject of subjects) {
    await engine.client.start(order, subject, { fails: subject === "undone" });
    await engine.advance(0);
  }
  expect(seen).toEqual([inspect(listOf("undone"))]);
  for (const subject of ["unread", "copied"])
    expect((await engine.client.result(order, subject)).list).toStrictEqual(listOf(subject));
});
