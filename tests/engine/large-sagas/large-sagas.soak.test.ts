import { expect, it } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { createProviders } from "../sagas/forward-shop.ts";

it("a saga whose results have reached their limit makes no further call, and compensates", async () => {
  const shop = createProviders();
  const order = sagaBuilder("order")
    .step("load", {
      ...shop.undoable("load"),
      invoke: (call) => shop.perform("load", call).then(() => ({ file: "x".repeat(64 * 2 ** 20) })),
    })
    .step("pay", shop.undoable("pay"))
    .machine();
  const redaction = { values: false }; // masking the file would take most of the test's time
  const engine = createMemoryEngine(defineProject({ name: "shop", machines: [order], redaction }));
  await engine.client.start(order, "o-1");
  await expect(engine.client.result(order, "o-1")).rejects.toMatchObject({
    failure: { step: "pay", code: "SAGA_TOO_LARGE" },
  });
  expect([shop.calls, shop.books(), await engine.openLetters()]).toEqual([["load"], [], []]);
}, 120_000);
