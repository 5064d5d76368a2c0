import { describe, expect, it } from "vitest";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import type { SagaOptions } from "../../../packages/core/src/sagas/builder-types.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { sagaBench } from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";

const DAY_MS = 86_400_000;
const PAUSING: SagaOptions = { pauseOn: "programming-error" };
const bug = () => new TypeError("Cannot read properties of undefined (reading 'id')");
const retry = new RetryPolicy({ maxAttempts: 2, baseMs: 100, jitter: "none" });

/** Run a saga whose charge step takes effect and then throws the next of `errors`, if any is left. */
async function run(errors: Error[], { saga = PAUSING, step = {} } = {}) {
  const world = { reserved: false, charges: new Set(), attempts: 0 };
  const bench = sagaBench(() =>
    sagaBuilder("order", saga)
      .step("reserve", {
        invoke: async () => void Object.assign(world, { reserved: true }),
        compensate: async () => void Object.assign(world, { reserved: false }),
      })
      .step("charge", {
        async invoke({ idempotencyKey }) {
          world.attempts += 1;
          world.charges.add(idempotencyKey);
          if (errors.length > 0) throw errors.shift();
          return "ch_1";
        },
        compensate: async ({ stepIdempotencyKey }) => world.charges.delete(stepIdempotencyKey),
        timeoutMs: 1_000,
        keyLifetimeMs: Infinity,
        ...step,
      })
      .machine(),
  );
  await bench.client.start("order", "o-1");
  await bench.advance(DAY_MS);
  const reasons = async () => (await bench.openLetters()).map(({ reason }) => reason);
  const state = async () => (await bench.client.get("order", "o-1"))?.value;
  return { ...bench, world, reasons, state };
}

describe("a saga that pauses on programming errors", () => {
  it("neither compensates nor times out while paused, and completes with a single charge once its dead letter is replayed", async () => {
    const bench = await run([bug()]);
    expect([await bench.reasons(), await bench.state()]).toEqual([["paused"], { steps: "charge" }]);

    await bench.replay();

    expect(await bench.client.result("order", "o-1")).toMatchObject({ charge: "ch_1" });
    expect([bench.world.reserved, bench.world.charges.size]).toEqual([true, 1]);
    expect(await bench.reasons()).toEqual([]);
  });

  it("stays paused when the replay hits the same bug", async () => {
    const bench = await run([bug(), bug()]);
    expect(JSON.stringify(await bench.replay({ dryRun: true }))).toContain("pauses again");
    await bench.replay();
    expect([await bench.reasons(), bench.world.reserved]).toEqual([["paused"], true]);
  });

  it("pauses only after the step has used all its attempts", async () => {
    const recovered = await run([new SyntaxError("Unexpected token '<'")], { step: { retry } });
    expect([await recovered.reasons(), await recovered.state()]).toEqual([[], "completed"]);

    const paused = await run([bug(), bug()], { step: { retry } });
    expect(await paused.reasons()).toEqual(["paused"]);
    await paused.replay();
    expect([await paused.state(), paused.world.charges.size]).toEqual(["completed", 1]);
  });

  it("dead-letters the step as unknown_outcome if the replayed call is refused, because the first attempt may have taken effect", async () => {
    const bench = await run([bug(), new NonRetryableError("declined")]);
    await bench.replay();
    expect([await bench.reasons(), bench.world.reserved]).toEqual([["unknown_outcome"], false]);

    await bench.replay();
    expect([await bench.reasons(), bench.world.charges.size]).toEqual([[], 0]);
  });

  it("compensates once it is cancelled and its dead letter is replayed, even if the bug remains", async () => {
    const bench = await run([bug(), bug()]);
    await bench.client.cancel("order", "o-1");
    await bench.runUntilQuiet();
    await bench.replay();
    expect([await bench.reasons(), bench.world.reserved]).toEqual([["unknown_outcome"], false]);
  });

  describe.each(["replay", "resume"] as const)("when the attempt of a %s fails", (kind) => {
    async function repair({ isCancelled = true, pivot = false } = {}) {
      const step = { retry, pauseOn: "any-error", ...(pivot && { pivot, compensate: undefined }) };
      const bench = await run([bug(), bug(), bug()], { step });
      if (isCancelled) await bench.client.cancel("order", "o-1");
      await bench.runUntilQuiet();
      await (kind === "replay" ? bench.replay() : bench.act({ kind }));
      await bench.advance(DAY_MS);
      return [bench.world.attempts, await bench.state(), await bench.reasons()];
    }

    it("retries the step", async () => {
      expect(await repair({ isCancelled: false })).toEqual([4, "completed", []]);
    });

    it("compensates without a retry if it was cancelled while paused", async () => {
      expect(await repair()).toEqual([3, "failed", ["unknown_outcome"]]);
    });

    it("pauses again without a retry if it was cancelled at a pivot in doubt", async () => {
      expect(await repair({ pivot: true })).toEqual([3, { steps: "charge" }, ["paused"]]);
    });
  });

  it("does not predict the next step for a replay or resume once it is cancelled", async () => {
    const bench = await run([bug()]);
    const resume = () => bench.act({ kind: "resume" }, { dryRun: true });
    expect(JSON.stringify(await resume())).toContain("pauses again");
    await bench.client.cancel("order", "o-1");
    await bench.runUntilQuiet();
    const warnings = [expect.stringContaining("being cancelled")];
    const cancelling = { branches: [], warnings };
    expect([await bench.replay({ dryRun: true }), await resume()]).toMatchObject([
      cancelling,
      cancelling,
    ]);
  });

  it("stays stuck if its dead letter is resolved, which the resolution and a waiting client both say", async () => {
    const bench = await run([bug()]);
    const letterId = (await bench.openLetters())[0]?.id ?? "";
    const id = bench.request({ kind: "resolve", letterId, dryRun: false, reason: "test" });
    await bench.runUntilQuiet();
    expect(bench.database.commands.get(id)?.result).toMatchObject({
      warnings: [expect.stringContaining("stays stuck")],
    });
    await expect(bench.client.result("order", "o-1", { timeoutMs: 100 })).rejects.toThrow(
      "'charge' has stopped and needs an operator",
    );
  });

  it.each([
    new Error("card declined"),
    new TypeError("fetch failed", { cause: Object.assign(new Error(), { code: "ECONNREFUSED" }) }),
  ])("fails instead of pausing on %s", async (error) => {
    const bench = await run([error]);
    expect([await bench.state(), bench.world.reserved]).toEqual(["failed", false]);
  });

  it("pauses when a custom pauseOn predicate returns true or throws", async () => {
    const saga = {
      pauseOn: (error: unknown) => (error as { response: Response }).response.status === 401,
    };
    const withStatus = (status: number) => Object.assign(new Error(), { response: { status } });
    expect(await (await run([withStatus(401)], { saga })).reasons()).toEqual(["paused"]);
    expect(await (await run([withStatus(402)], { saga })).state()).toEqual("failed");
    expect(await (await run([new Error()], { saga })).reasons()).toEqual(["paused"]);
  });

  it("pauses only if pauseOn is set to a valid value, and the option does not change the generated chart", async () => {
    expect(await (await run([bug()], { saga: {} })).state()).toEqual("failed");
    const chart = (options: object) =>
      sagaBuilder("order", options).step("a", { invoke: "a" }).build();
    expect(chart({ pauseOn: "programming-error" })).toEqual(chart({}));
    expect(() => chart({ pauseOn: "bug" })).toThrow("pauseOn must be 'programming-error'");
  });
});
