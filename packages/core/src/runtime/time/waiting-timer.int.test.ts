import { expect, it, onTestFinished } from "vitest";
import { fromPgPool } from "../../stores/postgres/sql.ts";
import { diagnoseSubject } from "../../stores/postgres/subjects/diagnose-subject.ts";
import { listStalledWork } from "../../stores/postgres/workers/list-stalled-work.ts";
import { BEFORE, WAIT_MS } from "../../testing/fixtures/operations/stranded-timers.ts";
import { moveIntoThePast } from "../../testing/fixtures/postgres/move-into-the-past.ts";
import { createTestDatabase } from "../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
} from "../../testing/fixtures/postgres/test-engine.ts";

it("a due timer that waits for an earlier event's retry is explained in the diagnosis, and is not reported as stalled", async () => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const { pool } = database;
  const sql = fromPgPool(pool);
  const engine = await startTestEngine(database, BEFORE);
  await publish(pool, "in", "wait", "w-1");
  await eventually(
    "the timer to be set",
    async () => (await pool.query("SELECT FROM sagascope.timer")).rowCount === 1,
  );
  await engine.stop();
  await publish(pool, "in", "wait", "w-1");
  await moveIntoThePast(pool, 2 * WAIT_MS);
  await pool.query(`
    UPDATE sagascope.worker SET stopped_at = NULL, heartbeat_at = now() + interval '1 hour';
    UPDATE sagascope.delivery SET attempts = 1, errors = '[{"message": "no stock"}]', due_at = now() + interval '1 hour'`);

  expect((await diagnoseSubject(sql, "w-1")).diagnosis).toMatchObject({
    status: "retrying",
    summary: expect.stringContaining(`its timer after.${WAIT_MS} is due and waits for that event`),
  });
  expect(await listStalledWork(sql)).toEqual([]);
  await pool.query("DELETE FROM sagascope.delivery");
  expect(await listStalledWork(sql)).toMatchObject([{ subjects: 1 }]);
});
