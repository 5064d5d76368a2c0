import { fileURLToPath } from "node:url";
import { createClient, defineProject, fromXState } from "@sagascope/core";
import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { fromPgPool, registerProject } from "@sagascope/core/postgres";
import { expect, it, onTestFinished } from "vitest";
import { createMachine } from "xstate";
import { runInProcess } from "../../cli/testing/run-in-process.ts";
import { startWorker } from "./testing/start-worker.ts";
import { bakery } from "./testing/xstate-project.ts";

const PROJECT = new URL("./testing/xstate-project.ts", import.meta.url);

async function open() {
  const database = await createTestDatabase();
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await client.close();
    await database.drop();
  });
  return { database, client };
}

it("an XState machine reaches the same result when its worker is killed between steps", async () => {
  const { database, client } = await open();
  let worker = startWorker(database.url, "", PROJECT);
  onTestFinished(() => worker.kill());
  await worker.started;
  await client.start(bakery, "b");

  for (const state of ["baking", "ringing", "ready"]) {
    await eventually(state, async () => (await client.get(bakery, "b"))?.value === state);
    await worker.kill();
    await client.send(bakery, "b", { type: "NEXT" });
    worker = startWorker(database.url, "", PROJECT);
  }

  const output = await client.result(bakery, "b", { timeoutMs: 60_000 });
  expect(output).toEqual({ rolls: 24, packed: 24, opened: new Date(0), wasLit: true });
  expect((await database.pool.query("SELECT FROM sagascope.dead_letter")).rowCount).toBe(0);
});

it("project check fails for XState instances that a worker could not run, and the worker reports why they are on hold", async () => {
  const { database, client } = await open();
  const check = () =>
    runInProcess(database.url, ["project", "check", "--project", fileURLToPath(PROJECT)]);
  expect(await check()).toMatchObject({
    code: 0,
    out: "project 'town' has no running instances",
  });

  const older = createMachine({ id: "bakery", on: { NEXT: { actions: () => undefined } } });
  const [chart] = await registerProject(
    fromPgPool(database.pool),
    defineProject({ name: "town", machines: [fromXState(older)] }),
  );
  await database.pool.query(
    `INSERT INTO sagascope.instance (machine_id, subject, project, chart_id, revision, status, phase, states, snapshot, correlation_id)
     VALUES ('bakery', 'old-1', 'town', $1, 1, 'active', 'running', '{}', '{}', 'c')`,
    [chart?.id],
  );
  const { code, out, remarks } = await check();
  expect([code, out]).toEqual([1, expect.stringMatching(/bakery +0\.0\.0 +\d+ +1 +held/)]);
  expect(remarks).toMatch(/old-1: .*its inline code belongs to that version only/);

  const worker = startWorker(database.url, "", PROJECT);
  onTestFinished(() => worker.kill());
  await client.send("bakery", "old-1", { type: "NEXT" });
  const why = () =>
    client.result("bakery", "old-1", { timeoutMs: 0 }).catch((error: Error) => error.message);
  await eventually("the reason", async () => String(await why()).includes("it is held because"));
  expect((await runInProcess(database.url, ["diagnose", "old-1"])).out).toMatch(
    /^held: bakery is held .*\nbakery has stopped in its root state: it is held because /,
  );
});
