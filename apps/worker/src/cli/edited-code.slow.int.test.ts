import { fileURLToPath } from "node:url";
import { createClient } from "@sagascope/core";
import { checkDeploy, listVersionsInUse, withSampledInstances } from "@sagascope/core/internal";
import { createTestDatabase, eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { fromPgPool } from "@sagascope/core/postgres";
import { expect, it, onTestFinished } from "vitest";
import { projectWith } from "./testing/edited-project.ts";
import { runHere } from "./testing/run-here.ts";

const FILE = fileURLToPath(new URL("testing/edited-project.ts", import.meta.url));

it("project check detects edits to code outside a machine's own source text, or says that it cannot detect them", async () => {
  const database = await createTestDatabase({ upgraded: true });
  const { pool, url } = database;
  const deployed = projectWith(false);
  const engine = await startTestEngine(database, deployed);
  const client = createClient({ databaseUrl: url });
  onTestFinished(async () => {
    await Promise.all([engine.stop(), client.close()]);
    await database.drop();
  });
  const ids = "parsed expired strict unchanged early late swapped spawning compatible".split(" ");
  for (const id of ids) await client.start(id, `${id}-1`, { cents: 100 });
  await client.start("json", "json-1");
  await client.start("spawning", "spawning-2");
  for (const id of ["unchanged", "late"]) await client.send(id, `${id}-1`, { type: "CLEAR" });
  for (const kind of ["card", "iban"]) {
    await client.start("failing", kind);
    await client.send("failing", kind, { type: "GO", kind });
  }
  await eventually("the engine to finish", async () => {
    // Waiting for one row while holding the other can deadlock with the engine's commit.
    await pool.query(
      `UPDATE sagascope.delivery SET attempts = 4 WHERE id IN (
         SELECT id FROM sagascope.delivery WHERE sink = 'failing' AND attempts < 4 FOR UPDATE SKIP LOCKED)`,
    );
    return (await pool.query("SELECT FROM sagascope.delivery")).rowCount === 0;
  });
  await pool.query("DELETE FROM sagascope.event WHERE subject = 'expired-1'");

  const sql = fromPgPool(pool);
  const inUse = await withSampledInstances(sql, await listVersionsInUse(sql, "edited"));
  const same = checkDeploy(projectWith(false), inUse);
  expect(same.filter(({ problem, risk, warning }) => problem ?? risk ?? warning)).toEqual([]);

  await pool.query("UPDATE sagascope.worker SET release = '0.9.0'");
  const argv = ["project", "check", "--project", FILE, "--history", "1d"];
  const { code, stdout, stderr } = await runHere({ DATABASE_URL: url }, argv);
  const rows = [...stdout.matchAll(/^(\w+) +[\d.]+ +\d+ +\d+ +([a-z ]+)$/gm)];
  expect(Object.fromEntries(rows.map(([, id, outcome]) => [id, outcome]))).toEqual({
    parsed: "at risk",
    early: "at risk",
    json: "at risk",
    compatible: "see the warning",
    expired: "cannot be checked",
    strict: "cannot be checked",
    late: "cannot be checked",
    swapped: "cannot be checked",
    unchanged: "continue",
    spawning: "continue",
    failing: "continue",
  });
  expect(code).toBe(1);
  expect(stdout).toContain("live workers run Sagascope 0.9.0 (1 worker)");
  expect(stderr).toContain("warning: project 'edited' has 1 worker of Sagascope 0.9.0");
  expect(stderr).toMatch(/parsed-1: .*'fee' in the context\): raise 'version'/);
  expect(stderr).toMatch(/early-1: .*'fee' in the context of child machine 'kid'/);
  expect(stderr).toMatch(/warning: compatible-1: .*'fee'.*works without it/);
  expect(stderr).toMatch(/warning: strict-1: .*throws SyntaxError on the input/);
  expect(stderr).toMatch(/warning: swapped-1: .*cannot be distinguished.*name them in setup\(\)/);
  expect(stdout).toMatch(/2 instances of 'spawning'.*different calls: 'calls\["payer\/charge"]/);
  expect(stdout).toMatch(/Would fail again:\n {2}1: Error: no card\n {2}1: Error: no iban/);
});
