import { describe, expect, expectTypeOf, it } from "vitest";
import type { InstanceState } from "../../../packages/core/src/client/client.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { sagaBench } from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";
import { TEN_MINUTES } from "../../../packages/core/src/testing/fixtures/ten-minutes.ts";

const HOUR_MS = 3_600_000;
const nothing = async () => {};
type Events = { type: "APPROVE" } | { type: "NEW_CARD"; card: string };

/** An order whose calls throw what `errors` has for their name, or for their card. */
function openShop(errors: Record<string, Error | undefined> = {}) {
  const call = (name: string) => async () => {
    if (errors[name]) throw errors[name];
    return name;
  };
  const order = defineSaga<unknown, Events>("order", { defaults: TEN_MINUTES })
    .step("reserve", { invoke: call("reserve"), compensate: call("release") })
    .waitFor("approval", {
      event: "APPROVE",
      timeoutMs: HOUR_MS,
      rounds: 2,
      between: { notify: call("remind") },
    })
    .step("charge", {
      invoke: ({ received }) => call(received?.card ?? "card 1")(),
      compensate: nothing,
      rounds: 3,
      between: { notify: call("ask"), event: "NEW_CARD" },
    })
    .step("coupon", { invoke: call("coupon"), compensate: nothing, continueOn: "refusal" })
    .parallel("prepare", { pack: { invoke: call("pack") }, label: { invoke: call("label") } })
    .sleep("cooling", { durationMs: HOUR_MS })
    .step("mail", { invoke: call("mail"), continueOn: "any-error" })
    .machine();
  const bench = sagaBench(() => order);
  const { client } = bench;
  return {
    ...bench,
    order,
    async start(isApproved = true) {
      await client.start(order, "o-1", {});
      if (isApproved) await client.send(order, "o-1", { type: "APPROVE" });
    },
    sendCard: (card: string) => client.send(order, "o-1", { type: "NEW_CARD", card }),
    async whereAfter(ms: number) {
      await bench.advance(ms);
      const { shownStatus, step } = (await client.get(order, "o-1")) ?? {};
      return [shownStatus, step].join(" ").trim();
    },
  };
}

const declined = (card: string) => new NonRetryableError(`${card} declined`);
const OUTAGE = Object.assign(new Error("busy"), { status: 429 });
const LOST = Object.assign(new Error("lost"), { code: "ECONNRESET" });

describe("client.get", () => {
  it.each([
    ["retrying reserve", { reserve: OUTAGE }, 0],
    ["paused reserve", { reserve: OUTAGE }, HOUR_MS],
    ["paused charge", { "card 1": new TypeError("a bug") }, HOUR_MS],
    ["retrying charge", { "card 1": declined("1"), ask: OUTAGE }, 0],
    ["active charge", { "card 1": declined("1") }, HOUR_MS],
    ["retrying pack", { pack: OUTAGE, label: OUTAGE }, 0],
    ["retrying label", { label: OUTAGE }, 0],
    ["active cooling", {}, 0],
    ["completed", {}, HOUR_MS],
    ["retrying", { pack: declined("1"), release: OUTAGE }, 0],
    ["failed", { pack: declined("1"), release: OUTAGE }, HOUR_MS],
    ["compensated", { pack: declined("1"), label: declined("2") }, 0],
    ["effect_remains", { pack: declined("1") }, 0],
  ])("reports '%s'", async (expected, errors, ms) => {
    const shop = openShop(errors);
    await shop.start();
    expect(await shop.whereAfter(ms)).toBe(expected);
  });

  it("reports a wait during its reminder, and no step once the saga is terminated", async () => {
    const shop = openShop({ remind: OUTAGE });
    await shop.start(false);
    expect(await shop.whereAfter(0)).toBe("active approval");
    expect(await shop.whereAfter(HOUR_MS)).toBe("retrying approval");
    await shop.act({ kind: "cancel" });
    expect(await shop.whereAfter(0)).toBe("terminated");
  });

  it("reports an effect that an operator has kept", async () => {
    const shop = openShop({ pack: declined("1"), label: declined("2"), release: OUTAGE });
    await shop.start();
    await shop.advance(0);
    await shop.act({ kind: "skip", answer: "kept" });
    expect(await shop.whereAfter(0)).toBe("effect_remains");
  });

  it("reports a step during its backoff, and a timer that no worker has fired", async () => {
    const retry = new RetryPolicy({ maxAttempts: 2 });
    const { client, advance, clock } = sagaBench(() =>
      sagaBuilder("order")
        .step("charge", { invoke: () => Promise.reject(OUTAGE), retry })
        .machine(),
    );
    await client.start("order", "o-1");
    await advance(0);
    const get = () => client.get("order", "o-1");
    expect(await get()).toMatchObject({ shownStatus: "retrying", step: "charge" });
    clock.advance(HOUR_MS);
    expect(await get()).toMatchObject({ shownStatus: "overdue", step: "charge" });
  });

  it("types the step's name", () => {
    type Step = InstanceState<ReturnType<typeof openShop>["order"]>["step"];
    expectTypeOf<Step>().toEqualTypeOf<
      | ("reserve" | "approval" | "charge" | "coupon" | "pack" | "label" | "cooling" | "mail")
      | undefined
    >();
    expectTypeOf<InstanceState["step"]>().toEqualTypeOf<string | undefined>();
  });
});

