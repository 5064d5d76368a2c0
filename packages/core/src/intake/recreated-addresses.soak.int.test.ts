import { describe, it, type TestContext } from "vitest";
import type { DeadLetterAdapter } from "../brokers/dead-letter-queue.ts";
import { kafkaDeadLetters } from "../brokers/kafka/kafka-dead-letters.ts";
import { natsDeadLetters } from "../brokers/nats/nats-dead-letters.ts";
import { sqsBroker } from "../brokers/sqs/sqs-broker.ts";
import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import { envelopeOf } from "../testing/contracts/brokers/contract-bench.ts";
import { isKafkaMissing, loadTestKafka } from "../testing/fixtures/brokers/kafka-installation.ts";
import { kafka, nats, type OtherStream, redis } from "../testing/fixtures/brokers/other-streams.ts";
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

type Address = Omit<OtherStream, "deleteGroup"> & {
  /** Set to read it as a dead-letter source. */
  readonly adapter?: DeadLetterAdapter;
};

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
      const address: Address = await open(context, uniqueName());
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
