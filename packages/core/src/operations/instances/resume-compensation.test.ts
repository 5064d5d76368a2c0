import { describe, expect, it } from "vitest";
import { refusing, sagaBench, startOf } from "../../../../../tests/engine/sagas/saga-project.ts";
import type { JsonObject } from "../../kernel/json.ts";
import { NonRetryableError } from "../../kernel/retry-errors.ts";
import { defineSaga } from "../../sagas/define-saga.ts";
import {
  everythingIn,
  onlyLetter,
  operate,
} from "../../testing/fixtures/operations/operation-bench.ts";
import { createMemoryEngine } from "../../testing/kit/memory-engine.ts";
import { simulatedClock } from "../../testing/kit/simulated-clock.ts";

/** How long the slow fake call takes; shorter than the call timeout. */
const CALL_MS = 20_000;

describe("resuming a saga whose compensation failed", () => {
  const saga = () =>
    defineSaga("fulfil", { startEvent: "START" })
      .step("reserve", { invoke: "reserveStock", compensate: "releaseStock" })
      .step("charge", { invoke: "chargeCard", compensate: "refundCard" })
      .step("ship", { invoke: "ship" });
  const on = { machineId: "fulfil" };

  it("retries the compensation with the same idempotency key, then compensates the remaining steps", async () => {
    const keys: string[] = [];
    const world = { broken: true };
    const bench = sagaBench(saga(), {
      ship: refusing("no courier"),
      refundCard: ({ idempotencyKey }) => {
        keys.push(idempotencyKey);
        if (world.broken) throw new NonRetryableError("bank down");
        return "refunded";
      },
    });
    const engine = createMemoryEngine(bench.project);
    await engine.handle(startOf("fulfil"));
    expect(await engine.findInstance("fulfil", "o-1")).toMatchObject({
      states: ["compensationFailed"],
      status: "done",
      phase: "failed",
    });
    const letter = await onlyLetter(engine);
    const before = await everythingIn(engine);
    const dry = await operate(engine, { kind: "resume" }, { ...on, dryRun: true });
    expect(dry).toMatchObject({
      outcome: "processed",
      after: { states: ["compensating.charge"], status: "active" },
      effects: [{ src: "refundCard", ref: "compensate_charge" }],
      branches: [
        { when: "answers", states: ["compensating.reserve"] },
        { when: "fails", states: ["compensationFailed"] },
      ],
      resolves: [letter.id],
    });
    expect(await everythingIn(engine)).toEqual(before);

    world.broken = false;
    await operate(engine, { kind: "resume" }, on);

    expect(await engine.findInstance("fulfil", "o-1")).toMatchObject({
      states: ["failed"],
      phase: "compensated",
      context: { compensated: ["charge", "reserve"] },
    });
    expect(bench.calls.slice(-3)).toEqual(["refundCard o-1", "refundCard o-1", "releaseStock o-1"]);
    expect(new Set(keys).size).toBe(1);
    expect(await engine.openLetters()).toEqual([]);
    expect((await engine.inspect.letters())[0]).toMatchObject({ resolution: "resumed" });
  });

  it("creates a new dead letter when the compensation fails again", async () => {
    const bench = sagaBench(saga(), {
      ship: refusing("no courier"),
      refundCard: refusing("bank down"),
    });
    const engine = createMemoryEngine(bench.project);
    await engine.handle(startOf("fulfil"));
    const first = await onlyLetter(engine);
    await operate(engine, { kind: "resume" }, on);
    const second = await onlyLetter(engine);
    expect(second.id).not.toBe(first.id);
    expect((second.snapshot as JsonObject).value).toBe("compensationFailed");
  });

  it("lets an operator skip the compensation once it is running again", async () => {
    const clock = simulatedClock();
    const bench = sagaBench(saga(), {
      ship: refusing("no courier"),
      refundCard: ({ signal }, n) => {
        if (n === 0) throw new NonRetryableError("bank down");
        return clock.sleep(CALL_MS, signal).then(() => "refunded");
      },
    });
    const engine = createMemoryEngine(bench.project, { clock });
    await engine.handle(startOf("fulfil"));
    await operate(engine, { kind: "resume" }, on);
    await operate(engine, { kind: "skip", output: "refunded by hand" }, on);
    expect(await engine.findInstance("fulfil", "o-1")).toMatchObject({
      states: ["failed"],
      phase: "compensated",
      context: { compensated: ["charge", "reserve"] },
    });
  });
});
