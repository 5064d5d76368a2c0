import { afterEach, beforeEach, expect, it, onTestFinished } from "vitest";
import { silentLogger } from "../../kernel/logger.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { startFaultProxy } from "../../testing/fixtures/network/fault-proxy.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import { type ListenOptions, listenOn } from "./listen-on.ts";

const SESSIONS =
  "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'sagascope wake-ups'";

let database: TestDatabase;
beforeEach(async () => {
  database = await createTestDatabase({ migrated: false });
});
afterEach(() => database.drop());

async function listen(options: Partial<ListenOptions>): Promise<readonly number[]> {
  const pids: number[] = [];
  const listening = await listenOn({
    connectionString: database.url,
    channels: ["c"],
    logger: silentLogger,
    reconnectMs: 0,
    onNotification: () => undefined,
    onListening: (pid) => pids.push(pid),
    ...options,
  });
  onTestFinished(listening.close);
  return pids;
}

it("listenOn reconnects only once when a broken connection reports several errors", async () => {
  let losses = 0;
  const pids = await listen({
    onLost: () => {
      losses += 1;
    },
  });
  // The driver reports both the server's error and the closed socket.
  await database.pool.query("SELECT pg_terminate_backend($1, 30000)", [pids[0]]);
  await eventually("a new connection", async () => pids.length > 1);
  expect((await database.pool.query(SESSIONS)).rows).toEqual([{ pid: pids[1] }]);
  expect(losses).toBe(1);
});

it("listenOn reconnects when the connection's packets are silently dropped", async () => {
  const url = new URL(database.url);
  const proxy = await startFaultProxy({ host: url.hostname, port: Number(url.port || 5432) });
  onTestFinished(proxy.close);
  url.host = `127.0.0.1:${proxy.port}`;
  const pids = await listen({ connectionString: url.href, pingMs: 750 });
  proxy.blackHole();
  expect(await eventually("a new connection", async () => pids[1])).not.toBe(pids[0]);
});

it("listenOn closes its connection if the LISTEN statement fails", async () => {
  await expect(listen({ channels: ["not a name"] })).rejects.toThrow("syntax error");
  await eventually(
    "its session to end",
    async () => (await database.pool.query(SESSIONS)).rowCount === 0,
  );
});
