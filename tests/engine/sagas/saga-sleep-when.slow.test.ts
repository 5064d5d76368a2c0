import { describe, expect, expectTypeOf, it } from "vitest";
import { engineNow } from "../../../packages/core/src/kernel/engine-time.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import type { SagaBuilder } from "../../../packages/core/src/sagas/builder-types.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { sagaBench } from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";
import { assertReplayConsistent } from "../../../packages/core/src/testing/kit/replay-instance.ts";

const DAY_MS = 86_400_000;

/** A ledger, and a factory for saga steps that record their calls and compensations in it. */
function ledger() {
  const lines: string[] = [];
  const write = (line: string) => async () => lines.push(line);
  const step = (name: string) => ({ invoke: write(name), compensate: write(`undo ${name}`) });
  return { lines, step };
}

const refuse = () => Promise.reject(new NonRetryableError("declined"));

describe("a sleep step", () => {
  type Renewal = { renewsAt: string };

  async function subscribe(
    inputOf: (nowMs: number) => unknown,
    begun: SagaBuilder<Renewal> = defineSaga<Renewal>("order"),
  ) {
    const { lines, step } = ledger();
    const bench = sagaBench(() =>
      begun
        .step("trial", step("trial"))
        .sleep("renewal", { until: ({ context }) => context.input.renewsAt })
        .step("charge", step("charge"))
        .machine(),
    );
    await bench.client.start("order", "o-1", { renewsAt: inputOf(bench.clock.now().getTime()) });
    await bench.advance(0);
    return { bench, lines };
  }
  const inDays = (days: number) => (nowMs: number) => new Date(nowMs + days * DAY_MS).toISOString();

  it("waits until a date that is months ahead", async () => {
    const { bench, lines } = await subscribe(inDays(200));
    await bench.advance(200 * DAY_MS - 1);
    expect(lines).toEqual(["trial"]);
    await bench.advance(1);
    expect(lines).toEqual(["trial", "charge"]);
    await assertReplayConsistent(bench, "order", "o-1");
  });

  it.each([inDays(-1), "2001-02-03", "2001-02-03 04:05:06.789123+02", 0])(
    "ends immediately if its date is in the past: %s",
    async (date) => {
      const { lines } = await subscribe(typeof date === "function" ? date : () => date);
      expect(lines).toEqual(["trial", "charge"]);
    },
  );

  it.each([
    [undefined, "undefined, which is not a date"],
    [null, "null, which is not a date"],
    ["5", "not an ISO 8601 date"],
    ["2099-02-30", "does not exist"],
    ["2099-13-01", "does not exist"],
    ["2099-01-01T09:00", "has no time zone"],
    [1_900_000_000, "looks like seconds"],
    ["9999-12-31", "more than 100 years"],
  ])("fails the saga on the invalid date %s", async (date, problem) => {
    const { bench, lines } = await subscribe(() => date, sagaBuilder<Renewal>("order"));
    expect(lines).toEqual(["trial", "undo trial"]);
    expect((await bench.findInstance("order", "o-1"))?.context.error).toMatchObject({
      step: "renewal",
      message: expect.stringContaining(problem),
    });
    expect(await bench.inspect.timers()).toEqual([]);
  });

  it("is interrupted by a cancellation", async () => {
    const { bench, lines } = await subscribe(inDays(30));
    await bench.client.cancel("order", "o-1");
    await bench.advance(0);
    expect(lines).toEqual(["trial", "undo trial"]);
    expect(await bench.findInstance("order", "o-1")).toMatchObject({ status: "cancelled" });
    expect(await bench.inspect.timers()).toEqual([]);
  });

  it("keeps its wake-up date when an operator rewinds to it", async () => {
    const { bench } = await subscribe(inDays(30));
    await bench.advance(10 * DAY_MS);
    await bench.act({ kind: "send", event: "sagascope.cancel" });
    expect(await bench.act({ kind: "rewind", revision: 2 }, { dryRun: true })).toMatchObject({
      timers: [{ delayMs: 20 * DAY_MS }],
    });
  });

  it("lasts a fixed or a computed duration", async () => {
    const { lines, step } = ledger();
    const bench = sagaBench(() =>
      defineSaga<{ days: number }>("order")
        .sleep("fixed", { durationMs: 90 * DAY_MS })
        .sleep("computed", { durationMs: ({ context }) => context.input.days * DAY_MS })
        .step("charge", step("charge"))
        .machine(),
    );
    await bench.client.start("order", "o-1", { days: 2 });
    await bench.advance(92 * DAY_MS - 1);
    expect(lines).toEqual([]);
    await bench.advance(1);
    expect(lines).toEqual(["charge"]);
  });

  it.each([
    [{}, "needs either durationMs or until"],
    [{ durationMs: -1 }, "milliseconds from 0 to 100 years, got -1"],
    [{ until: new Date() }, "until of step 'nap' must be a synchronous function"],
    [{ ms: 5 }, "unknown option 'ms'"],
    [
      { durationMs: 5, when: async () => true },
      "when of step 'nap' must be a synchronous function",
    ],
  ])("rejects the options %o", (options, message) => {
    expect(() => defineSaga("order").sleep("nap", options as never)).toThrow(message);
  });
});

