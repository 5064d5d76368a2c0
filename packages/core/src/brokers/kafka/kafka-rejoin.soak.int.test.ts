import { setTimeout as delay } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { envelopeOf, newTopic, numberOf } from "../../testing/contracts/brokers/contract-bench.ts";
import {
  isKafkaMissing,
  KAFKA_SKIP,
  loadTestKafka,
} from "../../testing/fixtures/brokers/kafka-installation.ts";
import { startKafkaProxy } from "../../testing/fixtures/brokers/kafka-proxy.ts";
import { field } from "../../testing/fixtures/brokers/kafka-requests.ts";
import { sharedKafka } from "../../testing/fixtures/brokers/test-kafka.ts";
import { closedAfterTest } from "../../testing/fixtures/closed-after-test.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { kafkaBroker } from "./kafka-broker.ts";

const OFFSET_COMMIT = 8;
const OFFSET_FETCH = 9;
const HEARTBEAT = 68;
const COORDINATOR_LOADING = 14;
const NOT_COORDINATOR = 16;
const STALE_MEMBER_EPOCH = 113;
/** Enough failures to reach librdkafka's longest backoff, and to outlast the server's session of three seconds. */
const FAILED_HEARTBEATS = 14;
const ANSWER_MS = 300;

function failedHeartbeat(request: Buffer): Buffer {
  const [none, zero] = [field.int8(0), field.int32(0)];
  const header = [request.subarray(4, 8), none];
  const member = [none, zero, zero, field.int8(-1)];
  return Buffer.concat([...header, zero, field.int16(COORDINATOR_LOADING), none, ...member, none]);
}

function failedOffsetFetch(request: Buffer, code: number): Buffer {
  const [none, empty, one] = [field.int8(0), field.int8(1), field.int8(2)];
  const group = [empty, empty, field.int16(code), none];
  return Buffer.concat([request.subarray(4, 8), none, field.int32(0), one, ...group, none]);
}

describe.skipIf(isKafkaMissing())(`a member whose session expired${KAFKA_SKIP}`, () => {
  it("rejoins a group of the consumer protocol while it retries a commit", async () => {
    const outage = { hasBegun: false, heartbeats: 0, commits: 0 };
    const proxy = await startKafkaProxy((await sharedKafka()).ports.open, (request) => {
      if (!outage.hasBegun || outage.commits >= 3) return undefined;
      if (request.readInt16BE() === OFFSET_COMMIT) outage.commits += 1;
      if (request.readInt16BE() !== HEARTBEAT) return undefined;
      outage.heartbeats += 1;
      return delay(ANSWER_MS, failedHeartbeat(request));
    });
    closedAfterTest(proxy);
    const url = `kafka://127.0.0.1:${proxy.port}`;
    const broker = closedAfterTest(
      kafkaBroker({ url, client: loadTestKafka(), groupProtocol: "consumer", partitions: 1 }),
    );
    const topic = newTopic();
    await broker.publish(topic, envelopeOf("order-1", 7));
    const subscription = broker.subscribe(topic);
    const [first] = await subscription.take(1);
    outage.hasBegun = true;
    await eventually("the session to expire", async () => outage.heartbeats > FAILED_HEARTBEATS);

    await first?.ack();

    const [again] = await subscription.take(1);
    expect(again && numberOf(again)).toBe(7);
    await again?.ack();
  });
});

describe.skipIf(isKafkaMissing())(
  `a member whose request for its offsets fails${KAFKA_SKIP}`,
  () => {
    it.each([
      ["classic", NOT_COORDINATOR],
      ["consumer", NOT_COORDINATOR],
      ["consumer", STALE_MEMBER_EPOCH],
    ] as const)(
      "still reads its partitions: %s protocol, error %i",
      async (groupProtocol, code) => {
        let requests = 0;
        const proxy = await startKafkaProxy((await sharedKafka()).ports.open, (request) => {
          if (request.readInt16BE() !== OFFSET_FETCH) return undefined;
          requests += 1;
          return requests === 1 ? Promise.resolve(failedOffsetFetch(request, code)) : undefined;
        });
        closedAfterTest(proxy);
        const url = `kafka://127.0.0.1:${proxy.port}`;
        const broker = closedAfterTest(
          kafkaBroker({ url, client: loadTestKafka(), groupProtocol, partitions: 1 }),
        );
        const topic = newTopic();
        await broker.publish(topic, envelopeOf("order-1", 7));

        const taking = broker.subscribe(topic).take(1);
        await eventually("another request for the offsets", async () => requests > 1);

        const deliveries = await taking;
        expect(deliveries.map(numberOf)).toEqual([7]);
        await deliveries[0]?.ack();
      },
    );
  },
);
