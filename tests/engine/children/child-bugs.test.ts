import { describe, expect, it } from "vitest";
import type { SagaOptions } from "../../../packages/core/src/sagas/builder-types.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { createProviders, startOrder } from "../sagas/forward-shop.ts";

const bug = new TypeError("address is undefined");

describe("a bug in a descendant", () => {
  function declare(options: SagaOptions, ofStep = {}) {
    const shop = createProviders();
    shop.errors.set("label", bug);
    const parcel = sagaBuilder("parcel")
      .forEach("label", { items: () => [1], ...shop.undoable("label") })
      .machine();
    const shipment = sagaBuilder("shipment")
      .step("pack", shop.undoable("pack"))
      .step("send", { invoke: parcel, input: () => ({}) })
      .machine();
    const order = sagaBuilder("order", options)
      .step("charge", shop.undoable("charge"))
      .step("ship", { invoke: shipment, input: () => ({}), ...ofStep })
      .machine();
    return { shop, machines: [order, shipment, parcel] };
  }

  it.each([
    ["the parent", { pauseOn: "programming-error" } as const, {}],
    ["the parent's step", {}, { pauseOn: "programming-error" }],
  ])(
    "refunds nothing if %s pauses on bugs, and a resume completes the order",
    async (_who, options, ofStep) => {
      const { shop, machines } = declare(options, ofStep);
      const { engine, after, operate } = await startOrder(machines);
      expect(await after()).toMatchObject({ state: "steps.ship", letters: ["paused"] });
      expect(shop.books()).toEqual(["charge", "pack"]);
      await expect(engine.client.result("order", "o-1", { timeoutMs: 0 })).rejects.toMatchObject({
        reason: "timeout",
        deadLetterId: (await engine.openLetters())[0]?.id,
      });
      shop.errors.clear();
      await operate({ kind: "resume" });
      expect(await after()).toMatchObject({ state: "completed", letters: [] });
      expect(shop.books()).toHaveLength(3);
    },
  );

  it("compensates the family if no ancestor pauses on bugs", async () => {
    const { shop, machines } = declare({});
    const { after } = await startOrder(machines);
    expect(await after()).toMatchObject({ state: "failed" });
    expect(shop.books()).toEqual([]);
  });
});

it("a resume that completes the cancellation of a child's read-only step has succeeded, although the bug remains", async () => {
  const shop = createProviders();
  shop.errors.set("note", bug);
  const fee = sagaBuilder("fee")
    .step("note", { invoke: shop.undoable("note").invoke, readOnly: true })
    .machine();
  const order = sagaBuilder("order", { pauseOn: "programming-error" })
    .step("charge", shop.undoable("charge"))
    .step("fee", { invoke: fee, input: () => ({}) });
  const { engine, after, operate } = await startOrder([order.machine(), fee]);
  await after();
  await engine.client.cancel("order", "o-1");
  await after();
  expect(await operate({ kind: "resume" })).toMatchObject({ result: { outcome: "processed" } });
  expect(await after()).toMatchObject({ state: "failed", letters: [] });
  expect(shop.books()).toEqual([]);
});
