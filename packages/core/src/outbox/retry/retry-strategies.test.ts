import { describe, expect, it } from "vitest";
import { InvalidConfigError } from "../../kernel/errors.ts";
import { RetryPolicy } from "../../sagas/retry-policy.ts";
import { readGolden } from "../../testing/fixtures/golden.ts";
import { queueBench } from "../../testing/fixtures/outbox/queue-bench.ts";
import {
  constantRetry,
  type ExponentialRetryOptions,
  exponentialRetry,
  linearRetry,
  noRetry,
  policyRetry,
} from "./retry-strategies.ts";
import type { RetryStrategy } from "./retry-strategy.ts";

interface FaststreamCase {
  readonly strategy: string;
  readonly args: Readonly<Record<string, number | string>>;
  readonly delays_by_attempt_1_to_7_null_is_terminal?: readonly (number | null)[];
  readonly delays?: readonly (number | null)[];
}

const ms = (seconds: number | string | undefined) =>
  seconds === undefined ? undefined : Number(seconds) * 1_000;
const count = (value: number | string | undefined) =>
  value === undefined ? undefined : Number(value);

/** Build the strategy that corresponds to a faststream-outbox case. */
function strategyOf({ strategy, args }: FaststreamCase): RetryStrategy {
  const limits = {
    attemptsMax: count(args.max_attempts),
    totalMsMax: ms(args.max_total_delay_seconds),
  };
  if (strategy === "NoRetry") return noRetry;
  if (strategy.startsWith("ConstantRetry")) {
    return constantRetry({ ...limits, delayMs: ms(args.delay_seconds) ?? 0 });
  }
  const initialMs = ms(args.initial_delay_seconds) ?? 0;
  if (strategy === "LinearRetry") {
    return linearRetry({ ...limits, initialMs, stepMs: ms(args.step_seconds) ?? 0 });
  }
  const share = count(args.jitter_factor);
  const options: ExponentialRetryOptions = {
    ...limits,
    initialMs,
    factor: count(args.multiplier),
    maxMs: ms(args.max_delay_seconds),
    ...(share === undefined ? {} : { jitter: { kind: "added", share }, rng: () => 0.5 }),
  };
  return exponentialRetry(options);
}

/** The delays, in seconds, when each attempt fails as soon as it is due; null once retrying stops. */
function secondsOf(strategy: RetryStrategy, tries: number): readonly (number | null)[] {
  const delays: (number | null)[] = [];
  let failingForMs = 0;
  for (let attempts = 1; attempts <= tries; attempts += 1) {
    const delayMs = strategy({ attempts, error: new Error("no"), failingForMs });
    delays.push(delayMs === undefined ? null : delayMs / 1_000);
    if (delayMs === undefined) break;
    failingForMs += delayMs;
  }
  return delays;
}

