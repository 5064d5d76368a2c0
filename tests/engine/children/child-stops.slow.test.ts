import { describe, expect, it } from "vitest";
import { setup } from "xstate";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import { fromSaga } from "../../../packages/core/src/sagas/child-saga.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { createProviders, outage, refusal, startOrder } from "../sagas/forward-shop.ts";

const input = () => ({});

/** Functions that throw until `fix` is called. */
function createBug() {
  let isFixed = false;
  return {
    fix(): void {
      isFixed = true;
    },
    returning:
      <Value>(value: Value) =>
      (): Value => {
        if (!isFixed) throw new TypeError("a bug");
        return value;
      },
  };
}

describe.each(["step", "item", "tolerated item"] as const)(
  "in a child that runs as a %s",
  (shape) => {
    async function start(place: "when" | "until" | "input" | "key") {
      const [shop, bug] = [createProviders(), createBug()];
      const at = <Value>(name: typeof place, value: Value) =>
        name === place ? bug.returning(value) : () => value;
      const parcel = defineSaga("parcel")
        .sleep("wait", { when: at("when", true), until: at("until", new Date(0)) })
        .step("ship", {
          ...shop.undoable("ship"),
          limit: { perKey: { key: at("key", "a"), concurrency: 1 } },
        })
        .machine();
      const charged = defineSaga("order").step("charge", shop.undoable("charge"));
      const child = { invoke: parcel, input: at("input", {}) };
      const tolerate = shape === "item" ? undefined : { count: 1 };
      const order =
        shape === "step"
          ? charged.step("send", child).machine()
          : charged.forEach("send", { ...child, items: () => [1], tolerate }).machine();
      return { shop, bug, ...(await startOrder([order, parcel])) };
    }

    it.each(["when", "until", "input", "key"] as const)(
      "a bug in '%s' refunds nothing, and a replay after the fix continues",
      async (place) => {
        const { shop, bug, after, replay } = await start(place);
        const consumer = place === "key" ? "parcel" : "order";
        await after();
        await replay(consumer);
        expect(await after()).toMatchObject({ state: "steps.send", letters: ["paused"] });
        expect(shop.books()).toEqual(["charge"]);
        bug.fix();
        await replay(consumer);
        expect(await after()).toMatchObject({ state: "completed", letters: [] });
        expect(shop.books()).toEqual(["charge", "ship"]);
      },
    );

    it("a replay starts nothing once the parent is cancelled", async () => {
      const { shop, bug, engine, after, replay } = await start("input");
      await after();
      await engine.client.cancel("order", "o-1");
      await after();
      bug.fix();
      await replay();
      expect(await after()).toMatchObject({ state: "failed", letters: [] });
      expect([shop.calls, shop.books()]).toEqual([["charge"], []]);
    });
  },
);

describe("a failed step of a parallel group", () => {
  function parcelOf(shop: ReturnType<typeof createProviders>) {
    return defineSaga("parcel")
      .step("reserve", shop.undoable("reserve"))
      .waitFor("picked", { event: "PICKED" })
      .machine();
  }

  it.each([undefined, "any-error"] as const)(
    "cancels a waiting child whose step has pauseOn %s, and remains the saga's error",
    async (pauseOn) => {
      const shop = createProviders();
      shop.errors.set("charge", refusal);
      const parcel = parcelOf(shop);
      const payment = defineSaga("payment")
        .sleep("wait", { durationMs: 1_000 })
        .step("charge", shop.undoable("charge"))
        .machine();
      const order = defineSaga("order")
        .parallel("both", {
          send: { invoke: parcel, input, pauseOn },
          pay: { invoke: payment, input },
        })
        .machine();
      const { after } = await startOrder([order, parcel, payment]);
      await after(500);
      expect(shop.books()).toEqual(["reserve"]);
      expect(await after()).toMatchObject({ state: "failed", error: { step: "pay" }, letters: [] });
      expect(shop.books()).toEqual([]);
    },
  );

  it("cancels the child only when it has no attempt left", async () => {
    const shop = createProviders();
    shop.errors.set("charge", outage);
    const parcel = parcelOf(shop);
    const retry = new RetryPolicy({ maxAttempts: 2, baseMs: 1_000, jitter: "none" });
    const order = sagaBuilder("order")
      .parallel("both", {
        send: { invoke: parcel, input },
        pay: { ...shop.undoable("charge"), retry },
      })
      .machine();
    const { after } = await startOrder([order, parcel]);
    await after(500);
    expect(shop.books()).toEqual(["reserve"]);
    expect(await after()).toMatchObject({ state: "failed", error: { step: "pay" }, letters: [] });
    expect(shop.books()).toEqual([]);
  });
});

it("an XState machine cancels a saga that a resume has invoked again", async () => {
  const [shop, bug] = [createProviders(), createBug()];
  const renewal = defineSaga("renewal")
    .step("charge", { ...shop.undoable("charge"), when: bug.returning(true) })
    .waitFor("licence", { event: "EXTENDED" })
    .machine();
  const machine = setup({ actors: { renew: fromSaga(renewal) } }).createMachine({
    id: "order",
    initial: "billing",
    on: { STOP: ".ended" },
    states: {
      billing: { invoke: { src: "renew", input: {}, onError: "broken" } },
      broken: { tags: ["dead-letter"] },
      ended: { type: "final" },
    },
  });
  const { engine, after, operate } = await startOrder([fromXState(machine), renewal]);
  expect(await after()).toMatchObject({ state: "broken" });
  bug.fix();
  await operate({ kind: "resume" });
  expect(shop.books()).toEqual(["charge"]);
  await engine.client.send("order", "o-1", { type: "STOP" });
  expect(await after()).toMatchObject({ state: "ended", letters: [] });
  expect(shop.books()).toEqual([]);
});
