import { afterAll, afterEach, beforeAll, expect, it } from "vitest";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { type FaultProxy, faultsOf, startFaultProxy } from "../../testing/fixtures/fault-proxy.ts";
import {
  loadTestKafka,
  type MockKafka,
  startMockKafka,
} from "../../testing/fixtures/mock-kafka.ts";
import type { Broker } from "../broker.ts";
import { brokerFaultsContract } from "../broker-faults.contract.ts";
import type { BrokerOptions } from "../broker-options.ts";
import { envelopeOf, newTopic, numberOf } from "../contract/contract-bench.ts";
import { kafkaBroker } from "./kafka-broker.ts";

const LEASE_MS = 3_000;
const TIMEOUT_MS = 3_000;
/**
 * Why the contract's restart tests are skipped. The last test in this file covers a restart that loses the server's
 * state.
 */
const NO_PERSISTENCE = "the test server keeps logs, offsets and groups in memory";

/** The fault cases on the Kafka stand-in. */
export function kafkaFaults(groupProtocol: "classic" | "consumer"): void {
  const target = { host: "127.0.0.1", port: 0 };
  let server: MockKafka;
  let proxy: FaultProxy;
  const brokers: Broker[] = [];
  const settings = () => ({
    url: `kafka://127.0.0.1:${proxy.port}`,
    groupProtocol,
    leaseMs: LEASE_MS,
    timeoutMs: TIMEOUT_MS,
  });
  const connect = (options?: BrokerOptions): Broker => {
    const broker = kafkaBroker({ ...settings(), client: loadTestKafka(), ...options });
    brokers.push(broker);
    return broker;
  };

  beforeAll(async () => {
    proxy = await startFaultProxy(target);
    server = await startMockKafka(proxy.port);
    target.port = server.port;
  });
  afterEach(async () => {
    await Promise.all(brokers.splice(0).map((broker) => broker.close({ drainMs: 0 })));
  });
  afterAll(async () => {
    await proxy?.close();
    await server?.kill();
  });

  brokerFaultsContract({ restarts: NO_PERSISTENCE }, () => ({
    connect,
    elsewhere: () => ({
      imports: {
        kafkaBroker: new URL("./kafka-broker.ts", import.meta.url).href,
        loadTestKafka: new URL("../../testing/fixtures/mock-kafka.ts", import.meta.url).href,
      },
      broker: `kafkaBroker({ ...${JSON.stringify(settings())}, client: loadTestKafka() })`,
    }),
    ...faultsOf(proxy),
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

  it("reports an outage and the reconnect, and continues after the server restarts without its data", async () => {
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
    server = await startMockKafka(proxy.port);
    target.port = server.port;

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
