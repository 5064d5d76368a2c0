import { randomUUID } from "node:crypto";
import { createClient } from "redis";
import { expect, it, onTestFinished } from "vitest";
import { startRabbitService } from "../testing/fixtures/failing-services/rabbitmq-service.ts";
import {
  isServerMissing,
  TEST_RABBITMQ_URL,
  TEST_REDIS_URL,
} from "../testing/fixtures/network/test-servers.ts";
import { rabbitMqBroker } from "./rabbitmq/rabbitmq-broker.ts";
import { redisStreamsBroker } from "./redis-streams/redis-streams-broker.ts";

const prefix = `sagascope-test-${randomUUID()}`;

it.skipIf(await isServerMissing(TEST_RABBITMQ_URL))(
  "findNamesake finds a RabbitMQ queue named after the prefix and the topic",
  async () => {
    const service = await startRabbitService();
    onTestFinished(() => service.close());
    const queue = `${prefix}.orders`;
    await service.channel.assertQueue(queue);
    onTestFinished(async () => void (await service.channel.deleteQueue(queue)));
    const broker = rabbitMqBroker({ url: TEST_RABBITMQ_URL, prefix });
    onTestFinished(() => broker.close());
    expect(await broker.findNamesake?.("orders")).toEqual({ queue });
    expect(await broker.findNamesake?.(randomUUID())).toBeUndefined();
  },
);

it.skipIf(await isServerMissing(TEST_REDIS_URL))(
  "findNamesake finds a Redis stream named after the prefix and the topic",
  async () => {
    const client = await createClient({ url: TEST_REDIS_URL }).connect();
    const stream = `${prefix}:orders`;
    onTestFinished(async () => {
      await client.del(stream);
      await client.close();
    });
    await client.xAdd(stream, "*", { orderId: "42" });
    const broker = redisStreamsBroker({ url: TEST_REDIS_URL, keyPrefix: prefix });
    onTestFinished(() => broker.close());
    expect(await broker.findNamesake?.("orders")).toEqual({ stream });
    expect(await broker.findNamesake?.(randomUUID())).toBeUndefined();
  },
);
