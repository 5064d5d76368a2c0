import { Cluster } from "ioredis";
import { createClient, createCluster } from "redis";
import { describe, expect, it, onTestFinished } from "vitest";
import { encodeEnvelope } from "../../envelope/encode-envelope.ts";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { consume, envelopeOf, numberOf } from "../../testing/contracts/brokers/contract-bench.ts";
import { closedAfterTest } from "../../testing/fixtures/closed-after-test.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { startFaultProxy } from "../../testing/fixtures/network/fault-proxy.ts";
import { freePort } from "../../testing/fixtures/network/free-port.ts";
import { hasProgram, startOwnServer } from "../../testing/fixtures/network/own-server.ts";
import { skipReason } from "../../testing/fixtures/skip-reason.ts";
import { type RedisStreamsOptions, redisStreamsBroker } from "./redis-streams-broker.ts";

const isMissing = !(await hasProgram("redis-server"));
const KEY = "sagascope:t:0";

async function startRedis(...more: readonly string[]) {
  const { port, stop } = await startOwnServer("redis-server", (place) => [
    "--port",
    String(place.port),
    "--bind",
    "127.0.0.1",
    "--dir",
    place.folder,
    ...more,
  ]);
  onTestFinished(stop);
  const url = `redis://127.0.0.1:${port}`;
  const client = await createClient({ url }).connect();
  onTestFinished(() => client.destroy());
  const open = (options: RedisStreamsOptions = {}) =>
    closedAfterTest(redisStreamsBroker({ url, shards: 1, ...options }));
  return { port, url, client, open };
}

async function startClusterNode(firstSlot: number) {
  const bus = String(await freePort());
  const node = await startRedis("--cluster-enabled", "yes", "--cluster-port", bus);
  await node.client.clusterAddSlotsRange({ start: firstSlot, end: firstSlot + 8_191 });
  return { ...node, bus };
}

describe.skipIf(isMissing)(
  `the Redis Streams broker${skipReason(isMissing, "redis-server")}`,
  () => {
    it("trims entries that every group has acknowledged, but no unread or pending entry", async () => {
      const { client, open } = await startRedis();
      const broker = open();
      for (let n = 0; n < 12; n += 1) await broker.publish("t", envelopeOf(`s-${n}`, n));
      await consume(open({ group: "billing" }), "t", 12);
      expect(await client.xLen(KEY)).toBe(12);
      const all = await broker.subscribe("t").take(12);
      for (const delivery of all) if (numberOf(delivery) !== 9) await delivery.ack();
      expect(await client.xLen(KEY)).toBe(3);
      await all[9]?.ack();
      expect(await client.xLen(KEY)).toBe(0);
    });

    it("sends concurrent acknowledgements as one command, and leaves other entries pending", async () => {
      const { client, open } = await startRedis();
      const broker = open();
      for (let n = 0; n < 12; n += 1) await broker.publish("t", envelopeOf(`s-${n}`, n));
      const all = await broker.subscribe("t").take(12);
      await client.configResetStat();
      await Promise.all(all.filter((one) => numberOf(one) !== 9).map((one) => one.ack()));
      expect(await client.info("commandstats")).toMatch(/cmdstat_xinfo(\|groups)?:calls=1,/);
      expect(await client.xLen(KEY)).toBe(1);
      expect((await client.xPending(KEY, "sagascope")).pending).toBe(1);
      await all[9]?.ack();
    });

    it.each([
      ["sagascope", 1],
      ["audit", 2],
    ])(
      "trims day-old entries that the default consumer group has never read, but keeps them for any other group (group: %s)",
      async (group, left) => {
        const { client, open } = await startRedis();
        await client.xAdd(KEY, `${Date.now() - 25 * 3_600_000}-0`, {
          event: encodeEnvelope(envelopeOf("a", 1)),
        });
        await open({ group }).publish("t", envelopeOf("a", 2));
        await consume(open({ group: "billing" }), "t", 2);
        expect(await client.xLen(KEY)).toBe(left);
      },
    );

    it("decodes an event from a stream entry's 'ce' field, and preserves all fields of an undecodable entry", async () => {
      const { client, open } = await startRedis();
      await client.sendCommand(["XADD", KEY, "*", "part", Buffer.from([255]), "part", "two"]);
      await client.xAdd(KEY, "*", { ce: encodeEnvelope(envelopeOf("a", 1)), subject: "a" });
      const kept: (RawMessage | undefined)[] = [];
      const broker = open({ onUndecodable: (_, raw) => void kept.push(raw) });
      expect((await consume(broker, "t", 1)).map(numberOf)).toEqual([1]);
      expect(kept[0]?.rawHeaders).toEqual([
        ["part", Buffer.from([255])],
        ["part", Buffer.from("two")],
      ]);
    });

    it("times out a handshake that gets no answer", async () => {
      const { port, open } = await startRedis();
      const proxy = await startFaultProxy({ host: "127.0.0.1", port });
      onTestFinished(proxy.close);
      proxy.hang(true);
      await expect(
        open({ url: `redis://127.0.0.1:${proxy.port}`, timeoutMs: 100 }).ping?.(),
      ).rejects.toMatchObject({ code: "BROKER_UNAVAILABLE" });
    });

    it("treats an unexpected error reply as an infrastructure fault rather than a fault of the message", async () => {
      const { client, open } = await startRedis();
      await client.set(KEY, "not a stream");
      await expect(open().publish("t", envelopeOf("a", 1))).rejects.toMatchObject({
        fault: "infrastructure",
      });
    });

    it("works on Redis Cluster with a cluster client from node-redis or ioredis, and reports an error if given only a URL", async () => {
      const [one, two] = [await startClusterNode(0), await startClusterNode(8_192)];
      await one.client.sendCommand(["CLUSTER", "MEET", "127.0.0.1", String(two.port), two.bus]);
      for (const { client } of [one, two])
        await eventually("the cluster", async () =>
          (await client.clusterInfo()).includes("state:ok"),
        );
      const byUrl = one.open({ shards: 8 });
      const explained = {
        fault: "infrastructure",
        message: expect.stringContaining("cluster client"),
      };
      await expect(byUrl.ping?.()).rejects.toMatchObject(explained);
      await expect(byUrl.publish("t", envelopeOf("a", 1))).rejects.toMatchObject(explained);

      const nodeRedis = await createCluster({ rootNodes: [{ url: one.url }] }).connect();
      const ioRedis = new Cluster([{ host: "127.0.0.1", port: one.port }]);
      onTestFinished(() => {
        nodeRedis.destroy();
        ioRedis.disconnect();
      });
      for (const client of [nodeRedis, ioRedis]) {
        const broker = closedAfterTest(redisStreamsBroker({ client }));
        await broker.ping?.();
        for (let n = 0; n < 8; n += 1) await broker.publish("t", envelopeOf(`s-${n}`, n));
        expect(await consume(broker, "t", 8)).toHaveLength(8);
      }
    });
  },
);