describe("client.step", () => {
  const refusal = (card: string) => ({
    status: "failed",
    failure: expect.objectContaining({ step: "charge", message: `${card} declined` }),
    mayHaveTakenEffect: false,
  });

  it.each([
    ["after", undefined],
    ["during", OUTAGE],
  ])("reports the round of each card that is sent %s the notification", async (_when, ask) => {
    const errors = { "card 1": declined("1"), "card 2": declined("2"), "card 3": declined("3") };
    const shop = openShop({ ...errors, ask });
    const charge = () => shop.client.step(shop.order, "o-1", "charge", { timeoutMs: HOUR_MS });
    await shop.start();
    expect(await charge()).toEqual({ ...refusal("1"), roundsLeft: 2 });
    await shop.sendCard("card 2");
    expect(await charge()).toEqual({ ...refusal("2"), roundsLeft: 1 });
    await shop.sendCard("card 3");
    expect(await charge()).toEqual(refusal("3"));
  });

  it("offers no further round once the saga is cancelled", async () => {
    const shop = openShop({ "card 1": declined("1"), ask: OUTAGE });
    await shop.start();
    await shop.advance(0);
    await shop.client.cancel("order", "o-1");
    const outcome = await shop.client.step("order", "o-1", "charge", { timeoutMs: HOUR_MS });
    expect(outcome).toMatchObject({ status: "failed", failure: { reason: "cancelled" } });
    expect(outcome).not.toHaveProperty("roundsLeft");
  });

  it("keeps waiting between the rounds of a wait", async () => {
    const shop = openShop({ remind: OUTAGE });
    await shop.start(false);
    const outcome = shop.client.step("order", "o-1", "approval", { timeoutMs: HOUR_MS + 1 });
    await expect(outcome).rejects.toMatchObject({ reason: "timeout" });
  });

  it("reports a step after which the saga continued as failed, also after the end", async () => {
    const shop = openShop({ coupon: declined("coupon"), mail: LOST });
    const outcomeOf = (step: "coupon" | "mail") => shop.client.step(shop.order, "o-1", step);
    const failed = (step: string) => ({ status: "failed", failure: { step } });
    await shop.start();
    expect(await outcomeOf("coupon")).toMatchObject({
      ...failed("coupon"),
      mayHaveTakenEffect: false,
    });
    expect(await shop.whereAfter(2 * HOUR_MS)).toBe("completed");
    expect(await outcomeOf("coupon")).toMatchObject(failed("coupon"));
    expect(await outcomeOf("mail")).toMatchObject(failed("mail"));
  });

  it("reports that an attempt with an earlier key may have taken effect", async () => {
    const { client } = sagaBench(() =>
      sagaBuilder("order")
        .step("charge", {
          invoke: ({ attempt }) => Promise.reject(attempt === 1 ? LOST : declined("1")),
          compensate: nothing,
          retry: new RetryPolicy({ maxAttempts: 2 }),
          keyPerAttempt: true,
        })
        .machine(),
    );
    await client.start("order", "o-1");
    expect(await client.step("order", "o-1", "charge")).toMatchObject({ mayHaveTakenEffect: true });
  });

  it("does not offer the steps between rounds", async () => {
    await expect(openShop().client.step("order", "o-1", "charge_wait")).rejects.toThrow(
      "(reserve, approval, charge, coupon, pack, label, mail), got 'charge_wait'",
    );
  });
});
