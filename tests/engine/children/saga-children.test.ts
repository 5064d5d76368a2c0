import { describe, expect, expectTypeOf, it } from "vitest";
import { assign, setup } from "xstate";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import { fromSaga } from "../../../packages/core/src/sagas/child-saga.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { createProviders, lostAnswer, refusal, startOrder } from "../sagas/forward-shop.ts";

function shipmentOf(shop: ReturnType<typeof createProviders>, isFinal = false) {
  return defineSaga<{ parcel: string }>("shipment")
    .step("pack", {
      invoke: (call) => shop.perform(`pack ${call.context.input.parcel}`, call),
      compensate: shop.compensate,
    })
    .sleep("collect", {
      durationMs: ({ context }) => (context.input.parcel === "b" ? 2_000 : 1_000),
    })
    .step("label", {
      invoke: (call) => shop.perform(`label ${call.context.input.parcel}`, call),
      compensate: isFinal ? null : shop.compensate,
      pivot: isFinal,
    })
    .machine();
}

async function start(errors: Record<string, Error> = {}, isFinal = false) {
  const shop = createProviders();
  for (const [name, error] of Object.entries(errors)) shop.errors.set(name, error);
  const shipment = shipmentOf(shop, isFinal);
  const order = defineSaga<{ gift: string; parcels: string[] }>("order")
    .step("charge", shop.undoable("charge"))
    .step("gift", {
      invoke: shipment,
      input: ({ context }) => ({ parcel: context.input.gift }),
    })
    .forEach("ship", {
      items: ({ context }) => context.input.parcels,
      concurrency: 2,
      invoke: shipment,
      input: ({ item }) => ({ parcel: item }),
    })
    .step("invoice", {
      invoke(call) {
        expectTypeOf(call.context.results.gift.label.id).toEqualTypeOf<string>();
        expectTypeOf(call.context.results.ship[0]?.pack.id).toEqualTypeOf<string | undefined>();
        return shop.perform("invoice", call);
      },
    })
    .machine();
  return {
    shop,
    ...(await startOrder([order, shipment], { gift: "g", parcels: ["a", "b", "c"] })),
  };
}

describe("a child saga", () => {
  it("runs as its own instance, and gives its results to the parent", async () => {
    const { engine, after } = await start();
    const ship = [..."abc"].map((parcel) => ({ label: { id: `label ${parcel}` } }));
    expect(await after()).toMatchObject({ state: "completed", results: { ship }, letters: [] });
    expect(await engine.findInstance("shipment", "order/o-1/ship/1/2")).toMatchObject({
      states: ["completed"],
    });
  });

  it.each(["label g", "label a", "label c", "invoice"])(
    "leaves no effect when '%s' is refused",
    async (name) => {
      const { shop, after } = await start({ [name]: refusal });
      expect(await after()).toMatchObject({
        state: "failed",
        error: { message: expect.stringContaining("declined") },
        letters: [],
      });
      expect(shop.books()).toEqual([]);
    },
  );

  it.each([500, 1_500, 2_500])(
    "is cancelled or undone at once if the parent is cancelled after %i ms",
    async (ms) => {
      const { shop, engine, after } = await start();
      await after(ms);
      await engine.client.cancel("order", "o-1");
      expect(await after(0)).toMatchObject({ state: "failed", letters: [] });
      expect(shop.books()).toEqual([]);
    },
  );

  it("keeps the parent's outcome unknown until its own is settled", async () => {
    const { shop, engine, after, replay } = await start({ "label g": lostAnswer });
    await after(1_000);
    shop.errors.set("label g", refusal);
    expect(await after()).toMatchObject({ state: "failed", letters: ["unknown_outcome"] });
    expect((await engine.client.get("order", "o-1"))?.ledger?.[1]?.state).toBe("unknown");
    await replay("shipment");
    expect(await after()).toMatchObject({ letters: [] });
    expect(shop.books()).toEqual([]);
  });

  it("that has passed its pivot stops the parent from refunding", async () => {
    const { shop, after } = await start({ "pack a": refusal }, true);
    expect(await after()).toMatchObject({
      state: "compensationFailed",
      letters: ["dead_letter_state"],
    });
    expect(shop.books()).toEqual(["charge", "label g", "pack g"]);
  });

  it("that is terminated fails the parent with an unknown outcome", async () => {
    const { after, operate } = await start();
    await after(1);
    await operate({ kind: "cancel" }, "shipment", "order/o-1/gift/1");
    expect(await after(0)).toMatchObject({ state: "failed", letters: ["unknown_outcome"] });
  });

  it("must be in the project, and pauses the parent if its input throws", async () => {
    const shipment = shipmentOf(createProviders());
    const order = defineSaga<{ parcel: string }>("order")
      .step("ship", {
        invoke: shipment,
        input: ({ context }) => ({ parcel: context.input.parcel }),
      })
      .machine();
    // @ts-expect-error: the child needs a string
    defineSaga("typo").step("ship", { invoke: shipment, input: () => ({ parcel: 1 }) });
    await expect(startOrder([order])).rejects.toThrow("add that saga to machines");
    const { after } = await startOrder([order, shipment]);
    expect(await after()).toMatchObject({ state: "steps.ship", letters: ["paused"] });
  });
});

it("an XState machine invokes a saga in a loop, and cancels only the one that it leaves", async () => {
  const shop = createProviders();
  shop.errors.set("label 1", refusal);
  const shipment = shipmentOf(shop);
  const machine = setup({
    types: { context: {} as { log: string[] } },
    actors: { ship: fromSaga(shipment) },
  }).createMachine({
    id: "order",
    context: { log: [] },
    initial: "shipping",
    on: { STOP: ".stopped" },
    states: {
      shipping: {
        invoke: {
          src: "ship",
          input: ({ context }) => ({ parcel: String(context.log.length) }),
          onDone: {
            target: "shipping",
            reenter: true,
            actions: assign({
              log: ({ context, event }) => [...context.log, event.output.label.id],
            }),
          },
          onError: {
            target: "shipping",
            reenter: true,
            actions: assign({ log: ({ context }) => [...context.log, "failed"] }),
          },
        },
      },
      stopped: { type: "final" },
    },
  });
  const { engine, after } = await startOrder([fromXState(machine), shipment]);
  await after(3_500);
  expect(shop.books()).toContain("pack 3");
  await engine.client.send("order", "o-1", { type: "STOP" });
  expect(await after()).toMatchObject({ log: ["label 0", "failed", "label 2"], letters: [] });
  expect(shop.books()).toEqual(["label 0", "label 2", "pack 0", "pack 2"]);
});
