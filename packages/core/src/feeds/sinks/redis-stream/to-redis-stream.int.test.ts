import { randomUUID } from "node:crypto";
import { Redis } from "ioredis";
import { createClient, RESP_TYPES } from "redis";
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { connectRedis } from "../../../brokers/redis-streams/redis-connection.ts";
import { createEnvelope } from "../../../envelope/create-envelope.ts";
import { encodeEnvelope } from "../../../envelope/encode-envelope.ts";
import type { FeedRecord, FeedSinkContext, OpenFeedSink } from "../../../projects/feed.ts";
import { isRedisMissing, TEST_REDIS_URL } from "../../../testing/fixtures/brokers/test-redis.ts";
import { startFaultProxy } from "../../../testing/fixtures/network/fault-proxy.ts";
import { skipReason } from "../../../testing/fixtures/skip-reason.ts";
import { stateChangeEncoding } from "../../encoding/state-change-encoding.ts";
import { BatchRefusedError } from "../../errors.ts";
import { ForeignStreamError } from "./errors.ts";
import { type RedisStreamOptions, toRedisStream } from "./to-redis-stream.ts";

const missing = await isRedisMissing();
const keyPrefix = `sagascope-test-${randomUUID()}`;

const record = (position: number, fields: { readonly id?: string } = {}): FeedRecord => {
  const id = fields.id ?? `e-${position}`;
  const envelope = createEnvelope({
    type: "t",
    source: "/s",
    id,
    subject: "o",
    data: { position },
  });
  return {
    position: String(position),
    topic: "events",
    id,
    source: "/s",
    type: "t",
    subject: "o",
    recordedAt: new Date(0),
    envelope: encodeEnvelope(envelope),
  };
};

