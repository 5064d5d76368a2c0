import { jetstream, jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { createClient } from "redis";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import type { Broker } from "../../brokers/broker.ts";
import type { BrokerAddress } from "../../brokers/broker-address.ts";
import { decodeJson, encodeJson } from "../../brokers/json-mapping.ts";
import { kafkaBroker } from "../../brokers/kafka/kafka-broker.ts";
import { natsBroker } from "../../brokers/nats/nats-broker.ts";
import { rabbitMqBroker } from "../../brokers/rabbitmq/rabbitmq-broker.ts";
import { redisStreamsBroker } from "../../brokers/redis-streams/redis-streams-broker.ts";
import { sqsBroker } from "../../brokers/sqs/sqs-broker.ts";
import { createEnvelope } from "../../envelope/create-envelope.ts";
import { encodeEnvelope } from "../../envelope/encode-envelope.ts";
import { connectionChecksOf } from "../../projects/connection-checks.ts";
import { defineProject } from "../../projects/define-project.ts";
import { toBroker } from "../../projects/intake.ts";
import { isKafkaMissing } from "../../testing/fixtures/brokers/kafka-installation.ts";
import { closedAfterTest } from "../../testing/fixtures/closed-after-test.ts";
import { uniqueName } from "../../testing/fixtures/failing-services/bodies.ts";
import { startKafka } from "../../testing/fixtures/failing-services/kafka-service.ts";
import { startRabbitService } from "../../testing/fixtures/failing-services/rabbitmq-service.ts";
import { startSqs } from "../../testing/fixtures/failing-services/sqs-service.ts";
import {
  isServerMissing,
  TEST_NATS_URL,
  TEST_RABBITMQ_URL,
  TEST_REDIS_URL,
} from "../../testing/fixtures/network/test-servers.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import { eventually, startTestEngine } from "../../testing/fixtures/postgres/test-engine.ts";

const noRabbit = await isServerMissing(TEST_RABBITMQ_URL);
const noNats = await isServerMissing(TEST_NATS_URL);
const noRedis = await isServerMissing(TEST_REDIS_URL);

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());

const PLAIN = ['{"orderId":42,"ref":12345678901234567890}', '{"orderId":42,"total":1.50}'];
const EVENT = encodeEnvelope(
  createEnvelope({ type: "order.placed", subject: "order 4.2", data: {} }),
);

/** Forwards plain JSON between two existing addresses, after checking that startup fails if either is missing. */
async function forward(broker: Broker, from: BrokerAddress, to: BrokerAddress) {
  const topic = uniqueName();
  const decode = decodeJson({
    type: "order.placed",
    subjectFrom: "/orderId",
    subjectPrefix: "order-",
  });
  const encode = encodeJson({ subject: "order" });
  const start = (input: BrokerAddress, output: BrokerAddress) =>
    startTestEngine(
      database,
      defineProject({
        name: topic,
        topics: [topic],
        intakes: [{ broker, from: input, topic, decode }],
        relays: [{ name: `${topic}-out`, topic, publish: toBroker(broker, output, { encode }) }],
      }),
    );
  const missing = (address: BrokerAddress) =>
    Object.fromEntries(
      Object.entries(address).map(([key, name]) => [
        key,
        key === "startAt" ? name : `none-${name}`,
      ]),
    );
  // Try twice, to show that the first failed start did not create the missing address.
  for (let times = 0; times < 2; times += 1) {
    await expect(start(missing(from), to)).rejects.toThrow(/^intake from .* does not exist/);
    await expect(start(from, missing(to))).rejects.toThrow(/^relay .* does not exist/);
  }
  const engine = await start(
    from.stream || from.topic ? { ...from, startAt: "earliest" } : from,
    to,
  );
  onTestFinished(() => engine.stop(0));
  const hasDepth = ["rabbitmq", "nats", "sqs", "kafka"].some((kind) =>
    broker.name.startsWith(kind),
  );
  await eventually("the intake's status", async () =>
    engine
      .inputs?.()
      .some(({ state, depth }) => state === "reading" && (depth !== undefined) === hasDepth),
  );
  return `sagascope.${topic}.${topic}`;
}

async function takeOne(broker: Broker, address: BrokerAddress) {
  const [delivery] = (await broker.input?.(address, uniqueName()).subscribe().take(1)) ?? [];
  await delivery?.ack();
  return Buffer.from(delivery?.body ?? []).toString();
}

async function rabbit() {
  const service = await startRabbitService();
  onTestFinished(() => service.close());
  return { ...service, broker: closedAfterTest(rabbitMqBroker({ url: TEST_RABBITMQ_URL })) };
}

