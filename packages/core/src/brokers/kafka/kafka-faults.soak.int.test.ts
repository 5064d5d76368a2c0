import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { brokerFaultsContract } from "../../testing/contracts/brokers/broker-faults.contract.ts";
import { envelopeOf, newTopic, numberOf } from "../../testing/contracts/brokers/contract-bench.ts";
import {
  isKafkaMissing,
  KAFKA_SKIP,
  loadTestKafka,
} from "../../testing/fixtures/brokers/kafka-installation.ts";
import { type KafkaProxy, startKafkaProxy } from "../../testing/fixtures/brokers/kafka-proxy.ts";
import { type OwnKafka, startOwnKafka } from "../../testing/fixtures/brokers/own-kafka.ts";
import { sharedKafka, testKafka } from "../../testing/fixtures/brokers/test-kafka.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { faultsOf } from "../../testing/fixtures/network/fault-proxy.ts";
import type { Broker } from "../broker.ts";
import type { BrokerOptions } from "../broker-options.ts";
import { kafkaBroker } from "./kafka-broker.ts";

const LEASE_MS = 3_000;
const TIMEOUT_MS = 3_000;

// These tests mostly wait for timeouts, so the protocols run concurrently, each on a server of its own.
describe.skipIf(isKafkaMissing()).concurrent.each(["classic", "consumer"] as const)(
  `Kafka, %s protocol${KAFKA_SKIP}`,
  (protocol) => {
    describe("under faults", { concurrent: false }, () => kafkaFaults(protocol));
  },
);

function kafkaFaults(groupProtocol: "classic" | "consumer"): void {
  let server: OwnKafka;
  let proxy: KafkaProxy;
  const brokers: Broker[] = [];
  const settings = () => ({
    url: `kafka://127.0.0.1:${proxy.port}`,
    groupProtocol,
    partitions: 4,
    leaseMs: LEASE_MS,
    timeoutMs: TIMEOUT_MS,
  });
  const connect = (options?: BrokerOptions): Broker => {
    const broker = kafkaBroker({ ...settings(), client: loadTestKafka(), ...options });
    brokers.push(broker);
    return broker;
  };

  beforeAll(async () => {
    server = await startOwnKafka();
    proxy = await startKafkaProxy(testKafka(server).ports.open);
  });
  afterEach(async () => {
    await Promise.all(brokers.splice(0).map((broker) => broker.close({ drainMs: 0 })));
  });
  afterAll(async () => {
    await proxy?.close();
    await server?.stop();
  });

  brokerFaultsContract({ restarts: true }, () => ({
    connect,
    elsewhere: () => ({
      imports: {
        kafkaBroker: new URL("./kafka-broker.ts", import.meta.url).href,
        loadTestKafka: new URL(
          "../../testing/fixtures/brokers/kafka-installation.ts",
          import.meta.url,
        ).href,
      },
      broker: `kafkaBroker({ ...${JSON.stringify(settings())}, client: loadTestKafka() })`,
    }),
    ...faultsOf(proxy),
    restart: () => server.kill().then(() => server.start()),
  }));

  it("commits offsets only up to the first unacked message, and redelivers the rest in order per subject [BRK-30]", async () => {
    const topic = newTopic();
    const [publisher, dying] = [connect(), connect()];
    await publisher.createTopics([topic]);
    const subjects = Array.from({ length: 8 }, (_, s) => `order-${s}`);
    for (let n = 0; n < 3; n += 1) {
      for (const subject of subjects) await publisher.publish(topic, envelopeOf(subject, n));
    }
    const subscription = dying.subscribe(topic);
    const settled = new Map<string, number[]>();
    const total = () => [...settled.values()].reduce((sum, { length }) => sum + length, 0);
    // Leave order-0's first message unsettled, and ack the other subjects' messages.
    await eventually("all others", async () => {
      for (const delivery of await subscription.take(8)) {
        const { subject = "" } = delivery.envelope;
        if (subject === "order-0") continue;
        settled.set(subject, [...(settled.get(subject) ?? []), numberOf(delivery)]);
        await delivery.ack();
      }
      return total() === 7 * 3;
    });
    await dying.close({ drainMs: 0 });

    const again = new Map<string, number[]>();
    for await (const delivery of connect().subscribe(topic, { idleMs: LEASE_MS * 2 })) {
      const { subject = "" } = delivery.envelope;
      again.set(subject, [...(again.get(subject) ?? []), numberOf(delivery)]);
      await delivery.ack();
    }
    expect(again.get("order-0")).toEqual([0, 1, 2]);
    // Later acked messages in order-0's partition are redelivered; those in other partitions are not.
    for (const [, numbers] of again) expect(numbers).toEqual([...numbers].sort((a, b) => a - b));
    expect(again.size).toBeLessThan(subjects.length);
  });

  it("reports an outage and the reconnect, and continues on a new cluster at the same address", async () => {
    const events: string[] = [];
    const hooks = {
      onDisconnect: () => events.push("gone"),
      onReconnect: () => events.push("back"),
    };
    const broker = connect(hooks);
    const topic = newTopic();
    await broker.createTopics([topic]);
    await broker.publish(topic, envelopeOf("order-1", 0));
    const subscription = broker.subscribe(topic);
    const [first] = await subscription.take(1);
    await first?.ack();

    await server.kill();
    proxy.cut();
    await expect(broker.publish(topic, envelopeOf("order-1", 1))).rejects.toMatchObject({
      code: "BROKER_UNAVAILABLE",
    });
    expect([broker.health().healthy, events]).toEqual([false, ["gone"]]);
    proxy.retarget((await sharedKafka()).ports.open);

    await eventually("a publish", () =>
      broker.publish(topic, envelopeOf("order-1", 2)).then(
        () => true,
        () => false,
      ),
    );
    expect(events.slice(0, 2)).toEqual(["gone", "back"]);
    const [next] = await subscription.take(1);
    expect(next && numberOf(next)).toBe(2);
    await next?.ack();
  });
}
