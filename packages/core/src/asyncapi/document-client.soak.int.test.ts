import { writeFileSync } from "node:fs";
import { jetstreamManager } from "@nats-io/jetstream";
import { connect as connectNats } from "@nats-io/transport-node";
import { connect as connectAmqp } from "amqplib";
import { createClient } from "redis";
import { expect, it, onTestFinished } from "vitest";
import type { Broker } from "../brokers/broker.ts";
import type { BrokerAddress } from "../brokers/broker-address.ts";
import { decodeJson, encodeJson, type JsonMapping } from "../brokers/json-mapping.ts";
import { kafkaBroker } from "../brokers/kafka/kafka-broker.ts";
import { natsBroker } from "../brokers/nats/nats-broker.ts";
import { rabbitMqBroker } from "../brokers/rabbitmq/rabbitmq-broker.ts";
import { redisStreamsBroker } from "../brokers/redis-streams/redis-streams-broker.ts";
import { sqsBroker } from "../brokers/sqs/sqs-broker.ts";
import { toRedisStream } from "../feeds/sinks/redis-stream/to-redis-stream.ts";
import type { Project } from "../projects/define-project.ts";
import { brokersOf, type IntakeDefinition, toBroker } from "../projects/intake.ts";
import { machineDocumentOf, systemDocumentOf } from "../projects/project-documents.ts";
import { newTopic } from "../testing/contracts/brokers/contract-bench.ts";
import {
  openDocumentClient,
  type Transport,
} from "../testing/fixtures/asyncapi/document-client.ts";
import { partnerProject, runPartnerOrder } from "../testing/fixtures/asyncapi/partner-order.ts";
import {
  kafkaTransport,
  natsTransport,
  rabbitTransport,
  redisTransport,
  sqsTransport,
} from "../testing/fixtures/asyncapi/plain-transports.ts";
import { isElasticMqMissing, startElasticMq } from "../testing/fixtures/brokers/elasticmq.ts";
import { isKafkaMissing, loadTestKafka } from "../testing/fixtures/brokers/kafka-installation.ts";
import {
  isRabbitMissing as isRabbitUninstalled,
  startOwnRabbit,
} from "../testing/fixtures/brokers/own-rabbitmq.ts";
import { awsError, startSqsProxy } from "../testing/fixtures/brokers/sqs-proxy.ts";
import { sharedKafka } from "../testing/fixtures/brokers/test-kafka.ts";
import { eventually } from "../testing/fixtures/eventually.ts";
import { connectSqs } from "../testing/fixtures/failing-services/sqs-service.ts";
import { freePort } from "../testing/fixtures/network/free-port.ts";
import { hasProgram, startOwnServer } from "../testing/fixtures/network/own-server.ts";
import {
  isServerMissing,
  TEST_NATS_URL,
  TEST_RABBITMQ_URL,
  TEST_REDIS_URL,
} from "../testing/fixtures/network/test-servers.ts";
import { createTestDatabase } from "../testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../testing/fixtures/postgres/test-engine.ts";
import { skipReason } from "../testing/fixtures/skip-reason.ts";

const COMPLETED = { type: "xsm.order.transition.completed", data: { input: { cents: 1 } } };

/** Start the shop with one intake and one relay, both for CloudEvents. */
function openShop(
  protocol: string,
  transport: Transport,
  { broker, from }: IntakeDefinition,
  to: IntakeDefinition["from"],
) {
  const project = partnerProject({
    intakes: [{ broker, from, topic: "shop.commands" }],
    relays: [{ name: "out", topic: "events", publish: toBroker(broker, to) }],
  });
  return openProject(protocol, transport, project);
}

/** The relays of a shop whose end event is plain JSON. A command must stay a CloudEvent. */
function relaysOf(broker: Broker, commands: IntakeDefinition["from"], ends: BrokerAddress) {
  const encode = encodeJson({ type: "kind", subject: "order" });
  return [
    {
      name: "ends",
      topic: "events",
      types: [COMPLETED.type],
      publish: toBroker(broker, ends, { encode }),
    },
    { name: "commands", topic: "events", types: ["charge"], publish: toBroker(broker, commands) },
  ];
}

function plainIntake(broker: Broker, from: IntakeDefinition["from"], mapping: JsonMapping) {
  return { broker, from, topic: "shop.commands", decode: decodeJson(mapping) };
}

