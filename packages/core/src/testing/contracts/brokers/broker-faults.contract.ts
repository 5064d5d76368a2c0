import { afterEach, expect, it } from "vitest";
import type { Broker, Capability } from "../../../brokers/broker.ts";
import type { BrokerOptions } from "../../../brokers/broker-options.ts";
import type { BrokerElsewhere } from "../../fixtures/brokers/doomed-consumer.ts";
import { eventually } from "../../fixtures/eventually.ts";
import { sized } from "../../fixtures/soak.ts";
import {
  consume,
  envelopeOf,
  firstDeliveries,
  newTopic,
  numberOf,
  pausable,
} from "./contract-bench.ts";
import { killedConsumerCase } from "./killed-consumer.contract.ts";
import {
  EACH,
  endedConsumerCase,
  publishWithRetry,
  runUnderFault,
} from "./run-through.contract.ts";

/**
 * The faults that can be injected. For an unsupported fault, the value is the reason, which appears in a test title.
 */
export interface FaultAbilities {
  /** Whether the server can be killed and restarted with its persisted data. */
  readonly restarts: Capability;
}

/** A server with fault injection. */
export interface BrokerFaults {
  connect(options?: BrokerOptions): Broker;
  /** Break every connection; clients can reconnect immediately. */
  cut(): void;
  /** While set, break all existing and new connections. */
  away(isAway: boolean): void;
  /** While set, the server accepts data but never responds. */
  hang(isHanging: boolean): void;
  /** How a child process, which the test kills, connects to the same server. */
  elsewhere(): BrokerElsewhere;
  /** Called only if {@link FaultAbilities.restarts} is true. */
  restart?(): Promise<void>;
}

/** The guarantees that every broker must keep under faults. */
export function brokerFaultsContract(can: FaultAbilities, open: () => BrokerFaults): void {
  const brokers: Broker[] = [];
  const connect = (options?: BrokerOptions): Broker => {
    const broker = open().connect(options);
    brokers.push(broker);
    return broker;
  };
  afterEach(async () => {
    await Promise.all(brokers.splice(0).map((broker) => broker.close({ drainMs: 0 })));
  });

  it("loses nothing and keeps each subject's order while connections are cut [ORD-03]", async () => {
    await runUnderFault(connect, async () => open().cut());
  });

  const unless = can.restarts === true ? "" : `; the server is not killed, because ${can.restarts}`;
  it(`loses nothing and keeps each subject's order while the server is unreachable${unless} [ORD-03]`, async () => {
    const [watching, topic] = [connect(), newTopic()];
    await watching.createTopics([topic]);
    await runUnderFault(connect, async () => {
      open().away(true);
      try {
        await untilUnreachable(watching, topic);
      } finally {
        open().away(false);
      }
    });
  });

  it("keeps each subject's order when the leases of buffered messages expire during an outage [ORD-03]", async () => {
    const { options, pause } = pausable();
    const [broker, topic] = [connect(options), newTopic()];
    await broker.createTopics([topic]);
    const numbers = Array.from({ length: EACH }, (_, n) => n);
    for (const n of numbers) await publishWithRetry(broker, topic, "order-1", n);
    const subscription = broker.subscribe(topic, { windowMax: 8 });
    const first = await subscription.take(1);
    open().away(true);
    pause();
    const seen = firstDeliveries(subscription, EACH, first.map(numberOf));
    try {
      await first[0]?.ack().catch(() => undefined);
      await untilUnreachable(broker, newTopic());
    } finally {
      open().away(false);
    }
    expect(await seen).toEqual(numbers);
  });

  if (can.restarts === true) restartCases(connect, open);

  endedConsumerCase(connect);
  killedConsumerCase(connect, () => open().elsewhere());

  it("calls onDisconnect once per outage despite repeated failures, and onReconnect when the outage ends [BRK-32] [BRK-26]", async () => {
    const { away } = open();
    const events: string[] = [];
    const broker = connect({
      onDisconnect: () => events.push("gone"),
      onReconnect: () => events.push("back"),
    });
    const topic = newTopic();
    await broker.createTopics([topic]);
    await broker.publish(topic, envelopeOf("order-1", 0));
    const subscription = broker.subscribe(topic);
    await (await subscription.take(1))[0]?.ack();
    expect(events).toEqual([]);
    away(true);
    try {
      for (let tries = 0; tries < sized(2, 3); tries += 1) await untilUnreachable(broker, topic);
      expect([events, broker.health().healthy]).toEqual([["gone"], false]);
    } finally {
      away(false);
    }
    await eventually("the broker's return", async () => {
      const works = await isPublished(broker, topic);
      return works && broker.health().healthy;
    });
    expect(events.slice(0, 2)).toEqual(["gone", "back"]);
    // Allow further disconnect and reconnect pairs: a call in flight during the reconnect may fail afterwards, which
    // counts as another outage.
    for (const [at, word] of events.entries()) expect(word).toBe(at % 2 === 0 ? "gone" : "back");
  });

  it("ping succeeds while the server is reachable and fails while it is not", async () => {
    const { away } = open();
    const broker = connect();
    if (broker.ping === undefined) throw new Error("has a server, but no way to check it");
    await broker.ping();
    expect(broker.health()).toEqual({ healthy: true, inFlight: 0 });
    away(true);
    try {
      await expect(broker.ping()).rejects.toMatchObject({ fault: "infrastructure" });
      expect(broker.health().healthy).toBe(false);
    } finally {
      away(false);
    }
    const isThere = () =>
      broker.ping?.().then(
        () => true,
        () => false,
      ) ?? Promise.resolve(false);
    await eventually("the broker's return", isThere);
    expect(broker.health().healthy).toBe(true);
  });

  it("throws if the broker does not answer a publish in time [BRK-10]", async () => {
    const { hang, cut } = open();
    const broker = connect();
    const topic = newTopic();
    await broker.createTopics([topic]);
    await broker.publish(topic, envelopeOf("order-1", 0));
    hang(true);
    try {
      await expect(broker.publish(topic, envelopeOf("order-1", 1))).rejects.toMatchObject({
        fault: "infrastructure",
      });
      expect(broker.health().healthy).toBe(false);
    } finally {
      hang(false);
      cut();
    }
  });
}

