import { createTestDatabase } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import { installRelease } from "../compatibility/install-release.ts";
import { SETTINGS } from "../compatibility/released-database.ts";

const PROJECT = new URL("./loyalty-project.ts", import.meta.url);
const WAIT = { timeout: 120_000, interval: 500 };
const STEPS = "SELECT subject || ' ' || revision FROM sagascope.instance ORDER BY 1";
const RELEASED = `
  WITH fired AS (UPDATE sagascope.timer SET due_at = now() WHERE due_at > now())
  SELECT correlation_id FROM sagascope.event WHERE type = 'points.released'`;

it("calls, timers and deferred events that 0.7.0 stored finish with their instance's correlation id", {
  timeout: 900_000,
}, async () => {
  const old = await installRelease("0.7.0");
  old.dropMigrations();
  const database = await createTestDatabase();
  await old.allowOn(database.pool);
  const client = createClient({ databaseUrl: database.url });
  let worker = old.startWorker(database.url, "", PROJECT, { ...SETTINGS, TEST_HANGS: "calling" });
  onTestFinished(async () => {
    await Promise.all([worker.kill(), client.close()]);
    await Promise.all([old.remove(), database.drop()]);
  });
  const read = (text: string) => async () =>
    (await database.pool.query({ text, rowMode: "array" })).rows.flat();

  await worker.started;
  for (const subject of ["calling", "holding"]) {
    await client.start("loyalty", subject, undefined, { correlationId: "sign-up" });
    for (const correlationId of ["order-1", "order-2"])
      await client.send("loyalty", subject, { type: "PAID" }, { correlationId });
  }
  await expect.poll(read(STEPS), WAIT).toEqual(["calling 3", "holding 4"]);
  await worker.kill();
  await database.pool.query(
    "UPDATE sagascope.worker SET heartbeat_at = now() - interval '15 seconds'",
  );

  worker = startWorker(database.url, "", PROJECT, SETTINGS);
  await worker.started;
  await expect.poll(read(RELEASED), WAIT).toEqual(Array(4).fill("sign-up"));
  expect(await read("SELECT id FROM sagascope.dead_letter")()).toEqual([]);
});
