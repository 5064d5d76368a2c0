import { jetstreamManager } from "@nats-io/jetstream";
import { connect as connectNats } from "@nats-io/transport-node";
import { connect as connectAmqp } from "amqplib";
import { expect, it, onTestFinished } from "vitest";
import { newTopic } from "../brokers/contract/contract-bench.ts";
import { kafkaBroker } from "../brokers/kafka/kafka-broker.ts";
import { natsBroker } from "../brokers/nats/nats-broker.ts";
import { rabbitMqBroker } from "../brokers/rabbitmq/rabbitmq-broker.ts";
import { brokersOf, type IntakeDefinition, toBroker } from "../projects/intake.ts";
import { machineDocumentOf, systemDocumentOf } from "../projects/project-documents.ts";
import {
  openDocumentClient,
  type Transport,
} from "../testing/fixtures/asyncapi/document-client.ts";
import { partnerProject, runPartnerOrder } from "../testing/fixtures/asyncapi/partner-order.ts";
import {
  kafkaTransport,
  natsTransport,
  rabbitTransport,
} from "../testing/fixtures/asyncapi/plain-transports.ts";
import { isKafkaMissing, loadTestKafka } from "../testing/fixtures/brokers/kafka-installation.ts";
import { sharedKafka } from "../testing/fixtures/brokers/test-kafka.ts";
import {
  isServerMissing,
  TEST_NATS_URL,
  TEST_RABBITMQ_URL,
} from "../testing/fixtures/network/test-servers.ts";
import { createTestDatabase } from "../testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../testing/fixtures/postgres/test-engine.ts";
import { skipReason } from "../testing/fixtures/skip-reason.ts";

const COMPLETED = { type: "xsm.order.transition.completed", data: { input: { cents: 1 } } };

/** Start the shop, and return its documents and a function that runs an order from a document's text. */
async function openShop(
  protocol: string,
  transport: Transport,
  { broker, from }: IntakeDefinition,
  to: IntakeDefinition["from"],
) {
  const project = partnerProject({
    intakes: [{ broker, from, topic: "shop.commands" }],
    relays: [{ name: "out", topic: "events", publish: toBroker(broker, to) }],
  });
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
  it.skipIf(isMissing)(`on ${server}, ${what}${skipReason(isMissing, server)}`, test);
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
