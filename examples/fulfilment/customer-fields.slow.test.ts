import { createMemoryEngine } from "sagascope/testing";
import { expect, it, vi } from "vitest";
import { readOrder } from "./order-details.ts";
import project from "./sagascope.config.ts";
import { worldFetch } from "./testing/world-fetch.ts";
import { orderEvents } from "./traffic/order-events.ts";
import { createWorld } from "./world/world.ts";

it("every machine declares the customer's name and address searchable, and has them", async () => {
  for (const { searchable } of project.machines)
    expect(searchable).toEqual(expect.arrayContaining(["customer", "email"]));
  const seen = new Set<string>();
  for (let number = 40; number <= 47; number += 1) {
    const engine = createMemoryEngine(project);
    vi.stubGlobal("fetch", worldFetch(createWorld(1, true, () => engine.clock.now().getTime())));
    const event = orderEvents(1, number)[0]?.event;
    const { customer, email } = readOrder(event?.data);
    await engine.handle(JSON.stringify(event), "commands");
    await engine.advance(10_000);
    for (const { machineId, snapshot } of await engine.inspect.instances()) {
      const { context } = snapshot as { context: { input?: unknown } };
      seen.add(machineId);
      expect(context.input ?? context, machineId).toMatchObject({ customer, email });
    }
  }
  expect(seen.size).toBe(project.machines.length);
});
