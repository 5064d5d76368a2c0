import { afterAll, beforeAll, expect, it } from "vitest";
import { preparePreview } from "../../../operations/preview/prepare-preview.ts";
import { previewHistory } from "../../../operations/preview/preview-history.ts";
import { defineSaga } from "../../../sagas/define-saga.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
} from "../../../testing/fixtures/postgres/test-engine.ts";
import { FAMILY_ORDERS, familyProject } from "../../../testing/fixtures/sagas/family-project.ts";
import { listVersionsToCompensate } from "../projects/list-versions-in-use.ts";
import { fromPgPool } from "../sql.ts";
import { postgresPreviewSource } from "./postgres-preview-source.ts";

let database: TestDatabase;

beforeAll(async () => {
  database = await createTestDatabase();
  const engine = await startTestEngine(database, familyProject());
  try {
    for (const subject of FAMILY_ORDERS)
      await publish(database.pool, "in", "order", subject, { waits: subject === "waiting" });
    await publish(database.pool, "in", "plan", "p", {});
    await eventually("the engine to finish", async () => {
      const { rows } = await database.pool.query(`
        SELECT FROM sagascope.delivery
        UNION ALL SELECT FROM sagascope.effect WHERE status = 'pending'
        UNION ALL SELECT FROM sagascope.timer WHERE due_at < now() + interval '10 seconds'`);
      return rows.length === 0;
    });
  } finally {
    await engine.stop();
  }
});
afterAll(() => database.drop());

async function previewOf(edits?: Readonly<Record<string, object>>) {
  const source = postgresPreviewSource(fromPgPool(database.pool), "family");
  const preview = await preparePreview(familyProject(edits), source);
  return (await previewHistory(preview, { periodMs: 86_400_000 })).report;
}

it("project check needs the code of completed children only while a parent may undo them", async () => {
  expect(await listVersionsToCompensate(fromPgPool(database.pool), "family")).toMatchObject([
    { machineId: "label", instances: 1 },
    { machineId: "parcel", examples: ["order/waiting/pack/1/0"] },
  ]);
});

it("the preview reproduces every step of unchanged parents and children", async () => {
  const { groups, steps, notEvaluated } = await previewOf();
  expect({ groups, notEvaluated }).toEqual({ groups: [], notEvaluated: {} });
  expect(steps.reproduced).toBeGreaterThan(50);
});

const label = defineSaga("label")
  .step("print", { invoke: async () => null })
  .machine();

it.each([
  ["would run the saga 'label' instead of the saga 'parcel'", 5, { pack: { invoke: label } }],
  ["in another shape", 5, { pack: { tolerate: { count: 1 } } }],
  ["would no longer tolerate", 1, { tip: { tolerate: { count: 0 } } }],
  ["dead letter (paused)", 1, { charge: { pauseOn: "any-error" } }],
])("the preview reports: %s", async (title, instances, edits) => {
  expect((await previewOf(edits)).groups).toMatchObject([
    { title: expect.stringContaining(title), instances },
  ]);
});
