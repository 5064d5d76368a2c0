import { expect, it, onTestFinished } from "vitest";
import { preparePreview } from "../../packages/core/src/operations/preview/prepare-preview.ts";
import { previewHistory } from "../../packages/core/src/operations/preview/preview-history.ts";
import { postgresPreviewSource } from "../../packages/core/src/stores/postgres/preview/postgres-preview-source.ts";
import { fromPgPool } from "../../packages/core/src/stores/postgres/sql.ts";
import { migrate } from "../../prisma/src/migrate.ts";
import first from "./format-1/project.ts";
import second from "./format-2/project.ts";
import third from "./format-3/project.ts";
import fourth from "./format-4/project.ts";
import sixth from "./format-6/project.ts";
import { restoreDatabase } from "./released-database.ts";

it.each([
  ["format-1", first],
  ["format-2", second],
  ["format-3", third],
  ["format-4", fourth],
])(
  "a deploy preview reproduces every step that an older Sagascope version recorded (%s)",
  async (format, project) => {
    const database = await restoreDatabase(format);
    onTestFinished(() => database.drop());
    await migrate(database.url);
    const source = postgresPreviewSource(fromPgPool(database.pool), project.name);
    const { report } = await previewHistory(await preparePreview(project, source), {
      periodMs: Number.MAX_SAFE_INTEGER,
    });
    const { rows } = await database.pool.query(
      "SELECT FROM sagascope.history WHERE cause_kind <> 'command'",
    );
    expect(report.groups).toEqual([]);
    expect(rows.length).toBeGreaterThan(0);
    expect(report.steps.reproduced, JSON.stringify(report)).toBe(rows.length);
  },
);

it("a deploy preview does not take an operator's lookup for a call that a step made", async () => {
  const database = await restoreDatabase("format-6");
  onTestFinished(() => database.drop());
  await migrate(database.url);
  const source = postgresPreviewSource(fromPgPool(database.pool), sixth.name);
  const { report } = await previewHistory(await preparePreview(sixth, source), {
    periodMs: Number.MAX_SAFE_INTEGER,
  });
  expect(report.steps.reproduced).toBeGreaterThan(0);
  expect(report.groups.filter(({ kind }) => kind === "calls")).toEqual([]);
});
