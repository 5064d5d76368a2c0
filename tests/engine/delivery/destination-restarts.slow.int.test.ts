import { Redis } from "ioredis";
import pg from "pg";
import { createClient } from "redis";
import { describe, expect, it, onTestFinished } from "vitest";
import { eventually } from "../../../packages/core/src/testing/fixtures/eventually.ts";
import { startFaultProxy } from "../../../packages/core/src/testing/fixtures/network/fault-proxy.ts";
import {
  hasProgram,
  startOwnServer,
} from "../../../packages/core/src/testing/fixtures/network/own-server.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { SENDERS, type Sent } from "./senders.ts";

/** Longer than all attempts of any sender. */
const OUTAGE_MS = 720_000;
const ignore = () => undefined;

/** All three senders, each with two messages of one subject for `write`. */
async function openSenders(write: (message: Sent) => Promise<unknown>) {
  const all = SENDERS.map(([, createSender]) => {
    const received: number[] = [];
    const sender = createSender(async (message) => {
      await write(message);
      received.push(message.n);
    });
    return { sender, received };
  });
  for (const { sender } of all) await sender.add("customer-1", "customer-1");
  const advance = async (ms: number): Promise<void> => {
    for (const { sender } of all) await sender.advance(ms);
  };
  const expectDelivery = async (): Promise<void> => {
    await advance(90_000);
    for (const { sender, received } of all)
      expect([received, await sender.deadLetters()]).toEqual([[1, 2], 0]);
  };
  return { advance, expectDelivery };
}

describe("a project relay, a feed and an outbox relay count nothing against a message", () => {
  it("while PostgreSQL ends their sessions, and then drops new connections", async () => {
    const database = await createTestDatabase({ migrated: false });
    onTestFinished(() => database.drop());
    const url = new URL(database.url);
    const proxy = await startFaultProxy({ host: url.hostname, port: Number(url.port) });
    onTestFinished(() => proxy.close());
    url.host = `127.0.0.1:${proxy.port}`;
    const pool = new pg.Pool({ connectionString: url.href }).on("error", ignore);
    pool.on("connect", (client) => client.on("error", ignore));
    onTestFinished(() => pool.end());
    // A shutdown ends each session with the same error.
    let statement = "SELECT pg_terminate_backend(pg_backend_pid())";
    const { advance, expectDelivery } = await openSenders(() => pool.query(statement));
    await advance(20_000);
    proxy.refuse(true);
    await advance(OUTAGE_MS);
    proxy.refuse(false);
    statement = "SELECT 1";
    await expectDelivery();
  });

  it.for(["node-redis", "ioredis"])("while Redis restarts under %s", async (library, { skip }) => {
    if (!(await hasProgram("redis-server"))) skip("needs redis-server");
    const host = "127.0.0.1";
    const server = await startOwnServer("redis-server", ({ port, folder }) => [
      ...["--bind", host, "--port", String(port), "--dir", folder],
    ]);
    onTestFinished(() => server.stop());
    const { port } = server;
    const client =
      library === "ioredis"
        ? new Redis(port, host, { enableOfflineQueue: false }).on("error", ignore)
        : await createClient({ socket: { host, port }, disableOfflineQueue: true })
            .on("error", ignore)
            .connect();
    onTestFinished(() => (client instanceof Redis ? client.disconnect() : client.destroy()));
    const write = async () => await client.incr("moves");
    const isConnected = () => write().then(Boolean, () => false);
    await eventually("the connection", isConnected);
    const { advance, expectDelivery } = await openSenders(write);
    await server.killAndRestart(() => advance(OUTAGE_MS));
    await eventually("the new connection", isConnected);
    await expectDelivery();
  });
});
