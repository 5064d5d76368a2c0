import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { silentLogger } from "../../../kernel/logger.ts";
import { defineProject } from "../../../projects/define-project.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
} from "../../../testing/fixtures/postgres/test-engine.ts";
import { fromPgPool } from "../sql.ts";
import { keepRegistered } from "./keep-registered.ts";
import { registerProject } from "./register-project.ts";

let database: TestDatabase;
let cleanUps: (() => Promise<void>)[];
let fed: string[];

beforeEach(async () => {
  database = await createTestDatabase();
  cleanUps = [];
  fed = [];
});
afterEach(async () => {
  for (const cleanUp of cleanUps) await cleanUp();
  await database.drop();
});

/** Version 2 adds an event type with its route, widens a feed, and adds a relay and a feed. */
function project(version: 1 | 2) {
  const types = version === 1 ? ["open"] : ["open", "lock"];
  const on = Object.fromEntries(types.map((type) => [type, "done"]));
  const states = { idle: { on }, done: { type: "final" } };
  const feed = { topic: "doors", startAt: "earliest" as const, pollMs: 20, leaseMs: 1_000 };
  return defineProject({
    name: "hotel",
    topics: ["doors", "events"],
    machines: [
      { chart: { id: "door", version: `${version}`, initial: "idle", states }, logic: {} },
    ],
    routes: types.map((type) => ({ topic: "doors", type, machine: "door" })),
    relays: version === 1 ? [] : [{ name: "copy", topic: "events", publish: async () => {} }],
    feeds: [
      {
        ...feed,
        name: "log",
        types,
        sink: async (batch) => void fed.push(...batch.map((e) => e.subject)),
      },
      ...(version === 1 ? [] : [{ ...feed, name: "extra", sink: async () => {} }]),
    ],
  });
}

const V1 = { version: "1", sinks: ["door"], feeds: ["log"] };
const V2 = { version: "2", sinks: ["copy", "door", "door"], feeds: ["extra", "log"] };

const rows = async (text: string) => (await database.pool.query(text)).rows;

async function registered() {
  const [row] = await rows(`
    SELECT v.version,
           ARRAY(SELECT sink FROM sagascope.subscription WHERE sink <> 'hotel' ORDER BY 1) AS sinks,
           ARRAY(SELECT name FROM sagascope.feed WHERE declared ORDER BY 1) AS feeds
    FROM sagascope.machine m JOIN sagascope.machine_version v ON v.id = m.chart_id`);
  return row;
}

async function register(version: 1 | 2, rollbackMs?: number) {
  const options = { logger: silentLogger, rollbackMs };
  const registration = await keepRegistered(fromPgPool(database.pool), project(version), options);
  cleanUps.push(registration.release);
  return registration;
}

async function run(version: 1 | 2) {
  const held: string[] = [];
  const engine = await startTestEngine(database, project(version), {
    onResult: (result) => void (result.kind === "held" && held.push(result.why)),
  });
  cleanUps.push(engine.stop);
  return { held, stop: engine.stop };
}

describe("a rolling deploy", () => {
  it("keeps the new project revision registered when a worker or cron job with the old code starts", async () => {
    await (await register(1)).release();
    await register(2);
    const old = await register(1);
    await registerProject(fromPgPool(database.pool), project(1));
    expect(old.charts).toMatchObject([{ version: "1" }]);
    expect(await registered()).toEqual(V2);
  });

  it("makes old workers leave newly routed event types, and a feed's newly added types, to new workers", async () => {
    const old = await run(1);
    await publish(database.pool, "doors", "open", "d-1");
    await eventually("the old worker to lead the feed", async () => fed.length === 1);
    await register(2);
    await publish(database.pool, "doors", "lock", "d-2");
    await eventually("the old worker to read the event", async () => old.held.length > 0);
    expect(old.held[0]).toContain("newer version");
    await run(2);
    await eventually("the feed to deliver the new type", async () => fed.includes("d-2"));
    await old.stop();
    await eventually(
      "an empty backlog",
      async () => (await rows("TABLE sagascope.delivery")).length === 0,
    );
    expect(await rows("SELECT status FROM sagascope.instance WHERE subject = 'd-2'")).toEqual([
      { status: "done" },
    ]);
    expect(await rows("TABLE sagascope.dead_letter")).toEqual([]);
  });

  it("registers the project again after the database is restored to a time before the deploy", async () => {
    await register(2, 120);
    await rows("DELETE FROM sagascope.project_revision; DELETE FROM sagascope.subscription");
    await expect.poll(registered, { timeout: 50_000 }).toEqual(V2);
  });
});

describe("rolling back to an older project revision", () => {
  it("takes effect immediately if the new workers have stopped, and the new revision can be deployed again", async () => {
    await (await register(1)).release();
    await (await register(2)).release();
    await register(1);
    expect(await registered()).toEqual(V1);
    await register(2);
    expect(await registered()).toEqual(V2);
  });

  it("takes effect only after the last new worker stops, if old workers start while it is running", async () => {
    await (await register(1)).release();
    const newer = await register(2);
    await rows("UPDATE sagascope.revision_lease SET renewed_at = now() + interval '1 hour'");
    await register(1, 1_200);
    expect(await registered()).toEqual(V2);
    await newer.release();
    await expect.poll(registered, { timeout: 50_000 }).toEqual(V1);
  });

  it("dead-letters a pending event whose route the rollback removed, instead of blocking its subject", async () => {
    await (await register(2)).release();
    await publish(database.pool, "doors", "lock", "d-1");
    await run(1);
    await expect
      .poll(() => rows("SELECT reason FROM sagascope.dead_letter"), { timeout: 50_000 })
      .toEqual([{ reason: "unknown_event" }]);
  });
});

it("an old worker that reconnects first after a long outage does not roll the project back", async () => {
  await register(1);
  await register(2, 3_600_000);
  await rows("UPDATE sagascope.revision_lease SET renewed_at = now() - interval '1 hour'");
  const options = { logger: silentLogger, isReconnect: true };
  cleanUps.push((await keepRegistered(fromPgPool(database.pool), project(1), options)).release);
  expect(await registered()).toEqual(V2);
});
