import { connect } from "amqplib";
import { afterAll, afterEach, beforeAll, expect, it } from "vitest";
import type { Broker } from "../../../packages/core/src/brokers/broker.ts";
import { rabbitMqBroker } from "../../../packages/core/src/brokers/rabbitmq/rabbitmq-broker.ts";
import { brokerFaultsContract } from "../../../packages/core/src/testing/contracts/brokers/broker-faults.contract.ts";
import {
  consume,
  envelopeOf,
  largeEnvelope,
  newTopic,
  numberOf,
} from "../../../packages/core/src/testing/contracts/brokers/contract-bench.ts";
import {
  OWN_RABBIT_BYTES_MAX,
  type OwnRabbit,
  startOwnRabbit,
} from "../../../packages/core/src/testing/fixtures/brokers/own-rabbitmq.ts";
import { eventually } from "../../../packages/core/src/testing/fixtures/eventually.ts";
import {
  type FaultProxy,
  faultsOf,
  startFaultProxy,
} from "../../../packages/core/src/testing/fixtures/network/fault-proxy.ts";

export function rabbitMqFaults(): void {
  let server: OwnRabbit;
  let proxy: FaultProxy;

  beforeAll(async () => {
    server = await startOwnRabbit();
    proxy = await startFaultProxy({ host: "127.0.0.1", port: server.port });
  });
  afterAll(async () => {
    await proxy?.close();
    await server?.stop();
  });

  const settings = () => ({
    url: `amqp://guest:guest@127.0.0.1:${proxy.port}`,
    shards: 2,
    timeoutMs: 2_000,
  });
  brokerFaultsContract({ restarts: true }, () => ({
    connect: (options) => rabbitMqBroker({ ...settings(), ...options }),
    elsewhere: () => ({
      imports: {
        rabbitMqBroker: new URL(
          "../../../packages/core/src/brokers/rabbitmq/rabbitmq-broker.ts",
          import.meta.url,
        ).href,
      },
      broker: `rabbitMqBroker(${JSON.stringify(settings())})`,
    }),
    ...faultsOf(proxy),
    restart: () => server.killAndRestart(),
  }));

  const brokers: Broker[] = [];
  const open = (shards = 2) => {
    const broker = rabbitMqBroker({ ...settings(), shards, timeoutMs: 4_000 });
    brokers.push(broker);
    return broker;
  };
  afterEach(() => Promise.all(brokers.splice(0).map((broker) => broker.close({ drainMs: 0 }))));

  it("fails only the oversized message as a message fault when it exceeds max_message_size, not another message published at the same time", async () => {
    const [broker, topic] = [open(), newTopic()];
    const envelopes = [largeEnvelope("a", OWN_RABBIT_BYTES_MAX), envelopeOf("b", 1)];
    const [large, small] = await Promise.all(
      envelopes.map((envelope) => broker.publish(topic, envelope).catch(({ fault }) => fault)),
    );
    expect(large).toBe("message");
    expect(small).not.toBe("message");
  });

  it("rejects a changed shard count for a topic, and recreates a deleted queue after one publish fails as an infrastructure fault", async () => {
    const [broker, topic] = [open(), newTopic()];
    await broker.createTopics([topic]);
    for (const shards of [1, 3])
      await expect(open(shards).createTopics([topic])).rejects.toThrow(/^shards of topic/);
    const client = await connect(settings().url);
    const channel = await client.createChannel();
    for (const shard of [0, 1]) await channel.deleteQueue(`sagascope.${topic}.${shard}`);
    await client.close();
    await expect(broker.publish(topic, envelopeOf("a", 1))).rejects.toMatchObject({
      fault: "infrastructure",
    });
    await broker.publish(topic, envelopeOf("a", 2));
    expect((await consume(broker, topic, 1)).map(numberOf)).toEqual([2]);
  });

  it("treats a memory alarm as an outage, and keeps consuming during it", async () => {
    const [broker, topic] = [open(), newTopic()];
    for (const n of [1, 2]) await broker.publish(topic, envelopeOf("a", n));
    await server.control("set_vm_memory_high_watermark", "0");
    const publish = () => broker.publish(topic, envelopeOf("a", 3)).catch((error: Error) => error);
    expect(await eventually("the alarm", publish)).toMatchObject({
      fault: "infrastructure",
      message: "rabbitmq: publishing is blocked: low on memory",
    });
    expect((await consume(broker, topic, 2)).map(numberOf)).toEqual([1, 2]);
    await server.control("set_vm_memory_high_watermark", "0.4");
    await eventually("the end of the alarm", async () => (await publish()) === undefined);
    expect(broker.health().healthy).toBe(true);
  });
}
