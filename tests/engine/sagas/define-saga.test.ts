import { describe, expect, expectTypeOf, it } from "vitest";
import { z } from "zod";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import type { SagaBuilder, SagaOptions } from "../../../packages/core/src/sagas/builder-types.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import type { ItemCall } from "../../../packages/core/src/sagas/for-each.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import {
  publishedBy,
  sagaBench,
} from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";

const MINUTE_MS = 60_000;
const outage = () => Object.assign(new Error("bad gateway"), { status: 502 });
const nothing = async () => {};

/** An order whose `ship`, `refund` and `sorry` throw their entry of `errors` while it is set. */
async function start(errors: Record<string, Error | undefined>, options: SagaOptions = {}) {
  const done: string[] = [];
  const does = (name: string) => async () => {
    if (errors[name]) throw errors[name];
    done.push(name);
    return { id: name };
  };
  const bench = sagaBench(() =>
    defineSaga("order", options)
      .step("charge", { invoke: does("charge"), compensate: does("refund") })
      .step("ship", { invoke: does("ship"), compensate: does("recall") })
      .onFailure(does("sorry"))
      .machine(),
  );
  await bench.client.start("order", "o-1", { cents: 5 });
  const after = async (ms: number) => {
    await bench.advance(ms);
    const reasons = (await bench.openLetters()).map(({ reason }) => reason);
    return [...done, ...reasons].join();
  };
  return { bench, after };
}

describe("a saga from defineSaga", () => {
  it.each([
    ["ship", {}, "charge,ship"],
    ["refund", { ship: new NonRetryableError("no such city") }, "charge,refund,sorry"],
    ["sorry", { ship: new NonRetryableError("no such city") }, "charge,refund,sorry"],
  ])("outlasts nine minutes in which '%s' is down", async (name, others, expected) => {
    const errors: Record<string, Error | undefined> = { ...others, [name]: outage() };
    const { after } = await start(errors, { defaults: { timeoutMs: 5_000, retry: undefined } });
    await after(9 * MINUTE_MS);
    errors[name] = undefined;
    expect(await after(MINUTE_MS)).toBe(expected);
  });

  it("waits out a longer outage, and goes on by itself", async () => {
    const errors: Record<string, Error | undefined> = { ship: outage() };
    const { after } = await start(errors);
    expect(await after(60 * MINUTE_MS)).toBe("charge");
    errors.ship = undefined;
    expect(await after(MINUTE_MS)).toBe("charge,ship");
  });

  it.each([
    ["a bug", new TypeError("x is undefined")],
    ["an unfamiliar error", new Error("oops")],
  ])("pauses after %s, and goes on when it is resumed", async (_name, error) => {
    const errors: Record<string, Error | undefined> = { ship: error };
    const { bench, after } = await start(errors);
    expect(await after(11 * MINUTE_MS)).toBe("charge,paused");
    errors.ship = undefined;
    await bench.act({ kind: "resume" });
    expect(await after(0)).toBe("charge,ship");
  });

  it.each([
    [0, undefined],
    [1, outage()],
  ])("counts %i completed sagas as retried after the error %s", async (retriedRuns, ship) => {
    const errors: Record<string, Error | undefined> = { ship };
    const { bench, after } = await start(errors);
    await after(0);
    errors.ship = undefined;
    await after(MINUTE_MS);
    expect((await bench.inspect.counts()).get("order")).toMatchObject({
      completed: 1,
      retriedRuns,
    });
  });

  it("takes the defaults that it is given over its own", async () => {
    const retry = new RetryPolicy({ maxAttempts: 1 });
    const { after } = await start({ ship: outage() }, { defaults: { retry } });
    expect(await after(0)).toBe("charge,paused");
  });

  it("does not pause at an item whose failure is tolerated", async () => {
    const bench = sagaBench(() =>
      defineSaga("order")
        .forEach("mail", {
          items: () => [1],
          invoke: () => Promise.reject(outage()),
          readOnly: true,
          tolerate: { count: 1 },
        })
        .machine(),
    );
    await bench.client.start("order", "o-1");
    await bench.advance(11 * MINUTE_MS);
    expect(await bench.client.result("order", "o-1")).toMatchObject({
      mail: [{ status: "failed" }],
    });
  });

  it("refuses keyPerAttempt, which would send a new key for each attempt of an outage", () => {
    expect(() => defineSaga("order").step("a", { invoke: nothing, keyPerAttempt: true })).toThrow(
      "cannot have keyPerAttempt",
    );
  });
});