function restartCases(connect: () => Broker, open: () => BrokerFaults): void {
  const restart = async (): Promise<void> => {
    const { restart: killAndRestart } = open();
    if (killAndRestart === undefined)
      throw new Error("declares that it restarts, but provides no restart function");
    await killAndRestart();
  };

  it("loses nothing and keeps each subject's order when the server is killed and restarted [ORD-03]", async () => {
    await runUnderFault(connect, restart);
  });

  it("keeps confirmed messages in order when the server is killed and restarted, if the broker declares `survivesRestart`", async () => {
    const broker = connect();
    const topic = newTopic();
    await broker.createTopics([topic]);
    for (let n = 0; n < EACH; n += 1) await broker.publish(topic, envelopeOf("order-1", n));
    await restart();
    const { survivesRestart } = broker.capabilities;
    // The capability may name a condition instead of being true (Redis: `appendonly`). The test server meets that
    // condition.
    expect([true, expect.stringContaining("appendonly")]).toContainEqual(survivesRestart);
    await publishWithRetry(broker, topic, "order-1", EACH);
    const numbers = (await consume(connect(), topic, EACH + 1)).map(numberOf);
    expect(numbers).toEqual(Array.from({ length: EACH + 1 }, (_, n) => n));
  });
}

async function untilUnreachable(broker: Broker, topic: string): Promise<void> {
  await eventually("an outage to be noticed", async () => !(await isPublished(broker, topic)));
}

/**
 * Try to publish one envelope.
 *
 * @returns false if the broker was not reached
 */
async function isPublished(broker: Broker, topic: string): Promise<boolean> {
  try {
    await broker.publish(topic, envelopeOf("order-1", 1));
    return true;
  } catch (error) {
    expect(error).toMatchObject({ fault: "infrastructure" });
    return false;
  }
}
