import { describe, expect, it } from "vitest";
import type { NoResult } from "../../../packages/core/src/client/errors.ts";
import {
  createEnvelope,
  defineProject,
  defineSaga,
  NonRetryableError,
  sagaBuilder,
} from "../../../packages/core/src/index.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";

type Machine = NonNullable<Parameters<typeof defineProject>[0]["machines"]>[number];

const succeed = async (): Promise<string> => "done";
const refuse = (): Promise<never> => Promise.reject(new NonRetryableError("refused"));
const order = () => defineSaga<object>("order");
const SHIP = { invoke: refuse } as const;

async function start(...machines: readonly Machine[]) {
  const engine = createMemoryEngine(defineProject({ name: "shop", machines }));
  await engine.client.start("order", "o-1", {});
  await engine.advance(1_000);
  return engine;
}

/** What a user sees of the order once it has ended. */
async function outcomeOf(engine: ReturnType<typeof createMemoryEngine>) {
  const error = await engine.client.result("order", "o-1").catch((thrown) => thrown);
  return {
    status: (await engine.client.get("order", "o-1"))?.shownStatus,
    steps: (error as NoResult).remainingSteps,
    letters: (await engine.openLetters()).length,
  };
}

const run = async (...machines: readonly Machine[]) => outcomeOf(await start(...machines));
const remains = (...steps: string[]) => ({ status: "effect_remains", steps, letters: 0 });
const QUIET = { status: "compensated", steps: undefined, letters: 0 };

describe.each([
  ["declares nothing", {}, remains("charge")],
  ["has compensate: false", { compensate: false }, QUIET],
  ["is readOnly", { readOnly: true }, QUIET],
] as const)("a step that %s", (_name, declared, expected) => {
  const charge = { invoke: succeed, ...declared };

  it("before a refusal", async () => {
    const saga = order().step("charge", charge).step("ship", SHIP);
    expect(await run(saga.machine())).toEqual(expected);
  });

  it("before a refused pivot", async () => {
    const saga = order()
      .step("charge", charge)
      .step("ship", { ...SHIP, pivot: true });
    expect(await run(saga.machine())).toEqual(expected);
  });

  it("before a cancellation", async () => {
    const engine = await start(
      order().step("charge", charge).waitFor("packed", { event: "packed" }).machine(),
    );
    await engine.client.cancel("order", "o-1");
    await engine.advance(1_000);
    const status = expected === QUIET ? "cancelled" : expected.status;
    expect(await outcomeOf(engine)).toEqual({ ...expected, status });
  });

  it("beside a refused parallel branch", async () => {
    expect(await run(order().parallel("both", { charge, ship: SHIP }).machine())).toEqual(expected);
  });

  it("whose first item succeeded and whose second was refused", async () => {
    const saga = order().forEach("charge", {
      ...declared,
      items: () => [1, 2],
      invoke: ({ item }) => (item === 1 ? succeed() : refuse()),
    });
    expect(await run(saga.machine())).toEqual(expected);
  });

  it("that is a request", async () => {
    const messages = { service: "bank", command: "charge.requested", success: "charged" };
    const saga = order().request("charge", { ...messages, timeoutMs: 60_000, ...declared });
    const engine = await start(saga.step("ship", SHIP).machine());
    const sent = engine.database.events.rows().find(({ type }) => type === messages.command);
    const extensions = { requestid: JSON.parse(sent?.envelope ?? "{}").requestid };
    const reply = createEnvelope({ type: "charged", subject: "o-1", source: "bank", extensions });
    await engine.publish("@order", reply);
    await engine.advance(1_000);
    expect(await outcomeOf(engine)).toEqual(expected);
  });

  it("in a child that fails", async () => {
    const child = defineSaga<object>("payment").step("charge", charge).step("ship", SHIP).machine();
    const saga = order().step("pay", { invoke: child, input: () => ({}) });
    expect(await run(saga.machine(), child)).toEqual(expected);
  });

  it("in a grandchild that the saga must undo", async () => {
    const inner = defineSaga<object>("payment")
      .step("charge", charge)
      .step("book", { invoke: succeed, compensate: succeed })
      .machine();
    const child = defineSaga<object>("checkout")
      .step("pay", { invoke: inner, input: () => ({}) })
      .machine();
    const saga = order().step("checkout", { invoke: child, input: () => ({}) });
    expect(await run(saga.step("ship", SHIP).machine(), child, inner)).toEqual(
      expected === QUIET ? QUIET : { status: "failed", steps: undefined, letters: 1 },
    );
  });
});

it("the error of result names the step whose effect remains", async () => {
  const engine = await start(
    order().step("charge", { invoke: succeed }).step("ship", SHIP).machine(),
  );
  await expect(engine.client.result("order", "o-1")).rejects.toThrow(
    "step 'ship' failed: refused; the effect of 'charge' remains",
  );
});

it.each([
  ["a declined first step", () => order().step("charge", { invoke: refuse })],
  [
    "a step that was skipped, or refused and passed",
    () =>
      order()
        .step("gift", { invoke: succeed, when: () => false })
        .step("coupon", { invoke: refuse, continueOn: "refusal" })
        .step("ship", SHIP),
  ],
  [
    "a forEach without items",
    () =>
      order()
        .forEach("charge", { items: () => [], invoke: succeed })
        .step("ship", SHIP),
  ],
  [
    "between.notify and onFailure",
    () =>
      order()
        .step("charge", { invoke: refuse, rounds: 2, between: { notify: succeed } })
        .onFailure(succeed),
  ],
])("%s leaves no effect", async (_name, declare) => {
  expect(await run(declare().machine())).toEqual(QUIET);
});

it("a saga that completes needs no compensation", async () => {
  const saga = order().step("charge", { invoke: succeed }).step("ship", { invoke: succeed });
  expect(await run(saga.machine())).toEqual({ ...QUIET, status: "completed" });
});

it("compensate: false does not hide an unknown outcome", async () => {
  const lose = (): Promise<never> =>
    Promise.reject(Object.assign(new Error("hang up"), { code: "ECONNRESET" }));
  const charge = { invoke: lose, compensate: false } as const;
  expect(await run(sagaBuilder("order").step("charge", charge).machine())).toMatchObject({
    status: "outcome_unknown",
    letters: 1,
  });
});

it("compensate: false takes no option of a compensation", () => {
  const charge = { invoke: succeed, compensate: false, compensateTimeoutMs: 5 } as const;
  expect(() => order().step("charge", charge)).toThrow("compensateTimeoutMs, but no compensate");
});
