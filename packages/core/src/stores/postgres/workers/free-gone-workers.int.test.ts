import pg from "pg";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { defineProject } from "../../../projects/define-project.ts";
import { moveIntoThePast } from "../../../testing/fixtures/postgres/move-into-the-past.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import { registerProject } from "../projects/register-project.ts";
import { fromPgPool } from "../sql.ts";
import { DEFAULT_SESSION_GRACE_MS, freeGoneWorkers } from "./free-gone-workers.ts";
import { postgresWorkerStore } from "./postgres-worker-store.ts";

const LEASE_MS = 600_000;
const LONG_MS = DEFAULT_SESSION_GRACE_MS + 1;

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
  const project = defineProject({ name: "shop", topics: ["t"], machines: [], routes: [] });
  await registerProject(fromPgPool(database.pool), project);
});
afterAll(() => database.drop());
beforeEach(() => database.pool.query("DELETE FROM sagascope.worker"));

const storeOf = (workerId: string) =>
  postgresWorkerStore(fromPgPool(database.pool), { project: "shop", workerId, leaseMs: LEASE_MS });

async function join(workerId: string, backendPid?: number): Promise<void> {
  await storeOf(workerId).register({
    host: "h",
    pid: 1,
    version: "1",
    machines: [],
    ...(backendPid === undefined ? {} : { backendPid }),
  });
}

/** Register a worker and terminate its session. */
async function joinAndBreak(workerId: string): Promise<void> {
  const client = new pg.Client({ connectionString: database.url });
  client.on("error", () => undefined); // the test terminates this session
  await client.connect();
  const { rows } = await client.query("SELECT pg_backend_pid() AS pid");
  await join(workerId, rows[0].pid);
  await database.pool.query("SELECT pg_terminate_backend($1, 60000)", [rows[0].pid]);
  await client.end().catch(() => undefined);
}

async function isGone(workerId: string): Promise<boolean> {
  const { rows } = await database.pool.query(
    "SELECT stopped_at IS NOT NULL AS gone FROM sagascope.worker WHERE id = $1",
    [workerId],
  );
  return rows[0].gone;
}

const balance = () => storeOf("looker").balance({ release: [] });

describe("a worker whose database session broke", () => {
  it("is marked gone after the grace period passes without a heartbeat", async () => {
    await joinAndBreak("broken");
    await balance();
    await moveIntoThePast(database.pool, LONG_MS, ["worker"]);
    await balance();
    expect(await isGone("broken")).toBe(true);
  });

  it("is not marked gone when the loss is first noticed, however old its last heartbeat", async () => {
    await joinAndBreak("broken");
    await moveIntoThePast(database.pool, LONG_MS, ["worker"]);
    await balance();
    expect(await isGone("broken")).toBe(false);
  });

  it.each([
    ["beats", () => storeOf("broken").balance({ release: [] })],
    ["registers its next session", () => join("broken")],
  ])(
    "is not marked gone if it recovers after the loss was noticed (it %s)",
    async (_how, comeBack) => {
      await joinAndBreak("broken");
      await balance();
      await moveIntoThePast(database.pool, LONG_MS, ["worker"]);
      await comeBack();
      await balance();
      expect(await isGone("broken")).toBe(false);
    },
  );

  it("does not cause a worker with a live session to be marked gone", async () => {
    const client = new pg.Client({ connectionString: database.url });
    await client.connect();
    const { rows } = await client.query("SELECT pg_backend_pid() AS pid");
    await join("well", rows[0].pid);
    await balance();
    await moveIntoThePast(database.pool, LONG_MS, ["worker"]);
    await balance();
    expect(await isGone("well")).toBe(false);
    await client.end();
  });
});

it("freeGoneWorkers does not lock a healthy worker's row, so a stalled caller cannot block that worker's heartbeat", async () => {
  await join("healthy");
  await fromPgPool(database.pool).transaction("stalled", async (sql) => {
    await freeGoneWorkers(sql, { project: "shop", workerId: "stalled", leaseMs: LEASE_MS });
    const { rows } = await database.pool.query(
      "SELECT id FROM sagascope.worker FOR UPDATE SKIP LOCKED",
    );
    expect(rows).toEqual([{ id: "healthy" }]);
  });
});