describe("the end event of a saga", () => {
  const refused = new NonRetryableError("no");
  it.each([
    ["completed", {}],
    ["failed", { ship: refused }],
    ["compensationFailed", { ship: refused, refund: refused }],
  ])("'%s' carries only the results that the saga names", async (end, errors) => {
    const resultsOf = async (options: SagaOptions) => {
      const { bench, after } = await start(errors, options);
      await after(0);
      const [event] = publishedBy(bench, `xsm.order.transition.${end}`);
      expect(Object.keys(Object(event?.data)).sort()).toEqual([
        "compensated",
        "error",
        "input",
        "results",
      ]);
      return Object(event?.data).results;
    };
    expect(await resultsOf({})).toEqual({});
    expect(await resultsOf({ publishResults: ["charge"] })).toEqual({ charge: { id: "charge" } });
  });

  it("does not limit what the client returns", async () => {
    const { bench, after } = await start({});
    await after(0);
    expect(Object.keys(Object(await bench.client.result("order", "o-1")))).toEqual([
      "charge",
      "ship",
    ]);
  });

  it("cannot name a step that has no result", () => {
    const saga = defineSaga("order", { publishResults: ["chrage"] }).step("charge", {
      invoke: nothing,
    });
    expect(() => saga.machine()).toThrow(
      "names 'chrage', which is not a step with a result (charge)",
    );
  });
});

