import { createTestDatabase, publish } from "@sagascope/core/internal/testing";
import { fromPgPool } from "@sagascope/core/postgres";
import { expect, it, onTestFinished } from "vitest";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { countOverdue } from "../../packages/core/src/stores/postgres/incidents/read-engine-facts.ts";
import { installRelease } from "../compatibility/install-release.ts";

const PROJECT = new URL("./following-project.ts", import.meta.url);
const WAIT = { timeout: 120_000, interval: 500 };

it("a worker of 0.8.0 runs a chart with overdue states, but ignores afterEnd and resolves no dead letter of a state", {
  timeout: 900_000,
}, async () => {
  const old = await installRelease("0.8.0");
  const database = await createTestDatabase({ upgraded: true });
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
  const expectOverdue = () => expect.poll(() => countOverdue(fromPgPool(database.pool)), WAIT);

  await worker.started;
  await send("paid", "o-1");
  for (const subject of ["o-2", "o-3"]) await send("returned", subject);
  await expectOverdue().toMatchObject([{ state: "picking.late", subjects: ["o-1"] }]);
  await expectOpenLetters().toEqual(["o-2 dead_letter_state", "o-3 dead_letter_state"]);
  for (const subject of ["o-1", "o-1", "o-2"]) await send("picked", subject);
  const left = ["o-1 instance_done", "o-2 dead_letter_state"];
  await expectOpenLetters().toEqual([...left, "o-3 dead_letter_state"]);
  await expectOverdue().toEqual([]);

  await worker.kill();
  worker = startWorker(database.url, "", PROJECT);
  await worker.started;
  for (const subject of ["o-3", "o-3"]) await send("picked", subject);
  await expectOpenLetters().toEqual(left);
});
