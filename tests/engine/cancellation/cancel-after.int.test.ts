import { expect, it, onTestFinished } from "vitest";
import { preparePreview } from "../../../packages/core/src/operations/preview/prepare-preview.ts";
import { previewHistory } from "../../../packages/core/src/operations/preview/preview-history.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { postgresPreviewSource } from "../../../packages/core/src/stores/postgres/preview/postgres-preview-source.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
} from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { createProviders, HOUR_MS } from "../sagas/forward-shop.ts";

it("on PostgreSQL, cancelAfterMs counts the time that a start waited for a worker", async () => {
  const { undoable, calls, books } = createProviders();
  const order = defineSaga("order", { startEvent: "PLACED", cancelAfterMs: HOUR_MS })
    .step("reserve", undoable("reserve"))
    .waitFor("payment", { event: "PAID" })
    .machine();
  const routes = [{ topic: "commands", type: "PLACED", machine: "order" }];
  const project = defineProject({ name: "shop", machines: [order], routes });
  const database = await createTestDatabase();
  const { pool } = database;
  let engine = await startTestEngine(database, project);
  onTestFinished(() => engine.stop().then(() => database.drop()));
  await engine.stop();
  for (const [subject, waited] of [
    ["overdue", "2 hours"],
    ["waited", "40 minutes"],
  ] as const) {
    await publish(pool, "commands", "PLACED", subject);
    await pool.query(
      "UPDATE sagascope.delivery SET created_at = created_at - $1::interval WHERE subject = $2",
      [waited, subject],
    );
  }
  engine = await startTestEngine(database, project);
  const rows = async (text: string) => (await pool.query(text)).rows;
  const cancelled = async () =>
    (await rows("SELECT FROM sagascope.instance WHERE status = 'cancelled'")).length;

  await eventually("the overdue order", async () => (await cancelled()) === 1 && calls.length > 0);
  expect(
    await rows(
      "SELECT subject, ceil(extract(epoch FROM due_at - now()) / 300)::int * 5 AS minutes FROM sagascope.timer",
    ),
  ).toEqual([{ subject: "waited", minutes: 20 }]);
  const preview = async () => {
    const source = postgresPreviewSource(fromPgPool(pool), "shop");
    return (await previewHistory(await preparePreview(project, source), { periodMs: HOUR_MS }))
      .report;
  };
  expect((await preview()).groups).toEqual([]);
  await pool.query("UPDATE sagascope.timer SET due_at = now()");
  await eventually("the other order", async () => (await cancelled()) === 2);
  expect(await preview()).toMatchObject({ groups: [], steps: { notEvaluated: 0 } });
  expect({ calls, books: books() }).toEqual({ calls: ["reserve"], books: [] });
  expect(
    await rows("SELECT FROM sagascope.dead_letter UNION ALL SELECT FROM sagascope.timer"),
  ).toEqual([]);
});
