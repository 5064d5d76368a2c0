import { expect, it } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { lostAnswer, refusal } from "../sagas/forward-shop.ts";

it.each([true, false])(
  "a command of an unknown kind is refused instead of replayed (dry run: %s)",
  async (dryRun) => {
    let refunds = 0;
    const order = defineSaga("order")
      .step("charge", {
        // The refusal of the retry does not reveal what the first attempt did.
        invoke: ({ attempt }) => Promise.reject(attempt === 1 ? lostAnswer : refusal),
        compensate: async () => ++refunds,
      })
      .machine();
    const engine = createMemoryEngine(defineProject({ name: "shop", machines: [order] }));
    await engine.client.start(order, "o-1", {});
    await engine.advance(60_000);
    const [letter] = await engine.openLetters();
    const request = { letterId: letter?.id ?? "", dryRun, reason: "from a later release" };

    const id = engine.request({ ...request, kind: "inspect" as never });
    await engine.advance(0);
    expect((await engine.inspect.findCommand(id))?.result).toMatchObject({
      outcome: "refused",
      refusals: ["this worker does not know the command 'inspect': upgrade the project's workers"],
    });
    expect([refunds, await engine.openLetters()]).toEqual([0, [letter]]);

    engine.request({ ...request, kind: "replay" });
    await engine.advance(0);
    expect(refunds).toBe(dryRun ? 0 : 1);
  },
);
