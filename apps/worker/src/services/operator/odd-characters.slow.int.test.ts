import {
  createClient,
  defineProject,
  defineSaga,
  NonRetryableError,
  silentLogger,
} from "@sagascope/core";
import { findCommand } from "@sagascope/core/internal";
import { createTestDatabase, type TestDatabase } from "@sagascope/core/internal/testing";
import { fromPgPool, requestCommand } from "@sagascope/core/postgres";
import { MIGRATIONS_DIR, readMigrations } from "@sagascope/database/migrate";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { createOperator, type Operator, startWorker, type Worker } from "../../index.ts";
import { awaitRepair } from "./await-repair.ts";

const ODD = "A-17\0\0 \ud83d \\u0000 \\\0 😀";
const SHOWN = "A-17\uFFFD\uFFFD \uFFFD \\u0000 \\\uFFFD 😀";
const ADA = { actor: "ada", reason: "back in stock" };

let isSoldOut = true;
const order = defineSaga("order")
  .step("scan", { invoke: async () => ({ text: ODD }), compensate: async () => {} })
  .step("ship", {
    async invoke() {
      if (isSoldOut) throw new NonRetryableError("sold out");
    },
  })
  .machine();
const parcel = defineSaga("parcel")
  .step("label", {
    invoke: ({ signal }) => new Promise((end) => signal.addEventListener("abort", end)),
  })
  .machine();

let database: TestDatabase;
let worker: Worker;
let client: ReturnType<typeof createClient>;
let operator: Operator;

beforeAll(async () => {
  database = await createTestDatabase();
  const databaseUrl = database.url;
  const project = defineProject({ name: "shop", machines: [order, parcel] });
  worker = await startWorker(project, { databaseUrl, logger: silentLogger, env: {} });
  client = createClient({ databaseUrl });
  operator = createOperator({ databaseUrl });
});
afterAll(async () => {
  await Promise.all([client.close(), operator.close(), worker.stop()]);
  await database.drop();
});

it("a restart reports its outcome although a result has NUL and a lone surrogate", async () => {
  await client.start(order, "o-1", { note: ODD });
  await expect(client.result(order, "o-1")).rejects.toThrow("sold out");
  isSoldOut = false;
  const actions = (await operator.diagnose("o-1"))?.causes[0]?.actions;
  const restart = actions?.find(({ kind }) => kind === "restart") ?? expect.unreachable();

  expect(await operator.dryRun(restart)).toMatchObject({ status: "allowed" });
  expect(await operator.apply(restart, ADA)).toMatchObject({ status: "succeeded" });
  expect(JSON.stringify(await client.result(order, "o-1"))).toContain(JSON.stringify(ODD));
  expect(await operator.diagnose("o-1")).toMatchObject({ status: "finished" });
});

it("a skip gives the saga such a result exactly, and its report shows U+FFFD", async () => {
  const sql = fromPgPool(database.pool);
  await client.start(parcel, "p-1");
  await vi.waitUntil(() => client.get(parcel, "p-1"), 20_000);
  const id = await requestCommand(sql, {
    ...ADA,
    kind: "instance",
    project: "shop",
    dryRun: false,
    target: { machineId: "parcel", subject: "p-1" },
    action: { kind: "skip", output: ODD },
  });

  expect(await awaitRepair(sql, id, 20_000)).toMatchObject({ status: "succeeded" });
  expect(JSON.stringify(await client.result(parcel, "p-1"))).toContain(JSON.stringify(ODD));
  expect(JSON.stringify(await findCommand(sql, id))).toContain(JSON.stringify(SHOWN));
});

it("the migration makes such a report of an earlier release readable", async () => {
  const { pool } = database;
  await pool.query(
    `INSERT INTO sagascope.operator_command (id, project, kind, target, dry_run, actor, status, finished_at, result)
     VALUES ('old', 'shop', 'restart', '{}', true, 'ada', 'done', now(), $1)`,
    [JSON.stringify({ text: ODD })],
  );
  const migrations = await readMigrations(MIGRATIONS_DIR);
  await pool.query(migrations.find(({ name }) => name.endsWith("_stored_reports"))?.sql ?? "");

  const { rows } = await pool.query(
    "SELECT result ->> 'text' AS text FROM sagascope.operator_command WHERE id = 'old'",
  );
  expect(rows).toEqual([{ text: SHOWN }]);
});
