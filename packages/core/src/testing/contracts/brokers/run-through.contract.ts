import { expect, it } from "vitest";
import type { Broker } from "../../../brokers/broker.ts";
import { eventually } from "../../fixtures/eventually.ts";
import { sized } from "../../fixtures/soak.ts";
import { envelopeOf, newTopic, numberOf } from "./contract-bench.ts";

const SUBJECTS = 6;
export const EACH = 12;
const BREAKS_BEFORE = sized([6], [2, 6, 10]);

/** Publish and consume while `injectFault` runs, then check the order of the first deliveries. */
export async function runUnderFault(
  connect: () => Broker,
  injectFault: () => Promise<void>,
  alsoConsume?: (topic: string) => void,
): Promise<void> {
  const topic = newTopic();
  const [publisher, consumer] = [connect(), connect()];
  // These brokers have short timeouts, which a first connection can miss on a busy machine.
  await retryWhileUnavailable("the topic", () => publisher.createTopics([topic]));
  const seen = new Map<string, number[]>();
  let isOver = false;

  const consume = async () => {
    for await (const delivery of consumer.subscribe(topic)) {
      recordFirstDelivery(seen, delivery.envelope.subject ?? "", numberOf(delivery));
      await delivery.ack().catch(() => undefined); // a failed ack only causes a duplicate
      if (isOver) return;
    }
  };
  const consuming = consume();
  alsoConsume?.(topic);
  for (let n = 0; n < EACH; n += 1) {
    if (BREAKS_BEFORE.includes(n)) await injectFault();
    for (let s = 0; s < SUBJECTS; s += 1) await publishWithRetry(publisher, topic, `order-${s}`, n);
  }
  await eventually("everything to arrive", async () => {
    const counts = [...seen.values()].map((numbers) => numbers.length);
    return counts.length === SUBJECTS && counts.every((count) => count === EACH);
  }).catch((cause: unknown) => {
    throw new Error(`only these arrived: ${JSON.stringify([...seen])}`, { cause });
  });
  isOver = true;
  await consumer.close({ drainMs: 0 });
  await consuming;
  const inOrder = Array.from({ length: EACH }, (_, n) => n);
  expect([...seen.values()]).toEqual(Array.from({ length: SUBJECTS }, () => inOrder));
}

/**
 * Test a consumer that closes without settling its deliveries. This is the only fault that also applies to in-process
 * brokers.
 */
export function endedConsumerCase(connect: () => Broker): void {
  it("loses nothing and keeps each subject's order when a consumer closes with deliveries in flight [ORD-03]", async () => {
    const dying = connect();
    // Takes the available deliveries and never settles them.
    const takeWithoutSettling = (topic: string) => void dying.subscribe(topic).take(SUBJECTS);
    await runUnderFault(connect, () => dying.close({ drainMs: 0 }), takeWithoutSettling);
  });
}

/** Record a number under its subject, ignoring duplicates. */
export function recordFirstDelivery(seen: Map<string, number[]>, subject: string, n: number): void {
  const numbers = seen.get(subject) ?? [];
  if (!numbers.includes(n)) seen.set(subject, [...numbers, n]);
}

/** Retry a publish until the broker accepts it, as a relay does to keep a subject's order. */
export async function publishWithRetry(
  broker: Broker,
  topic: string,
  subject: string,
  n: number,
): Promise<void> {
  const envelope = envelopeOf(subject, n);
  await retryWhileUnavailable("a publish", () => broker.publish(topic, envelope));
}

async function retryWhileUnavailable(what: string, request: () => Promise<unknown>): Promise<void> {
  await eventually(what, async () => {
    try {
      await request();
      return true;
    } catch (error) {
      expect(error).toMatchObject({ fault: "infrastructure" });
      return false;
    }
  });
}
