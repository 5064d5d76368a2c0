import { describe, expect, it } from "vitest";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import {
  type SagaBench,
  sagaBench,
} from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";
import { assertReplayConsistent } from "../../../packages/core/src/testing/kit/replay-instance.ts";
import { type Attempt, createScriptedBank } from "./scripted-bank.ts";

const MINUTE_MS = 60_000;
const defaults = { retry: new RetryPolicy({ maxAttempts: 1 }) };
const bug = (): never => Object(undefined).missing.field as never;

function openBank(...script: readonly Attempt[]) {
  const bank = createScriptedBank(script, () => {});
  const plain = { invoke: bank.succeed, compensate: bank.refund };
  const charge = {
    invoke: async (call: { idempotencyKey: string }) => void (await bank.request(call)),
    compensate: bank.refund,
  };
  const saga = (name = "order") => defineSaga(name, { defaults }).step("reserve", plain);
  return { bank, plain, charge, saga };
}

/** @returns the reasons of the open dead letters before the cancellation and after it, and the final status */
async function cancel(bench: SagaBench): Promise<string> {
  const reasons = async () => (await bench.openLetters()).map(({ reason }) => reason).join();
  await bench.client.start("order", "o-1");
  await bench.advance(MINUTE_MS);
  const before = await reasons();
  await bench.client.cancel("order", "o-1", { waitMs: 0 });
  await bench.advance(MINUTE_MS);
  await assertReplayConsistent(bench, "order", "o-1");
  return `${before} > ${await reasons()} > ${(await bench.client.get("order", "o-1"))?.status}`;
}

describe("cancelling a saga from defineSaga", () => {
  it("ends every paused item, and starts none that waits", async () => {
    const { bank, charge, saga } = openBank("succeeds", "busy", "busy");
    const items = { ...charge, items: () => [0, 1, 2, 3, 4], concurrency: 2 };
    const bench = sagaBench(() => saga().forEach("charge", items).machine());
    expect(await cancel(bench)).toBe("paused,paused >  > cancelled");
    expect([bank.requests.length, bank.books.size]).toEqual([3, 0]);
  });

  it("starts no further round after a refusal whose transition threw, also in a replay of its history", async () => {
    const { bank, charge, saga } = openBank("declined");
    const between = { event: "NEW_CARD", timeoutMs: (): number => bug() };
    const bench = sagaBench(() =>
      saga()
        .step("charge", { ...charge, rounds: 2, between })
        .machine(),
    );
    expect(await cancel(bench)).toBe("max_attempts >  > cancelled");
    expect([bank.requests.length, bank.books.size]).toEqual([1, 0]);
  });

  it("ends a forEach whose list could not be computed", async () => {
    const { bank, charge, saga } = openBank();
    const bench = sagaBench(() =>
      saga()
        .forEach("charge", { ...charge, items: (): number[] => bug() })
        .machine(),
    );
    expect(await cancel(bench)).toBe("paused >  > cancelled");
    expect([bank.requests.length, bank.books.size]).toEqual([0, 0]);
  });

  it("compensates the items of a forEach whose next transition threw", async () => {
    const { bank, charge, plain, saga } = openBank();
    const charged = saga().forEach("charge", { ...charge, items: () => [0, 1] });
    const bench = sagaBench(() => charged.step("wrap", { ...plain, when: bug }).machine());
    expect(await cancel(bench)).toBe("max_attempts >  > cancelled");
    expect([bank.requests.length, bank.books.size]).toEqual([2, 0]);
  });

  it.each([
    ["has failed", () => ({}), 1],
    ["could not start", bug, 0],
  ])("does not run a child again that %s", async (_how, input, requestCount) => {
    const { bank, charge, saga } = openBank("declined");
    const payment = saga("payment").step("charge", charge).machine();
    const order = saga().step("pay", { invoke: payment, input, pauseOn: "any-error" }).machine();
    const bench = sagaBench(() => order, undefined, { machines: [payment] });
    expect(await cancel(bench)).toBe("paused >  > cancelled");
    expect([bank.requests.length, bank.books.size]).toEqual([requestCount, 0]);
  });

  it("is too late after the pivot, where a step stays paused", async () => {
    const { bank, charge, saga } = openBank("busy");
    const shipped = saga().step("ship", { invoke: bank.succeed, pivot: true });
    const bench = sagaBench(() => shipped.step("bill", { invoke: charge.invoke }).machine());
    expect(await cancel(bench)).toBe("paused > paused,too_late > active");
    expect(bank.refunds).toEqual([]);
  });

  it("asks a lookup only within the step's limit", async () => {
    const { bank, charge, saga } = openBank("dropped");
    const limit = { rate: { limit: 1, perMs: 10 * MINUTE_MS } };
    const bench = sagaBench(() =>
      saga()
        .step("charge", { ...charge, lookup: bank.lookup, limit } as never)
        .machine(),
    );
    expect(await cancel(bench)).toBe("paused > paused > active");
    bank.lookups = "refused";
    await bench.advance(10 * MINUTE_MS);
    expect([await bench.reported(), bank.requests.length, bank.books.size]).toEqual([[], 1, 0]);
  });
});

it("a parent whose branch fails ends the paused step of its child", async () => {
  const { bank, charge, saga } = openBank("busy");
  const payment = saga("payment").step("charge", charge).machine();
  const bench = sagaBench(
    (clock) => {
      const pack = () =>
        clock.sleep(1_000).then(() => Promise.reject(new NonRetryableError("none left")));
      const branches = { pay: { invoke: payment, input: () => ({}) }, pack: { invoke: pack } };
      return saga().parallel("both", branches).machine();
    },
    undefined,
    { machines: [payment] },
  );
  await bench.client.start("order", "o-1");
  await bench.advance(MINUTE_MS);
  expect([await bench.reported(), bank.requests.length, bank.books.size]).toEqual([[], 1, 0]);
});