describe("a step's `when` condition", () => {
  type Input = { readonly wants: boolean; readonly fails: boolean };
  const when = ({ context }: { context: { input: Input } }) => context.input.wants;

  async function order(input: Input) {
    const { lines, step } = ledger();
    const bench = sagaBench(() =>
      defineSaga<Input>("order")
        .step("first", { ...step("first"), when, compensateOnFailure: true })
        .parallel("both", { always: step("always"), gift: { ...step("gift"), when } })
        .parallel("only", { wrap: { ...step("wrap"), when, compensateOnFailure: true } })
        .waitFor("paid", { event: "PAID", compensate: step("paid").compensate, when })
        .sleep("nap", { durationMs: 1_000, when })
        .step("last", { invoke: refuse, when: ({ context }) => context.input.fails })
        .machine(),
    );
    await bench.client.start("order", "o-1", input);
    if (input.wants) await bench.client.send("order", "o-1", { type: "PAID" });
    await bench.advance(input.wants ? 1_000 : 0);
    return { bench, lines, instance: await bench.findInstance("order", "o-1") };
  }

  it("skips steps, branches, waits and sleeps, and publishes an event for each skip", async () => {
    const { bench, lines, instance } = await order({ wants: false, fails: false });
    const skipped = ["first", "gift", "wrap", "paid", "nap", "last"];
    expect(lines).toEqual(["always"]);
    expect(instance).toMatchObject({ phase: "completed", context: { skipped } });
    const types = (await bench.inspect.events()).map(({ type }) => type);
    expect(types.filter((type) => type.endsWith(".skipped"))).toEqual(
      skipped.map((step) => `order.${step}.skipped`),
    );
  });

  it("never compensates a skipped step", async () => {
    expect((await order({ wants: false, fails: true })).lines).toEqual(["always", "undo always"]);
  });

  it("runs and compensates the steps for which it is true", async () => {
    expect((await order({ wants: true, fails: true })).lines).toEqual([
      ...["first", "always", "gift", "wrap"],
      ...["undo paid", "undo wrap", "undo gift", "undo always", "undo first"],
    ]);
  });

  it("is not evaluated again for a retry", async () => {
    let attempts = 0;
    const bench = sagaBench((clock) => {
      const startMs = clock.now().getTime();
      return defineSaga("order")
        .step("charge", {
          when: () => engineNow() === startMs,
          invoke: async () => (++attempts === 1 ? Promise.reject(new Error("busy")) : "charged"),
          retry: new RetryPolicy({ maxAttempts: 2, baseMs: 100, jitter: "none" }),
        })
        .machine();
    });
    await bench.client.start("order", "o-1");
    expect(await bench.client.result("order", "o-1")).toEqual({ charge: "charged" });
  });

  it("reserves the name `<step>If`, so another step with that name is rejected", () => {
    const saga = defineSaga("order").step("pay", { invoke: "pay", when: () => true });
    expect(() => saga.step("payIf", { invoke: "pay" })).toThrow("duplicate step 'payIf'");
  });

  it("makes that step's result optional in the saga's output type, while other results stay required", () => {
    const saga = defineSaga<Input, { type: "PAID"; amount: number }>("order")
      .step("a", { invoke: async () => 1 })
      .step("b", {
        when: ({ context }) => context.results.a > 0,
        invoke: async () => 1,
        compensate: async ({ context }) => expectTypeOf(context.results.b).toEqualTypeOf<number>(),
      })
      .parallel("both", {
        c: { invoke: async ({ context }) => context.results.a },
        d: {
          invoke: async ({ context }) => context.results.a,
          when: ({ context }) => context.input.wants,
        },
      })
      .waitFor("e", { event: "PAID", when })
      .machine();
    expectTypeOf<NonNullable<(typeof saga)["~types"]>["output"]>().toEqualTypeOf<{
      readonly a: number;
      readonly b?: number;
      readonly c: number;
      readonly d?: number;
      readonly e?: { readonly amount: number };
    }>();
    expect(() =>
      // @ts-expect-error an unknown option is still refused
      defineSaga("order").parallel("both", { a: { invoke: "a", wehn: () => true } }),
    ).toThrow("did you mean 'when'?");
  });
});
