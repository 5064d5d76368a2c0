import { describe, expect, it } from "vitest";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { type DeclareSaga, HOUR_MS } from "../sagas/forward-shop.ts";
import { DAY_MS, type Provider, retryEvery, startKeyShop } from "./key-shop.ts";

const LIFETIME = { keyLifetimeMs: HOUR_MS };
const once = retryEvery(1_000, 1);
const compensate = async () => undefined;
const ship = { invoke: () => Promise.reject(new NonRetryableError("no such address")) };
const codesOf = ({ checks }: { checks: readonly { code?: string; ok: boolean }[] }) =>
  checks.filter(({ code }) => code?.includes("key")).map(({ code }) => code);

describe("an automatic retry", () => {
  const order =
    (baseMs: number, options: object, declare: DeclareSaga = defineSaga) =>
    (provider: Provider) =>
      declare("order", { defaults: options })
        .step("charge", { invoke: provider.invoke, compensate, retry: retryEvery(baseMs, 3) })
        .machine();

  it("repeats a key within its lifetime", async () => {
    const { summary, provider } = await startKeyShop(["lose response"], order(60_000, LIFETIME));
    expect(await summary()).toMatchObject({ state: "completed", letters: 0 });
    expect(provider.books).toHaveLength(1);
  });

  it("stops with an unknown outcome once the key has expired", async () => {
    const { summary, provider, engine, ledger } = await startKeyShop(
      ["lose response"],
      order(2 * HOUR_MS, LIFETIME, sagaBuilder),
    );
    await engine.advance(DAY_MS);
    expect(await summary()).toEqual({ state: "failed", entries: ["charge: unknown"], letters: 1 });
    expect((await ledger())[0]).toMatchObject({ attempts: 1, error: { code: "KEY_EXPIRED" } });
    expect(provider.log).toEqual(["send"]);
  });

  it("repeats an expired key that was only turned away", async () => {
    const { summary, engine } = await startKeyShop(["turn away"], order(2 * HOUR_MS, LIFETIME));
    await engine.advance(DAY_MS);
    expect(await summary()).toMatchObject({ state: "completed", letters: 0 });
  });

  it("gives each attempt the time of the first, and the key as a UUID", async () => {
    const seen = new Set<string>();
    const { engine } = await startKeyShop(["lose request", "lose request"], (provider) =>
      defineSaga("order")
        .step("charge", {
          retry: retryEvery(60_000, 3),
          invoke(call) {
            seen.add(`${call.idempotencyKey} ${call.idempotencyUuid} ${+call.firstSentAt}`);
            return provider.invoke(call);
          },
        })
        .machine(),
    );
    // The UUID is that of Python's uuid.uuid5(uuid.NAMESPACE_URL, key).
    expect([...seen]).toEqual([
      `order/o-1/charge/1 db6a3fc7-b569-5f66-96d7-d54464d3d669 ${engine.clock.now().getTime() - HOUR_MS}`,
    ]);
  });
});

describe.each([
  [
    "a paused charge",
    (options: object) => (provider: Provider) =>
      defineSaga("order")
        .step("charge", { invoke: provider.invoke, retry: once, ...options })
        .machine(),
    "completed",
  ],
  [
    "a paused item",
    (options: object) => (provider: Provider) =>
      defineSaga("order")
        .forEach("charge", {
          items: () => ["ada"],
          invoke: provider.invoke,
          retry: once,
          ...options,
        })
        .machine(),
    "completed",
  ],
  [
    "a child's pivot",
    (options: object) => (provider: Provider) => {
      const payout = defineSaga("payout")
        .step("pay", { invoke: provider.invoke, pivot: true, retry: once, ...options })
        .machine();
      const order = defineSaga("order").step("payout", {
        invoke: payout,
        input: () => ({}),
        pivot: true,
      });
      return [order.machine(), payout];
    },
    "completed",
  ],
  [
    "a failed refund",
    (options: object) => (provider: Provider) =>
      defineSaga("order")
        .step("charge", {
          invoke: async () => 1,
          compensate: provider.invoke,
          compensateRetry: once,
          ...options,
        })
        .step("ship", ship)
        .machine(),
    "failed",
  ],
  [
    "the failed refund of an item",
    (options: object) => (provider: Provider) =>
      defineSaga("order")
        .forEach("charge", {
          items: () => ["ada"],
          invoke: async () => 1,
          compensate: provider.invoke,
          compensateRetry: once,
          ...options,
        })
        .step("ship", ship)
        .machine(),
    "failed",
  ],
])("the resume of %s", (_what, order, end) => {
  it("says when the key was first sent, and needs an answer after a day", async () => {
    const { run, advice, engine } = await startKeyShop(["lose response"], order({}));
    const plain = advice("resume");
    const early = await run(plain, { dryRun: true });
    expect(codesOf(early)).toEqual(["key_age"]);
    expect(early.checks.find(({ code }) => code === "key_age")?.detail).toContain("60 minutes ago");
    await engine.advance(3 * DAY_MS);
    expect(advice("resume")).toMatchObject({ isKeyExpired: true });
    const late = await run(plain, { dryRun: true });
    expect(late.refusals).toEqual([expect.stringContaining("has expired")]);
  });

  it("needs an answer once the key has expired, and then sends it", async () => {
    const { run, advice, provider, summary } = await startKeyShop(
      ["lose request"],
      order(LIFETIME),
    );
    const advised = advice("resume");
    expect(advised).toMatchObject({ isKeyExpired: true });
    const { request } = advised as typeof advised & {
      request: { kind: "instance"; action: { kind: "resume" } };
    };
    const unanswered = { ...request, action: { ...request.action, answer: undefined } };
    const refused = await run({ ...advised, request: unanswered });
    expect(refused.refusals).toEqual([expect.stringContaining("has expired")]);
    expect(provider.log).toEqual(["send"]);
    await run("resume");
    expect(await summary()).toMatchObject({ state: end, letters: 0 });
    expect(provider.books).toHaveLength(1);
  });

  it("offers to skip the call instead", async () => {
    const { run, advice, provider, summary } = await startKeyShop(
      ["lose response"],
      order(LIFETIME),
    );
    await run("skip", advice("skip").answers ? { answer: "undone" } : {});
    expect(await summary()).toMatchObject({ state: end, letters: 0 });
    expect(provider.log).toEqual(["send"]);
  });
});

