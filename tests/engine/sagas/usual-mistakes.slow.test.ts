import { describe, expect, it } from "vitest";
import { jsonLogger } from "../../../packages/core/src/kernel/logger.ts";
import {
  NonRetryableError,
  RetryAfterError,
} from "../../../packages/core/src/kernel/retry-errors.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { diagnoseInMemory } from "../../../packages/core/src/testing/fixtures/operations/diagnose-in-memory.ts";
import { sagaBench } from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";
import { HOUR_MS, refusal } from "./forward-shop.ts";

const answer = (statusCode: number, message = `bank answered ${statusCode}`) =>
  Object.assign(new Error(message), { statusCode });
const retry = new RetryPolicy({ maxAttempts: 3, baseMs: 60_000, jitter: "none" });
const once = new RetryPolicy({ maxAttempts: 1 });
const compensate = async () => {};

type Invoke = () => Promise<null>;

/** Start two orders, whose step throws these errors in turn, and then the last one for good. */
async function place(declare: (invoke: Invoke) => MachineDefinition, ...errors: unknown[]) {
  const lines: string[] = [];
  const attempts = new Map<string, number>();
  const invoke = async ({ subject = "" } = {}): Promise<null> => {
    const made = attempts.get(subject) ?? 0;
    attempts.set(subject, made + 1);
    throw errors[made] ?? errors.at(-1);
  };
  const logger = jsonLogger((line) => lines.push(line));
  const bench = sagaBench(() => declare(invoke), logger);
  for (const subject of ["o-1", "o-2"]) await bench.client.start("order", subject);
  await bench.runUntilQuiet();
  return {
    bench,
    warnings: () => lines.filter((line) => line.includes("throw NonRetryableError")).length,
    /** The order's status, and whether its diagnosis names the remedy. */
    async after(ms: number) {
      await bench.advance(ms);
      const { diagnosis } = diagnoseInMemory(bench.database, "o-1");
      const state = await bench.client.get("order", "o-1");
      return [state?.shownStatus, diagnosis?.summary.includes("NonRetryableError")];
    },
  };
}

const charge = (options: object) => (invoke: Invoke) =>
  defineSaga("order")
    .step("charge", { invoke, compensate, retry, ...options })
    .machine();
const builtCharge = (options: object) => (invoke: Invoke) =>
  sagaBuilder("order")
    .step("charge", { invoke, compensate, ...options })
    .machine();
const payout = (invoke: Invoke) =>
  defineSaga("order")
    .forEach("pay", { items: () => [1], invoke, compensate, retry })
    .machine();

describe("NonRetryableError", () => {
  it.each([
    ["a 402", answer(402), true],
    ["a 422 as the cause", new Error("no charge", { cause: answer(422) }), true],
    ["a 408", answer(408), false],
    ["a 409", answer(409), false],
    ["a 429", answer(429), false],
    ["a 503", answer(503), false],
    ["a plain error", new Error("declined"), false],
    [
      "an error without an effect",
      Object.assign(new Error("busy"), { outcomeUnknown: false }),
      false,
    ],
    ["a wanted retry", new RetryAfterError("soon", { retryAfterMs: 9, cause: answer(404) }), false],
  ])(
    "for %s, is named while retrying, once paused and in the log: $2",
    async (_, error, isNamed) => {
      for (const declare of [charge({}), payout]) {
        const { after, warnings } = await place(declare, error);
        expect(await after(0)).toEqual(["retrying", isNamed]);
        expect(await after(HOUR_MS)).toEqual(["paused", isNamed]);
        expect(warnings()).toBe(Number(isNamed));
      }
    },
  );

  it.each([
    ["pauses after one attempt", charge({ retry: once }), answer(402), ["paused", true], 1],
    ["is retried by its chart", builtCharge({ retry }), answer(402), ["compensated", false], 1],
    ["compensates at once", builtCharge({}), answer(402), ["compensated", false], 0],
    [
      "goes on at once",
      charge({ retry: once, continueOn: "refusal" }),
      answer(402),
      ["completed", false],
      0,
    ],
    [
      "pauses although it is marked",
      charge({ pauseOn: "any-error" }),
      new NonRetryableError("declined", { cause: answer(402) }),
      ["paused", false],
      0,
    ],
  ])("is named only where it helps a refusal that %s", async (_, declare, error, end, count) => {
    const { after, warnings } = await place(declare, error);
    expect([await after(HOUR_MS), warnings()]).toEqual([end, count]);
  });
});

