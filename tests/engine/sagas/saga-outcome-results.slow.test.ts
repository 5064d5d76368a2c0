import { describe, expect, expectTypeOf, it } from "vitest";
import type { SagaBuilder } from "../../../packages/core/src/sagas/builder-types.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import type { Tolerance } from "../../../packages/core/src/sagas/tolerance.ts";
import { createProviders, lostAnswer, refusal, startOrder } from "./forward-shop.ts";

describe("a forEach with tolerate", () => {
  async function start(tolerate: Tolerance) {
    const shop = createProviders();
    shop.errors.set("b", refusal).set("c", lostAnswer);
    const order = defineSaga("order")
      .forEach("pay", {
        items: () => [..."abcd"],
        invoke: (call) => shop.perform(call.item, call),
        compensate: shop.compensate,
        retry: new RetryPolicy({ maxAttempts: 1 }),
        tolerate,
      })
      .step("report", {
        invoke: async ({ context }) =>
          context.results.pay.map((one) =>
            one.status === "succeeded" ? one.result.id : `${one.status}: ${one.error.message}`,
          ),
      });
    return { shop, ...(await startOrder([order.machine()])) };
  }

  it.each([{ count: 2 }, { share: 0.5 }])(
    "goes on within %o, and reports an unknown item",
    async (tolerate) => {
      const { shop, after, replay } = await start(tolerate);
      const report = ["a", "failed: declined", "unknown: socket hang up", "d"];
      expect(await after()).toMatchObject({
        state: "completed",
        results: { report },
        letters: ["unknown_outcome"],
      });
      await replay();
      expect(shop.books()).toEqual(["a", "d"]);
    },
  );

  it.each([{ count: 1 }, { share: 0.49 }])("stops and compensates beyond %o", async (tolerate) => {
    const { shop, after } = await start(tolerate);
    expect(await after()).toMatchObject({ state: "failed", letters: ["unknown_outcome"] });
    expect(shop.calls).toEqual([..."abc"]);
    expect(shop.books()).toEqual(["c"]);
  });
});

describe("a wait for several events", () => {
  type Payment = { type: "card"; last4: string } | { type: "transfer"; iban: string };
  type Input = { waitMs: number };
  type Order = SagaBuilder<Input, Payment>;

  async function start(waitMs: unknown, begun: Order = defineSaga<Input, Payment>("order")) {
    const undone: unknown[] = [];
    const order = begun
      .step("hold", {
        invoke: async () => 7,
        compensate: async ({ result }) => {
          expectTypeOf(result).toEqualTypeOf<number | undefined>();
          undone.push(result);
        },
      })
      .waitFor("paid", {
        event: ["card", "transfer"],
        timeoutMs: ({ context }) => context.input.waitMs,
        onTimeout: "continue",
        compensate: async ({ result }) =>
          undone.push(result.event === "card" ? result.data.last4 : result.data.iban),
      })
      .step("ship", {
        async invoke({ context }) {
          expectTypeOf(context.results.paid.event).toEqualTypeOf<"card" | "transfer" | "timeout">();
          throw refusal;
        },
      });
    return { undone, ...(await startOrder([order.machine()], { waitMs })) };
  }

  it("takes the first, and reports the other", async () => {
    const { undone, engine, after } = await start(5_000);
    await engine.client.send("order", "o-1", { type: "transfer", iban: "DE1" });
    await engine.client.send("order", "o-1", { type: "card", last4: "1111" });
    const paid = { event: "transfer", data: { iban: "DE1" } };
    expect(await after()).toMatchObject({ results: { paid }, letters: ["unused_event"] });
    expect(undone).toEqual(["DE1", 7]);
  });

  it("continues after a computed timeout, with nothing to compensate", async () => {
    const { undone, after } = await start(5_000);
    expect(await after(4_999)).toMatchObject({ state: "steps.paid" });
    expect(await after(1)).toMatchObject({
      results: { paid: { event: "timeout" } },
      compensated: ["hold"],
    });
    expect(undone).toEqual([7]);
  });

  it("fails if the timeout is not a number", async () => {
    const { after } = await start("soon", sagaBuilder<Input, Payment>("order"));
    expect(await after(0)).toMatchObject({
      state: "failed",
      error: { message: expect.stringContaining("timeoutMs returned 'soon'") },
    });
  });
});
