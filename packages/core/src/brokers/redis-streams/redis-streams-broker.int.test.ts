import { createClient } from "redis";
import { describe, expect, it } from "vitest";
import { createEnvelope } from "../../envelope/create-envelope.ts";
import { newId } from "../../kernel/ids.ts";
import { brokerContract } from "../../testing/contracts/brokers/broker.contract.ts";
import { isRedisMissing, TEST_REDIS_URL } from "../../testing/fixtures/brokers/test-redis.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { skipReason } from "../../testing/fixtures/skip-reason.ts";
import type { IntakeSubscribeOptions } from "../subscription.ts";
import { redisStreamsBroker } from "./redis-streams-broker.ts";

const isMissing = await isRedisMissing();

describe.skipIf(isMissing)(
  `Redis Streams [BRK-15]${skipReason(isMissing, "a Redis server")}`,
  () => {
    brokerContract({
      concurrent: true,
      async open() {
        const keyPrefix = `sagascope-test-${newId()}`;
        const client = createClient({ url: TEST_REDIS_URL });
        client.on("error", () => undefined);
        await client.connect();
        return {
          connect: (options) =>
            redisStreamsBroker({ url: TEST_REDIS_URL, keyPrefix, shards: 4, ...options }),
          async putRaw(topic, body, headers = {}) {
            const fields = Object.entries(headers).flatMap(([name, value]) => [
              name === "content-type" ? "contentType" : name,
              value,
            ]);
            await client.sendCommand([
              ...["XADD", `${keyPrefix}:${topic}:0`, "*", ...fields, "event"],
              Buffer.from(body),
            ]);
          },
          async close() {
            const keys = await client.keys(`${keyPrefix}*`);
            if (keys.length > 0) await client.del(keys);
            client.destroy();
          },
        };
      },
    });

    it.each(["new", "released"])(
      "ends the first fetch of %s entries at the byte window",
      async (kind) => {
        const keyPrefix = `sagascope-test-${newId()}`;
        const broker = redisStreamsBroker({ url: TEST_REDIS_URL, keyPrefix, shards: 1 });
        const client = await createClient({ url: TEST_REDIS_URL }).connect();
        try {
          for (const [n, size] of [1, 1, 10_000, 10_000, 50_000, 1].entries()) {
            const data = { text: "€".padEnd(size) };
            await broker.publish(
              "t",
              createEnvelope({ id: String(n), type: "t", source: "/s", subject: "a", data }),
            );
          }
          if (kind === "released") {
            const earlier = broker.subscribe("t");
            await eventually("a whole fetch", async () => broker.held("t") === 6);
            await earlier.close();
          }
          const settings: IntakeSubscribeOptions = { windowBytesMax: 15_000, isPipelined: true };
          const subscription = broker.subscribe("t", settings);
          for (const ids of [["0", "1", "2", "3"], ["4"], ["5"]]) {
            const batch = await subscription.take(500);
            expect(batch.map(({ envelope }) => envelope.id)).toEqual(ids);
            expect(broker.held("t")).toBe(0);
            await Promise.all(batch.map((delivery) => delivery.ack()));
          }
        } finally {
          await broker.close();
          await client.del(await client.keys(`${keyPrefix}*`));
          client.destroy();
        }
      },
    );

    it("reports a shard count mismatch instead of silently delivering nothing [BRK-32]", async () => {
      const own = { url: TEST_REDIS_URL, keyPrefix: `sagascope-test-${newId()}` };
      const [creator, other] = [
        redisStreamsBroker({ ...own, shards: 1 }),
        redisStreamsBroker({ ...own, shards: 2 }),
      ];
      try {
        await creator.createTopics(["t"]);
        other.subscribe("t");
        const { problem } = await eventually("an unhealthy status", async () => {
          const health = other.health();
          return !health.healthy && health;
        });
        expect(problem).toBe("shards of topic 't' must match its existing shard count (1), got 2");
      } finally {
        await Promise.all([creator.close(), other.close()]);
      }
    });
  },
);
