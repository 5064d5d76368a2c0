import { describe, expect, it } from "vitest";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { Route } from "../../../packages/core/src/projects/project.ts";
import {
  createMemoryEngine,
  type MemoryRequest,
} from "../../../packages/core/src/testing/kit/memory-engine.ts";

const publishing = (target: string, type: string) => ({ target, meta: { publish: { type } } });

/** An order, a payment that answers it, a warehouse that it only hears from, and a mailer that only hears from it. */
function openShop(cancelling: object = {}, toPayment: Partial<Route> = {}) {
  const machine = (id: string, states: object) => ({
    chart: { id, initial: "new", states: { ...states, done: { type: "final" } } },
    logic: { guards: { never: () => false } },
  });
  const engine = createMemoryEngine(
    defineProject({
      name: "shop",
      machines: [
        machine("order", {
          new: { on: { place: publishing("placed", "placed") } },
          placed: { on: { confirm: publishing("paying", "confirmed") } },
          paying: { on: { paid: "packing" } },
          packing: { on: { packed: "done", cancel: "cancelling" } },
          cancelling,
        }),
        machine("payment", { new: { on: { confirmed: publishing("done", "paid") } } }),
        machine("warehouse", { new: { on: { pack: publishing("done", "packed") } } }),
        machine("mailer", { new: { on: { placed: "done" } } }),
      ],
      routes: [
        ...["place", "confirm", "cancel", "paid", "packed"].map((type) => ({
          type,
          machine: "order",
        })),
        { type: "confirmed", machine: "payment", ...toPayment },
        { type: "pack", machine: "warehouse" },
        { type: "placed", machine: "mailer" },
      ].map((route) => ({ topic: "events", ...route })),
    }),
  );
  return {
    engine,
    async send(...types: string[]) {
      for (const type of types) {
        await engine.publish("events", createEnvelope({ type, source: "/shop", subject: "o-1" }));
        await engine.runUntilQuiet();
      }
    },
    async ask(request: object) {
      const id = engine.request({ reason: "test", dryRun: true, ...request } as MemoryRequest);
      await engine.runUntilQuiet();
      return Object(engine.database.commands.get(id)?.result);
    },
  };
}

describe("the replay of an early event whose instance has moved on", () => {
  it.each([
    ["has no transition on it", {}],
    ["has a guard that rejects it", { on: { packed: { guard: "never", target: "done" } } }],
    ["ignores it", { on: { packed: {} } }],
  ])("is refused despite an earlier dry run, if the state %s", async (_why, cancelling) => {
    const shop = openShop(cancelling);
    await shop.send("place", "pack");
    await shop.engine.advance(15 * 60_000);
    await shop.send("confirm");
    const [letter] = await shop.engine.openLetters();
    const replay = { kind: "replay", letterId: letter?.id, force: true };
    expect(await shop.ask(replay)).toMatchObject({ outcome: "processed" });
    await shop.send("cancel");
    const before = await shop.engine.findInstance("order", "o-1");

    expect(await shop.ask({ ...replay, dryRun: false })).toMatchObject({
      outcome: "refused",
      refusals: [expect.stringContaining("does not take 'packed' in 'cancelling'")],
    });
    expect(await shop.engine.openLetters()).toMatchObject([{ reason: "unused_event" }]);
    expect(await shop.engine.findInstance("order", "o-1")).toEqual(before);
  });
});

describe("the dry run of a rewind", () => {
  const warningsOf = async (shop: ReturnType<typeof openShop>, revision: number, more = {}) => {
    const action = { kind: "rewind", revision };
    const { warnings } = await shop.ask({ action, machineId: "order", subject: "o-1", ...more });
    return warnings.map((text: string) => text.split(",")[0]);
  };
  const ended = (id: string) => `machine '${id}' has ended for this subject`;

  it("warns of each machine that has ended, and that the instance would need again", async () => {
    const shop = openShop();
    await shop.send("place", "confirm");
    expect(await warningsOf(shop, 1)).toEqual([ended("payment")]);
    await shop.send("pack");
    expect(await warningsOf(shop, 1)).toEqual([ended("payment"), ended("warehouse")]);
    expect(await warningsOf(shop, 3)).toEqual([ended("warehouse")]);
  });

  it("asks for a check if keyFrom chooses the other instance", async () => {
    const shop = openShop({}, { keyFrom: "correlationid" });
    await shop.send("place", "confirm");
    expect(await warningsOf(shop, 1)).toEqual([
      "machine 'payment' exchanges events with this instance",
    ]);
  });

  it("does not name a machine that the operator's role hides", async () => {
    const shop = openShop();
    await shop.send("place", "confirm");
    const warnings = await warningsOf(shop, 1, { machines: ["order", "warehouse"] });
    expect(warnings).toEqual([
      "a machine that your role cannot see exchanges events with this instance",
    ]);
  });
});
