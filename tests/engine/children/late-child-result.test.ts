import { assert, expect, it } from "vitest";
import { reportLateSuccess } from "../../../packages/core/src/effects/report-late-success.ts";
import type { EngineStores } from "../../../packages/core/src/ports/engine-stores.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { testPlanEnvironment } from "../../../packages/core/src/testing/fixtures/sagas/plan-environment.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { HOUR_MS } from "../sagas/forward-shop.ts";
import { createBank } from "./family-shop.ts";

it.each([
  ["a service's call", "reserve", ["unknown_outcome"]],
  ["a child saga", "pay", []],
  ["an item's child saga", "tip[0]", []],
])(
  "a worker that wakes after the compensation with the result of %s (%s) reports %j",
  async (_what, ref, reasons) => {
    const bank = createBank({ ship: "refused" });
    const payment = defineSaga("payment").step("charge", bank.step("charge")).machine();
    const order = defineSaga("order")
      .step("reserve", bank.step("reserve"))
      .step("pay", { invoke: payment, input: () => ({}) })
      .forEach("tip", { items: () => [1], invoke: payment, input: () => ({}) })
      .step("ship", bank.step("ship"))
      .machine();
    const project = defineProject({ name: "shop", machines: [order, payment] });
    const opened: EngineStores[] = [];
    const engine = createMemoryEngine(project, {
      wrapStores(stores) {
        opened.push(stores);
        return stores;
      },
    });
    await engine.client.start("order", "o-1", {});
    await engine.advance(HOUR_MS);
    const [stores] = opened;
    const row = engine.database.effects.rows().find((one) => one.ref === ref);
    const call = await stores?.commands.findEffect(String(row?.id));
    assert(stores && call?.status === "done");

    const env = testPlanEnvironment(project.machines, "shop");
    await reportLateSuccess(
      { env, lanes: stores.lanes, store: stores.effects },
      { ...call, token: "expired" },
    );

    expect((await engine.openLetters()).map(({ reason }) => reason)).toEqual(reasons);
  },
);