/** A document's text without any key of this name. */
function omit(text: string, name: string): string {
  return JSON.stringify(JSON.parse(text, (key, value) => (key === name ? undefined : value)));
}

/** Start the project, and return its documents and a function that runs an order from a document's text. */
async function openProject(protocol: string, transport: Transport, project: Project) {
  const database = await createTestDatabase();
  const engine = await startTestEngine(database, project);
  onTestFinished(async () => {
    await engine.stop();
    for (const one of brokersOf(project)) await one.close();
    await database.drop();
  });
  let orders = 0;
  const run = async (text: string) => {
    const protocols = { send: protocol, listen: protocol };
    const client = await openDocumentClient(text, { [protocol]: transport }, protocols);
    orders += 1;
    return runPartnerOrder(client, database.pool, `order-${orders}`);
  };
  const documents = [
    systemDocumentOf(project),
    ...project.machines.map((one) => machineDocumentOf(project, one)),
  ];
  const [system = "", machine = ""] = documents.map((one) => JSON.stringify(one));
  return { system, machine, run };
}

function withServer(server: string, isMissing: boolean, what: string, test: () => Promise<void>) {
  it.skipIf(isMissing)(`on ${server}, ${what}${skipReason(isMissing, server)}`, test, 240_000);
}

const RUNS = "a client that knows only the document starts a saga, answers it and receives its end";
const isRabbitMissing = await isServerMissing(TEST_RABBITMQ_URL);

async function openRabbitShop() {
  const [queue, exchange] = [newTopic(), newTopic()];
  const connection = await connectAmqp(TEST_RABBITMQ_URL);
  const channel = await connection.createChannel();
  await channel.assertQueue(queue, { durable: true });
  await channel.assertExchange(exchange, "topic");
  onTestFinished(async () => {
    await channel.deleteQueue(queue);
    await channel.deleteExchange(exchange);
    await connection.close();
  });
  const intake = { broker: rabbitMqBroker({ url: TEST_RABBITMQ_URL }), from: { queue } };
  const to = { exchange, routingKey: "shop.{type}.{subject}", mandatory: false };
  return { queue, ...(await openShop("amqp", rabbitTransport(TEST_RABBITMQ_URL), intake, to)) };
}

withServer("RabbitMQ", isRabbitMissing, RUNS, async () => {
  const { system, machine, run } = await openRabbitShop();
  expect(await run(system)).toMatchObject({ ...COMPLETED, subject: "order-1" });
  expect(await run(machine)).toMatchObject({ ...COMPLETED, subject: "order-2" });
});

withServer(
  "RabbitMQ",
  isRabbitMissing,
  "that client fails without an address or a required field",
  async () => {
    const { machine, queue, run } = await openRabbitShop();
    const changed = (change: (key: string, value: unknown) => unknown) =>
      run(JSON.stringify(JSON.parse(machine, change)));
    for (const address of [queue, "shop.{type}.{subject}"]) {
      const run = changed((key, value) =>
        key === "address" && value === address ? undefined : value,
      );
      await expect(run, address).rejects.toThrow(/has no address|is invalid/);
    }
    for (const field of ["cents", "order", "subject", "requestid"]) {
      const run = changed((key, value) =>
        key === "required" && Array.isArray(value) ? value.filter((name) => name !== field) : value,
      );
      await expect(run, field).rejects.toThrow("dead letter");
    }
  },
);

withServer("NATS", await isServerMissing(TEST_NATS_URL), RUNS, async () => {
  const broker = natsBroker({ url: TEST_NATS_URL, shards: 3 });
  const [from, to] = [newTopic(), newTopic()];
  await broker.createTopics([from, to]);
  onTestFinished(async () => {
    const connection = await connectNats({ servers: new URL(TEST_NATS_URL).host });
    const { streams } = await jetstreamManager(connection);
    for (const topic of [from, to]) await streams.delete(String(broker.layoutOf?.(topic).stream));
    await connection.close();
  });
  const { system, run } = await openShop("nats", natsTransport(), { broker, from }, to);
  expect(await run(system)).toMatchObject(COMPLETED);
});

