import { describe, expect, it, onTestFinished, vi } from "vitest";
import { createEnvelope } from "../envelope/create-envelope.ts";
import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import type { Envelope } from "../envelope/envelope.ts";
import { IDLE_INFLOW } from "../testing/fixtures/brokers/idle-inflow.ts";
import type { BrokerDelivery } from "./broker.ts";
import type { Arrival, Inflow } from "./broker-driver.ts";
import { createBroker } from "./create-broker.ts";
import { toHeld } from "./held-message.ts";
import { createMemoryBrokerServer, memoryDriver } from "./memory/memory-broker.ts";
import type { IntakeSubscribeOptions } from "./subscription.ts";

/** The third message of this size fills the window. */
const LARGE = 100_000;

const envelopeOf = (n: number, subject = "a", size = LARGE): Envelope =>
  createEnvelope({
    id: String(n),
    type: "t",
    source: "/s",
    subject,
    data: { text: "€".padEnd(size) },
  });

const arrivalOf = (content: Envelope | string): Arrival => ({
  body: Buffer.from(typeof content === "string" ? content : encodeEnvelope(content)),
  headers: {},
  redeliveries: 0,
  ack: async () => undefined,
  requeue: async () => ({ kind: "kept" }),
  release: async () => undefined,
});
const largeArrivals = (subjects: string): Arrival[] =>
  [...subjects].map((subject, n) => arrivalOf(envelopeOf(n, subject)));
const idsOf = (batch: readonly BrokerDelivery[]): string =>
  batch.map(({ envelope }) => envelope.id).join("");

/** A subscription into which the test pushes messages, whatever its room. */
function subscribe(more: IntakeSubscribeOptions = {}) {
  const driver = memoryDriver(createMemoryBrokerServer());
  let inflow: Inflow = IDLE_INFLOW;
  const broker = createBroker({
    ...driver,
    open(topic, given) {
      inflow = given;
      return driver.open(topic, given);
    },
  });
  onTestFinished(() => broker.close({ drainMs: 0 }));
  const settings: IntakeSubscribeOptions = {
    windowMax: 500,
    windowBytesMax: 2.5 * LARGE,
    isPipelined: true,
    ...more,
  };
  const subscription = broker.subscribe("in", settings);
  const takeAndAck = async (): Promise<string> => {
    const batch = await subscription.take(500);
    await Promise.all(batch.map((delivery) => delivery.ack()));
    return idsOf(batch);
  };
  return { inflow, subscription, takeAndAck };
}

describe("a subscription with a byte window", () => {
  it.each(["aaaaaaa", "abcdefg"])(
    "divides an oversized fetch of the subjects %s into batches, in order",
    async (subjects) => {
      const { inflow, takeAndAck } = subscribe();
      inflow.push(largeArrivals(subjects));
      expect(inflow.room()).toBe(0);
      expect([await takeAndAck(), await takeAndAck(), await takeAndAck()]).toEqual([
        "012",
        "345",
        "6",
      ]);
    },
  );

  it("fetches fewer messages only while they are large", async () => {
    const { inflow, takeAndAck } = subscribe();
    const rooms = [inflow.room()];
    for (const size of [1, LARGE, 5 * LARGE, 1]) {
      inflow.push([arrivalOf(envelopeOf(0, "a", size))]);
      await takeAndAck();
      rooms.push(inflow.room());
    }
    expect(rooms).toEqual([500, 500, 3, 1, 500]);
  });

  it("regains the room of nacked, recalled and lost messages", async () => {
    const { inflow, subscription, takeAndAck } = subscribe();
    const arrivals = largeArrivals("aaabbcc");
    inflow.push(arrivals);
    for (const delivery of await subscription.take(500)) await delivery.nack();
    inflow.recall(arrivals.slice(3, 5));
    inflow.lost(arrivals.slice(5));
    expect(await takeAndAck()).toBe("012");
    expect(inflow.room()).toBe(3);
  });

  it("stops after two windows of pending acknowledgements, and continues when they end", async () => {
    const { inflow, subscription, takeAndAck } = subscribe();
    const pending: (() => void)[] = [];
    const ack = () => new Promise<void>((resolve) => void pending.push(resolve));
    inflow.push(largeArrivals("aaaaaaaa").map((one, n) => (n < 5 ? { ...one, ack } : one)));
    for (const ids of ["012", "34"]) {
      const batch = await subscription.take(500);
      expect(idsOf(batch)).toBe(ids);
      for (const delivery of batch) void delivery.ack();
    }
    const next = takeAndAck();
    expect(await Promise.race([next, new Promise((done) => setImmediate(done, "waits"))])).toBe(
      "waits",
    );
    for (const resolve of pending) resolve();
    expect(await next).toMatch(/^5/);
  });

  it("counts the envelope that `decode` makes of a small message, and calls it once per message", async () => {
    let calls = 0;
    const { inflow, takeAndAck } = subscribe({ decode: () => envelopeOf(calls++) });
    inflow.push([..."vwxyz"].map(arrivalOf));
    expect([await takeAndAck(), await takeAndAck(), calls]).toEqual(["012", "34", 5]);
  });

  it("continues past a large undecodable message that cannot be stored", async () => {
    const onUndecodable = vi.fn(() => Promise.reject(new Error("refused")));
    const { inflow, takeAndAck } = subscribe({ onUndecodable });
    inflow.push([arrivalOf("x".repeat(5 * LARGE)), ...largeArrivals("a")]);
    expect(await takeAndAck()).toBe("0");
    expect(onUndecodable).toHaveBeenCalled();
    expect(inflow.room()).toBeGreaterThan(0);
  });

  it("retains no parsed envelope for a message beyond the window", () => {
    const arrival = arrivalOf(envelopeOf(0));
    const [within, beyond] = [toHeld(arrival, {}, 0, true), toHeld(arrival, {}, 0, false)];
    expect(within.envelope?.()).toBe(within.envelope?.());
    expect(beyond.envelope?.()).not.toBe(beyond.envelope?.());
    expect(beyond.envelope?.()).toEqual(within.envelope?.());
  });
});