describe("retry strategies", () => {
  for (const golden of ["faststream_retry_010", "faststream_retry_head"]) {
    for (const one of readGolden<{ cases: readonly FaststreamCase[] }>(golden).cases) {
      it(`give the same delays as faststream-outbox's ${one.strategy} in the golden file ${golden} [RTY-06] [RTY-07] [RTY-10]`, () => {
        const delays = one.delays ?? one.delays_by_attempt_1_to_7_null_is_terminal ?? [];
        expect(delays.length).toBeGreaterThan(0);
        expect(secondsOf(strategyOf(one), delays.length)).toEqual(delays);
      });
    }
  }

  it("apply jitter above and below the delay, even at the maximum delay, as the txoutbox library does [RTY-11]", () => {
    const { defaults, cases } = readGolden<{
      readonly defaults: Readonly<Record<"base_s" | "factor" | "maximum_s" | "jitter", number>>;
      readonly cases: readonly {
        readonly attempt: number;
        readonly r: number;
        readonly delay_s: number;
      }[];
    }>("txoutbox_backoff");
    for (const { attempt, r, delay_s } of cases) {
      const strategy = exponentialRetry({
        initialMs: defaults.base_s * 1_000,
        factor: defaults.factor,
        maxMs: defaults.maximum_s * 1_000,
        rng: () => r,
        jitter: { kind: "around", share: defaults.jitter },
      });
      const failure = { attempts: attempt, error: undefined, failingForMs: 0 };
      expect(strategy(failure)).toBeCloseTo(delay_s * 1_000, 6);
    }
  });

  it("receive the error that a queue's handler threw, so they can retry only transient errors [RTY-08] [EXA-10]", async () => {
    class TransientError extends Error {}
    const thrown = { transient: new TransientError("busy"), permanent: new TypeError("bad") };
    const received: unknown[] = [];
    const backoff = constantRetry({ delayMs: 5_000 });
    const retry: RetryStrategy = (failure) => {
      received.push(failure.error);
      return failure.error instanceof TransientError ? backoff(failure) : undefined;
    };
    const { queue, add, clock, outbox, row } = queueBench();
    const [transientId] = add(["transient", "permanent"]);
    const handled: unknown[] = [];
    const consumer = queue();
    consumer.subscribe(
      ["orders"],
      ({ body }) => {
        const isFirstAttempt = !handled.includes(body);
        handled.push(body);
        if (isFirstAttempt) throw body === "transient" ? thrown.transient : thrown.permanent;
      },
      { retry, concurrency: 1 },
    );

    await consumer.drain();
    expect(received).toHaveLength(2);
    expect(received[0]).toBe(thrown.transient);
    expect(received[1]).toBe(thrown.permanent);
    expect(outbox.letters()).toMatchObject([{ error: "TypeError: bad" }]);

    clock.advance(4_999);
    expect(await consumer.drain()).toBe(0);
    clock.advance(1);
    await consumer.drain();
    expect(handled).toEqual(["transient", "permanent", "transient"]);
    expect(row(transientId)).toMatchObject({ status: "delivered" });
    expect(outbox.letters()).toHaveLength(1);
  });

  it("can be built from a saga's `RetryPolicy`", () => {
    const strategy = policyRetry(new RetryPolicy({ maxAttempts: 2, baseMs: 7, jitter: "none" }));
    expect(secondsOf(strategy, 3)).toEqual([0.007, null]);
  });

  it.each<[string, () => RetryStrategy]>([
    ["delayMs", () => constantRetry({ delayMs: -1 })],
    ["stepMs", () => linearRetry({ initialMs: 1, stepMs: Number.NaN })],
    ["initialMs", () => linearRetry({ initialMs: Number.POSITIVE_INFINITY, stepMs: 1 })],
    ["factor", () => exponentialRetry({ initialMs: 1, factor: 0.5 })],
    ["maxMs", () => exponentialRetry({ initialMs: 2, maxMs: 1 })],
    [
      "jitter.share",
      () => exponentialRetry({ initialMs: 1, jitter: { kind: "around", share: 1.1 } }),
    ],
    ["attemptsMax", () => constantRetry({ delayMs: 1, attemptsMax: 0 })],
    ["totalMsMax", () => constantRetry({ delayMs: 1, totalMsMax: -1 })],
  ])("reject an invalid %s and name the setting [ERR-04]", (setting, make) => {
    expect(make).toThrow(InvalidConfigError);
    expect(make).toThrow(setting);
  });

  it("throw for attempt number 0, or if `rng` returns a value outside 0 to 1 [RTY-11]", () => {
    const jitter = { kind: "added", share: 0.5 } as const;
    const strategy = exponentialRetry({ initialMs: 1, jitter, rng: () => 1.01 });
    expect(() => strategy({ attempts: 0, error: undefined, failingForMs: 0 })).toThrow("attempts");
    expect(() => strategy({ attempts: 1, error: undefined, failingForMs: 0 })).toThrow("rng");
  });
});
