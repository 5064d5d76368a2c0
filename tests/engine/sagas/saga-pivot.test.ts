import { describe, expect, it } from "vitest";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { TEN_MINUTES } from "../../../packages/core/src/testing/fixtures/ten-minutes.ts";
import { assertReplayConsistent } from "../../../packages/core/src/testing/kit/replay-instance.ts";
import {
  createProviders,
  type DeclareSaga,
  HOUR_MS,
  lostAnswer,
  outage,
  refusal,
  startOrder,
} from "./forward-shop.ts";

const hourly = new RetryPolicy({ baseMs: HOUR_MS, factor: 1, jitter: "none", maxAttempts: 3 });

async function start(
  errors: Record<string, Error>,
  retry?: RetryPolicy,
  declare: DeclareSaga = defineSaga,
) {
  const shop = createProviders();
  for (const [name, error] of Object.entries(errors)) shop.errors.set(name, error);
  const order = declare("order", declare === defineSaga ? { defaults: TEN_MINUTES } : {})
    .step("reserve", shop.undoable("reserve"))
    .step("charge", { ...shop.undoable("charge"), pauseOn: "retryable-error" })
    .step("ship", { ...shop.final("ship"), pivot: true, retry })
    .parallel("notify", { email: shop.final("email"), invoice: shop.final("invoice") })
    .machine();
  return { shop, ...(await startOrder([order])) };
}

describe("a pivot", () => {
  it("that is refused compensates the earlier steps", async () => {
    const { shop, after } = await start({ ship: refusal });
    expect(await after()).toMatchObject({ state: "failed", letters: [] });
    expect(shop.books()).toEqual([]);
  });

  it("makes a later step retry and then pause, and a cancellation too late", async () => {
    const { shop, engine, after, replay, operate } = await start(
      { email: outage },
      undefined,
      sagaBuilder,
    );
    expect(await after()).toMatchObject({ letters: ["paused"] });
    expect(shop.calls.filter((name) => name === "email")).toHaveLength(5);
    expect(await operate({ kind: "compensate" })).toMatchObject({ status: "refused" });
    await expect(engine.client.cancel("order", "o-1")).rejects.toMatchObject({
      reason: "too_late",
    });
    shop.errors.clear();
    await replay();
    expect(await after()).toMatchObject({ state: "completed", letters: [] });
    expect(shop.books()).toEqual(["charge", "email", "invoice", "reserve", "ship"]);
  });

  it.each([lostAnswer, new Error("plain")])(
    "pauses after %s, even if it is cancelled",
    async (ship) => {
      const { shop, engine, after, replay } = await start({ ship }, hourly);
      await after(1);
      await engine.client.cancel("order", "o-1");
      expect(await after()).toMatchObject({ state: "steps.ship", letters: ["paused"] });
      shop.errors.set("ship", refusal);
      await replay();
      expect(await after()).toMatchObject({ state: "steps.ship", letters: ["paused"] });
      shop.errors.clear();
      await replay();
      expect(await after()).toMatchObject({ state: "completed", letters: ["too_late"] });
      expect(shop.books()).toHaveLength(5);
    },
  );

  it("is cancelled between attempts that had no effect", async () => {
    const { shop, engine, after } = await start({ ship: outage }, hourly, sagaBuilder);
    await after(1);
    await engine.client.cancel("order", "o-1");
    expect(await after(1)).toMatchObject({ state: "failed", letters: [] });
    expect(shop.books()).toEqual([]);
  });

  it("compensates once an operator declares that it had no effect", async () => {
    const { shop, after, operate } = await start({ ship: new Error("plain") });
    await after();
    await operate({ kind: "compensate", abandonPivot: true });
    expect(await after()).toMatchObject({ state: "failed", letters: ["unknown_outcome"] });
    expect(shop.books()).toEqual([]);
  });

  it.each([false, true])(
    "that was abandoned has a history that replays (cancelled first: %s)",
    async (isCancelled) => {
      const { engine, after, operate } = await start({ ship: lostAnswer });
      await after();
      if (isCancelled) await operate({ kind: "compensate" });
      await operate({ kind: "compensate", abandonPivot: true });
      expect(await after()).toMatchObject({ state: "failed" });
      await assertReplayConsistent(engine, "order", "o-1");
    },
  );

  it("pauses when it times out", async () => {
    const ship = {
      invoke: (): Promise<void> => engine.clock.sleep(HOUR_MS),
      pivot: true,
      retry: new RetryPolicy({ maxAttempts: 1 }),
      timeoutMs: 1_000,
    };
    const { engine, after } = await startOrder([defineSaga("order").step("ship", ship).machine()]);
    expect(await after(1_001)).toMatchObject({ state: "steps.ship", letters: ["paused"] });
  });

  it("refuses later steps that could compensate", () => {
    const shipped = () => defineSaga("order").step("ship", { invoke: "ship", pivot: true });
    expect(() => shipped().step("a", { invoke: "a", compensate: "b" })).toThrow(
      "never compensated",
    );
    expect(() => shipped().step("a", { invoke: "a", pivot: true })).toThrow("second pivot");
    expect(() => shipped().waitFor("a", { event: "a", timeoutMs: 1 })).toThrow("onTimeout");
    expect(() => shipped().waitFor("a", { event: "a", rejectEvent: "b" })).toThrow("cannot fail");
  });
});

it("a step with pauseOn pauses in an outage, and still compensates after a refusal", async () => {
  const { shop, after, replay } = await start({ charge: outage });
  expect(await after()).toMatchObject({ state: "steps.charge", letters: ["paused"] });
  expect(shop.books()).toEqual(["reserve"]);
  shop.errors.set("charge", refusal);
  await replay();
  expect(await after()).toMatchObject({ state: "failed", letters: [] });
  expect(shop.books()).toEqual([]);
});

describe("retries that are bounded by time", () => {
  const retry = new RetryPolicy({
    maxElapsedMs: 120_500,
    baseMs: 1_000,
    factor: 1,
    jitter: "none",
  });

  it.each([undefined, "programming-error"] as const)(
    "end with an attempt at the bound (pauseOn: %s)",
    async (pauseOn) => {
      const shop = createProviders();
      shop.errors.set("charge", outage);
      const order = sagaBuilder("order").step("charge", {
        ...shop.undoable("charge"),
        retry,
        pauseOn,
      });
      const { after } = await startOrder([order.machine()]);
      await after(1_500);
      shop.errors.set("charge", lostAnswer);
      await after(1_000);
      shop.errors.set("charge", outage);
      expect((await after(117_999)).state).toMatch(/^steps/);
      expect(await after(1)).toMatchObject({ state: "failed", letters: ["unknown_outcome"] });
      expect(shop.calls).toHaveLength(122);
    },
  );
});

it("the default cap does not shorten a long baseMs", () => {
  const policy = new RetryPolicy({ baseMs: HOUR_MS, jitter: "none" });
  expect([1, 2].map((attempt) => policy.delayMs(attempt))).toEqual([HOUR_MS, 2 * HOUR_MS]);
});
