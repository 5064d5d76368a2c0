import { expect, it, onTestFinished } from "vitest";
import { NonRetryableError } from "../kernel/retry-errors.ts";
import { defineProject } from "../projects/define-project.ts";
import { createClient } from "../stores/create-client.ts";
import { createTestDatabase } from "../testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../testing/fixtures/postgres/test-engine.ts";
import { cardOrder } from "../testing/fixtures/sagas/card-order.ts";

const ROUNDS = 8;

async function openShop() {
  const call = async (name: string) =>
    name.startsWith("card")
      ? Promise.reject(new NonRetryableError(`refusal ${name.at(-1)}`))
      : name;
  const order = cardOrder({ rounds: ROUNDS, call });
  const database = await createTestDatabase();
  const engine = await startTestEngine(database, defineProject({ name: "p", machines: [order] }));
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await client.close();
    await engine.stop(0);
    await database.drop();
  });
  await client.start(order, "o-1", {});
  return { order, database, engine, client };
}

it("step reports the round of the card that was just sent, and never an earlier refusal", async () => {
  const { order, engine, client } = await openShop();
  for (let round = 1; round < ROUNDS; round += 1) {
    if (round > 1) await client.send(order, "o-1", { type: "NEW_CARD", card: `card ${round}` });
    expect(await client.step(order, "o-1", "charge")).toMatchObject({
      failure: { message: `refusal ${round}` },
      roundsLeft: ROUNDS - round,
      mayHaveTakenEffect: false,
    });
  }
  await engine.stop(0);
  await client.send(order, "o-1", { type: "NEW_CARD", card: "gift card" });
  await expect(client.step(order, "o-1", "charge", { timeoutMs: 100 })).rejects.toMatchObject({
    reason: "timeout",
  });
});

it("get omits only the status if the database lacks a migration that it needs", async () => {
  const { order, database, engine, client } = await openShop();
  await client.step(order, "o-1", "charge");
  await engine.stop(0);
  const { shownStatus, ...rest } = (await client.get(order, "o-1")) ?? {};
  expect(shownStatus).toBeDefined();
  expect(rest).toMatchObject({ step: "charge" });
  await database.pool.query("ALTER TABLE sagascope.worker RENAME missing_versions TO absent");
  expect(await client.get(order, "o-1")).toEqual(rest);
});
