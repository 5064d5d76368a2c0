import { expect, it, onTestFinished } from "vitest";
import { defineProject } from "../../../projects/define-project.ts";
import { defineSaga } from "../../../sagas/define-saga.ts";
import { eventually } from "../../../testing/fixtures/eventually.ts";
import { createTestDatabase } from "../../../testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../../testing/fixtures/postgres/test-engine.ts";
import { createClient } from "../../create-client.ts";
import { fromPg } from "../sql.ts";

const FILES = [{ sagascopeFile: 1, "x\n": 2 }];

it("keeps property names with a backslash in JSON columns, results and contexts", async () => {
  // From here on, Node 24 and 26 parse the name in `FILES` as this one; see `readJson`.
  JSON.parse(JSON.stringify({ sagascopeFile: 1, "x\\": 2 }));
  const database = await createTestDatabase();
  const seen: unknown[] = [];
  const results = { short: FILES, long: { files: Array(6_000).fill(FILES).flat() } };
  const saga = defineSaga("backup")
    .step("short", { invoke: async () => results.short })
    .step("long", { invoke: async () => results.long })
    .waitFor("approved", { event: "APPROVED", timeoutMs: 60_000 })
    .step("copy", { invoke: async ({ context }) => seen.push(context.input, context.results) });
  const project = defineProject({ name: "shop", machines: [saga.machine()] });
  let engine = await startTestEngine(database, project);
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await client.close();
    await engine.stop();
    await database.drop();
  });
  const sql = fromPg(database.pool);
  const read = "SELECT $1::text::json AS json";
  expect.soft(await sql.query("read", read, [JSON.stringify(FILES)])).toEqual([{ json: FILES }]);

  await client.start("backup", "b-1", { files: FILES });
  const waiting = "SELECT FROM sagascope.instance WHERE states[1] LIKE '%approved%'";
  await eventually("the wait", async () => (await sql.query("find", waiting))[0]);
  await engine.stop();
  engine = await startTestEngine(database, project);
  await client.send("backup", "b-1", { type: "APPROVED" });
  await eventually("the last step", async () => seen[0]);
  expect(seen).toMatchObject([{ files: FILES }, results]);
  expect(await client.result("backup", "b-1")).toMatchObject(results);
});
