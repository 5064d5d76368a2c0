import { fileURLToPath } from "node:url";
import { createClient, defineProject, type NoResultError } from "@sagascope/core";
import { listVersionsInUse } from "@sagascope/core/internal";
import { createTestDatabase, eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { fromPgPool, registerProject } from "@sagascope/core/postgres";
import { expect, it, onTestFinished } from "vitest";
import raised, { projectAt } from "./testing/raised-project.ts";
import { projectWith } from "./testing/renamed-step-project.ts";
import { runHere } from "./testing/run-here.ts";
import unrouted from "./testing/unrouted-project.ts";

const FILE = fileURLToPath(new URL("testing/raised-project.ts", import.meta.url));
const UNROUTED = fileURLToPath(new URL("testing/unrouted-project.ts", import.meta.url));
const RENAMED = fileURLToPath(new URL("testing/renamed-step-project.ts", import.meta.url));

it("after a chart version bump, project check fails for running instances of the old version, and a migrated instance's timer fires with the new delay", async () => {
  const database = await createTestDatabase();
  const sql = fromPgPool(database.pool);
  const first = projectAt("1", 86_400_000);
  let engine = await startTestEngine(database, first);
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await Promise.all([engine.stop(), client.close()]);
    await database.drop();
  });
  const cli = (...argv: string[]) => runHere({ DATABASE_URL: database.url }, argv);
  await client.start("note", "n-1");
  await client.start("order", "o-1");
  const inUse = () => listVersionsInUse(sql, "raised");
  await eventually("both instances", async () => (await inUse()).length === 2);

  // A chart stored by an earlier release gets its fingerprints when it is registered again.
  await database.pool.query("UPDATE sagascope.machine_version SET fingerprints = NULL");
  await registerProject(sql, first);
  expect((await inUse()).map(({ fingerprints = {} }) => Object.keys(fingerprints))).toEqual([
    [],
    ["reminder/on.SIGN[0].guard"],
  ]);

  const check = () => cli("project", "check", "--project", FILE);
  expect(await check()).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/note +1 +\d+ +1 +held\norder +1 +\d+ +1 +held/),
  });

  await engine.stop();
  engine = await startTestEngine(database, raised);
  await cli("instances", "migrate", "order/o-1", "--no-dry-run", "--yes", "--reason", "version 2");
  await eventually("the timer", async () => (await client.get("order", "o-1"))?.value === "closed");
  expect((await cli("diagnose", "o-1")).stdout).toContain("stuck: order is stuck in closed");
  expect(await check()).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(
      /n-1: machine 'note' version 1 is not listed under 'previous'.*\n.*could not continue 1 running instance/,
    ),
  });
});

it("project check fails if the new code drops a registered route that a running instance needs", async () => {
  const database = await createTestDatabase();
  const routes = [{ topic: "in", type: "parcel.delivered", machine: "order", event: "DELIVERED" }];
  const engine = await startTestEngine(
    database,
    defineProject({ ...unrouted, topics: undefined, routes }),
  );
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await Promise.all([engine.stop(), client.close()]);
    await database.drop();
  });
  await client.start("order", "o-1");
  await eventually("the instance", async () => (await client.get("order", "o-1")) !== undefined);

  const argv = ["project", "check", "--project", UNROUTED];
  expect(await runHere({ DATABASE_URL: database.url }, argv)).toMatchObject({
    code: 1,
    stdout: expect.stringContaining("at risk"),
    stderr: expect.stringMatching(
      /^o-1: .* may wait for 'DELIVERED', which no route would deliver/,
    ),
  });
});

it("project check fails if the new code could not finish an ended saga's compensation, until its dead letter is closed", async () => {
  const database = await createTestDatabase();
  const engine = await startTestEngine(database, projectWith("charge", "1"));
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await Promise.all([engine.stop(), client.close()]);
    await database.drop();
  });
  const cli = (...argv: string[]) => runHere({ DATABASE_URL: database.url }, argv);
  await client.start("order", "o-1");
  const { deadLetterId = "" } = (await client
    .result("order", "o-1")
    .catch((error) => error)) as NoResultError;

  expect(await cli("project", "check", "--project", RENAMED)).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(
      /no running instances\n\n.*\norder +1 +\d+ +1 +cannot be compensated/,
    ),
    stderr: expect.stringMatching(/^o-1: .*\n.*could not safely finish compensating 1 ended saga/),
  });

  await cli("dlq", "resolve", deadLetterId, "--no-dry-run", "--yes", "--reason", "refunded");
  expect(await cli("project", "check", "--project", RENAMED)).toMatchObject({ code: 0 });
});

it("project check warns of a shared topic before the project is deployed, and still passes", async () => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const states = { open: { on: { RING: { meta: { publish: "bell.rang" } } } } };
  const bell = {
    topic: "raised.commands",
    chart: { id: "bell", initial: "open", states },
    logic: {},
  };
  await registerProject(
    fromPgPool(database.pool),
    defineProject({ name: "desk", machines: [bell] }),
  );
  const argv = ["project", "check", "--project", FILE];
  expect(await runHere({ DATABASE_URL: database.url }, argv)).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(
      /warning: .*'desk'.*'bell.rang'.*name: "raised.commands", onUnknown: "ignore"/,
    ),
  });
});