describe("the dead letter of an unknown outcome", () => {
  const letterOf = async (...order: Parameters<typeof place>) => {
    const { bench } = await place(...order);
    await bench.advance(HOUR_MS);
    const [letter] = await bench.openLetters();
    expect(letter?.reason).toBe("unknown_outcome");
    return letter;
  };
  const impatient = charge({ pauseOn: "programming-error" });
  const unsure = async () => ({ found: "nothing" });

  it.each([
    ["a step", charge({}), refusal, true],
    ["a step with rounds", charge({ rounds: 2 }), refusal, true],
    ["an item", payout, refusal, true],
    ["a step with a lookup", charge({ lookup: unsure }), refusal, false],
    ["a step with a key per attempt", builtCharge({ retry, keyPerAttempt: true }), refusal, false],
    ["a step that is turned away", impatient, answer(429), false],
  ])("of %s after a 503 names lookup: $3", async (_, declare, last, isNamed) => {
    const letter = await letterOf(declare, answer(503), last);
    expect(letter?.errors.at(-1)?.message.includes("give the step a lookup")).toBe(isNamed);
  });

  it("does not take a cancellation between attempts for a refusal", async () => {
    const { bench } = await place(charge({}), answer(503));
    await bench.client.cancel("order", "o-1");
    await bench.advance(1_000);
    expect(await bench.reported()).toEqual([expect.stringMatching(/bank answered 503$/)]);
  });

  it.each(["down", "down\nfor now", "down ".repeat(2_000)])(
    "stays in the group of those that name no remedy: %#",
    async (message) => {
      const named = await letterOf(impatient, answer(503, message), refusal);
      const plain = await letterOf(impatient, answer(503, message));
      expect(named?.fingerprint).toEqual(expect.any(String));
      expect(named?.errors.at(-1)?.message).toContain("give the step a lookup");
      expect(named?.fingerprint).toBe(plain?.fingerprint);
    },
  );

  it("is not needed once the step has the lookup that it names", async () => {
    let isDeclined = false;
    const lookup = async () => ({ found: isDeclined ? "refused" : "nothing" });
    const declare = (invoke: (call: object) => Promise<null>) =>
      charge({ lookup })((call = {}) =>
        invoke(call).catch((error) => {
          isDeclined ||= error === refusal;
          throw error;
        }),
      );
    const { bench, after } = await place(declare, answer(503), refusal);
    expect([await after(HOUR_MS), await bench.reported()]).toEqual([["compensated", false], []]);
  });
});

describe("a refusal that a lookup confirms", () => {
  const FOUND = "the lookup of 'charge' found that its provider refused the call";
  const REASON = "insufficient funds";
  const declined = new NonRetryableError(REASON);
  /** Its lookup finds nothing this many times per order, and then the refusal. */
  const confirming = (misses: number, options = {}) => {
    const asked: string[] = [];
    const lookup = async ({ subject = "" }) => {
      asked.push(subject);
      return {
        found: asked.filter((one) => one === subject).length > misses ? "refused" : "nothing",
      };
    };
    return charge({ lookup, ...options });
  };

  it.each([
    ["a decline", 2, [answer(503), declined], REASON],
    ["a library's 402", 2, [answer(503), answer(402, REASON)], REASON],
    [
      "a 402 that is confirmed before the next attempt",
      3,
      [answer(503), answer(402, REASON)],
      REASON,
    ],
    ["a 503", 0, [answer(503)], FOUND],
    ["a 429", 2, [answer(503), answer(429)], FOUND],
    ["a 503 that follows a 404", 0, [answer(404), answer(503)], FOUND],
  ])("keeps the reason, if any, of %s", async (_, misses, errors, message) => {
    const { bench } = await place(confirming(misses), ...errors);
    await bench.advance(HOUR_MS);
    expect(await bench.client.get("order", "o-1")).toMatchObject({
      shownStatus: "compensated",
      context: { error: { type: "LookupRefusedError", code: "LOOKUP_REFUSED", message } },
      ledger: [{ state: "refused", source: "lookup" }],
    });
  });

  it("masks the reason", async () => {
    const leak = new NonRetryableError("declined with password=hunter2secret");
    const { bench } = await place(confirming(2), answer(503), leak);
    await bench.advance(HOUR_MS);
    const text = JSON.stringify(await bench.client.get("order", "o-1"));
    expect(text).toContain("declined with");
    expect(text).not.toContain("hunter2secret");
  });

  it("stays in the group of those without a reason", async () => {
    const letterOf = async (misses: number, ...errors: unknown[]) => {
      const { bench } = await place(confirming(misses, { pauseOn: "any-error" }), ...errors);
      await bench.advance(HOUR_MS);
      return (await bench.openLetters())[0];
    };
    const named = await letterOf(2, answer(503), declined);
    const plain = await letterOf(0, answer(503));
    expect(named?.errors.at(-1)).toMatchObject({ message: REASON, found: "refused" });
    expect(plain?.errors.at(-1)?.message).toBe(FOUND);
    expect(named?.fingerprint).toBe(plain?.fingerprint);
  });
});
