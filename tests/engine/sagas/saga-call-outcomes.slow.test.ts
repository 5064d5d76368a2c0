import { describe, expect, expectTypeOf, it } from "vitest";
import type { ServiceCall } from "../../../packages/core/src/charts/logic.ts";
import { jsonLogger } from "../../../packages/core/src/kernel/logger.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import {
  type SagaBench,
  sagaBench,
} from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";
import { assertReplayConsistent } from "../../../packages/core/src/testing/kit/replay-instance.ts";
import type { SimulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import type { DeclareSaga } from "../sagas/forward-shop.ts";

const MINUTE_MS = 60_000;
const retry = new RetryPolicy({ maxAttempts: 3, baseMs: 100, jitter: "none" });
const failure = (fields: object) => Object.assign(new Error("request failed"), fields);

/**
 * A fake bank that deduplicates charges by idempotency key. `answers` lists the outcome of each request in turn; the
 * last outcome repeats.
 */
function fakeBank(...answers: ("ok" | "refuse" | "late" | "silent" | "reset")[]) {
  const charges = new Set<string>();
  const requests: Pick<ServiceCall, "idempotencyKey" | "attempt">[] = [];
  return {
    charges,
    requests,
    charge: (clock: SimulatedClock) => async (call: (typeof requests)[number]) => {
      const { idempotencyKey, attempt } = call;
      const answer = answers[requests.length] ?? answers.at(-1);
      requests.push({ idempotencyKey, attempt });
      if (answer === "refuse") throw failure({ code: "ECONNREFUSED", isAxiosError: true });
      if (answer === "late") await clock.sleep(3_000);
      charges.add(idempotencyKey);
      if (answer === "reset")
        throw new Error("fetch failed", { cause: failure({ code: "ECONNRESET" }) });
      if (answer === "silent") await clock.sleep(1_000 * MINUTE_MS);
      return { id: idempotencyKey };
    },
    refund: async ({ stepIdempotencyKey = "" }: Pick<ServiceCall, "stepIdempotencyKey">) =>
      void charges.delete(stepIdempotencyKey),
  };
}

const runnerOf =
  (declare: DeclareSaga) =>
  async (bank: ReturnType<typeof fakeBank>, options: object, forMs = 2 * MINUTE_MS) => {
    const bench = sagaBench((clock) =>
      declare("order")
        .step("charge", { invoke: bank.charge(clock), compensate: bank.refund, ...options })
        .machine(),
    );
    await bench.client.start("order", "o-1");
    await bench.advance(forMs);
    return bench;
  };
const run = runnerOf(defineSaga);
/** Run a saga that has its retries in its chart, and fails after the last attempt. */
const runBuilt = runnerOf(sagaBuilder);

describe("a step result that cannot be stored", () => {
  const response = () => {
    const request: Record<string, unknown> = { method: "POST" };
    request.response = { status: 200, request };
    return request.response;
  };

  it("makes the saga wait for an operator to supply a result, without retrying the step or timing it out", async () => {
    let calls = 0;
    const invoke = async () => ++calls && response();
    const bench = await run(fakeBank(), { invoke, retry, timeoutMs: 1_000 });

    expect(await bench.reported()).toEqual([
      expect.stringMatching(
        /^unstorable_result: .*result\.request\.response: it is part of a cycle/,
      ),
    ]);
    await expect(bench.client.result("order", "o-1")).rejects.toMatchObject({ reason: "stuck" });
    await bench.act({ kind: "skip", output: { id: "ch_1" } });

    expect(await bench.client.result("order", "o-1")).toEqual({ charge: { id: "ch_1" } });
    expect([calls, await bench.reported()]).toEqual([1, []]);
  });

  it.each([
    [{ limits: [1, Number.POSITIVE_INFINITY] }, "result.limits[1]: "],
    [{ headers: new Map() }, "result.headers: "],
    [Number.NaN, "(result: "],
  ])("is reported with the path of the offending value: %o", async (value, path) => {
    const bench = await run(fakeBank(), { invoke: async () => value });
    expect(await bench.reported()).toEqual([expect.stringContaining(path)]);
  });

  it("is stored as just the HTTP status if it is a successful fetch Response, and is dead-lettered if it is an unsuccessful one", async () => {
    const returning = (status: number) => async () => new Response("{}", { status });
    const created = await run(fakeBank(), { invoke: returning(201) });
    expect(await created.client.result("order", "o-1")).toEqual({
      charge: { ok: true, status: 201 },
    });

    const declined = await run(fakeBank(), { invoke: returning(402), retry });
    await expect(declined.client.result("order", "o-1")).rejects.toMatchObject({ reason: "stuck" });
    expect(await declined.reported()).toEqual([
      expect.stringContaining("Response with status 402"),
    ]);
  });

  it("is ignored if it comes from a compensation or an onFailure action", async () => {
    const called: string[] = [];
    const post = (name: string) => async () => called.push(name) && response();
    const bench = sagaBench(() =>
      defineSaga("order")
        .step("charge", { invoke: async () => 1, compensate: post("refund") })
        .step("ship", { invoke: () => Promise.reject(new NonRetryableError("no courier")) })
        .onFailure("notify")
        .machine({ actions: { notify: post("notify") } }),
    );
    await bench.client.start("order", "o-1");
    await bench.advance(MINUTE_MS);

    expect(called).toEqual(["refund", "notify"]);
    expect(await bench.reported()).toEqual([]);
  });
});

describe("the retries of a step", () => {
  it("share one idempotency key and count their attempts, so a call whose response was lost takes effect once", async () => {
    const bank = fakeBank("silent", "reset", "ok");
    const bench = await run(bank, { retry, timeoutMs: 1_000 });

    const idempotencyKey = "order/o-1/charge/1";
    expect(bank.requests).toEqual([1, 2, 3].map((attempt) => ({ idempotencyKey, attempt })));
    expect(await bench.client.result("order", "o-1")).toEqual({ charge: { id: idempotencyKey } });
    await bench.advance(1_001 * MINUTE_MS);
    expect([bank.charges.size, await bench.reported()]).toEqual([1, []]);
    await assertReplayConsistent(bench, "order", "o-1");
  });

  it("use separate idempotency keys with keyPerAttempt, so a timed-out attempt is dead-lettered and a replay compensates only that attempt", async () => {
    const bank = fakeBank("late", "ok");
    const bench = await runBuilt(bank, { retry, timeoutMs: 1_000, keyPerAttempt: true });
    const { charge } = (await bench.client.result("order", "o-1")) as { charge: { id: string } };
    expect([bank.charges.size, await bench.openLetters()]).toMatchObject([2, [{ attempts: 1 }]]);

    await bench.replay();

    expect([[...bank.charges], await bench.reported()]).toEqual([[charge.id], []]);
  });

  it("use a new idempotency key after an operator rewinds the saga, even to a point between two attempts", async () => {
    const bank = fakeBank("refuse", "ok");
    const bench = await runBuilt(bank, { retry });
    await bench.act({ kind: "rewind", revision: 2 });
    await bench.advance(MINUTE_MS);
    expect(bank.charges.size).toBe(2);
  });
});

describe("a saga step that fails permanently", () => {
  it.each([
    ["succeeds after its timeout", ["late"], { timeoutMs: 1_000 }],
    ["never answers", ["silent"], { timeoutMs: 1_000 }],
    ["exceeds the default call timeout", ["silent"], {}],
    ["loses its connection", ["reset"], {}],
    ["lost an answer before its retries were refused", ["reset", "refuse"], { retry }],
    ["times out on every attempt", ["silent"], { retry, timeoutMs: 1_000 }],
    ["succeeds after the timeout of every attempt", ["late"], { retry, timeoutMs: 1_000 }],
  ] as const)(
    "is dead-lettered when it %s, and replaying the dead letter runs its compensation",
    async (_, answers, options) => {
      const bank = fakeBank(...answers);
      const bench = await runBuilt(bank, options);
      const [letter] = await bench.openLetters();
      expect(await bench.reported()).toEqual([
        expect.stringMatching(/^unknown_outcome: step 'charge'/),
      ]);
      expect(letter?.attempts).toBe(bank.requests.length);
      await expect(bench.client.result("order", "o-1")).rejects.toMatchObject({
        reason: "failed",
        deadLetterId: letter?.id,
      });

      await bench.replay({ dryRun: true });
      expect(bank.charges.size).toBe(1);
      expect(await bench.replay()).toMatchObject({ outcome: "processed" });

      expect([bank.charges.size, await bench.reported()]).toEqual([0, []]);
    },
  );

  it("counts the attempts that the machine's `services` setting makes in its dead letter", async () => {
    const bank = fakeBank("reset");
    const bench = sagaBench((clock) => ({
      ...sagaBuilder("order")
        .step("charge", { invoke: bank.charge(clock), compensate: bank.refund })
        .machine(),
      services: { charge: { retry } },
    }));
    await bench.client.start("order", "o-1");
    await bench.advance(MINUTE_MS);
    expect([bank.requests.length, await bench.openLetters()]).toMatchObject([3, [{ attempts: 3 }]]);
  });

  it.each([
    ["was refused", ["refuse"], { retry }],
    ["is read-only", ["silent"], { compensate: null, readOnly: true }],
    [
      "says that it had no effect",
      [],
      { invoke: () => Promise.reject(failure({ status: 504, outcomeUnknown: false })) },
    ],
  ] as const)("is not dead-lettered when it %s", async (_, answers, options) => {
    const bench = await runBuilt(fakeBank(...answers), options);
    expect((await bench.client.get("order", "o-1"))?.value).toBe("failed");
    expect(await bench.reported()).toEqual([]);
  });

  it("passes a result that arrives after the timeout to its compensation, and a dry-run replay warns if no result has arrived yet", async () => {
    const seen: unknown[] = [];
    const compensate = async ({ context }: ServiceCall) => void seen.push(context.results);
    const bench = await runBuilt(fakeBank("late"), { timeoutMs: 1_000, compensate }, 2_000);
    expect(await bench.replay({ dryRun: true })).toMatchObject({
      warnings: [expect.stringContaining("without context.results.charge")],
    });

    await bench.advance(MINUTE_MS);
    expect(await bench.replay()).toMatchObject({ warnings: [] });
    expect(seen).toEqual([{ charge: { id: "order/o-1/charge/1" } }]);
  });

  it("is dead-lettered again if its timed-out call succeeds after a replay has already compensated it", async () => {
    const bank = fakeBank("late");
    const bench = await runBuilt(bank, { timeoutMs: 1_000 }, 2_000);
    await bench.replay();
    await bench.advance(MINUTE_MS);
    expect(bank.charges.size).toBe(1);
    expect(await bench.reported()).toEqual([expect.stringContaining("succeeded after the saga")]);

    await bench.replay();
    expect([bank.charges.size, await bench.reported()]).toEqual([0, []]);
  });

  it("is compensated again, with a new idempotency key, if its timed-out call later succeeds with a result that cannot be stored", async () => {
    const keys: string[] = [];
    const compensate = async (call: { idempotencyKey: string }) =>
      void keys.push(call.idempotencyKey);
    const bench = sagaBench((clock) => {
      const invoke = () => clock.sleep(3_000).then(() => new Map());
      return sagaBuilder("order")
        .step("charge", { invoke, compensate, timeoutMs: 1_000 })
        .machine();
    });
    await bench.client.start("order", "o-1");
    await bench.advance(2_000);
    await bench.replay();
    await bench.advance(MINUTE_MS);

    expect(await bench.replay()).toMatchObject({
      warnings: [
        expect.stringContaining("has been compensated once"),
        expect.stringContaining("succeeded late with a result that cannot be stored"),
      ],
    });
    expect([new Set(keys).size, await bench.reported()]).toEqual([2, []]);
  });

  it("still has an open dead letter if its timed-out call succeeds while a replay is compensating it", async () => {
    const bank = fakeBank("late");
    const compensate = (call: ServiceCall) =>
      bank.refund(call).then(() => bench.clock.sleep(5_000));
    const bench: SagaBench = await runBuilt(bank, { timeoutMs: 1_000, compensate }, 2_000);
    await bench.replay();
    await bench.advance(MINUTE_MS);
    expect([bank.charges.size, (await bench.reported()).length]).toEqual([1, 1]);
  });

  it("gets only one compensation attempt per replay if the compensation has no retry policy", async () => {
    let attempts = 0;
    const compensate = () => Promise.reject(new Error(`attempt ${++attempts}`));
    const bench = await runBuilt(fakeBank("reset"), { compensate });
    await bench.replay();
    await bench.advance(MINUTE_MS);
    expect(await bench.reported()).toEqual(["unknown_outcome: attempt 1"]);
  });

  it("keeps a single open dead letter until a replay compensates it successfully", async () => {
    const bank = fakeBank("reset");
    let isDown = true;
    const compensate = (call: ServiceCall) =>
      isDown ? Promise.reject(new Error("bank is down")) : bank.refund(call);
    const bench = await runBuilt(bank, { compensate, compensateRetry: retry });
    await bench.replay();
    expect(await bench.replay()).toMatchObject({
      refusals: [expect.stringContaining("another replay")],
    });
    await bench.advance(MINUTE_MS);
    expect(await bench.reported()).toEqual(["unknown_outcome: bank is down"]);

    isDown = false;
    await bench.replay();
    expect([bank.charges.size, await bench.reported()]).toEqual([0, []]);
  });

  it("is compensated immediately with compensateOnFailure, and is dead-lettered only if its timed-out call later succeeds", async () => {
    const silent = fakeBank("silent");
    const options = { timeoutMs: 1_000, compensateOnFailure: true };
    expect([await (await runBuilt(silent, options)).reported(), silent.charges.size]).toEqual([
      [],
      0,
    ]);

    const late = fakeBank("late");
    expect([(await (await runBuilt(late, options)).reported()).length, late.charges.size]).toEqual([
      1, 1,
    ]);
  });

  it("is dead-lettered, or compensated with compensateOnFailure, also when it is a branch of a parallel step", async () => {
    const [card, voucher] = [fakeBank("reset"), fakeBank("reset")];
    const bench = sagaBench((clock) =>
      sagaBuilder("order")
        .parallel("pay", {
          card: { invoke: card.charge(clock), compensate: card.refund },
          voucher: {
            invoke: voucher.charge(clock),
            compensateOnFailure: true,
            async compensate(call) {
              expectTypeOf(call.context.results.voucher).toEqualTypeOf<
                { readonly id: string } | undefined
              >();
              await voucher.refund(call);
            },
          },
        })
        .machine(),
    );
    await bench.client.start("order", "o-1");
    await bench.advance(MINUTE_MS);

    expect([card.charges.size, voucher.charges.size]).toEqual([1, 0]);
    expect(await bench.reported()).toEqual([expect.stringContaining("step 'card'")]);
  });
});

describe("a failed call", () => {
  it("is logged with its stack trace, code and cause, with secrets masked, at most once per minute", async () => {
    const lines: string[] = [];
    const invoke = async ({ context }: { context: { input: { password: string } } }) => {
      const cause = failure({ code: 28 });
      throw Object.assign(new TypeError(`bad ${context.input.password}`, { cause }), {
        code: "E1",
      });
    };
    const bench = sagaBench(
      () => sagaBuilder<{ password: string }>("order").step("charge", { invoke }).machine(),
      jsonLogger((line) => lines.push(line)),
    );
    for (const [at, waitMs] of [0, 0, MINUTE_MS, 0].entries()) {
      await bench.client.start("order", `o-${at}`, { password: "hunter2-hunter2" });
      await bench.advance(waitMs);
    }

    const error = {
      name: "TypeError",
      code: "E1",
      stack: expect.stringContaining("saga-call-outcomes.slow.test.ts"),
      causes: [{ message: "request failed", code: "28" }],
    };
    expect(lines.map((line) => JSON.parse(line))).toMatchObject([
      { level: "warn", message: "service call failed", service: "charge", subject: "o-0", error },
      { subject: "o-3", suppressed: 2 },
    ]);
    expect(lines.join()).not.toContain("hunter2");
    expect((await bench.inspect.effects())[0]?.errors).toMatchObject([error]);
  });

  it.each([
    [
      { code: "23505", message: "duplicate order" },
      { code: "23505", message: "duplicate order" },
    ],
    [{ error: "declined" }, { message: '{"error":"declined"}' }],
    [new Response(null, { status: 402 }), { message: "HTTP 402" }],
    [Object.create(null), { message: "{}" }],
    [undefined, { message: "undefined" }],
  ])(
    "records the error details in the saga's context when the service throws %o",
    async (thrown, error) => {
      const bench = await runBuilt(fakeBank(), { invoke: () => Promise.reject(thrown) });
      expect((await bench.client.get("order", "o-1"))?.context).toMatchObject({ error });
    },
  );
});

describe("step options", () => {
  const invoke = async () => 1;

  it("cause a type error if they are unknown, and are also refused at run time", () => {
    const saga = defineSaga("order");
    // @ts-expect-error misspelling of `timeoutMs`
    expect(() => saga.step("a", { invoke, timeout: 5 })).toThrow("option 'timeout'");
    // @ts-expect-error misspelling of `retry`
    expect(() => saga.parallel("b", { c: { invoke, retries: 3 } })).toThrow("option 'retries'");
    // @ts-expect-error `retry` applies to steps, not to waits
    expect(() => saga.waitFor("d", { event: "PAID", retry })).toThrow("option 'retry'");
  });

  it("are rejected if they configure a compensation that the step does not have", () => {
    const step = (options: object) => () => defineSaga("s").step("a", { invoke, ...options });
    expect(step({ compensateTimeoutMs: 5 })).toThrow(
      "has a compensateTimeoutMs, but no compensate",
    );
    expect(step({ compensateOnFailure: true })).toThrow(
      "has a compensateOnFailure, but no compensate",
    );
    expect(step({ compensate: "c", compensateTimeoutMs: 0 })).toThrow(
      "compensateTimeoutMs must be",
    );
  });

  it("can limit the duration of a compensation with compensateTimeoutMs", async () => {
    const bench = sagaBench((clock) =>
      defineSaga("order")
        .step("a", {
          invoke,
          compensate: () => clock.sleep(5_000),
          compensateTimeoutMs: 1_000,
          compensateRetry: new RetryPolicy({ maxAttempts: 1 }),
        })
        .step("b", { invoke: () => Promise.reject(new NonRetryableError("no")) })
        .machine(),
    );
    await bench.client.start("order", "o-1");
    await expect(bench.client.result("order", "o-1")).rejects.toThrow(
      "the compensation of step 'a' failed: service 'undo a' did not answer within 1000 ms",
    );
  });
});
