import { describe, expect, it, onTestFinished } from "vitest";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { purge } from "../../../packages/core/src/stores/postgres/retention/purge.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { openShop } from "../pending/shop.ts";
import { openPostgresBackend } from "../simulation/postgres-backend.ts";
import { CONFLICT, openPayouts, secondStartsContract } from "./second-starts.contract.ts";

const DAY_MS = 86_400_000;

async function open() {
  const backend = await openPostgresBackend();
  onTestFinished(backend.close);
  return backend;
}

describe("a second start, on PostgreSQL", () => secondStartsContract(open));

it.each(["READ COMMITTED", "SERIALIZABLE"])(
  "a start in a %s transaction throws for another input, and leaves the transaction usable",
  async (level) => {
    const backend = await open();
    const shop = await openPayouts(backend);
    await shop.start({ cents: 1 });
    const transaction = await backend.pool.connect();
    onTestFinished(() => transaction.release());
    await transaction.query(`BEGIN ISOLATION LEVEL ${level}`);
    const start = (cents: number) => shop.client.start("order", "o-1", { cents }, { transaction });
    expect(await start(1)).toEqual({ alreadyKnown: true });
    await expect(start(2)).rejects.toMatchObject(CONFLICT);
    await transaction.query("COMMIT");
    await shop.pass();
    expect(await shop.letters()).toEqual([]);
  },
);

it("compares with the instance's input once retention has deleted the first start", async () => {
  const backend = await open();
  const order = defineSaga("order").step("pay", { invoke: async () => undefined });
  const shop = await openShop(backend, order.machine());
  const start = (cents: number) => shop.client.start("order", "o-1", { cents });
  await start(1);
  await shop.pass();
  await shop.pass(100 * DAY_MS);
  await purge(fromPgPool(backend.pool), { events: DAY_MS, history: DAY_MS });
  expect(await backend.events()).toEqual([]);
  await start(1);
  await shop.pass();
  expect(await shop.letters()).toEqual([]);
  expect(await start(2)).toEqual({ alreadyKnown: true });
  await shop.pass();
  expect(await shop.letters()).toEqual(["start_conflict"]);
});

it("compares with the first start of the current instance, if its subject had an earlier one", async () => {
  const backend = await open();
  const shop = await openPayouts(backend);
  await shop.start({ cents: 1 });
  await shop.approve();
  await shop.pass(100 * DAY_MS);
  await purge(fromPgPool(backend.pool), { instances: DAY_MS });
  expect(await shop.start({ cents: 2 })).toEqual({ alreadyKnown: false });
  await shop.approve();
  expect(await shop.start({ cents: 2 })).toEqual({ alreadyKnown: true });
  await expect(shop.start({ cents: 1 })).rejects.toMatchObject(CONFLICT);
  expect(shop.paid).toEqual([1, 2]);
});