describe("a restart after the answer kept, with an expired key", () => {
  it("warns, and pauses at the step until an operator supplies its result", async () => {
    const { run, provider, summary, kinds } = await startKeyShop(["lose response"], (one) =>
      sagaBuilder("order")
        .step("charge", { invoke: one.invoke, compensate, ...LIFETIME })
        .machine(),
    );
    await run("resolve", { answer: "kept" });
    expect((await run("restart")).warnings).toContainEqual(expect.stringContaining("has expired"));
    expect(kinds()).toEqual(["skip", "compensate"]);
    const target = { machineId: "order", subject: "o-1" };
    const action = { kind: "resume", answer: "no-effect" } as const;
    const resume = await run({ kind: "resume", request: { kind: "instance", target, action } });
    expect(resume.refusals).toEqual([expect.stringContaining("has answered that it took effect")]);
    await run("skip");
    expect(await summary()).toMatchObject({ state: "completed", letters: 0 });
    expect(provider.log).toEqual(["send"]);
  });

  it("uses the stored result of a charge whose refund was skipped", async () => {
    let isOpen = false;
    const { run, provider, engine } = await startKeyShop([], (one) =>
      defineSaga("order")
        .step("charge", { invoke: one.invoke, compensate: ship.invoke, ...LIFETIME })
        .step("ship", {
          invoke: () => (isOpen ? Promise.resolve("sent") : ship.invoke()),
          compensate,
        })
        .machine(),
    );
    await run("skip", { answer: "kept" });
    isOpen = true;
    expect(codesOf(await run("restart"))).toEqual(["key_age"]);
    expect(await engine.client.get("order", "o-1")).toMatchObject({
      value: "completed",
      context: { results: { charge: { id: 1 } } },
    });
    expect(provider.log).toEqual(["send"]);
  });
});

it("a second replay of a refund needs an answer once its key has expired", async () => {
  const { run, advice, provider, summary } = await startKeyShop(
    ["lose response", "lose request"],
    (one) =>
      sagaBuilder("order")
        .step("charge", { invoke: one.invoke, compensate: one.invoke, ...LIFETIME })
        .machine(),
  );
  const first = advice("replay");
  await run(first);
  const { letterId } = first.request.target as { letterId: string };
  const again = await run({ kind: "replay", request: { kind: "replay", target: { letterId } } });
  expect(again.refusals).toEqual([expect.stringContaining("'undo charge' has expired")]);
  await run("replay");
  expect(await summary()).toMatchObject({ entries: ["charge: undone"], letters: 0 });
  expect(provider.books).toHaveLength(2);
});

describe("an expired key whose late success had an unstorable result", () => {
  const charge = (provider: Provider) => ({
    ...LIFETIME,
    timeoutMs: 1_000,
    compensate,
    async invoke(call: { readonly idempotencyKey: string }): Promise<{ readonly id: number }> {
      const result = await provider.invoke(call);
      return Object.assign(result, { cycle: result });
    },
  });

  it.each([
    ["a step", (one: Provider) => sagaBuilder("order").step("charge", charge(one)).machine()],
    [
      "an item",
      (one: Provider) =>
        sagaBuilder("order")
          .forEach("charge", { ...charge(one), items: () => ["ada"] })
          .machine(),
    ],
    [
      "a step that its lookup has missed",
      (one: Provider) => {
        one.lookupFault = "nothing";
        return sagaBuilder("order")
          .step("charge", { ...charge(one), lookup: one.lookup })
          .machine();
      },
    ],
  ])("the diagnosis advises a skip and no resume for %s", async (_what, order) => {
    const { run, engine, kinds, summary, provider } = await startKeyShop(["hang"], order);
    await engine.advance(1_000 * HOUR_MS);
    await run("resolve", { answer: "kept" });
    await run("restart");
    expect(kinds()).toEqual(["skip", "compensate"]);
    await run("skip");
    expect(await summary()).toMatchObject({ state: "completed", letters: 0 });
    expect(provider.books).toHaveLength(1);
  });

  it("the diagnosis advises a resume only until a paused step's lookup has missed it", async () => {
    const { run, engine, kinds } = await startKeyShop(["hang"], (one) => {
      one.lookupFault = "nothing";
      return defineSaga("order")
        .step("charge", { ...charge(one), lookup: one.lookup, retry: once })
        .machine();
    });
    await engine.advance(1_000 * HOUR_MS);
    expect((await run("resume")).refusals).toEqual([]);
    expect(kinds()).toEqual(["skip", "compensate"]);
  });
});
