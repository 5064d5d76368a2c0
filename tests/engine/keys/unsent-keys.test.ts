import { describe, expect, it } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { HOUR_MS, lostAnswer, outage } from "../sagas/forward-shop.ts";
import { DAY_MS, retryEvery } from "./key-shop.ts";

const MINUTE_MS = 60_000;
const busy = Object.assign(new Error("too many requests"), { status: 429 });
/** The step's own database is down, which it may have noticed after its request. */
const databaseDown = Object.assign(new Error("connect ECONNREFUSED"), { code: "ECONNREFUSED" });
const times = (count: number, error: Error): Error[] => Array<Error>(count).fill(error);

describe.each([
  ["on its call", defineSaga],
  ["in its chart", sagaBuilder],
] as const)("a step with a key lifetime of an hour, and retries %s", (_where, declare) => {
  /** Attempts are `everyMs` apart, and throw these errors until none is left. */
  async function charge(everyMs: number, errors: readonly Error[]) {
    const firstSentAt = new Set<number>();
    let attempts = 0;
    const order = (declare as typeof defineSaga)("order")
      .step("charge", {
        async invoke(call) {
          firstSentAt.add(call.firstSentAt.getTime());
          const error = errors[attempts++];
          if (error) throw error;
        },
        retry: retryEvery(everyMs, 500),
        keyLifetimeMs: HOUR_MS,
      })
      .machine();
    const engine = createMemoryEngine(defineProject({ name: "shop", machines: [order] }));
    await engine.client.start("order", "o-1", {});
    await engine.advance(2 * DAY_MS);
    expect(firstSentAt.size).toBe(1);
    return attempts;
  }

  it.each([
    [
      "is sent again after a lost response that follows hours without a connection",
      20,
      [...times(9, outage), lostAnswer],
      11,
    ],
    [
      "stops an hour after the first attempt that connected",
      20,
      [...times(9, outage), ...times(9, lostAnswer)],
      12,
    ],
    ["counts from a 429, which may hide a charge", 20, [busy, ...times(8, outage), lostAnswer], 10],
    [
      "counts from a 429 that follows failures to connect",
      20,
      [...times(4, outage), busy, ...times(4, outage), lostAnswer],
      10,
    ],
    [
      "counts from a failure to connect that may not be its request's",
      20,
      times(9, databaseDown),
      3,
    ],
    [
      "still counts from a 429 after more than 100 further errors",
      1,
      [outage, busy, ...times(110, outage), lostAnswer],
      113,
    ],
  ])("%s", async (_what, minutes, errors, attempts) => {
    expect(await charge(minutes * MINUTE_MS, errors)).toBe(attempts);
  });
});

it("a key's lifetime starts when its attempt began, and not when that attempt failed", async () => {
  const clock = simulatedClock();
  let attempts = 0;
  const order = defineSaga("order")
    .step("charge", {
      async invoke() {
        if (++attempts === 1) throw outage;
        await clock.sleep(50 * MINUTE_MS);
        throw lostAnswer;
      },
      retry: retryEvery(20 * MINUTE_MS, 5),
      timeoutMs: HOUR_MS,
      keyLifetimeMs: HOUR_MS,
    })
    .machine();
  const engine = createMemoryEngine(defineProject({ name: "shop", machines: [order] }), { clock });
  await engine.client.start("order", "o-1", {});
  await engine.advance(DAY_MS);
  expect(attempts).toBe(2);
});

it("an order that could not connect all weekend survives a lost response after its resume", async () => {
  const errors = [outage, outage, lostAnswer];
  const order = defineSaga("order")
    .step("charge", {
      async invoke() {
        const error = errors.shift();
        if (error) throw error;
      },
      retry: retryEvery(1_000),
    })
    .machine();
  const engine = createMemoryEngine(defineProject({ name: "shop", machines: [order] }));
  await engine.client.start("order", "o-1", {});
  await engine.advance(3 * DAY_MS);
  const key = { machineId: "order", subject: "o-1" };
  engine.request({ ...key, action: { kind: "resume" }, dryRun: false, reason: "the bank is back" });
  await engine.advance(HOUR_MS);
  expect((await engine.client.get("order", "o-1"))?.shownStatus).toBe("completed");
});

it("a call that cannot connect for longer than its key's lifetime waits at its gate, and survives a lost response", async () => {
  const errors = [lostAnswer];
  let isDown = true;
  const order = defineSaga("order")
    .step("charge", {
      async invoke() {
        const error = isDown ? outage : errors.shift();
        if (error) throw error;
      },
      keyLifetimeMs: 10 * MINUTE_MS,
    })
    .machine();
  const engine = createMemoryEngine(defineProject({ name: "shop", machines: [order] }));
  await engine.client.start("order", "o-1", {});
  await engine.advance(HOUR_MS / 2);
  isDown = false;
  await engine.advance(HOUR_MS);
  expect((await engine.client.get("order", "o-1"))?.shownStatus).toBe("completed");
  expect(await engine.inspect.letters()).toEqual([]);
});

it("the ledger does not count the attempt that a cancellation ends during its backoff", async () => {
  const order = defineSaga("order")
    .step("charge", { invoke: () => Promise.reject(lostAnswer), retry: retryEvery(MINUTE_MS, 5) })
    .machine();
  const engine = createMemoryEngine(defineProject({ name: "shop", machines: [order] }));
  await engine.client.start("order", "o-1", {});
  await engine.advance(1_000);
  await engine.client.cancel("order", "o-1");
  await engine.advance(HOUR_MS);
  expect((await engine.client.get("order", "o-1"))?.ledger).toMatchObject([{ attempts: 1 }]);
});
