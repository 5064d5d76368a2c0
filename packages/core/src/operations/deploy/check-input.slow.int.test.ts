import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { z } from "zod";
import { defineProject } from "../../projects/define-project.ts";
import { defineSaga } from "../../sagas/define-saga.ts";
import { createPostgresClient } from "../../stores/postgres/client/postgres-client.ts";
import { listVersionsInUse } from "../../stores/postgres/projects/list-versions-in-use.ts";
import { withSampledInstances } from "../../stores/postgres/projects/sample-instances.ts";
import { fromPgPool } from "../../stores/postgres/sql.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../testing/fixtures/postgres/test-engine.ts";
import { checkDeploy, type VersionInUse } from "./check-deploy.ts";

const plain = z.object({ amount: z.number() });
const scaled = (factor: number) =>
  z.object({ amount: z.number().transform((euros) => euros * factor) });
const saga = (name: string, input?: z.ZodType) =>
  defineSaga(name, { input }).waitFor("approval", { event: "APPROVE" }).machine();
const projectOf = (bare?: z.ZodType, cents: z.ZodType | null = scaled(100)) =>
  defineProject({
    name: "shop",
    machines: [saga("bare", bare), saga("cents", cents ?? undefined)],
  });

let database: TestDatabase;
let versions: readonly VersionInUse[];
beforeAll(async () => {
  database = await createTestDatabase();
  const engine = await startTestEngine(database, projectOf());
  const client = createPostgresClient({ databaseUrl: database.url });
  for (const name of ["bare", "cents"]) await client.start(name, "p-1", { amount: 5, note: "x" });
  for (const name of ["bare", "cents"])
    await vi.waitUntil(() => client.get(name, "p-1"), { timeout: 60_000 });
  await Promise.all([engine.stop(), client.close()]);
  const sql = fromPgPool(database.pool);
  versions = await withSampledInstances(sql, await listVersionsInUse(sql, "shop"));
});
afterAll(() => database.drop());

const objectionsTo = (project: ReturnType<typeof projectOf>, inUse = versions) =>
  checkDeploy(project, inUse).flatMap(({ problem, risk, warning, unchecked }) =>
    Object.entries({ problem, risk, warning, unchecked }).flatMap(([kind, text]) =>
      text ? `${kind}: ${text}` : [],
    ),
  );

describe("project check, with running sagas", () => {
  it.each([
    ["nothing changes", projectOf()],
    ["an added schema accepts their input as it is", projectOf(plain)],
    ["an added field is optional", projectOf(plain.extend({ tip: z.number().optional() }))],
  ])("passes if %s", (_change, project) => {
    expect(objectionsTo(project)).toEqual([]);
  });

  it.each([
    [
      "a default is added",
      projectOf(plain.extend({ currency: z.string().default("EUR") })),
      /^risk: .*lack input\.currency/,
    ],
    [
      "a required field is added",
      projectOf(plain.extend({ currency: z.string() })),
      /^risk: .*refuses \(input\.currency\)/,
    ],
    ["a transform is added", projectOf(scaled(100)), /^risk: .*input\.amount is not what/],
    ["a transform is removed", projectOf(undefined, null), /^risk: /],
    [
      "a transform changes",
      projectOf(undefined, scaled(1_000)),
      /^unchecked: .*input\.amount is not what/,
    ],
  ])("objects if %s", (_change, project, objection) => {
    expect(objectionsTo(project)).toEqual([expect.stringMatching(objection)]);
  });

  it("says that it compared only a sample with an added schema", () => {
    const many = versions.map((version) => ({ ...version, instances: 50 }));
    expect(objectionsTo(projectOf(plain), many)).toEqual([
      expect.stringMatching(/^unchecked: .*only 1 of its 50/),
    ]);
  });
});
