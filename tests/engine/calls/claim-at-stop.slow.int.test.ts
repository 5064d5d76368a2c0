import { expect, it, onTestFinished, vi } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { createPostgresClient } from "../../../packages/core/src/stores/postgres/client/postgres-client.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";

const PATIENT = { timeout: 60_000 };
const SLOW_CLAIMS = `
  CREATE FUNCTION linger() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(0.5); RETURN NEW; END';
  CREATE TRIGGER linger BEFORE UPDATE ON sagascope.effect FOR EACH ROW
  WHEN (OLD.leased_by IS NULL AND NEW.leased_by IS NOT NULL) EXECUTE FUNCTION linger()`;
const CLAIMING =
  "SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'PgSleep'";

it("a worker that stops during a claim releases the claimed call", async () => {
  const invoke = vi.fn(async () => null);
  const order = defineSaga("order")
    .step("charge", { invoke, limit: { concurrency: 1 } })
    .machine();
  const database = await createTestDatabase();
  const { pool } = database;
  await pool.query(SLOW_CLAIMS);
  const engine = await startTestEngine(database, defineProject({ name: "p", machines: [order] }));
  const client = createPostgresClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await engine.stop(0);
    await client.close();
    await database.drop();
  });

  await client.start(order, "o-1");
  await expect.poll(async () => (await pool.query(CLAIMING)).rowCount, PATIENT).toBe(1);
  await engine.stop(0);

  const { rows } = await pool.query("SELECT leased_by, attempts FROM sagascope.effect");
  expect(rows).toEqual([{ leased_by: null, attempts: 0 }]);
  expect(invoke).not.toHaveBeenCalled();
});
