import { expect, it } from "vitest";
import type { Answer } from "../../../packages/core/src/ports/ledger-entry.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { createBank, startFamily } from "../children/family-shop.ts";
import { HOUR_MS } from "../sagas/forward-shop.ts";

/** An order whose charge timed out. It is restarted after this answer, and the charge then succeeds before it is reached again. */
async function restartBeforeLateSuccess(answer: Answer) {
  const bank = createBank();
  const delaysMs = [10 * HOUR_MS];
  const { invoke, compensate } = bank.step("charge");
  const order = sagaBuilder("order")
    .waitFor("approval", { event: "APPROVED" })
    .step("charge", {
      async invoke(call): Promise<{ id: string }> {
        await family.engine.clock.sleep(delaysMs.shift() ?? 0);
        return invoke(call);
      },
      compensate,
      timeoutMs: 1_000,
    })
    .machine();
  const family = await startFamily([order]);
  const approve = async (): Promise<void> => {
    await family.engine.client.send("order", "o-1", { type: "APPROVED" });
    await family.engine.advance(HOUR_MS);
  };
  await approve();
  await family.settle("resolve", "order", answer);
  expect(await family.act({ kind: "restart" })).toMatchObject({ refusals: [] });
  await family.engine.advance(10 * HOUR_MS);
  expect(await family.summary()).toMatchObject({ letters: ["order: unknown_outcome"] });
  return { bank, approve, ...family };
}

it("a late success is not compensated if the restarted saga repeats its key", async () => {
  const { bank, approve, settle, summary } = await restartBeforeLateSuccess("kept");
  const refused = { refusals: [expect.stringContaining("relies on its effect")] };
  expect(await settle("replay", "order")).toMatchObject(refused);
  await approve();
  expect(await settle("replay", "order")).toMatchObject(refused);
  await settle("resolve", "order");
  expect(await summary()).toEqual({ states: ["order: completed"], letters: [] });
  expect(bank.books()).toEqual(["charge"]);
});

it("a late success is compensated if the restarted saga has a new key", async () => {
  const { bank, approve, settle, summary } = await restartBeforeLateSuccess("no-effect");
  await approve();
  expect(bank.books()).toEqual(["charge", "charge"]);
  await settle("replay", "order");
  expect(await summary()).toEqual({ states: ["order: completed"], letters: [] });
  expect(bank.books()).toEqual(["charge"]);
});