describe.skipIf(missing)(`a Redis stream sink${skipReason(missing, "a Redis server")}`, () => {
  const client = createClient({ url: TEST_REDIS_URL });
  const opened: OpenFeedSink[] = [];

  beforeAll(async () => {
    client.on("error", () => undefined);
    await client.connect();
  });
  afterEach(async () => {
    await Promise.all(opened.splice(0).map((sink) => sink.close()));
    const keys = await client.keys(`*${keyPrefix}*`);
    if (keys.length > 0) await client.del(keys);
  });
  afterAll(() => client.destroy());

  const openSink = async (
    options: Partial<RedisStreamOptions> = {},
    context: Partial<FeedSinkContext> = {},
  ) => {
    const where = options.client === undefined ? { url: TEST_REDIS_URL } : {};
    const sink = await toRedisStream({ ...where, keyPrefix, ...options }).open({
      project: "shop",
      feed: "orders",
      topic: "events",
      partition: 0,
      partitions: 1,
      lineage: "lineage-1",
      ...context,
    });
    opened.push(sink);
    return {
      deliver: (...batch: readonly FeedRecord[]) =>
        sink.deliver(batch, { signal: new AbortController().signal }),
      close: sink.close,
    };
  };
  const entries = async (key = `${keyPrefix}:orders`) => (await client.xRange(key, "-", "+")) ?? [];
  const ids = async () => (await entries()).map(({ id }) => id);

  it("appends one entry per event, with an id derived from its position [BRK-34]", async () => {
    const { deliver } = await openSink();
    expect(await deliver(record(1), record(2))).toEqual({ duplicates: 0 });
    expect(await ids()).toEqual(["1-0", "2-0"]);
    const [first] = await entries();
    expect(first?.message).toMatchObject({
      messageId: "/s#e-1",
      contentType: "application/cloudevents+json",
      type: "t",
      subject: "o",
    });
    expect(JSON.parse(String(first?.message.event))).toMatchObject({
      id: "e-1",
      data: { position: 1 },
    });
  });

  it("counts redelivered events as duplicates, and continues with the batch [BRK-34] [INB-22]", async () => {
    const { deliver } = await openSink();
    await deliver(record(1), record(2));
    expect(await deliver(record(1), record(2), record(3))).toEqual({ duplicates: 2 });
    expect(await ids()).toEqual(["1-0", "2-0", "3-0"]);
  });

  it("continues after a lost reply although the reader has deleted the entries, however the batch is repeated [BRK-34]", async () => {
    const batch = Array.from({ length: 1_200 }, (_entry, n) => record(n + 1));
    await (await openSink()).deliver(...batch);
    await client.xDel(`${keyPrefix}:orders`, await ids());

    const { deliver } = await openSink();
    expect(await deliver(record(1))).toEqual({ duplicates: 1 });
    expect(await deliver(...batch, record(1_201))).toEqual({ duplicates: 1_200 });
    await deliver(record(1_202));
    expect(await ids()).toEqual(["1201-0", "1202-0"]);
    expect(await client.lLen(`{${keyPrefix}:orders}:lineage:recent`)).toBe(1_000);
  });

  it("continues after a lost reply although `maxLength` has trimmed the entries [BRK-34]", async () => {
    const { deliver } = await openSink({ maxLength: 1, approximate: false });
    await deliver(record(1), record(2));
    expect(await deliver(record(1), record(2))).toEqual({ duplicates: 2 });
  });

  it("rejects a different event at the position of a deleted entry, as after a restore [BRK-34]", async () => {
    const { deliver } = await openSink();
    await deliver(record(1));
    await client.xDel(`${keyPrefix}:orders`, "1-0");
    const { cause } = await deliver(record(1, { id: "other" })).catch((error) => error);
    expect(cause).toBeInstanceOf(ForeignStreamError);
  });

  it("appends and detects duplicates as a user who may use only the stream and its lineage marker", async () => {
    const key = `${keyPrefix}:orders`;
    await client.aclSetUser(keyPrefix, ["on", ">made-up", "+@all", `~${key}`, `~{${key}}:lineage`]);
    onTestFinished(async () => void (await client.aclDelUser(keyPrefix)));
    const url = Object.assign(new URL(TEST_REDIS_URL), {
      username: keyPrefix,
      password: "made-up",
    });
    const { deliver } = await openSink({ url: url.href });
    await deliver(record(1), record(3));
    expect(await deliver(record(3), record(4))).toEqual({ duplicates: 1 });
    await expect(deliver(record(2))).rejects.toMatchObject({ cause: { code: "FOREIGN_STREAM" } });
  });

  it("rejects an event whose position already holds a different event, and names both in the error [BRK-34]", async () => {
    const { deliver } = await openSink();
    await deliver(record(1), record(2));
    const refused = await deliver(record(2), record(1, { id: "other" })).catch((error) => error);

    expect(refused).toBeInstanceOf(BatchRefusedError);
    expect(refused).toMatchObject({
      accepted: 1,
      cause: { code: "FOREIGN_STREAM", fault: "caller" },
    });
    expect(refused.cause.message).toContain("'/s#e-1' at 1-0, where '/s#other' belongs");
  });

  it("rejects an event that is missing from the stream although later positions were written [BRK-34] [LIM-20]", async () => {
    const { deliver } = await openSink();
    await deliver(record(1), record(3));
    const { cause } = await deliver(record(2)).catch((error) => error);
    expect(cause.message).toContain("nothing at 2-0, where '/s#e-2' belongs");
    expect(await ids()).toEqual(["1-0", "3-0"]);
  });

  it("refuses to append to a stream that was written from a different event sequence (lineage) [BRK-35]", async () => {
    await (await openSink()).deliver(record(1));
    const foreign = await openSink({}, { lineage: "lineage-2" });
    await expect(foreign.deliver(record(5))).rejects.toThrow(ForeignStreamError);
    await expect(foreign.deliver(record(5))).rejects.toThrow(/'lineage-1'/);
    expect(await ids()).toEqual(["1-0"]);
  });

  it("trims the stream only if `maxLength` is set [BRK-36]", async () => {
    const many = Array.from({ length: 300 }, (_entry, n) => record(n + 1));
    await (await openSink()).deliver(...many);
    expect(await ids()).toHaveLength(300);
    await (await openSink({ maxLength: 10, approximate: false })).deliver(record(301));
    expect(await ids()).toHaveLength(10);
  });

  it("keeps more than `maxLength` entries with approximate trimming, which is the default [BRK-36]", async () => {
    const many = Array.from({ length: 300 }, (_entry, n) => record(n + 1));
    await (await openSink({ maxLength: 10 })).deliver(...many);
    const kept = (await ids()).length;
    expect(kept).toBeGreaterThan(10);
    expect(kept).toBeLessThan(300);
  });

  it("writes state changes as fields, with the payload as bytes and absent fields omitted [BRK-34] [ENV-46]", async () => {
    const { deliver } = await openSink({ encoding: stateChangeEncoding({ store: "primary" }) });
    await deliver(record(7));
    const bytes = client.withTypeMapping({ [RESP_TYPES.BLOB_STRING]: Buffer });
    const [entry] = (await bytes.xRange(`${keyPrefix}:orders`, "-", "+")) ?? [];
    const fields = Object.fromEntries(
      Object.entries(entry?.message ?? {}).map(([name, value]) => [name, String(value)]),
    );
    expect(fields).toMatchObject({
      messageId: "primary/sagascope::/s/o::e-7#1",
      globalPosition: "7",
      payload: '{"position":7}',
      format: "statesman.state-change/v1",
    });
    expect(Object.keys(fields)).not.toContain("error");
    expect(Object.keys(fields)).not.toContain("serializerId");
  });

  it("uses a separate stream per partition, with the partition count in its key", async () => {
    await (await openSink({}, { partition: 1, partitions: 3 })).deliver(record(4));
    await (await openSink({ stream: "named" })).deliver(record(1));
    expect((await entries(`${keyPrefix}:orders:1/3`)).map(({ id }) => id)).toEqual(["4-0"]);
    expect(await entries(`${keyPrefix}:named`)).toHaveLength(1);
  });

  it("keeps every digit of a position beyond 2^53 [ENV-47]", async () => {
    const { deliver } = await openSink();
    const destination = { ...record(1), position: "638000000000000001" };
    await deliver(destination);
    expect(await ids()).toEqual(["638000000000000001-0"]);
  });

  it("can use the caller's redis or ioredis client, and leaves that client open", async () => {
    const other = new Redis(TEST_REDIS_URL);
    try {
      for (const [at, borrowed] of [client, other].entries()) {
        const { deliver, close } = await openSink({ client: borrowed });
        await deliver(record(at + 1));
        await close();
      }
      expect(await other.ping()).toBe("PONG");
      expect(await client.ping()).toBe("PONG");
      expect(await ids()).toEqual(["1-0", "2-0"]);
    } finally {
      other.disconnect();
    }
  });

  it("connects through ioredis when only that package is installed", async () => {
    const notFound = Object.assign(new Error("Cannot find package 'redis'"), {
      code: "ERR_MODULE_NOT_FOUND",
    });
    const connection = await connectRedis(TEST_REDIS_URL, {
      redis: () => Promise.reject(notFound),
      ioredis: () => import("ioredis"),
    });
    expect(await connection.send(["PING"])).toBe("PONG");
    await connection.close();
  });

  it("reports a server error as an outage, not as the event's fault", async () => {
    await client.set(`${keyPrefix}:orders`, "a text");
    const { deliver } = await openSink();
    const refused = await deliver(record(1)).catch((error) => error);
    expect(refused).toMatchObject({ accepted: 0, cause: { fault: "infrastructure" } });
    expect(refused.cause.message).toContain("WRONGTYPE");
    await client.del(`${keyPrefix}:orders`);
    expect(await deliver(record(1))).toEqual({ duplicates: 0 });
  });

  it("reconnects after its connection breaks", async () => {
    // Through a proxy, because other test files have connections to the same server.
    const url = new URL(TEST_REDIS_URL);
    const proxy = await startFaultProxy({ host: url.hostname, port: Number(url.port || 6379) });
    onTestFinished(() => proxy.close());
    url.host = `127.0.0.1:${proxy.port}`;
    const { deliver } = await openSink({ url: url.href });
    await deliver(record(1));
    proxy.cut();
    expect(proxy.cuts()).toBeGreaterThan(0);
    const again = async () => deliver(record(2));
    await again().catch(again);
    expect(await ids()).toEqual(["1-0", "2-0"]);
  });
});
