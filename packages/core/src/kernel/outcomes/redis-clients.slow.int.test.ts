import type { Socket } from "node:net";
import { Redis } from "ioredis";
import { createClient } from "redis";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { freePort } from "../../testing/fixtures/network/free-port.ts";
import {
  hasProgram,
  type OwnServer,
  startOwnServer,
} from "../../testing/fixtures/network/own-server.ts";
import {
  expectOutcome,
  LOOPBACK,
  startReplyLosingProxy,
} from "../../testing/fixtures/postgres/lost-replies.ts";

const ignore = () => undefined;

function nodeRedis(port: number) {
  const client = createClient({ socket: { host: LOOPBACK, port, reconnectStrategy: false } });
  onTestFinished(() => void (client.isOpen && client.destroy()));
  return client.on("error", ignore).connect();
}

function ioredis(port: number, options: object = {}) {
  const client = new Redis(port, LOOPBACK, options).on("error", ignore);
  onTestFinished(() => client.disconnect());
  return client;
}

describe.skipIf(!(await hasProgram("redis-server")))("Redis clients (needs redis-server)", () => {
  let server: OwnServer;
  beforeAll(async () => {
    server = await startOwnServer("redis-server", ({ port, folder }) => [
      "--bind",
      LOOPBACK,
      "--port",
      String(port),
      "--dir",
      folder,
    ]);
  });
  afterAll(() => server.stop());
  beforeEach(() => ioredis(server.port).del("credit"));
  const credit = () => ioredis(server.port).get("credit");
  const close = (client: Socket) => client.end();

  it.each<[string, (client: Socket) => unknown, (port: number) => Promise<unknown>]>([
    [
      "node-redis loses its connection",
      close,
      async (port) => (await nodeRedis(port)).incrBy("credit", 500),
    ],
    [
      "ioredis does not reconnect",
      close,
      (port) => ioredis(port, { retryStrategy: null }).incrby("credit", 500),
    ],
    [
      "ioredis has no retries left",
      close,
      (port) => ioredis(port, { maxRetriesPerRequest: 0 }).incrby("credit", 500),
    ],
    [
      "ioredis times out",
      ignore,
      (port) => ioredis(port, { commandTimeout: 3_000 }).incrby("credit", 500),
    ],
  ])("an applied command is unknown if %s", async (_, lose, add) => {
    const port = await startReplyLosingProxy(
      { host: LOOPBACK, port: server.port },
      /^:500\r/m,
      lose,
    );
    await expectOutcome(add(port), "unknown");
    expect(await credit()).toBe("500");
  });

  it("a transaction in which one command fails is unknown", async () => {
    const client = await nodeRedis(server.port);
    await expectOutcome(client.multi().incr("credit").lPop("credit").exec(), "unknown");
    expect(await credit()).toBe("1");
  });

  it("an error reply is no evidence, because a script keeps its earlier writes", async () => {
    const script = "redis.call('incr', KEYS[1]) redis.call('lpop', KEYS[1])";
    await expectOutcome(ioredis(server.port).eval(script, 1, "credit"), "assumed");
    expect(await credit()).toBe("1");
  });

  it("a closed port is unrecognised", async () => {
    await expectOutcome(nodeRedis(await freePort()), "assumed");
  });
});
