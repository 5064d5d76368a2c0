import { createClient } from "redis";
import { describe, expect, it, onTestFinished } from "vitest";
import type { BrokerOptions } from "../brokers/broker-options.ts";
import { redisStreamsBroker } from "../brokers/redis-streams/redis-streams-broker.ts";
import { TAKE } from "../brokers/redis-streams/shard-scripts.ts";
import { createLetterCapture } from "../dead-letters/redacting-capture.ts";
import { systemClock } from "../kernel/clock.ts";
import { newId } from "../kernel/ids.ts";
import { silentLogger } from "../kernel/logger.ts";
import { defineProject } from "../projects/define-project.ts";
import {
  envelopeOf,
  firstDeliveries,
  numberOf,
  pausable,
} from "../testing/contracts/brokers/contract-bench.ts";
import { isRedisMissing, TEST_REDIS_URL } from "../testing/fixtures/brokers/test-redis.ts";
import { eventually } from "../testing/fixtures/eventually.ts";
import { skipReason } from "../testing/fixtures/skip-reason.ts";
import { emptyMemoryStores } from "../testing/fixtures/stores/memory-contract-stores.ts";
import { createIntake } from "./intake.ts";

const isMissing = await isRedisMissing();
const range = (from: number, to: number) => Array.from({ length: to - from }, (_, n) => from + n);

/** A broker with two shards, whose connection loses the response to each fetch that `isLost` selects. */
async function open(options: BrokerOptions, isLost = (_entries: readonly unknown[]) => false) {
  const redis = await createClient({ url: TEST_REDIS_URL }).connect();
  const keyPrefix = `sagascope-test-${newId()}`;
  const client = {
    async sendCommand(...[command, settings]: Parameters<typeof redis.sendCommand>) {
      const answer: unknown = await redis.sendCommand(command, settings);
      if (command[1] === TAKE && isLost((answer as [readonly unknown[]])[0])) {
        throw Object.assign(new Error("connection reset"), { code: "ECONNRESET" });
      }
      return answer;
    },
  };
  const broker = redisStreamsBroker({ client, keyPrefix, shards: 2, ...options });
  onTestFinished(async () => {
    await broker.close({ drainMs: 0 });
    await redis.del(await redis.keys(`${keyPrefix}*`));
    redis.destroy();
  });
  const publish = async (numbers: readonly number[]) => {
    for (const n of numbers) await broker.publish("in", envelopeOf("order-1", n));
  };
  return { broker, publish };
}

describe.skipIf(isMissing)(
  `the order of one subject's messages on Redis${skipReason(isMissing, "a Redis server")}`,
  () => {
    it("is preserved when a fetch fails for another shard", async () => {
      let failures = 1;
      const { broker, publish } = await open(
        {},
        (entries) => entries.length === 0 && failures-- > 0,
      );
      await publish(range(0, 8));
      const subscription = broker.subscribe("in", { windowMax: 8 });
      expect(await firstDeliveries(subscription, 4)).toEqual(range(0, 4));
    });

    it("is preserved when a response is lost while hundreds of messages are buffered", async () => {
      let losses = 0;
      const { broker, publish } = await open({}, (entries) => entries.length > 0 && losses-- > 0);
      await publish(range(0, 450));
      const subscription = broker.subscribe("in", { windowMax: 500 });
      await eventually("all to be buffered", async () => broker.held("in") === 450);
      losses = 1;
      await publish([450]);
      await eventually("the answer to be lost", async () => losses < 1);
      await publish([451]);
      await eventually("another to be buffered", async () => broker.held("in") > 450);
      expect(await firstDeliveries(subscription, 452)).toEqual(range(0, 452));
    });

    it("is preserved when an intake pauses with a full buffer", async () => {
      const { options, pause } = pausable();
      const { broker, publish } = await open(options);
      const numbers = range(0, 520);
      await publish(numbers);
      const stored = new Set<number>();
      const project = defineProject({ name: "shop", topics: ["in"], machines: [], routes: [] });
      const intake = createIntake({
        project: project.name,
        intake: { broker, from: "in" },
        capture: createLetterCapture(project, undefined),
        clock: systemClock,
        logger: silentLogger,
        lanes: { commit: () => Promise.reject(new Error("no dead letter is expected")) },
        store: {
          ...emptyMemoryStores().intake,
          async receive(events) {
            if (stored.size === 0) {
              await eventually(
                "a full buffer",
                async () => broker.held("in") + events.length > 490,
              );
              pause();
            }
            for (const event of events) stored.add(numberOf(event));
            return { events: events.length, deliveries: 0 };
          },
        },
      });
      intake.start();
      await eventually("all to be stored", async () => stored.size === numbers.length);
      await intake.stop();
      expect([...stored]).toEqual(numbers);
    });
  },
);
