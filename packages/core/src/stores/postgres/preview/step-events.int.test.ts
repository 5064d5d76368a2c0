import { expect, it, onTestFinished } from "vitest";
import { preparePreview } from "../../../operations/preview/prepare-preview.ts";
import { previewHistory } from "../../../operations/preview/preview-history.ts";
import { defineProject, type Project } from "../../../projects/define-project.ts";
import { defineSaga } from "../../../sagas/define-saga.ts";
import { createTestDatabase } from "../../../testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../../testing/fixtures/postgres/test-engine.ts";
import { createPostgresClient } from "../client/postgres-client.ts";
import { fromPgPool } from "../sql.ts";
import { postgresPreviewSource } from "./postgres-preview-source.ts";

function projectOf(stepEvents: boolean): Project {
  const order = defineSaga("order", { stepEvents })
    .step("charge", { invoke: async () => 1 })
    .step("ship", { invoke: async () => 2 });
  return defineProject({ name: "shop", machines: [order.machine()] });
}

it("the preview reproduces a saga without step events, and reports turning them on", async () => {
  const database = await createTestDatabase();
  const engine = await startTestEngine(database, projectOf(false));
  const client = createPostgresClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await engine.stop(0);
    await client.close();
    await database.drop();
  });
  await client.start("order", "o-1");
  await client.result("order", "o-1");
  const previewOf = async (stepEvents: boolean) => {
    const source = postgresPreviewSource(fromPgPool(database.pool), "shop");
    const preview = await preparePreview(projectOf(stepEvents), source);
    return (await previewHistory(preview, { periodMs: 86_400_000 })).report;
  };

  expect(await previewOf(false)).toMatchObject({ groups: [], steps: { reproduced: 3 } });
  expect((await previewOf(true)).groups.map(({ title }) => title)).toContainEqual(
    expect.stringMatching(/publish.*order\.charge\.completed/),
  );
});
