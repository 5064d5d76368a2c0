import { expect, it, onTestFinished } from "vitest";
import { WORKER_DIED } from "../../ports/errors.ts";
import { defineProject } from "../../projects/define-project.ts";
import { defineSaga } from "../../sagas/define-saga.ts";
import { createPostgresClient } from "../../stores/postgres/client/postgres-client.ts";
import { readLedger } from "../../stores/postgres/instances/read-ledger.ts";
import { fromPgPool } from "../../stores/postgres/sql.ts";
import { createTestDatabase } from "../../testing/fixtures/postgres/test-database.ts";
import { eventually, startTestEngine } from "../../testing/fixtures/postgres/test-engine.ts";

/** Fails the commit that starts a child as an outage would, so that the call stays in flight. */
const BLOCK_CHILD_STARTS = `
  CREATE SEQUENCE blocked_starts;
  CREATE FUNCTION block_start() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN PERFORM nextval('blocked_starts'); RAISE EXCEPTION 'blocked' USING ERRCODE = '57014'; END $$;
  CREATE TRIGGER block_start BEFORE UPDATE OF progress ON sagascope.effect FOR EACH ROW
    WHEN (NEW.progress IS NOT NULL) EXECUTE FUNCTION block_start()`;

const parcel = defineSaga("parcel")
  .step("label", { invoke: async () => null })
  .machine();
const child = { invoke: parcel, input: () => ({}) };
const ORDERS = {
  step: defineSaga("order").step("ship", child).machine(),
  item: defineSaga("order")
    .forEach("ship", { ...child, items: () => [1] })
    .machine(),
};

/** What the store records for each kind of crash, in place of the error that a shutdown leaves. */
const CRASHES = {
  crash: "errors = '[]', deaths = 1",
  "crash in isolation": `errors = json_build_array(json_build_object(
    'name', '${WORKER_DIED}', 'message', 'crashed', 'at', now(), 'attempt', attempts)), deaths = 3`,
};

it.each([
  ["step", "crash"],
  ["step", "crash in isolation"],
  ["step", "shutdown"],
  ["item", "crash"],
  ["item", "crash in isolation"],
  ["item", "shutdown"],
] as const)(
  "a cancelled %s whose child saga had not started before a %s has a known outcome",
  async (kind, interruption) => {
    const database = await createTestDatabase();
    const { pool } = database;
    const project = defineProject({ name: "shop", machines: [ORDERS[kind], parcel] });
    const client = createPostgresClient({ databaseUrl: database.url });
    await pool.query(BLOCK_CHILD_STARTS);
    let engine = await startTestEngine(database, project);
    onTestFinished(async () => {
      await engine.stop(0);
      await client.close();
      await database.drop();
    });
    const has = async (rows: string) => (await pool.query(`SELECT FROM ${rows}`)).rowCount !== 0;

    await client.start("order", "o-1");
    await eventually("the child's start", () => has("blocked_starts WHERE is_called"));
    await client.cancel("order", "o-1", { waitMs: 0 });
    await eventually("the cancellation", () => has("sagascope.instance WHERE revision > 1"));
    await engine.stop(0);
    await pool.query("DROP TRIGGER block_start ON sagascope.effect");
    if (interruption !== "shutdown")
      await pool.query(
        `UPDATE sagascope.effect SET ${CRASHES[interruption]} WHERE errors::text <> '[]'`,
      );
    engine = await startTestEngine(database, project);

    await eventually("the end", () => has("sagascope.instance WHERE status = 'cancelled'"));
    expect(await has("sagascope.instance WHERE machine_id = 'parcel'")).toBe(false);
    expect((await pool.query("SELECT cause_title FROM sagascope.dead_letter")).rows).toEqual([]);
    const { ledger } =
      (await readLedger(fromPgPool(pool), { machineId: "order", subject: "o-1" })) ?? {};
    expect(ledger).toMatchObject([{ step: "ship", state: "refused" }]);
  },
);
