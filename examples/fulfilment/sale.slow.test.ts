import { createMemoryEngine } from "sagascope/testing";
import { describe, expect, it, vi } from "vitest";
import project from "./sagascope.config.ts";
import { worldFetch } from "./testing/world-fetch.ts";
import { orderEvents } from "./traffic/order-events.ts";
import { trackingEvents } from "./world/tracking.ts";
import { createWorld } from "./world/world.ts";

/** Place the traffic's order 47. */
async function sell(conditions: object = {}) {
  const engine = createMemoryEngine(project);
  const onPickupBooked = vi.fn();
  const world = createWorld(1, true, () => engine.clock.now().getTime(), { onPickupBooked });
  world.change(conditions);
  vi.stubGlobal("fetch", worldFetch(world));
  for (const { event } of orderEvents(1, 47))
    await engine.handle(JSON.stringify(event), "commands");
  await engine.advance(10_000);
  const states = async (): Promise<string[]> =>
    (await engine.inspect.instances()).map(({ subject, states }) => `${subject} ${states}`).sort();
  return { engine, onPickupBooked, states };
}

describe("a sale", () => {
  it("is paid and shipped under other subjects, by a carrier that knows only the shipment", async () => {
    const { engine, onPickupBooked, states } = await sell();
    expect(await states()).toEqual([
      "order-47 shipping",
      "payment-47 succeeded",
      "shipment-47 awaitingPickup",
    ]);
    expect(onPickupBooked.mock.calls).toEqual([["shipment-47"]]);

    for (const { event } of trackingEvents("shipment-47"))
      await engine.handle(JSON.stringify(event), "events");
    await engine.runUntilQuiet();
    expect(await states()).toEqual([
      "order-47 delivered",
      "payment-47 succeeded",
      "shipment-47 delivered",
    ]);
    expect(await engine.openLetters()).toEqual([]);
  });

  it("ends without a shipment if its card is declined", async () => {
    const { states } = await sell({ card: { declineRate: 1 } });
    expect(await states()).toEqual(["order-47 declined", "payment-47 declined"]);
  });
});
