import { expect, it, onTestFinished } from "vitest";
import { WITHHELD } from "../../../packages/core/src/kernel/redaction/mask.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { createPostgresClient } from "../../../packages/core/src/stores/postgres/client/postgres-client.ts";
import { findShownInstance } from "../../../packages/core/src/stores/postgres/instances/show-instance.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { refusal } from "../sagas/forward-shop.ts";

const PATIENT = { timeout: 120_000 };
const SECRET = "plum-orchard-4471";

async function setUp(machine: MachineDefinition) {
  const database = await createTestDatabase();
  const client = createPostgresClient({ databaseUrl: database.url });
  const project = defineProject({ name: "shop", machines: [machine] });
  const engines: Awaited<ReturnType<typeof startTestEngine>>[] = [];
  onTestFinished(async () => {
    for (const engine of engines) await engine.stop(0);
    await client.close();
    await database.drop();
  });
  const start = async (limits = {}) => {
    const options = { leaseMs: 300_000, timings: { effectLeaseMs: 300_000 }, limits };
    const engine = await startTestEngine(database, project, options);
    engines.push(engine);
    return engine;
  };
  const rows = async (text: string) => (await database.pool.query(text)).rows;
  return { client, start, rows, sql: fromPgPool(database.pool) };
}

it("sagas that together exceed a worker's memory wake in small batches, and each makes its call once", async () => {
  const subjects = Array.from({ length: 40 }, (_subject, at) => `r-${at}`);
  const filed: string[] = [];
  let openBank = () => {};
  const bank = new Promise<void>((resolve) => {
    openBank = resolve;
  });
  const review = sagaBuilder("review")
    .step("fetch", { invoke: async ({ subject }) => ({ subject, text: "x".repeat(100_000) }) })
    .sleep("term", { durationMs: 86_400_000 })
    .step("file", {
      timeoutMs: 170_000,
      invoke: ({ context }) => {
        filed.push(context.results.fetch.subject);
        return bank;
      },
    })
    .machine();
  const { client, start, rows } = await setUp(review);
  const limits = { cacheBytesMax: 2_000_000 };
  const first = await start(limits);
  for (const subject of subjects) await client.start(review, subject);
  const sleeping = "SELECT FROM sagascope.instance WHERE states = '{steps.term}'";
  await expect.poll(() => rows(sleeping), PATIENT).toHaveLength(subjects.length);
  await first.stop();

  await rows("UPDATE sagascope.timer SET due_at = now()");
  await start(limits);
  // The cache's budget does not limit the calls that run at once.
  await expect.poll(() => filed, PATIENT).toHaveLength(subjects.length);
  const batches = await rows(`
    SELECT count(*)::int AS size FROM sagascope.history WHERE states = '{steps.file}'
    GROUP BY xmin::text ORDER BY 1 DESC`);
  expect(batches[0]).toEqual({ size: 3 }); // an eighth of the budget is 250 kB
  openBank();
  for (const subject of subjects) await client.result(review, subject, { timeoutMs: 120_000 });
  expect(filed.toSorted()).toEqual(subjects.toSorted());
});

it("a result with too many values to mask is the only part missing from the end event and the instance", async () => {
  const upload = sagaBuilder("upload")
    .step("load", {
      readOnly: true,
      invoke: async () => [{ accessToken: SECRET }, Array.from({ length: 1_000_001 }, () => 1)],
    })
    .step("check", { readOnly: true, invoke: async () => ({ isOpen: true }) })
    .step("send", {
      invoke: () => Promise.reject(Object.assign(new Error(`refused ${SECRET}`), { ...refusal })),
    })
    .machine();
  const { client, start, rows, sql } = await setUp(upload);
  await start();
  await client.start(upload, "u-1");
  const ends = "SELECT envelope::json FROM sagascope.event WHERE type LIKE '%transition.failed'";
  await expect.poll(() => rows(ends), PATIENT).toHaveLength(1);

  const [{ envelope }] = await rows(ends);
  expect([envelope.omitted, envelope.data.results]).toEqual([
    "results.load",
    { check: { isOpen: true } },
  ]);
  const shown = await findShownInstance(sql, "upload", "u-1");
  expect(shown?.context).toMatchObject({ results: { load: WITHHELD, check: { isOpen: true } } });
  for (const text of [JSON.stringify(envelope), JSON.stringify(shown)]) {
    expect(text).toContain("refused ***");
    expect(text).not.toContain(SECRET);
  }
});