withServer("Kafka", isKafkaMissing(), RUNS, async () => {
  const kafka = await sharedKafka();
  const broker = kafkaBroker({
    url: kafka.url,
    client: loadTestKafka(),
    prefix: "eu",
    partitions: 1,
    timeoutMs: 20_000,
  });
  const [from, to] = [newTopic(), newTopic()];
  await broker.createTopics([from, to]);
  const { system, run } = await openShop("kafka", kafkaTransport(kafka), { broker, from }, to);
  expect(await run(system)).toMatchObject(COMPLETED);
});

const PLAIN = "that client uses plain JSON, and the broker's settings that are not the default";

withServer("RabbitMQ", await isRabbitUninstalled(), PLAIN, async () => {
  const node = await startOwnRabbit(undefined, ["default_vhost = eu/shop"]);
  onTestFinished(() => node.stop());
  const url = `amqp://guest:guest@127.0.0.1:${node.port}/eu%2Fshop`;
  const connection = await eventually("the virtual host", () =>
    connectAmqp(url).catch(() => undefined),
  );
  const channel = await connection.createChannel();
  await channel.assertQueue("in", { durable: true });
  for (const name of ["commands", "ends"]) await channel.assertExchange(name, "topic");
  await connection.close();
  const broker = rabbitMqBroker({ url });
  const mapping = { typeFrom: { header: "kind" }, subjectFrom: "/carts/0/id", idFrom: "/ref" };
  const project = partnerProject({
    intakes: [plainIntake(broker, { queue: "in" }, mapping)],
    relays: relaysOf(
      broker,
      { exchange: "commands", routingKey: "{type}" },
      { exchange: "ends", routingKey: "{type}.{subject}" },
    ),
  });
  const { system, machine, run } = await openProject("amqp", rabbitTransport(url), project);
  expect(await run(system)).toMatchObject({ ...COMPLETED, subject: "order-1" });
  expect(await run(machine)).toMatchObject({ ...COMPLETED, subject: "order-2" });
  expect(system).not.toContain("guest");
  await expect(run(omit(system, "vhost"))).rejects.toThrow(/ConnectionClose/);
  for (const field of ["carts", "order", "ref", "kind"]) {
    const changed = JSON.parse(system, (key, value) =>
      key === "required" && Array.isArray(value) ? value.filter((name) => name !== field) : value,
    );
    await expect(run(JSON.stringify(changed)), field).rejects.toThrow("dead letter");
  }
});

withServer("Redis", await isServerMissing(TEST_REDIS_URL), PLAIN, async () => {
  const url = new URL("/3", TEST_REDIS_URL).href;
  const keyPrefix = newTopic();
  const client = await createClient({ url }).connect();
  onTestFinished(async () => {
    await client.del(await client.keys(`${keyPrefix}*`));
    client.destroy();
  });
  const ends = { stream: `${keyPrefix}:ends`, field: "json" };
  await client.xGroupCreate(ends.stream, "partner", "0", { MKSTREAM: true });
  const broker = redisStreamsBroker({ url, keyPrefix, shards: 3 });
  await broker.createTopics(["in"]);
  const mapping = { typeFrom: "/kind", subjectFrom: "/number", subjectPrefix: "order-" };
  const sink = toRedisStream({ url, keyPrefix });
  const transports = {
    intakes: [plainIntake(broker, "in", mapping)],
    relays: relaysOf(broker, "unused", ends).slice(0, 1),
    feeds: [{ name: "commands", topic: "events", types: ["charge"], partitions: 2, sink }],
  };
  const project = partnerProject(transports, "subject");
  const { system, machine, run } = await openProject("redis", redisTransport(), project);
  expect(await run(system)).toMatchObject({ ...COMPLETED, subject: "order-1" });
  expect(await run(machine)).toMatchObject({ ...COMPLETED, subject: "order-2" });
  await expect(run(omit(system, "database"))).rejects.toThrow("there is no stream");
});

