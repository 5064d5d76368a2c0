import {
  createClient,
  defineProject,
  PendingError,
  type Project,
  sagaBuilder,
} from "@sagascope/core";
import { checkDeploy, listVersionsInUse } from "@sagascope/core/internal";
import {
  createTestDatabase,
  eventually,
  publish,
  startTestEngine,
} from "@sagascope/core/internal/testing";
import { fromPgPool } from "@sagascope/core/postgres";
import { expect, it, onTestFinished } from "vitest";
import type { Finding } from "../services/doctor/finding.ts";
import { runHere } from "./testing/run-here.ts";

/** The project at a given version. Each version has an action that the other versions lack. */
function deployment(version: string): Project {
  const action = `note${version}`;
  return defineProject({
    name: "rollout",
    topics: ["in", { name: "events", onUnknown: "ignore" }],
    routes: [{ topic: "in", type: "go", machine: "walker", event: "GO" }],
    machines: [
      {
        chart: {
          id: "walker",
          version,
          initial: "a",
          states: { a: { on: { GO: { actions: action } } } },
        },
        logic: { actions: { [action]: () => undefined } },
      },
    ],
  });
}

it("doctor and diagnose report instances whose chart version no worker can run, until they are migrated", async () => {
  const database = await createTestDatabase();
  let engine = await startTestEngine(database, deployment("1"));
  onTestFinished(async () => {
    await engine.stop();
    await database.drop();
  });
  const cli = (...argv: string[]) => runHere({ DATABASE_URL: database.url }, argv);
  const findingsOn = async (topic: string): Promise<readonly Finding[]> => {
    const { findings } = JSON.parse((await cli("doctor", "--json")).stdout) as {
      findings: readonly Finding[];
    };
    return findings.filter(({ what }) => what === topic);
  };
  const held = () => findingsOn("held instances");
  const started = (count: number) =>
    eventually(`${count} instances`, async () => {
      const { rows } = await database.pool.query("SELECT FROM sagascope.instance");
      return rows.length === count;
    });
  for (const subject of ["old-1", "old-2"]) await publish(database.pool, "in", "go", subject);
  await started(2);
  expect(await held()).toMatchObject([{ state: "ok" }]);

  await engine.stop();
  engine = await startTestEngine(database, deployment("2"));
  for (const subject of ["old-1", "new-1"]) await publish(database.pool, "in", "go", subject);
  await started(3);
  await eventually("the report", async () => (await held())[0]?.found.startsWith("2 ") === true);

  const why = "because machine 'walker' version 1 needs logic that is missing or has changed";
  expect(await held()).toMatchObject([
    {
      state: "problem",
      found: expect.stringContaining(`2 in project 'rollout', including 'old-1', ${why}`),
    },
  ]);
  expect((await cli("doctor")).code).toBe(1);
  const { stdout } = await cli("diagnose", "old-1");
  expect(stdout.split(" in this deployment")[0]).toBe(
    `held: walker is held in a, because its worker lacks the code of its version.\nwalker has stopped in a: it is held ${why}`,
  );
  expect(stdout).toMatch(/^walker +1 +a +held /m);

  let stalls: readonly Finding[] = [];
  await eventually("the stall", async () => {
    await database.pool.query(`
      UPDATE sagascope.delivery SET due_at = now() - interval '5 minutes';
      UPDATE sagascope.worker SET progressed_at = now() - interval '5 minutes'`);
    stalls = await findingsOn("progress");
    return stalls[0]?.state === "problem";
  });
  expect(stalls).toMatchObject([
    {
      found: expect.stringContaining("work for 1 subject has been due"),
      mend: expect.stringContaining("fix the project's held instances"),
    },
  ]);
  const listed = await cli("instances", "list", "--machine", "walker", "--phase", "running");
  expect(listed.stdout.match(/^.*\bold-\d.*$/gm)).toEqual(
    Array(2).fill(expect.stringMatching(/ 1$/)),
  );

  for (const subject of ["old-1", "old-2"]) {
    const consent = ["--no-dry-run", "--yes", "--reason", "deploy"];
    expect(await cli("instances", "migrate", subject, ...consent)).toMatchObject({ code: 0 });
  }
  expect(await held()).toMatchObject([{ state: "ok" }]);
});

it("an idle instance of a removed machine is held, as project check predicts", async () => {
  const database = await createTestDatabase();
  let engine = await startTestEngine(database, deployment("1"));
  onTestFinished(async () => {
    await engine.stop();
    await database.drop();
  });
  const inUse = () => listVersionsInUse(fromPgPool(database.pool), "rollout");
  await publish(database.pool, "in", "go", "old-1");
  await eventually("the instance", async () => (await inUse()).length === 1);
  const empty = defineProject({ name: "rollout" });
  const [verdict] = checkDeploy(empty, await inUse());

  await engine.stop();
  engine = await startTestEngine(database, empty);
  const diagnose = async () =>
    (await runHere({ DATABASE_URL: database.url }, ["diagnose", "old-1"])).stdout;
  await eventually("the status", async () => /^walker +1 +a +held /m.test(await diagnose()));
  expect(await diagnose()).toContain(`it is held because ${verdict?.problem}`);
});

it("doctor and diagnose report a follow-up whose code is gone, although its saga has ended", async () => {
  const database = await createTestDatabase();
  const shop = (version: string, name: string) => {
    const step = {
      pendingMs: 1_000,
      invoke: () => Promise.reject(new PendingError()),
      lookup: async () => ({ found: "pending" }) as const,
    };
    return defineProject({
      name: "shop",
      machines: [sagaBuilder("order", { version }).step(name, step).machine()],
    });
  };
  let engine = await startTestEngine(database, shop("1", "charge"));
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await client.close();
    await engine.stop();
    await database.drop();
  });
  const cli = async (...argv: string[]) =>
    (await runHere({ DATABASE_URL: database.url }, argv)).stdout;
  await client.start("order", "o-1", {});
  await eventually("its end", async () => (await client.get("order", "o-1"))?.status === "done");
  expect(await cli("diagnose", "o-1")).not.toContain("it is held");

  await engine.stop();
  engine = await startTestEngine(database, shop("2", "debit"));
  await client.wake("order", "o-1");

  await eventually("the report", async () =>
    (await cli("diagnose", "o-1")).includes("it is held because"),
  );
  expect(await cli("doctor")).toContain("1 in project 'shop', including 'o-1'");
});
