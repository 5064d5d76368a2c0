import { describe, expect, it } from "vitest";
import { createActor, fromPromise, setup, toPromise } from "xstate";
import type { ServiceCall } from "../../../packages/core/src/charts/logic.ts";
import { durableCall } from "../../../packages/core/src/instances/actors/remote-actors.ts";
import {
  NonRetryableError,
  RetryAfterError,
} from "../../../packages/core/src/kernel/retry-errors.ts";
import { saveProgress } from "../../../packages/core/src/kernel/save-progress.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { sagaBench } from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";
import { assertReplayConsistent } from "../../../packages/core/src/testing/kit/replay-instance.ts";
import type { SimulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";

const DAY_MS = 86_400_000;
const retry = new RetryPolicy({ maxAttempts: 3, baseMs: 100, jitter: "none" });
type Call = Omit<ServiceCall, "context">;
type Attempt = (call: Call, clock: SimulatedClock) => Promise<unknown>;

const refuse = async () => {
  throw new Error("declined");
};
const PLACES = {
  "a saga step": (invoke: (call: Call) => Promise<unknown>) =>
    defineSaga("order")
      .step("work", { invoke, retry, timeoutMs: 5_000, keyLifetimeMs: Infinity })
      .machine(),
  "a step whose retries are in its chart": (invoke: (call: Call) => Promise<unknown>) =>
    sagaBuilder("order")
      .step("work", { invoke, retry, timeoutMs: 5_000, keyLifetimeMs: Infinity })
      .machine(),
  "a compensation": (compensate: (call: Call) => Promise<unknown>) =>
    defineSaga("order")
      .step("work", {
        invoke: async () => 1,
        compensate,
        compensateRetry: retry,
        compensateTimeoutMs: 5_000,
      })
      .step("fail", { invoke: () => Promise.reject(new NonRetryableError("sold out")) })
      .machine(),
  "a call that the engine retries": (invoke: (call: Call) => Promise<unknown>) => ({
    ...sagaBuilder("order").step("work", { invoke }).machine(),
    services: { work: { retry, timeoutMs: 5_000 } },
  }),
};

/** Run a saga in which the nth attempt of the call at `place` executes `attempts[n]`. Any further attempts succeed. */
async function run(place: keyof typeof PLACES, ...attempts: Attempt[]) {
  const seen: { atMs: number; progress: unknown }[] = [];
  const bench = sagaBench((clock) => {
    const startMs = clock.now().getTime();
    return PLACES[place](async (call) => {
      seen.push({ atMs: clock.now().getTime() - startMs, progress: call.progress });
      await attempts[seen.length - 1]?.(call, clock);
    });
  });
  await bench.client.start("order", "o-1");
  await bench.advance(8 * DAY_MS);
  return {
    bench,
    times: seen.map(({ atMs }) => atMs),
    progress: seen.map(({ progress }) => progress),
  };
}

const asking =
  (options: (now: Date) => ConstructorParameters<typeof RetryAfterError>[1]): Attempt =>
  async (_call, clock) => {
    throw new RetryAfterError("429", options(clock.now()));
  };
const inAMinute = (now: Date) => new Date(now.getTime() + 60_000);

describe.each(Object.keys(PLACES) as (keyof typeof PLACES)[])(
  "when %s is attempted more than once",
  (place) => {
    it("the next attempt waits for the delay given in a RetryAfterError, and follows the retry policy after any other error", async () => {
      const { bench, times } = await run(
        place,
        asking(() => ({ retryAfter: "120" })),
        refuse,
      );
      expect(times).toEqual([0, 120_000, 120_200]);
      await assertReplayConsistent(bench, "order", "o-1");
    });

    it("each attempt receives the most recently saved progress, even if the previous attempt saved none", async () => {
      const save: Attempt = async (call) => {
        void saveProgress(call, { page: 1 });
        void saveProgress({ ...call }, { page: 2 });
        await refuse();
      };
      expect((await run(place, save, refuse)).progress).toEqual([
        undefined,
        { page: 2 },
        { page: 2 },
      ]);
    });

    it("progress saved before a timeout is kept, and the timed-out attempt cannot save any more", async () => {
      let refusal: unknown;
      const slow: Attempt = async (call, clock) => {
        await saveProgress(call, "first");
        await clock.sleep(7_000);
        refusal = await saveProgress(call, "stale").catch((error: unknown) => error);
      };
      const second: Attempt = async (call, clock) => {
        await saveProgress(call, "second");
        await clock.sleep(4_000);
        await refuse();
      };
      expect((await run(place, slow, second)).progress).toEqual([undefined, "first", "second"]);
      expect(refusal).toMatchObject({ code: "PROGRESS_NOT_SAVED" });
    });
  },
);

describe("Retry-After", () => {
  it.each<[string, number, Parameters<typeof asking>[0]]>([
    ["an HTTP date", 60_000, (now) => ({ retryAfter: inAMinute(now).toUTCString() })],
    ["a Date", 60_000, (now) => ({ retryAfter: inAMinute(now) })],
    ["a past date", 100, () => ({ retryAfter: "Sun Nov  6 08:49:37 1994" })],
    ["seconds", 1_500, () => ({ retryAfter: 1.5 })],
    ["milliseconds", 30, () => ({ retryAfterMs: 30 })],
    ["a missing header", 100, () => ({ retryAfter: null })],
    ["a malformed header", 100, () => ({ retryAfter: "soon 5" })],
    ["more than a week", 7 * DAY_MS, () => ({ retryAfterMs: Infinity })],
  ])("given as %s delays the retry by %i ms", async (_what, waitMs, options) => {
    expect((await run("a saga step", asking(options))).times).toEqual([0, waitMs]);
  });

  it.each([
    ["a header does not shorten", { retryAfter: "0" }, 100],
    ["the step's own delay replaces", { retryAfterMs: 30 }, 30],
  ])("%s the backoff of a retry in a chart", async (_what, options, waitMs) => {
    const place = "a step whose retries are in its chart";
    const { bench, times } = await run(
      place,
      asking(() => options),
    );
    expect(times).toEqual([0, waitMs]);
    await assertReplayConsistent(bench, "order", "o-1");
  });

  it("does not delay the failure of a step that has no attempt left", async () => {
    const bench = sagaBench((clock) =>
      PLACES["a step whose retries are in its chart"]((call) =>
        call.attempt < 3 ? refuse() : asking(() => ({ retryAfter: 3_600 }))(call, clock),
      ),
    );
    await bench.client.start("order", "o-1");
    await bench.advance(1_000);
    expect((await bench.findInstance("order", "o-1"))?.phase).toBe("compensated");
  });
});

describe("the progress that a service call saves with saveProgress", () => {
  it("is rejected with an explanation if it is cyclic or too large", async () => {
    const refusals: string[] = [];
    const cycle: Record<string, unknown> = {};
    cycle.next = cycle;
    await run("a saga step", async (call) => {
      for (const value of [cycle, "x".repeat(70_000)])
        await saveProgress(call, value).catch((error: Error) => refusals.push(error.message));
    });
    expect(refusals).toEqual([
      expect.stringContaining("progress.next: it is part of a cycle"),
      expect.stringContaining("the limit is 65536"),
    ]);
  });

  it("has its secret values masked if they appear in the call's error message", async () => {
    const { bench } = await run("a call that the engine retries", async (call) => {
      await saveProgress(call, { password: "opensesame" });
      throw new Error("opensesame was rejected");
    });
    const [error] = (await bench.inspect.effects())[0]?.errors ?? [];
    expect(error?.message).toMatch(/^(?!.*opensesame).* was rejected$/);
  });

  it("reaches the next attempt of an XState promise actor through durableCall, and is ignored when the machine runs without Sagascope", async () => {
    const seen: unknown[] = [];
    const copy = fromPromise(async ({ self }) => {
      const call = durableCall(self);
      seen.push(call?.progress);
      await saveProgress(call, seen.length);
      if (call?.attempt === 1) throw new RetryAfterError("busy", { retryAfterMs: 5 });
    });
    const machine = setup({ actors: { copy } }).createMachine({
      id: "order",
      initial: "copying",
      states: { copying: { invoke: { src: "copy", onDone: "done" } }, done: { type: "final" } },
    });
    const bench = sagaBench(() => fromXState(machine));
    await bench.client.start("order", "o-1");
    await bench.advance(5);
    await toPromise(createActor(machine).start());
    expect(seen).toEqual([undefined, 1, undefined]);
  });
});
