import { jetstream, jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { createClient } from "redis";
import { describe, it, type TestContext } from "vitest";
import { envelopeOf } from "../brokers/contract/contract-bench.ts";
import type { DeadLetterAdapter } from "../brokers/dead-letter-queue.ts";
import { kafkaBroker } from "../brokers/kafka/kafka-broker.ts";
import { kafkaDeadLetters } from "../brokers/kafka/kafka-dead-letters.ts";
import { natsBroker } from "../brokers/nats/nats-broker.ts";
import { natsDeadLetters } from "../brokers/nats/nats-dead-letters.ts";
import { redisStreamsBroker } from "../brokers/redis-streams/redis-streams-broker.ts";
import { sqsBroker } from "../brokers/sqs/sqs-broker.ts";
import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import type { IntakeDefinition } from "../projects/intake.ts";
import { isKafkaMissing, loadTestKafka } from "../testing/fixtures/brokers/kafka-installation.ts";
import { sharedKafka } from "../testing/fixtures/brokers/test-kafka.ts";
import { watchedInputs } from "../testing/fixtures/brokers/watched-inputs.ts";
import { eventually } from "../testing/fixtures/eventually.ts";
import { uniqueName } from "../testing/fixtures/failing-services/bodies.ts";
import { startSqs } from "../testing/fixtures/failing-services/sqs-service.ts";
import {
  isServerMissing,
  TEST_NATS_URL,
  TEST_REDIS_URL,
} from "../testing/fixtures/network/test-servers.ts";

const WAIT_MS = 45_000;

/** Another service's stream, topic or queue. */
interface Address extends Pick<IntakeDefinition, "broker" | "from"> {
  /** Set to read it as a dead-letter source. */
  readonly adapter?: DeadLetterAdapter;
  create(): Promise<unknown>;
  delete(): Promise<unknown>;
  send(bodies: readonly string[]): Promise<unknown>;
}

async function redis({ onTestFinished }: TestContext, stream: string): Promise<Address> {
  const client = await createClient({ url: TEST_REDIS_URL }).connect();
  onTestFinished(() => client.del(stream).then(() => client.destroy()));
  return {
    broker: redisStreamsBroker({ url: TEST_REDIS_URL }),
    from: { stream },
    create: () => client.xGroupCreate(stream, "service", "0", { MKSTREAM: true }),
    delete: () => client.del(stream),
    send: (bodies) => Promise.all(bodies.map((event) => client.xAdd(stream, "*", { event }))),
  };
}

async function nats({ onTestFinished }: TestContext, stream: string): Promise<Address> {
  const connection = await connect({ servers: TEST_NATS_URL });
  const { streams } = await jetstreamManager(connection);
  onTestFinished(() => streams.delete(stream).then(() => connection.close()));
  return {
    broker: natsBroker({ url: TEST_NATS_URL }),
    from: { stream },
    create: () => streams.add({ name: stream, subjects: [stream], storage: "memory" }),
    delete: () => streams.delete(stream),
    send: (bodies) => Promise.all(bodies.map((one) => jetstream(connection).publish(stream, one))),
  };
}

async function kafka(_: TestContext, topic: string): Promise<Address> {
  const server = await sharedKafka();
  return {
    broker: kafkaBroker({ url: server.url, client: loadTestKafka() }),
    from: { topic },
    create: () => server.createTopic(topic, 1),
    delete: () => server.deleteTopic(topic),
    send: (bodies) =>
      server.produce(
        topic,
        bodies.map((value) => ({ value })),
      ),
  };
}

async function sqs({ onTestFinished }: TestContext, queue: string): Promise<Address> {
  const { client, sqs: api, close } = await startSqs();
  onTestFinished(close);
  const find = async () => ({ QueueUrl: (await api.getQueueUrl({ QueueName: queue })).QueueUrl });
  return {
    broker: sqsBroker({ client }),
    from: { queue },
    create: () => api.createQueue({ QueueName: queue }),
    delete: async () => api.deleteQueue(await find()),
    async send(bodies) {
      for (const MessageBody of bodies) await api.sendMessage({ ...(await find()), MessageBody });
    },
  };
}

async function natsSource(context: TestContext, stream: string): Promise<Address> {
  const adapter = natsDeadLetters({ url: TEST_NATS_URL, stream });
  return { ...(await nats(context, stream)), adapter };
}

async function kafkaSource(context: TestContext, topic: string): Promise<Address> {
  const adapter = kafkaDeadLetters({
    url: (await sharedKafka()).url,
    client: loadTestKafka(),
    topic,
  });
  return { ...(await kafka(context, topic)), adapter };
}

describe.for([
  ["a Redis stream", redis, await isServerMissing(TEST_REDIS_URL)],
  ["a NATS stream", nats, await isServerMissing(TEST_NATS_URL)],
  ["a Kafka topic", kafka, isKafkaMissing()],
  ["a NATS stream of dead letters", natsSource, await isServerMissing(TEST_NATS_URL)],
  ["a Kafka topic of dead letters", kafkaSource, isKafkaMissing()],
  ["an SQS queue", sqs, false],
] as const)("an input on %s that is deleted and created again", ([, open, isMissing]) => {
  it.skipIf(isMissing).concurrent.for([
    { later: 2, isSeen: false },
    { later: 8, isSeen: false },
    { later: 2, isSeen: true },
    { later: 8, isSeen: true },
  ])(
    "stores 5 earlier and $later later messages (seen missing: $isSeen)",
    { timeout: 3 * WAIT_MS },
    async ({ later, isSeen }, context) => {
      const address = await open(context, uniqueName());
      const { stored, startIntake, startSource } = watchedInputs(context);
      await address.create();
      const { broker, from, adapter } = address;
      const input = adapter ? startSource(adapter, uniqueName()) : startIntake({ broker, from });
      const send = async (first: number, count: number) => {
        const numbers = Array.from({ length: count }, (_, at) => first + at);
        await address.send(numbers.map((n) => encodeEnvelope(envelopeOf("order", n))));
        const isStored = () => input.report().then(() => stored.includes(first + count - 1));
        await eventually("the last message", isStored, WAIT_MS);
        context.expect(stored.filter((n) => n >= first)).toEqual(numbers);
      };
      await send(0, 5);
      await address.delete();
      if (isSeen) await input.reports({ state: "missing" });
      await address.create();
      await send(5, later);
      await input.reports({ state: "reading" });
    },
  );
});
