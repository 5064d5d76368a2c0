import { describe, expect, it } from "vitest";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { readLedger } from "../../../packages/core/src/stores/memory/lanes/read-ledger.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import type { DeclareSaga } from "../sagas/forward-shop.ts";

const SUBJECTS = ["a", "b", "c", "d"];
const retry = new RetryPolicy({ maxAttempts: 2, baseMs: 1, jitter: "none" });

/** Start four orders on one slot. A request takes 7 s of its 10 s, unless it is named in `failing`. */
async function setUp(
  { step = {}, service = {}, failing = "", callMs = 7_000 } = {},
  declare: DeclareSaga = defineSaga,
) {
  const clock = simulatedClock();
  const requests: string[] = [];
  const send =
    (name: string) =>
    async ({ subject, attempt }: { subject: string; attempt: number }) => {
      requests.push(`${name} ${subject}`);
      if (failing === name && attempt === 1)
        throw name === "ship" ? new NonRetryableError("no van") : new Error("busy");
      await clock.sleep(callMs);
    };
  const order = declare("order")
    .step("charge", {
      invoke: send("charge"),
      timeoutMs: 10_000,
      compensate: send("refund"),
      compensateTimeoutMs: 10_000,
      ...step,
    })
    .parallel("finish", {
      ship: { invoke: send("ship"), timeoutMs: 10_000 },
      mail: { invoke: send("mail"), timeoutMs: 10_000 },
    })
    .machine();
  const machines = [{ ...order, services: { charge: service } }];
  const engine = createMemoryEngine(defineProject({ name: "shop", machines }), {
    clock,
    concurrency: 1,
  });
  for (const subject of SUBJECTS) await engine.client.start("order", subject, {});
  const statesAfter = async (ms: number) => {
    await engine.advance(ms);
    return Promise.all(SUBJECTS.map(async (one) => (await engine.client.get("order", one))?.value));
  };
  return { engine, requests, statesAfter };
}

describe("a worker without a free slot", () => {
  it.for([
    ["steps", {}, "completed", 3],
    ["a step's retries", { step: { retry }, failing: "charge" }, "completed", 4],
    ["a service's retries", { service: { retry }, failing: "charge" }, "completed", 4],
    ["limited calls", { service: { concurrency: 3 } }, "completed", 3],
    ["compensations", { failing: "ship" }, "failed", 4],
  ] as const)("delays %s without timing them out", async ([, options, state, requestsEach]) => {
    const { engine, requests, statesAfter } = await setUp(options);
    expect(await statesAfter(200_000)).toEqual(SUBJECTS.map(() => state));
    expect(requests).toHaveLength(4 * requestsEach);
    expect(await engine.openLetters()).toEqual([]);
  });

  it("counts a timeout from the launch of its call", async () => {
    const { statesAfter } = await setUp({ callMs: 12_000 }, sagaBuilder);
    expect((await statesAfter(21_999))[1]).toEqual({ steps: "charge" });
    expect((await statesAfter(1))[1]).toBe("failed");
  });

  it.for(["cancelled", "terminated"])(
    "never sends the call of a saga that is %s meanwhile, and has no doubt about it",
    async (how) => {
      const { engine, requests } = await setUp();
      const key = { machineId: "order", subject: "d" };
      await engine.advance(11_000);
      if (how === "cancelled") await engine.client.cancel("order", "d");
      else engine.request({ ...key, action: { kind: "cancel" }, reason: "test", dryRun: false });
      await engine.advance(200_000);

      expect(requests.filter((one) => one.endsWith(" d"))).toEqual([]);
      expect(readLedger(engine.database, key)?.ledger).toMatchObject([{ state: "refused" }]);
      expect(await engine.openLetters()).toEqual([]);
    },
  );
});
