import { expect, it, onTestFinished } from "vitest";
import { START_EVENT } from "../../../envelope/event-names.ts";
import { preparePreview } from "../../../operations/preview/prepare-preview.ts";
import { previewLetters } from "../../../operations/preview/preview-letters.ts";
import { defineProject } from "../../../projects/define-project.ts";
import { directTopicOf } from "../../../projects/names.ts";
import { defineSaga } from "../../../sagas/define-saga.ts";
import { createTestDatabase } from "../../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
} from "../../../testing/fixtures/postgres/test-engine.ts";
import { fromPgPool } from "../sql.ts";
import { postgresPreviewSource } from "./postgres-preview-source.ts";

it("the preview predicts that a second start with another input fails again", async () => {
  const order = defineSaga("order").step("charge", { invoke: async () => 1 });
  const project = defineProject({ name: "shop", machines: [order.machine()] });
  const database = await createTestDatabase();
  const engine = await startTestEngine(database, project);
  onTestFinished(async () => {
    await engine.stop(0);
    await database.drop();
  });
  for (const total of [1, 2])
    await publish(database.pool, directTopicOf("order"), START_EVENT, "o-1", { total });
  const conflicts = "SELECT FROM sagascope.dead_letter WHERE reason = 'start_conflict'";
  await eventually(
    "the dead letter",
    async () => (await database.pool.query(conflicts)).rowCount === 1,
  );

  const preview = await preparePreview(
    project,
    postgresPreviewSource(fromPgPool(database.pool), "shop"),
  );

  expect(await previewLetters(preview, undefined)).toMatchObject({
    wouldFail: 1,
    causes: [{ failures: [{ error: expect.stringContaining("with another input") }] }],
  });
});