describe("the types of a saga", () => {
  it("take named functions, lists and a failure handler without a cast", () => {
    const input = z.object({ email: z.string(), skus: z.array(z.string()) });
    const reserve = async (order: z.infer<typeof input>) => ({ lines: order.skus, at: new Date() });
    const release = async (_call: { result: { lines: string[] } | undefined }) => {};
    const pack = async (_lines: string[]) => 1;
    const saga = defineSaga("order", { input })
      .step("reserve", { invoke: ({ context }) => reserve(context.input), compensate: release })
      .step("pack", { invoke: ({ context }) => pack(context.results.reserve.lines) })
      .forEach("label", {
        items: () => [["a"]],
        invoke: ({ item }) => reserve({ email: "", skus: item }),
        compensate: release,
      })
      .onFailure(({ context }) => {
        expectTypeOf(context.input.email).toEqualTypeOf<string>();
        expectTypeOf(context.error.step).toEqualTypeOf<string>();
        expectTypeOf(context.results.reserve?.at).toEqualTypeOf<string | undefined>();
      });
    // @ts-expect-error the compensation expects another result
    saga.step("wrong", { invoke: ({ attempt }) => pack([`${attempt}`]), compensate: release });
    expect(Object.keys(saga.logic().actions ?? {})).toContain("onFailure");
  });

  it("let the compensation of a failed step lack its result", () => {
    const invoke = async () => ({ id: "a" });
    const undo = async (_call: { result: { id: string } }) => {};
    const items = () => [1];
    const saga = () => defineSaga("order");
    const compensateOnFailure = true;
    saga()
      .step("a", { invoke, compensate: async ({ context }) => context.results.a.id })
      .step("b", {
        invoke,
        compensateOnFailure,
        // @ts-expect-error the step may have failed
        compensate: async ({ context }) => context.results.b.id,
      })
      .parallel("all", {
        c: { invoke, compensate: async ({ context }) => context.results.c.id },
        d: {
          invoke,
          compensateOnFailure,
          // @ts-expect-error the step may have failed
          compensate: async ({ context }) => context.results.d.id,
        },
      })
      .forEach("e", { items, invoke, compensate: undo });
    // @ts-expect-error an item may have failed
    saga().forEach("f", { items, invoke, compensateOnFailure, compensate: undo });
    const either = { items, invoke, compensateOnFailure: Boolean(1), compensate: undo };
    // @ts-expect-error the flag may be true
    saga().forEach("g", either);
    // @ts-expect-error there is no compensation
    expect(() => saga().step("h", { invoke, compensateOnFailure })).toThrow("no compensate");
  });

  it("check compensateOnFailure when type arguments are explicit or the flag is not a literal", () => {
    type Made = { id: string };
    const invoke = async () => ({ id: "a" });
    const undo = async (_call: { context: { results: { a: Made } } }) => {};
    const items = () => [1];
    const saga = () => defineSaga("order");
    const always = { invoke, compensateOnFailure: true } as const;
    saga().step<"a", Made>("a", {
      invoke,
      compensate: async ({ context }) => context.results.a.id,
    });
    saga().parallel<{ a: Made }>("all", {
      a: { invoke, compensate: async ({ context }) => context.results.a.id },
    });
    saga().forEach<"a", number, Made>("a", {
      items,
      invoke,
      compensate: async ({ result }) => result.id,
    });
    saga().step<"a", Made>("a", {
      invoke,
      compensateOnFailure: true,
      // @ts-expect-error the step may have failed
      compensate: async ({ context }) => context.results.a.id,
    });
    saga().parallel<{ a: Made }>("all", {
      a: {
        invoke,
        compensateOnFailure: true,
        // @ts-expect-error the step may have failed
        compensate: async (call) => call.context.results.a.id,
      },
    });
    saga().forEach<"a", number, Made>("a", {
      items,
      invoke,
      compensateOnFailure: true,
      // @ts-expect-error the item may have failed
      compensate: async ({ result }) => result.id,
    });
    // @ts-expect-error there is no compensation
    expect(() => saga().step<"a", Made>("a", always)).toThrow("no compensate");
    // @ts-expect-error there is no compensation
    expect(() => saga().parallel<{ a: Made }>("all", { a: always })).toThrow("no compensate");

    const either = { invoke, compensateOnFailure: Boolean(0) };
    saga().step("a", { invoke, compensate: undo });
    saga().step("a", { ...either, compensate: async () => {} });
    // @ts-expect-error the flag may be true
    saga().step("a", { ...either, compensate: undo });
    // @ts-expect-error the flag may be true
    saga().parallel("all", { a: { ...either, compensate: undo } });
    // @ts-expect-error the flag may be true, and there is no compensation
    saga().step("a", either);
    saga().step("a", { invoke, compensateOnFailure: JSON.parse("false") });
  });

  it("take a parallel group in which every step has a compensation", () => {
    const connect = async (flat: string) => ({ flat });
    const saga = defineSaga<{ flat: string }>("tenancy")
      .parallel("utilities", {
        power: {
          invoke: ({ context }) => connect(context.input.flat),
          compensate: ({ subject }) => connect(subject),
        },
        water: {
          invoke: ({ context }) => connect(context.input.flat),
          compensate: ({ subject }) => connect(subject),
        },
      })
      .step("next", {
        invoke: async ({ context }) =>
          expectTypeOf(context.results.water.flat).toEqualTypeOf<string>(),
      });
    expect(saga.steps).toHaveLength(3);
  });

  it("stay as released for sagaBuilder, and fit a function that takes any builder", () => {
    const same = <Input, Event extends { type: string }, Results>(
      saga: SagaBuilder<Input, Event, Results>,
    ) => saga;
    let saga = sagaBuilder("order")
      .step("list", { invoke: async () => ["a"] })
      .sleep("nap", { durationMs: 1 });
    saga = same(saga);
    type Output = NonNullable<ReturnType<typeof saga.machine>["~types"]>["output"];
    expectTypeOf<Output["list"]>().toEqualTypeOf<readonly string[]>();
    expectTypeOf<ItemCall<unknown, unknown, string[]>["item"]>().toEqualTypeOf<readonly string[]>();
    expect(
      same(defineSaga("order").step("list", { invoke: async () => ["a"] })).steps,
    ).toHaveLength(1);
  });

  it("know the round, its event's data, and that a result may be absent", () => {
    type Events = { type: "NEW_CARD"; card: string } | { type: "APPROVE" };
    const saga = defineSaga<{ card: string }, Events>("order")
      .step("charge", {
        invoke: async ({ round, received }) => {
          expectTypeOf(round).toEqualTypeOf<number>();
          expectTypeOf(received).toEqualTypeOf<{ readonly card: string } | undefined>();
          return 1;
        },
        compensate: async ({ received }) => received?.card,
        rounds: 2,
        between: {
          notify: ({ context, round }) => `${context.input.card} ${round}`,
          event: "NEW_CARD",
          timeoutMs: 5,
          onTimeout: "continue",
        },
      })
      .step("mail", { invoke: async () => "sent", continueOn: "any-error" })
      .step("last", {
        invoke: async ({ context: { results } }) => {
          expectTypeOf(results.charge).toEqualTypeOf<number>();
          expectTypeOf(results.mail).toEqualTypeOf<string | undefined>();
        },
      });
    saga.branch().step("again", {
      invoke: async ({ received }) => expectTypeOf(received).toEqualTypeOf<undefined>(),
      rounds: 2,
      between: { timeoutMs: ({ context }) => context.results.charge },
    });
    // @ts-expect-error the saga has no such event
    saga.step("other", { invoke: nothing, rounds: 2, between: { event: "NEW_CRAD" } });
    expect(saga.steps.map(({ name }) => name)).toEqual([
      "charge_notify",
      "charge",
      "mail",
      "last",
      "other",
    ]);
  });
});
