import { createMemoryEngine } from "sagascope/testing";
import { describe, expect, it, vi } from "vitest";
import { purchase } from "./machines/purchase.ts";
import { type OrderDetails, REVIEW_FROM_TOTAL } from "./order-details.ts";
import project from "./sagascope.config.ts";
import { seededRandom } from "./seeded-random.ts";
import { worldFetch } from "./testing/world-fetch.ts";
import { drawOrder } from "./traffic/draw-order.ts";
import {
  CLOSED_MANIFEST_POSTCODE,
  ISSUER_DOWN_CARD,
  LOST_ANSWER_CARD,
  SECURE_CARD,
  UNSERVED_POSTCODE,
} from "./world/special-values.ts";
import { createWorld } from "./world/world.ts";

const ORDER = drawOrder(seededRandom("a good order"));
const paidWith = (number: string) => ({ card: { ...ORDER.card, number } });

/** Start a purchase, and let two minutes pass. */
async function buy(details: Partial<OrderDetails>) {
  const engine = createMemoryEngine(project);
  const world = createWorld(1, true, () => engine.clock.now().getTime());
  vi.stubGlobal("fetch", worldFetch(world));
  await engine.client.start(purchase, "order-1", { ...ORDER, ...details });
  await engine.advance(120_000);
  const calls = (path: string) => world.calls().filter(({ operation }) => operation === path);
  return { engine, world, calls, result: () => engine.client.result(purchase, "order-1") };
}

describe("the purchase saga", () => {
  it("charges a large order only after its review", async () => {
    const { engine, calls, result } = await buy({ total: REVIEW_FROM_TOTAL });
    expect(calls("card/captures")).toEqual([]);
    await engine.client.send(purchase, "order-1", { type: "shop.purchase.approve", by: "risk" });
    expect((await result()).ship.shipmentId).toMatch(/^S-/);
    expect(calls("warehouse/reservations")).toHaveLength(ORDER.lines.length);
  });

  it("retries through the issuer's outage, and charges once", async () => {
    const { calls, result } = await buy(paidWith(ISSUER_DOWN_CARD));
    expect((await result()).charge.captureId).toMatch(/^C-/);
    expect(calls("card/captures")).toMatchObject([{ requests: 5, carriedOut: 1 }]);
  });

  it("waits for 3-D Secure, and continues when it is woken", async () => {
    const { engine, world, calls, result } = await buy(paidWith(SECURE_CARD));
    const charge = () => engine.client.step(purchase, "order-1", "charge");
    expect(await charge()).toMatchObject({ status: "pending", data: { action: "3-D Secure" } });
    world.call("card/confirmations", "", { order: "order-1" });
    await engine.client.wake(purchase, "order-1");
    await engine.advance(5_000);
    expect((await result()).charge.captureId).toMatch(/^C-/);
    expect(calls("card/captures")).toMatchObject([{ requests: 1 }]);
    expect(await engine.openLetters()).toEqual([]);
  });

  it("undoes everything without a retry if the carrier refuses", async () => {
    const address = { ...ORDER.address, postcode: UNSERVED_POSTCODE };
    const { engine, calls, result } = await buy({ address });
    await expect(result()).rejects.toThrow("is not served");
    expect(calls("carrier/shipments")).toMatchObject([{ requests: 1 }]);
    expect(calls("card/refunds")).toMatchObject([{ carriedOut: 1 }]);
    expect(calls("carrier/manifest-removals")).toMatchObject([{ carriedOut: 1 }]);
    expect(calls("warehouse/releases")).toHaveLength(ORDER.lines.length);
    expect(await engine.openLetters()).toEqual([]);
  });

  it("stops with one dead letter if its child cannot be undone", async () => {
    const address = { ...ORDER.address, postcode: CLOSED_MANIFEST_POSTCODE };
    const { engine, calls } = await buy({ address });
    expect(await engine.openLetters()).toMatchObject([{ machineId: "paperwork" }]);
    expect(calls("card/refunds")).toEqual([]);
  });

  it("reports a charge whose answers were lost as an unknown outcome", async () => {
    const { engine, calls } = await buy(paidWith(LOST_ANSWER_CARD));
    expect(calls("card/captures")).toMatchObject([{ carriedOut: 1 }]);
    expect(calls("card/refunds")).toEqual([]);
    expect(await engine.openLetters()).toMatchObject([{ reason: "unknown_outcome" }]);

    const [{ id: letterId = "" } = {}] = await engine.openLetters();
    engine.request({ kind: "lookup", letterId, dryRun: false, reason: "test" });
    await engine.advance(1_000);
    expect((await engine.client.get(purchase, "order-1"))?.ledger).toContainEqual(
      expect.objectContaining({ step: "charge", hasSucceeded: true, source: "lookup" }),
    );
  });
});