it.skipIf(noRabbit)(
  "RabbitMQ: forwards from an exchange to a queue, without taking messages from the exchange's existing consumer",
  async () => {
    const { channel, broker, origin, declare, next } = await rabbit();
    const [exchange, out] = [origin, await declare("out")];
    await channel.assertExchange(exchange, "topic");
    onTestFinished(async () => void (await channel.deleteExchange(exchange)));
    await channel.bindQueue(origin, exchange, "order.*");
    let own = "";
    onTestFinished(async () => void (await channel.deleteQueue(own)));
    own = `${await forward(broker, { exchange, routingKey: "order.*" }, { queue: out })}.${exchange}.order.*`;
    await eventually("the binding", async () => {
      return broker
        .input?.({ queue: own }, "")
        .check()
        .then(
          async () => (await channel.checkQueue(own)).consumerCount === 1,
          () => false,
        );
    });
    for (const text of PLAIN) channel.publish(exchange, "order.placed", Buffer.from(text));
    for (const text of PLAIN) {
      const { content, properties } = await next(out);
      expect([String(content), properties.headers]).toEqual([text, { order: "order-42" }]);
    }
    expect((await channel.checkQueue(origin)).messageCount).toBe(2);

    await broker.output?.({ exchange, routingKey: "{type}" }).publish(EVENT);
    await expect(
      broker.output?.({ exchange, routingKey: "other" }).publish(EVENT),
    ).rejects.toMatchObject({
      code: "BROKER_REFUSED",
    });
    await broker.output?.({ exchange, routingKey: "other", mandatory: false }).publish(EVENT);
    expect((await channel.checkQueue(origin)).messageCount).toBe(3);
  },
);

it.skipIf(noRabbit)(
  "RabbitMQ: reads and writes queue messages in xstate-statemachine's format, and warns if a topic has the same name as an existing queue",
  async () => {
    const { channel, broker, origin: queue, next } = await rabbit();
    const properties = {
      contentType: "application/cloudevents+json",
      headers: { ce_subject: "order 4.2" },
    };
    await broker.output?.({ queue }).publish(EVENT);
    expect(String((await next(queue)).content)).toBe(EVENT);
    channel.sendToQueue(queue, Buffer.from(EVENT), properties);
    expect(await takeOne(broker, { queue })).toBe(EVENT);

    const checks = connectionChecksOf({
      name: "shop",
      intakes: [queue, `${queue}-none`].map((from) => ({ broker, from })),
    });
    expect(await Promise.all(checks.map(({ run }) => run()))).toEqual([
      {
        found: `uses its own 'sagascope.${queue}.0', not the existing queue '${queue}'`,
        advice: expect.stringContaining(`{ queue: "${queue}" }`),
      },
      undefined,
    ]);
  },
);

async function nats(retention: "limits" | "workqueue" = "limits") {
  const connection = await connect({ servers: TEST_NATS_URL });
  const { streams } = await jetstreamManager(connection);
  const stream = uniqueName();
  await streams.add({ name: stream, subjects: [`${stream}.>`], retention, storage: "memory" });
  onTestFinished(async () => {
    await streams.delete(stream);
    await streams.delete(`${stream}-own_t`).catch(() => undefined);
    await connection.close();
  });
  const broker = closedAfterTest(
    natsBroker({ url: TEST_NATS_URL, prefix: `${stream}-own`, shards: 2 }),
  );
  return { stream, streams, broker, client: jetstream(connection) };
}

it.skipIf(noNats)(
  "NATS: reads a stream without deleting its messages, and publishes each event to a subject built from a template",
  async () => {
    const { stream, streams, broker, client } = await nats();
    for (const text of PLAIN) await client.publish(`${stream}.in`, text);
    await forward(
      broker,
      { stream, subject: `${stream}.in`, startAt: "earliest" },
      { subject: `${stream}.out.{type}.{subject}` },
    );
    await eventually(
      "four messages",
      async () => (await streams.info(stream)).state.messages === 4,
    );
    const sent = await Promise.all([3, 4].map((seq) => streams.getMessage(stream, { seq })));
    expect(sent.map((one) => [one?.subject, one?.string()])).toEqual(
      PLAIN.map((text) => [`${stream}.out.order.placed.order-42`, text]),
    );
  },
);

it.skipIf(noNats)(
  "NATS: names subjects as xstate-statemachine does, and refuses to read a work-queue stream unless it is marked as dedicated",
  async () => {
    const { stream, streams, broker } = await nats("workqueue");
    await broker.output?.({ subject: `${stream}.{subject}` }).publish(EVENT);
    expect((await streams.getMessage(stream, { seq: 1 }))?.subject).toBe(`${stream}.order_4_2`);
    await expect(broker.input?.({ stream }, "shop").check()).rejects.toThrow("is a work queue");
    expect(await takeOne(broker, { stream, dedicated: true })).toBe(EVENT);
  },
);

