import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { findReplayJob, freezeSelection, startReplayJob } from "@sagascope/core/internal";
import {
  createTestDatabase,
  eventually,
  publish,
  startTestEngine,
  type TestDatabase,
} from "@sagascope/core/internal/testing";
import { fromPgPool, registerProject } from "@sagascope/core/postgres";
import { afterAll, beforeAll, expect, it } from "vitest";
import {
  type Deploy,
  previewProject,
} from "../../../../packages/core/src/testing/fixtures/sagas/preview-project.ts";
import { runHere } from "./testing/run-here.ts";

const FIXTURE = path.join(
  import.meta.dirname,
  "../../../../packages/core/src/testing/fixtures/sagas/preview-project.ts",
);

let database: TestDatabase;
let folder: string;
let files = 0;

const query = async (text: string) => (await database.pool.query(text)).rows;
const cli = (...argv: string[]) => runHere({ DATABASE_URL: database.url }, argv, folder);

function check(deploy: Deploy, argv: readonly string[], url = database.url) {
  files += 1;
  const file = path.join(folder, `project-${files}.mjs`);
  const text = `import { previewProject } from ${JSON.stringify(FIXTURE)};\nexport default previewProject(${JSON.stringify(deploy)});`;
  writeFileSync(file, text);
  return runHere({ DATABASE_URL: url }, ["project", "check", "--project", file, ...argv], folder);
}

beforeAll(async () => {
  folder = mkdtempSync(path.join(os.tmpdir(), "sagascope-preview-"));
  database = await createTestDatabase();
  await registerProject(fromPgPool(database.pool), previewProject());
  for (const total of [13, 92, 93, 99, -1])
    await publish(database.pool, "in", "order", `order-${total}`, { total });
  for (const subject of ["fixed-1", "fixed-2"])
    await publish(database.pool, "in", "order", subject);
  const engine = await startTestEngine(database, previewProject());
  await eventually(
    "the dead letters",
    async () => (await query("SELECT FROM sagascope.dead_letter")).length === 4,
  );
  await eventually(
    "the instances",
    async () => (await query("SELECT FROM sagascope.instance")).length === 4,
  );
  await engine.stop();
});
afterAll(async () => {
  rmSync(folder, { recursive: true });
  await database.drop();
});

it("project check --history exits with 0 on unchanged code, and without --history the output has no deploy preview", async () => {
  const run = await check({}, ["--history", "30d"]);
  expect(run).toMatchObject({
    code: 0,
    stdout: expect.stringContaining("4 transitions: 4 reproduced"),
  });
  expect(Object.keys(JSON.parse((await check({ limit: 95 }, ["--json"])).stdout))).toEqual([
    "project",
    "held",
    "versions",
  ]);
});

it("project check --history exits with 3 and reports changed behaviour and fixed dead letters, using only read access", async () => {
  const url = new URL(database.url);
  url.searchParams.set("options", "-c default_transaction_read_only=on");
  const { code, stdout, stderr } = await check(
    { limit: 95, isFixed: true },
    ["--history", "30d"],
    url.href,
  );
  expect(code).toBe(3);
  expect(stdout).toContain(
    "2 instances of 'order', on 'PLACE': went to 'review' and would now go to 'charging'",
  );
  expect(stdout).toContain(
    "2 of 4 open dead letters would now succeed, 1 would fail again, and 1 cannot be predicted",
  );
  expect(stdout).toContain("Code inside services and side-effect actions was not run");
  expect(stderr).toContain("running the recorded transitions again");
  expect(await query("SELECT FROM sagascope.letter_selection")).toEqual([]);
});

it("project check --history exits with 1 rather than 3 if running instances could not continue", async () => {
  await query(
    `UPDATE sagascope.machine_version SET chart = replace(chart::text, '"isLarge"', '"gone"')::json, content_hash = 'old' WHERE machine_id = 'order'`,
  );
  const { code } = await check({ limit: 95 }, ["--history", "30d"]);
  await query(
    `UPDATE sagascope.machine_version SET chart = replace(chart::text, '"gone"', '"isLarge"')::json WHERE machine_id = 'order'`,
  );
  expect(code).toBe(1);
});

it("project check --save stores the affected instances for 'instances select', but the saved set cannot be started directly as a job", async () => {
  const { history } = JSON.parse(
    (await check({ limit: 95 }, ["--history", "1h", "--save", "--json"])).stdout,
  );
  const { id, url } = history.groups[0].saved;
  expect(url).toBe(`/instances?machine=order&preview=${id}`);
  const selected = await cli(
    "instances",
    "select",
    "terminate",
    "--machine",
    "order",
    "--preview",
    id,
    "--json",
  );
  expect(JSON.parse(selected.stdout).sample.toSorted()).toEqual(["order-92", "order-93"]);
  const [{ hash }] = await query(`SELECT hash FROM sagascope.letter_selection WHERE id = '${id}'`);
  expect((await cli("replay-job", "start", id, "--hash", hash)).stderr).toContain("saved preview");
});

it.each([
  [["--save"], "--save needs --history"],
  [["--history", "30"], "--history: invalid duration '30'"],
  [["--history", ""], "--history: invalid duration ''"],
  [["--history", "0d"], "--history must be longer than 0"],
])("project check rejects the options %j", async (argv, problem) => {
  expect(await check({}, argv)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(problem),
  });
});

it("project check --dead-letters correctly predicts which dead letters a bulk replay resolves", async () => {
  const { deadLetters } = JSON.parse(
    (await check({ isFixed: true }, ["--dead-letters", "--json"])).stdout,
  );
  expect(deadLetters).toMatchObject({
    wouldSucceed: 2,
    wouldFail: 1,
    unpredictableBy: { service_call: 1 },
  });
  const sql = fromPgPool(database.pool);
  const run = async (filter: { succeededIn?: string }, dryRun: boolean): Promise<string> => {
    const { id: selectionId, hash } = await freezeSelection(sql, {
      project: "preview",
      filter,
      actor: "test",
    });
    const id = await startReplayJob(sql, {
      selectionId,
      hash,
      dryRun,
      actor: "test",
      reason: "fixed",
    });
    await eventually("the job", async () => (await findReplayJob(sql, id))?.state === "done");
    return id;
  };
  const engine = await startTestEngine(database, previewProject({ isFixed: true }));
  try {
    await run({ succeededIn: await run({}, true) }, false);
  } finally {
    await engine.stop();
  }
  expect(
    await query(
      `SELECT subject, occurrences, resolution FROM sagascope.dead_letter ORDER BY subject COLLATE "C"`,
    ),
  ).toEqual([
    { subject: "fixed-1", occurrences: 1, resolution: "replayed" },
    { subject: "fixed-2", occurrences: 1, resolution: "replayed" },
    { subject: "order--1", occurrences: 1, resolution: null },
    { subject: "order-13", occurrences: 1, resolution: null },
  ]);
});
