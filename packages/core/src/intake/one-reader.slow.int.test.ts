import { jetstream, jetstreamManager } from "@nats-io/jetstream";
import { connect as connectNats } from "@nats-io/transport-node";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import type { Broker } from "../brokers/broker.ts";
import type { BrokerAddress } from "../brokers/broker-address.ts";
import { decodeJson } from "../brokers/json-mapping.ts";
import { natsBroker } from "../brokers/nats/nats-broker.ts";
import { rabbitMqBroker } from "../brokers/rabbitmq/rabbitmq-broker.ts";
import { sleep } from "../kernel/wait.ts";
import { defineProject } from "../projects/define-project.ts";
import { closedAfterTest } from "../testing/fixtures/closed-after-test.ts";
import { uniqueName } from "../testing/fixtures/failing-services/bodies.ts";
import { startRabbitService } from "../testing/fixtures/failing-services/rabbitmq-service.ts";
import { startFaultProxy } from "../testing/fixtures/network/fault-proxy.ts";
import {
  isServerMissing,
  TEST_NATS_URL,
  TEST_RABBITMQ_URL,
} from "../testing/fixtures/network/test-servers.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../testing/fixtures/postgres/test-database.ts";
import { eventually, startTestEngine } from "../testing/fixtures/postgres/test-engine.ts";
import { skipReason } from "../testing/fixtures/skip-reason.ts";

const noRabbit = await isServerMissing(TEST_RABBITMQ_URL);
const noNats = await isServerMissing(TEST_NATS_URL);
const numbers = (length: number): number[] => Array.from({ length }, (_, n) => n);
const bodyOf = (n: number): Buffer => Buffer.from(JSON.stringify({ account: "a-7", n }));

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());

/** A project whose workers all read one account's events from an address. */
function readersOf(from: BrokerAddress) {
  const topic = uniqueName();
  const decode = decodeJson({ type: "limit.set", subjectFrom: "/account", idFrom: "/n" });
  /** In the order in which they were first stored. */
  const stored = async (): Promise<number[]> => {
    const query = "SELECT envelope FROM sagascope.event WHERE topic = $1 ORDER BY seq";
    const { rows } = await database.pool.query(query, [topic]);
    return [...new Set<number>(rows.map(({ envelope }) => envelope.data.n))];
  };
  return {
    stored,
    awaitStored: (count: number) =>
      eventually(`${count} events`, async () => (await stored()).length >= count),
    async start(broker: Broker) {
      const intakes = [{ broker: closedAfterTest(broker), from, topic, decode }];
      const project = defineProject({ name: topic, topics: [topic], intakes });
      const engine = await startTestEngine(database, project);
      onTestFinished(() => engine.stop(0));
      return engine;
    },
  };
}

describe.skipIf(noRabbit)(`an ordinary RabbitMQ queue${skipReason(noRabbit, "RabbitMQ")}`, () => {
  async function rabbitQueue() {
    const { channel, origin: queue, close } = await startRabbitService();
    onTestFinished(close);
    const { start, ...readers } = readersOf({ queue });
    const consumers = async () => (await channel.checkQueue(queue)).consumerCount;
    return {
      ...{ ...readers, channel, queue, consumers },
      start: (url = TEST_RABBITMQ_URL) => start(rabbitMqBroker({ url })),
      send: (all: readonly number[]) => all.map((n) => channel.sendToQueue(queue, bodyOf(n))),
      awaitConsumers: (count: number) =>
        eventually(`${count} consumers`, async () => (await consumers()) === count),
    };
  }

  it("is read by one of two workers, in order, also when that one stops", async () => {
    const { start, send, stored, awaitStored, awaitConsumers, consumers } = await rabbitQueue();
    const first = await start();
    await awaitConsumers(1);
    await start();
    send(numbers(200));
    await awaitStored(100);
    expect(await consumers()).toBe(1);
    await first.stop();
    send(numbers(220).slice(200));
    await awaitStored(220);
    expect(await stored()).toEqual(numbers(220));
  });

  it("is still shared with another service's consumer", async () => {
    const { start, send, stored, awaitConsumers, channel, queue } = await rabbitQueue();
    let theirs = 0;
    await channel.consume(queue, () => (theirs += 1), { noAck: true });
    await start();
    await awaitConsumers(2);
    send(numbers(20));
    await eventually("all messages", async () => theirs + (await stored()).length === 20);
    expect(theirs).toBeGreaterThan(0);
    expect(theirs).toBeLessThan(20);
  });

  it("is taken over from a silent reader only once RabbitMQ has requeued its message", async () => {
    const { start, send, stored, awaitStored, awaitConsumers } = await rabbitQueue();
    const url = new URL(TEST_RABBITMQ_URL);
    const proxy = await startFaultProxy({ host: url.hostname, port: Number(url.port) });
    url.host = `127.0.0.1:${proxy.port}`;
    const silent = await start(url.href);
    onTestFinished(() => proxy.close());
    await awaitConsumers(1);
    await start();
    proxy.blackHole();
    send(numbers(20));
    await silent.stop(0);
    await sleep(1_000);
    expect(await stored()).toEqual([]);
    proxy.cut();
    await awaitStored(20);
    expect(await stored()).toEqual(numbers(20));
  });
});

it.skipIf(noNats)(
  "an existing NATS consumer that allows many messages in flight is read in order by two workers",
  async () => {
    const stream = uniqueName();
    const connection = await connectNats({ servers: TEST_NATS_URL });
    const { streams, consumers } = await jetstreamManager(connection);
    await streams.add({ name: stream, subjects: [stream], storage: "memory" });
    onTestFinished(() => streams.delete(stream).then(() => connection.close()));
    await consumers.add(stream, { durable_name: "theirs", ack_policy: "explicit" });
    const { start, stored, awaitStored } = readersOf({ stream, group: "theirs" });
    const send = (all: readonly number[]) =>
      Promise.all(all.map((n) => jetstream(connection).publish(stream, bodyOf(n))));
    const first = await start(natsBroker({ url: TEST_NATS_URL }));
    await send([0]);
    await awaitStored(1);
    await start(natsBroker({ url: TEST_NATS_URL }));
    await send(numbers(200).slice(1));
    await awaitStored(150);
    await first.stop();
    await send([200]);
    await awaitStored(201);
    expect(await stored()).toEqual(numbers(201));
  },
);