it.skipIf(noNats)(
  "NATS: a topic created by Sagascope delivers messages even if the last token of their subject is not a shard number",
  async () => {
    const { stream, broker, client } = await nats();
    await broker.createTopics(["t"]);
    const ids = ["a", "b", "c", "d"];
    for (const [at, token] of ["order-1", "order-1", "2", "01"].entries()) {
      const event = createEnvelope({ id: ids[at], type: "t", subject: token });
      await client.publish(`${stream}-own.t.${token}`, encodeEnvelope(event));
    }
    const received: string[] = [];
    for await (const delivery of broker.subscribe("t")) {
      await delivery.ack();
      if (received.push(delivery.envelope.id) === ids.length) break;
    }
    expect(received.toSorted()).toEqual(ids);
    expect(received.indexOf("a")).toBeLessThan(received.indexOf("b"));
  },
);

async function redis() {
  const client = await createClient({ url: TEST_REDIS_URL }).connect();
  const [from, to] = [uniqueName(), uniqueName()];
  for (const key of [from, to]) await client.xGroupCreate(key, "real", "0", { MKSTREAM: true });
  onTestFinished(async () => {
    await client.del([from, to]);
    client.destroy();
  });
  const entries = async (key: string) =>
    (await client.xRange(key, "-", "+"))?.map(({ message }) => ({ ...message }));
  return {
    client,
    from,
    to,
    entries,
    broker: closedAfterTest(redisStreamsBroker({ url: TEST_REDIS_URL })),
  };
}

it.skipIf(noRedis)(
  "Redis: reads stream entries that hold either a JSON body or plain fields, and does not delete them",
  async () => {
    const { client, from, to, entries, broker } = await redis();
    await client.xGroupDestroy(from, "real");
    for (const event of PLAIN) await client.xAdd(from, "*", { event });
    await client.xAdd(from, "*", { orderId: "42" });
    await forward(broker, { stream: from, startAt: "earliest" }, { stream: to, field: "payload" });
    await eventually("three entries", async () => (await client.xLen(to)) === 3);
    expect((await entries(to))?.map(({ payload }) => payload)).toEqual([
      ...PLAIN,
      '{"orderId":"42"}',
    ]);
    expect(await client.xLen(from)).toBe(3);
  },
);

it.skipIf(noRedis)(
  "Redis: supports xstate-statemachine's 'ce' body field, and lists an entry's field names in the error if it has no body",
  async () => {
    const { client, from, to, entries, broker } = await redis();
    await broker.output?.({ stream: to, field: "ce" }).publish(EVENT);
    expect(await entries(to)).toMatchObject([{ ce: EVENT }]);
    expect(await takeOne(broker, { stream: to })).toBe(EVENT);

    await client.xAdd(from, "*", { payload: "{}", kind: "order" });
    const errors: string[] = [];
    await broker
      .input?.({ stream: from }, "shop")
      .subscribe({ idleMs: 0, onUndecodable: ({ error }) => void errors.push(error.message) })
      .take(1);
    expect(errors).toEqual([
      expect.stringContaining("no field 'event' or 'ce', only 'payload', 'kind'"),
    ]);
  },
);

it("SQS: forwards from a standard queue to a FIFO queue, grouped by subject", async () => {
  const { client, sqs, close } = await startSqs();
  onTestFinished(close);
  const from = await sqs.createQueue({ QueueName: "in" });
  const { QueueUrl } = await sqs.createQueue({
    QueueName: "out.fifo",
    Attributes: { FifoQueue: "true" },
  });
  await sqs.sendMessage({ QueueUrl: from.QueueUrl, MessageBody: PLAIN[0] });
  await forward(closedAfterTest(sqsBroker({ client })), { queue: "in" }, { queue: "out.fifo" });
  const receive = () => sqs.receiveMessage({ QueueUrl, MessageSystemAttributeNames: ["All"] });
  expect(
    await eventually("the message", async () => (await receive()).Messages?.[0]),
  ).toMatchObject({
    Body: PLAIN[0],
    Attributes: { MessageGroupId: "order-42" },
  });
});

it.skipIf(isKafkaMissing())("Kafka: forwards between topics, keyed by subject", async () => {
  const { topic, dlt: input, options, produce, next, close } = await startKafka();
  onTestFinished(close);
  for (const text of PLAIN)
    await produce(input, { key: "42", value: Buffer.from(text), headers: [] });
  await forward(
    closedAfterTest(kafkaBroker(options)),
    { topic: input, startAt: "earliest" },
    { topic },
  );
  for (const text of PLAIN) {
    const { key, value } = await next();
    expect([String(key), String(value)]).toEqual(["order-42", text]);
  }
});
