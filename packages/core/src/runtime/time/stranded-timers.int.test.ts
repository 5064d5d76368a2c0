import { afterAll, beforeAll, expect, it } from "vitest";
import {
  AFTER,
  BEFORE,
  READ_MAX,
  STRANDED,
  WAIT_MS,
} from "../../testing/fixtures/operations/stranded-timers.ts";
import { moveIntoThePast } from "../../testing/fixtures/postgres/move-into-the-past.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
} from "../../testing/fixtures/postgres/test-engine.ts";

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());

async function subjectsOfTimers(): Promise<readonly string[]> {
  const { rows } = await database.pool.query("SELECT subject FROM sagascope.timer ORDER BY 1");
  return rows.map(({ subject }) => subject);
}

it("a worker on Postgres fires a due timer even when more than a page of earlier timers belong to a machine version that it cannot run", async () => {
  const first = await startTestEngine(database, BEFORE);
  for (const subject of STRANDED) await publish(database.pool, "in", "wait", subject);
  await eventually(
    "all to wait",
    async () => (await subjectsOfTimers()).length === STRANDED.length,
  );
  await first.stop();

  const second = await startTestEngine(database, AFTER, {
    limits: { readMax: READ_MAX, sweepMs: 10 },
  });
  await publish(database.pool, "in", "wait", "new");
  await eventually("the timer to be set", async () => (await subjectsOfTimers()).includes("new"));
  await moveIntoThePast(database.pool, WAIT_MS);
  await eventually("the timer to fire", async () => !(await subjectsOfTimers()).includes("new"));
  await second.stop();
  expect(await subjectsOfTimers()).toEqual(STRANDED);
});