withServer("NATS", !(await hasProgram("nats-server")), PLAIN, async () => {
  const link = `127.0.0.1:${await freePort()}`;
  const links = { hub: `listen: "${link}"`, leaf: `remotes: [{ url: "nats://${link}" }]` };
  let url = "";
  for (const [domain, leafnodes] of Object.entries(links)) {
    const server = await startOwnServer("nats-server", ({ port, folder }) => {
      const settings = `jetstream { store_dir: "${folder}", domain: ${domain} }\nleafnodes { ${leafnodes} }`;
      writeFileSync(`${folder}/conf`, `listen: "127.0.0.1:${port}"\n${settings}`);
      return ["-c", `${folder}/conf`];
    });
    onTestFinished(() => server.stop());
    url = `nats://127.0.0.1:${server.port}`;
  }
  const connection = await connectNats({ servers: url });
  const { streams } = await eventually("the link", () =>
    jetstreamManager(connection, { domain: "hub" }).catch(() => undefined),
  );
  for (const name of ["in", "out"]) await streams.add({ name, subjects: [`${name}.>`] });
  await connection.close();
  const broker = natsBroker({ url, domain: "hub" });
  const mapping = { typeFrom: "/kind", subjectFrom: { header: "order" } };
  const transports = {
    intakes: [plainIntake(broker, { stream: "in", subject: "in.*" }, mapping)],
    relays: relaysOf(
      broker,
      { stream: "out", subject: "out.commands" },
      { stream: "out", subject: "out.ends.{subject}" },
    ),
  };
  const project = partnerProject(transports, "subject");
  const { system, run } = await openProject("nats", natsTransport(), project);
  expect(await run(system)).toMatchObject({ ...COMPLETED, subject: "order-1" });
  await expect(run(omit(system, "domain"))).rejects.toThrow("stream not found");
});

withServer("Kafka", isKafkaMissing(), PLAIN, async () => {
  const kafka = await sharedKafka();
  const options = { url: kafka.url, client: loadTestKafka(), partitions: 1, timeoutMs: 20_000 };
  const broker = kafkaBroker({ ...options, prefix: "eu" });
  const [from, commands, ends] = [newTopic(), newTopic(), newTopic()];
  await broker.createTopics([commands]);
  for (const topic of [from, ends]) await kafka.createTopic(topic, 1);
  const mapping = { typeFrom: { header: "kind" }, subjectFrom: { property: "key" } };
  const transports = {
    intakes: [plainIntake(broker, { topic: from }, mapping)],
    relays: relaysOf(broker, commands, { topic: ends }),
  };
  const project = partnerProject(transports, "subject");
  const { system, run } = await openProject("kafka", kafkaTransport(kafka), project);
  expect(await run(system)).toMatchObject({ ...COMPLETED, subject: "order-1" });
});

withServer("ElasticMQ", isElasticMqMissing(), PLAIN, async () => {
  const [account, region] = ["210987654321", "eu-west-1"];
  const server = await startElasticMq();
  const admin = connectSqs(server.endpoint);
  // ElasticMQ has one account. As on AWS, a queue of another account is found only with that account's id.
  const proxy = await startSqsProxy(server.endpoint, ({ action, input }) => {
    const owner = String(input.QueueName).startsWith("theirs") ? account : undefined;
    const isElsewhere = action === "GetQueueUrl" && input.QueueOwnerAWSAccountId !== owner;
    return isElsewhere ? awsError(400, "QueueDoesNotExist") : undefined;
  });
  onTestFinished(async () => {
    await Promise.all([admin.close(), proxy.close()]);
    await server.stop();
  });
  for (const QueueName of ["theirs-in.fifo", "theirs-ends.fifo"])
    await admin.sqs.createQueue({ QueueName, Attributes: { FifoQueue: "true" } });
  const broker = sqsBroker({ client: { ...proxy.client, region }, prefix: "eu" });
  await broker.createTopics(["commands"]);
  const from = { queue: `arn:aws:sqs:${region}:${account}:theirs-in.fifo` };
  const ends = { queue: `${server.endpoint}/${account}/theirs-ends.fifo` };
  const project = partnerProject({
    intakes: [
      plainIntake(broker, from, { typeFrom: { header: "kind" }, subjectFrom: "/order/id" }),
    ],
    relays: relaysOf(broker, "commands", ends),
  });
  const { system, run } = await openProject("sqs", sqsTransport(), project);
  expect(await run(system)).toMatchObject({ ...COMPLETED, subject: "order-1" });
  await expect(run(omit(system, "account"))).rejects.toThrow("QueueDoesNotExist");
  await expect(run(omit(system, "region"))).rejects.toThrow("no region");
  await expect(run(omit(system, "messageGroup"))).rejects.toThrow("MessageGroupId");
});
