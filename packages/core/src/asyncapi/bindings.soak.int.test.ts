import { GetQueueUrlCommand, SendMessageCommand, SQSClient } from "@aws-sdk/client-sqs";
import { jetstream, jetstreamManager } from "@nats-io/jetstream";
import { connect as connectNats } from "@nats-io/transport-node";
import { connect as connectAmqp } from "amqplib";
import { buildApp } from "fauxqs";
import { createClient } from "redis";
import { expect, it, onTestFinished } from "vitest";
import type { Broker } from "../brokers/broker.ts";
import { brokerOfUrl } from "../brokers/broker-of-url.ts";
import { kafkaBroker } from "../brokers/kafka/kafka-broker.ts";
import { rabbitMqBroker } from "../brokers/rabbitmq/rabbitmq-broker.ts";
import { sqsBroker } from "../brokers/sqs/sqs-broker.ts";
import type { TopicLayout } from "../brokers/topic-layout.ts";
import { defineProject } from "../projects/define-project.ts";
import { toBroker } from "../projects/intake.ts";
import { systemDocumentOf } from "../projects/project-documents.ts";
import { followPointer } from "../schemas/resolve-schema.ts";
import { consume, newTopic } from "../testing/contracts/brokers/contract-bench.ts";
import { isKafkaMissing, loadTestKafka } from "../testing/fixtures/brokers/kafka-installation.ts";
import { sharedKafka } from "../testing/fixtures/brokers/test-kafka.ts";
import { isRedisMissing, TEST_REDIS_URL } from "../testing/fixtures/brokers/test-redis.ts";
import { closedAfterTest } from "../testing/fixtures/closed-after-test.ts";
import {
  isServerMissing,
  TEST_NATS_URL,
  TEST_RABBITMQ_URL,
} from "../testing/fixtures/network/test-servers.ts";
import { skipReason } from "../testing/fixtures/skip-reason.ts";

const EVENT = JSON.stringify({
  specversion: "1.0",
  id: "e-1",
  source: "/client",
  type: "asked",
  subject: "a",
});
/** The FNV-1a hash of the event's subject, as the document's sharding rule requires. */
const SUBJECT_HASH = 0xe40c292c;

/** Set up a project on the broker and generate its document, from which the test clients take every name. */
async function documented(broker: Broker, protocol: string) {
  const [from, to] = [newTopic(), newTopic()];
  const document = systemDocumentOf(
    defineProject({
      name: "shop",
      machines: [],
      routes: [],
      topics: ["commands", "events"],
      intakes: [{ broker, from, topic: "commands" }],
      relays: [{ name: "out", topic: "events", publish: toBroker(broker, to) }],
      documents: { servers: { main: { host: "broker", protocol } } },
    }),
  );
  const binding = (topic: string, field: string) =>
    followPointer(document, `#/channels/${topic}/bindings/${protocol}/${field}`);
  const endpoint = (topic: string) => {
    const found = binding(topic, "x-endpoints/0") as Required<TopicLayout>;
    const shard = SUBJECT_HASH % found.addresses.length;
    return { ...found, shard, address: String(found.addresses[shard]) };
  };
  await closedAfterTest(broker).createTopics([from]);
  await broker.publish(to, EVENT);
  const received = async () => (await consume(broker, from, 1))[0]?.envelope.id;
  return { binding, input: endpoint("commands"), output: endpoint("events"), received };
}

function withServer(server: string, isMissing: boolean, test: () => Promise<void>) {
  it.skipIf(isMissing)(
    `a plain ${server} client can exchange events using only the names in the AsyncAPI document${skipReason(isMissing, server)}`,
    test,
  );
}

withServer("RabbitMQ", await isServerMissing(TEST_RABBITMQ_URL), async () => {
  const broker = rabbitMqBroker({ url: TEST_RABBITMQ_URL, shards: 3 });
  const { input, output, received } = await documented(broker, "amqp");
  const client = await connectAmqp(
    new URL(`/${encodeURIComponent(input.vhost)}`, TEST_RABBITMQ_URL).href,
  );
  const channel = await client.createChannel();
  onTestFinished(async () => {
    await broker.close();
    for (const queue of [...input.addresses, ...output.addresses]) await channel.deleteQueue(queue);
    await client.close();
  });
  channel.sendToQueue(input.address, Buffer.from(EVENT));
  expect(await received()).toBe("e-1");
  const body = await new Promise(
    (resolve) => void channel.consume(output.address, (message) => resolve(message?.content)),
  );
  expect(String(body)).toBe(EVENT);
});

withServer("NATS", await isServerMissing(TEST_NATS_URL), async () => {
  const broker = brokerOfUrl(TEST_NATS_URL);
  const { input, output, received } = await documented(broker, "nats");
  const client = await connectNats({ servers: new URL(TEST_NATS_URL).host });
  onTestFinished(async () => {
    await broker.close();
    for (const { stream } of [input, output])
      await (await jetstreamManager(client)).streams.delete(stream);
    await client.close();
  });
  await jetstream(client).publish(input.address, EVENT);
  expect(await received()).toBe("e-1");
  const consumer = await jetstream(client).consumers.get(
    output.stream,
    output.consumers[output.shard],
  );
  expect((await consumer.next())?.string()).toBe(EVENT);
});

withServer("Redis", await isRedisMissing(), async () => {
  const broker = brokerOfUrl(TEST_REDIS_URL);
  const { input, output, received } = await documented(broker, "redis");
  const client = await createClient({ url: TEST_REDIS_URL }).connect();
  onTestFinished(async () => {
    await broker.close();
    for (const { address } of [input, output])
      await client.del(await client.keys(address.replace(/:\d+$/, "*")));
    client.destroy();
  });
  await client.xAdd(input.address, "*", { [input.field]: EVENT });
  expect(await received()).toBe("e-1");
  expect(await client.xInfoGroups(input.address)).toMatchObject([{ name: input.group }]);
  expect(await client.xRange(output.address, "-", "+")).toMatchObject([
    { message: { [output.field]: EVENT } },
  ]);
});

withServer("SQS", false, async () => {
  const app = buildApp({ logger: false });
  const settings = {
    endpoint: await app.listen({ host: "127.0.0.1", port: 0 }),
    region: "us-east-1",
    credentials: { accessKeyId: "test", secretAccessKey: "test" },
  };
  const client = new SQSClient(settings);
  onTestFinished(async () => {
    client.destroy();
    await app.close();
  });
  const { binding, received } = await documented(sqsBroker({ client: settings }), "sqs");
  const { QueueUrl } = await client.send(
    new GetQueueUrlCommand({ QueueName: String(binding("commands", "queue/name")) }),
  );
  await client.send(
    new SendMessageCommand({
      QueueUrl,
      MessageBody: EVENT,
      MessageGroupId: "a",
      MessageDeduplicationId: "1",
    }),
  );
  expect(await received()).toBe("e-1");
});

withServer("Kafka", isKafkaMissing(), async () => {
  const { url, produce } = await sharedKafka();
  const { binding, received } = await documented(
    kafkaBroker({ url, client: loadTestKafka(), prefix: "eu", partitions: 2, timeoutMs: 20_000 }),
    "kafka",
  );
  await produce(String(binding("commands", "topic")), [{ key: "a", value: EVENT }]);
  expect(await received()).toBe("e-1");
});
