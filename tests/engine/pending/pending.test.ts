import { describe, expect, expectTypeOf, it } from "vitest";
import { parseChart } from "../../../packages/core/src/charts/parse-chart.ts";
import { nextLookupInMs } from "../../../packages/core/src/effects/pending-calls.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { timeBudgetOf } from "../../../packages/core/src/ports/time-budget-of.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { addedOptionsOf } from "../../../packages/core/src/sagas/added-options.ts";
import { findChangedStep } from "../../../packages/core/src/sagas/changed-steps.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { assertVerified } from "../../../packages/core/src/testing/kit/assert-verified.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { assertReplayConsistent } from "../../../packages/core/src/testing/kit/replay-instance.ts";
import type { DeclareSaga } from "../sagas/forward-shop.ts";
import { openMemoryBackend } from "../simulation/memory-backend.ts";
import { pendingContract } from "./pending.contract.ts";
import { createSlowBank, DAY_MS, MINUTE_MS } from "./slow-bank.ts";

describe("calls that finish later, in memory", () => pendingContract(openMemoryBackend));

const { charge, refund } = createSlowBank();
const orderWith = (options: object) =>
  defineSaga("order")
    .step("charge", { ...charge, ...refund, ...options })
    .machine();
const PLAIN = { pendingMs: undefined, abort: undefined, compensatePendingMs: undefined };

it.each([
  [{ lookup: undefined }, "has pendingMs, but no lookup"],
  [{ compensateLookup: undefined }, "has compensatePendingMs, but no compensateLookup"],
  [{ pendingMs: undefined }, "has abort, but no pendingMs"],
  [{ abort: undefined, abortAfterMs: 1 }, "has abortAfterMs, but no abort"],
  [{ abortAfterMs: 15 * DAY_MS }, "longer than its pendingMs"],
  [{ pendingMs: "14d" }, "pendingMs of step 'charge' must be a positive integer, got '14d'"],
  [{ abort: "cancel" }, "needs a function as abort"],
])("the builder refuses %o", (options, message) => {
  expect(() => orderWith(options)).toThrow(message);
});

it("a deploy check names the options when they are added or removed", () => {
  const [plain, pending] = [parseChart(orderWith(PLAIN).chart), parseChart(orderWith({}).chart)];
  expect(addedOptionsOf(plain, pending)).toEqual([
    "'compensatePendingMs' of step 'charge'",
    "'pendingMs' of step 'charge'",
  ]);
  expect(findChangedStep(pending, plain)).toContain("no longer has 'pendingMs'");
});

it("the time budget includes pendingMs", () => {
  expect(Number(timeBudgetOf(orderWith({}))) - Number(timeBudgetOf(orderWith(PLAIN)))).toBe(
    14 * DAY_MS,
  );
});

it.each([
  [0, 0, 5_000],
  [10 * MINUTE_MS, 10 * MINUTE_MS, 150_000],
  [29 * MINUTE_MS, 29 * MINUTE_MS, MINUTE_MS],
  [DAY_MS, DAY_MS, 60 * MINUTE_MS],
  [DAY_MS, 1_000, 5_000],
  [14 * DAY_MS - 7, DAY_MS, 7],
])(
  "at an age of %i ms, and %i ms after a hint, the next lookup is due in %i ms",
  (ageMs, quietMs, delayMs) => {
    const policy = { limitMs: 14 * DAY_MS, abortAfterMs: 30 * MINUTE_MS };
    expect(nextLookupInMs(policy, { ageMs, quietMs })).toBe(delayMs);
  },
);

it("the test kit waits for a step, awaits the lookup after a hint, and verifies the saga", async () => {
  const { bank, charge, refund } = createSlowBank();
  const order = defineSaga("order")
    .step("charge", { ...charge, ...refund })
    .step("ship", { invoke: async () => 1, pivot: true })
    .machine();
  const project = defineProject({ name: "shop", machines: [order] });
  const { client } = createMemoryEngine(project);
  await client.start(order, "o-1", {});
  expect(await client.step(order, "o-1", "charge")).toMatchObject({ status: "pending" });
  bank.finish("applied");
  await client.wake(order, "o-1");
  const outcome = await client.step(order, "o-1", "charge");
  expect(outcome).toEqual({ status: "succeeded", result: { id: bank.sent[0] } });
  if (outcome.status === "succeeded") expectTypeOf(outcome.result.id).toEqualTypeOf<string>();
  assertVerified(project);
});

it.each(["refused", "expired", "aborted for a sibling"])(
  "a saga whose pending call is %s replays consistently",
  async (end) => {
    const { bank, charge } = createSlowBank();
    const retry = new RetryPolicy({ maxAttempts: 2 });
    const pack = async () =>
      end === "aborted for a sibling" ? Promise.reject(new NonRetryableError("jammed")) : 1;
    const declare: DeclareSaga = end === "expired" ? sagaBuilder : defineSaga;
    const order = declare("order")
      .parallel("both", {
        charge: { ...charge, retry, pendingMs: MINUTE_MS },
        pack: { invoke: pack },
      })
      .machine();
    const engine = createMemoryEngine(defineProject({ name: "shop", machines: [order] }));
    await engine.client.start(order, "o-1", {});
    await engine.advance(1_000);
    if (end === "refused") bank.finish("refused");
    await engine.advance(2 * MINUTE_MS);
    expect((await engine.client.get(order, "o-1"))?.value).toBe("failed");
    await assertReplayConsistent(engine, "order", "o-1");
  },
);
