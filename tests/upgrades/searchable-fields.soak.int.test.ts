import { createTestDatabase } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import { installRelease } from "../compatibility/install-release.ts";
import { SETTINGS } from "../compatibility/released-database.ts";

const PROJECT = new URL("./customers-project.ts", import.meta.url);
const WAIT = { timeout: 120_000, interval: 500 };
const IS_IDLE = `
  SELECT NOT EXISTS (SELECT FROM sagascope.instance_field_change) AND NOT EXISTS (SELECT FROM sagascope.delivery)
    AND NOT EXISTS (SELECT FROM sagascope.searchable_field WHERE retired OR backfill_from IS NOT NULL)`;
const NAMED = "SELECT subject FROM sagascope.instance_field WHERE key = 'okafor' ORDER BY 1";
const DIGESTED = "SELECT subject FROM sagascope.instance_address ORDER BY 1";

it("indexes a saga's input and addresses again after each time that a 0.9.0 worker ran", {
  timeout: 900_000,
}, async () => {
  const old = await installRelease("0.9.0");
  const database = await createTestDatabase({ upgraded: true });
  const client = createClient({ databaseUrl: database.url });
  let worker = old.startWorker(database.url, "", PROJECT, SETTINGS);
  onTestFinished(async () => {
    await Promise.all([worker.kill(), client.close()]);
    await Promise.all([old.remove(), database.drop()]);
  });
  const read = (text: string) => async () =>
    (await database.pool.query({ text, rowMode: "array" })).rows.flat();
  const idle = () => expect.poll(read(IS_IDLE), WAIT).toEqual([true]);
  const start = (subject: string) =>
    client.start("order", subject, { customer: "Ines Okafor", contact: "ines@x.org" });
  const replaceWorker = async (next: typeof old.startWorker, settings = {}) => {
    worker.terminate();
    await worker.ended;
    worker = next(database.url, "", PROJECT, { ...SETTINGS, ...settings });
    await worker.started;
  };

  await worker.started;
  await start("a");
  await idle();
  expect(await read(NAMED)()).toEqual([]);

  await replaceWorker(startWorker);
  await expect.poll(read(NAMED), WAIT).toEqual(["a"]);
  await expect.poll(read(DIGESTED), WAIT).toEqual(["a"]);

  await replaceWorker(old.startWorker);
  await client.send("order", "a", { type: "APPROVE" });
  await start("b");
  await idle();
  expect(await read(NAMED)()).toEqual([]);
  expect(await read(DIGESTED)()).toEqual(["a"]);

  await replaceWorker(startWorker);
  await expect.poll(read(NAMED), WAIT).toEqual(["a", "b"]);
  await expect.poll(read(DIGESTED), WAIT).toEqual(["a", "b"]);
  await idle();

  // That release does not know the digests, but they go with the instance that it erases and the field that it retires.
  const settings = { ...SETTINGS, DATABASE_URL: database.url };
  const { id, hash } = JSON.parse(
    (await old.run(["erase", "dry-run", "a", "--end-running", "--json"], settings)).stdout,
  );
  const erased = await old.run(
    ["erase", "run", id, "--hash", hash, "--yes", "--reason", "request 17"],
    settings,
  );
  expect(erased).toMatchObject({ code: 0 });
  expect(await read(DIGESTED)()).toEqual(["b"]);
  await replaceWorker(old.startWorker, { TEST_FIELDS: "customer" });
  await expect.poll(read(DIGESTED), WAIT).toEqual([]);
});
