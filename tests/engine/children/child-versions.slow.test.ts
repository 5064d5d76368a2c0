import { describe, expect, it } from "vitest";
import { fromPromise, setup } from "xstate";
import type { InstanceAction } from "../../../packages/core/src/operations/instances/instance-action.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { fromSaga } from "../../../packages/core/src/sagas/child-saga.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { createMemoryDatabase } from "../../../packages/core/src/stores/memory/memory-database.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { createProviders } from "../sagas/forward-shop.ts";

const input = () => ({});

/** An order whose payment is declared in several ways, and engines that share a database. */
function createShop() {
  const shop = createProviders();
  const clock = simulatedClock();
  const database = createMemoryDatabase({ clock });
  const charge = shop.undoable("charge");
  const payment = defineSaga("payment")
    .step("charge", charge)
    .sleep("settle", { durationMs: 10_000 })
    .machine();
  const begin = (version: string) =>
    defineSaga("order", { version }).sleep("review", { durationMs: 1_000 });
  const child = { invoke: payment, input };
  const delivery = { event: "DELIVERED" };
  const orders = {
    function: begin("1").step("pay", charge).waitFor("delivery", delivery).machine(),
    child: begin("2").step("pay", child).waitFor("delivery", delivery).machine(),
    renamedChild: begin("3").step("bill", child).waitFor("delivery", delivery).machine(),
    renamed: begin("4").step("bill", charge).waitFor("delivery", delivery).machine(),
    list: begin("5")
      .forEach("pay", { ...charge, items: () => [1] })
      .waitFor("delivery", delivery)
      .machine(),
  };
  const deploy = (order: MachineDefinition, ...previous: MachineDefinition[]) => {
    const machines = [{ ...order, previous }, payment];
    const engine = createMemoryEngine(defineProject({ name: "shop", machines }), {
      clock,
      database,
    });
    const operate = async (action: InstanceAction) => {
      const target = { machineId: "order", subject: "o-1" };
      const id = engine.request({ ...target, action, reason: "test", dryRun: false });
      await engine.advance(0);
      return (await engine.inspect.findCommand(id))?.result;
    };
    return { engine, operate };
  };
  return { shop, payment, orders, deploy };
}

it("a worker without the code of an instance's version makes none of its calls, and uses no attempt", async () => {
  const { shop, orders, deploy } = createShop();
  const { engine: newer } = deploy(orders.child, orders.function);
  await newer.client.start("order", "o-1", {});
  await newer.advance(2_000);

  const { engine: older } = deploy(orders.function);
  await older.advance(60_000);
  expect(shop.calls).toEqual(["charge"]);
  expect((await older.inspect.effects()).find(({ ref }) => ref === "pay")).toMatchObject({
    status: "pending",
    attempts: 0,
  });

  const { engine } = deploy(orders.child, orders.function);
  await engine.advance(60_000);
  expect(await engine.findInstance("order", "o-1")).toMatchObject({ states: ["steps.delivery"] });
  expect([shop.calls, await engine.openLetters()]).toEqual([["charge"], []]);
});

describe("a migration", () => {
  type Name = keyof ReturnType<typeof createShop>["orders"];

  async function migrate(from: Name, to: Name, afterMs: number, force = false) {
    const { shop, orders, deploy } = createShop();
    const { engine: older } = deploy(orders[from]);
    await older.client.start("order", "o-1", {});
    await older.advance(afterMs);
    const { engine, operate } = deploy(orders[to], orders[from]);
    return { shop, engine, report: await operate({ kind: "migrate", force }) };
  }

  it.each([
    ["child", "function", 60_000, "runs a function instead of the saga 'payment'"],
    ["child", "function", 2_000, "runs a function instead of the saga 'payment'"],
    ["function", "child", 60_000, "runs the saga 'payment' instead of a function"],
    ["function", "list", 60_000, "has changed from step() to forEach()"],
    ["function", "renamedChild", 60_000, "lacks it"],
    ["child", "renamed", 60_000, "lacks it"],
    ["function", "renamed", 60_000, "neither its result nor its idempotency key"],
  ] as const)(
    "from %s to %s after %i ms is refused, so a cancellation still refunds",
    async (from, to, afterMs, text) => {
      const { shop, engine, report } = await migrate(from, to, afterMs);
      expect(report).toMatchObject({ refusals: [expect.stringContaining(text)] });
      await engine.client.cancel("order", "o-1");
      await engine.advance(60_000);
      expect([shop.calls, shop.books()]).toEqual([["charge"], []]);
    },
  );

  it("may change a step that has not begun", async () => {
    const { shop, engine, report } = await migrate("function", "child", 500);
    expect(report).toMatchObject({ refusals: [], warnings: [] });
    await engine.advance(60_000);
    expect(await engine.findInstance("payment", "order/o-1/pay/2")).toBeDefined();
    expect(shop.books()).toEqual(["charge"]);
  });

  it("that is forced warns of a finished step that is renamed", async () => {
    expect((await migrate("function", "renamed", 60_000, true)).report).toMatchObject({
      refusals: [],
      warnings: [
        expect.stringContaining("step 'pay' is in effect"),
        expect.stringContaining("lacks it, so it is not compensated"),
        expect.stringContaining("past step 'bill' without its result"),
      ],
    });
  });

  it("is refused while an XState machine invokes a saga that has become a function", async () => {
    const { payment, deploy } = createShop();
    const orderOf = (version: string, pay: ReturnType<typeof fromPromise>) =>
      fromXState(
        setup({ actors: { pay } }).createMachine({
          id: "order",
          version,
          initial: "paying",
          states: { paying: { invoke: { src: "pay", input: {}, onDone: "paid" } }, paid: {} },
        }),
      );
    const before = orderOf("1", fromSaga(payment) as never);
    const { engine } = deploy(before);
    await engine.client.start("order", "o-1", {});
    await engine.advance(1_000);
    const { operate } = deploy(orderOf("2", fromPromise(async () => null) as never), before);
    expect(await operate({ kind: "migrate" })).toMatchObject({
      refusals: [expect.stringContaining("'pay' is running, and the new version runs a function")],
    });
  });
});
