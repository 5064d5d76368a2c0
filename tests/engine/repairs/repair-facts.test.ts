import { expect, it } from "vitest";
import type { InstanceAction } from "../../../packages/core/src/operations/instances/instance-action.ts";
import type { EngineStores } from "../../../packages/core/src/ports/engine-stores.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { createBank } from "../children/family-shop.ts";
import { HOUR_MS } from "../sagas/forward-shop.ts";

/** An order that cannot be shipped, and whose two payments, each a child saga, cannot be refunded. */
async function withFailedRefunds(wrapStores: (stores: EngineStores) => EngineStores) {
  const bank = createBank({ ship: "refused", "undo charge": "refused" });
  const payment = defineSaga("payment").step("charge", bank.step("charge")).machine();
  const order = defineSaga("order")
    .forEach("pay", { items: () => [1, 2], concurrency: 2, invoke: payment, input: () => ({}) })
    .step("ship", bank.step("ship"))
    .machine();
  const project = defineProject({ name: "shop", machines: [order, payment] });
  const engine = createMemoryEngine(project, { wrapStores });
  await engine.client.start("order", "o-1", {});
  await engine.advance(HOUR_MS);
  bank.faults.clear();
  const act = async (action: InstanceAction, dryRun = false) => {
    const id = engine.request({ machineId: "order", subject: "o-1", action, dryRun, reason: "r" });
    await engine.advance(HOUR_MS);
    return (await engine.inspect.findCommand(id))?.result;
  };
  return { bank, engine, act };
}

it("a command reads its family once for each level", async () => {
  const reads: string[] = [];
  const counted = <Store extends object>(store: Store): Store =>
    new Proxy(store, {
      get(target, name: string) {
        if (/^(find|load)/.test(name)) reads.push(name);
        return Reflect.get(target, name);
      },
    });
  const { act } = await withFailedRefunds((stores) => ({
    ...stores,
    commands: counted(stores.commands),
    lanes: {
      ...stores.lanes,
      findMembers: async (keys) => {
        reads.push(keys.map(({ machineId }) => machineId).join(" "));
        return await stores.lanes.findMembers(keys);
      },
    },
  }));
  await act({ kind: "resume" });
  reads.length = 0;

  expect(await act({ kind: "restart" }, true)).toMatchObject({ outcome: "processed" });
  expect(reads).toEqual(["order", "payment payment"]);
});

it("a command fails, and changes nothing, if a child's facts change before each of its commits", async () => {
  let lateCallId: string | undefined;
  const { bank, engine, act } = await withFailedRefunds((stores) => ({
    ...stores,
    lanes: {
      ...stores.lanes,
      async commit(commits) {
        if (lateCallId) await stores.effects.recordLateAnswer(lateCallId, { error: "timeout" });
        return stores.lanes.commit(commits);
      },
    },
  }));
  const refunds = engine.database.effects.rows().filter(({ ref }) => ref === "compensate_charge");
  lateCallId = String(refunds.at(-1)?.id);

  expect(await act({ kind: "resume" })).toMatchObject({
    refusals: ["the instance changed during every attempt: try again"],
  });
  expect(bank.books()).toEqual(["charge", "charge"]);
});
