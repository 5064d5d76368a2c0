import { connect } from "amqplib";
import { describe, expect, it, onTestFinished } from "vitest";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { newId } from "../../kernel/ids.ts";
import { brokerContract } from "../../testing/contracts/brokers/broker.contract.ts";
import { consume, newTopic } from "../../testing/contracts/brokers/contract-bench.ts";
import { closedAfterTest } from "../../testing/fixtures/closed-after-test.ts";
import { isServerMissing, TEST_RABBITMQ_URL } from "../../testing/fixtures/network/test-servers.ts";
import { skipReason } from "../../testing/fixtures/skip-reason.ts";
import { rabbitMqBroker } from "./rabbitmq-broker.ts";

const SHARDS = 3;

const isMissing = await isServerMissing(TEST_RABBITMQ_URL);

const contractWith = (prefetch: number) =>
  brokerContract({
    concurrent: true,
    async open() {
      const prefix = `sagascope-test-${newId().slice(-12)}`;
      const client = await connect(TEST_RABBITMQ_URL);
      const channel = await client.createConfirmChannel();
      const made = new Set<string>();
      return {
        connect(options) {
          const broker = rabbitMqBroker({
            url: TEST_RABBITMQ_URL,
            prefix,
            shards: SHARDS,
            prefetch,
            ...options,
          });
          const { createTopics } = broker;
          return {
            ...broker,
            async createTopics(topics) {
              for (const topic of topics) made.add(topic);
              await createTopics(topics);
            },
          };
        },
        async putRaw(topic, body, headers = {}) {
          const { "content-type": contentType, ...rest } = headers;
          channel.sendToQueue(`${prefix}.${topic}.0`, Buffer.from(body), {
            headers: rest,
            ...(contentType === undefined ? {} : { contentType }),
          });
          await channel.waitForConfirms();
        },
        async close() {
          for (const topic of made) {
            for (let shard = 0; shard < SHARDS; shard += 1) {
              await channel.deleteQueue(`${prefix}.${topic}.${shard}`);
            }
          }
          await client.close();
        },
      };
    },
  });

describe.skipIf(isMissing)(`RabbitMQ [BRK-15]${skipReason(isMissing, "a RabbitMQ server")}`, () => {
  contractWith(1);
  describe("with prefetch", () => contractWith(4));

  it("decodes event attributes from typed AMQP headers, and preserves the typed headers of undecodable messages", async () => {
    const [prefix, topic] = ["sagascope-test", newTopic()];
    const queue = `${prefix}.${topic}.0`;
    const client = await connect(TEST_RABBITMQ_URL);
    const channel = await client.createChannel();
    onTestFinished(() => channel.deleteQueue(queue).then(() => client.close()));
    let kept: RawMessage | undefined;
    const broker = closedAfterTest(
      rabbitMqBroker({
        url: TEST_RABBITMQ_URL,
        prefix,
        shards: 1,
        onUndecodable: (_, raw) => {
          kept = raw;
        },
      }),
    );
    await broker.createTopics([topic]);
    const headers = { count: 3, flag: true, bytes: Buffer.from([255]), table: { list: [1, "a"] } };
    channel.sendToQueue(queue, Buffer.from([0, 255]), { headers, correlationId: "c-1" });
    channel.sendToQueue(queue, Buffer.from("{}"), {
      headers: {
        "cloudEvents:specversion": "1.0",
        "cloudEvents:id": 7,
        "cloudEvents:type": Buffer.from("t"),
        "cloudEvents:source": "/s",
        "cloudEvents:time": { "!": "timestamp", value: 60 },
      },
    });
    const [delivery] = await consume(broker, topic, 1);
    expect(delivery?.envelope).toMatchObject({
      id: "7",
      type: "t",
      time: "1970-01-01T00:01:00.000Z",
    });
    expect(kept).toMatchObject({
      body: Buffer.from([0, 255]),
      properties: { correlationId: "c-1" },
    });
    expect(Object.fromEntries(kept?.rawHeaders ?? [])).toMatchObject(headers);
  });
});
