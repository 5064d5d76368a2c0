import { createTestDatabase, publish } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { installRelease } from "../compatibility/install-release.ts";

const PROJECT = new URL("./following-project.ts", import.meta.url);
const WAIT = { timeout: 120_000, interval: 500 };

it("a state's dead letter that 0.8.0 stored is resolved when its instance leaves the state", {
  timeout: 900_000,
}, async () => {
  const old = await installRelease("0.8.0");
  const database = await createTestDatabase();
  await old.allowOn(database.pool);
  let worker = old.startWorker(database.url, "", PROJECT);
  onTestFinished(async () => {
    await worker.kill();
    await Promise.all([old.remove(), database.drop()]);
  });
  const send = (type: string, subject: string) => publish(database.pool, "bus", type, subject);
  const expectOpenLetters = () =>
    expect.poll(async () => {
      const { rows } = await database.pool.query(
        `SELECT subject || ' ' || reason AS text FROM sagascope.dead_letter WHERE resolved_at IS NULL
         UNION ALL SELECT 'pending' FROM sagascope.delivery ORDER BY 1`,
      );
      return rows.map(({ text }) => text);
    }, WAIT);

  await worker.started;
  await send("returned", "o-1");
  await expectOpenLetters().toEqual(["o-1 dead_letter_state"]);
  worker.terminate();
  await worker.ended;

  worker = startWorker(database.url, "", PROJECT);
  await worker.started;
  for (const subject of ["o-1", "o-1"]) await send("picked", subject);
  await expectOpenLetters().toEqual([]);
});
