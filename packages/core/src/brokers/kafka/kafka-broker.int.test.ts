import { describe } from "vitest";
import {
  isKafkaMissing,
  loadTestKafka,
  startMockKafka,
} from "../../testing/fixtures/mock-kafka.ts";
import { skipReason } from "../../testing/fixtures/skip-reason.ts";
import { brokerContract } from "../broker.contract.ts";
import { kafkaBroker } from "./kafka-broker.ts";
import type { KafkaProducer } from "./kafka-client.ts";
import { call } from "./kafka-producer.ts";

/**
 * The group protocol for these tests. Unlike Kafka, the mock server rebalances a classic group on a timer, without
 * waiting for members with messages in flight, and rejects commits meanwhile. Tests with several consumers therefore
 * need the newer protocol.
 */
const PROTOCOL = "consumer";

const isMissing = isKafkaMissing();

describe.skipIf(isMissing)(
  `Kafka [BRK-15][BRK-30]${skipReason(isMissing, "the Kafka stand-in: npm run kafka")}`,
  () => {
    brokerContract({
      concurrent: true,
      async open() {
        const server = await startMockKafka();
        const client = loadTestKafka();
        const sender: KafkaProducer = new client.Producer({
          "bootstrap.servers": `127.0.0.1:${server.port}`,
          dr_cb: true,
        });
        sender.on("delivery-report", (_error, { opaque }) => (opaque as () => void)());
        await call((done) => sender.connect({ timeout: 5_000, allTopics: false }, done));
        sender.setPollInBackground(true);
        return {
          connect: (options) =>
            kafkaBroker({
              url: `kafka://127.0.0.1:${server.port}`,
              client,
              groupProtocol: PROTOCOL,
              ...options,
            }),
          putRaw: (topic, body, headers = {}) =>
            new Promise((resolve) => {
              const fields = Object.entries(headers).map(([name, value]) => ({ [name]: value }));
              sender.produce(topic, null, Buffer.from(body), "raw", null, resolve, fields);
            }),
          async close() {
            await new Promise<void>((resolve) => void sender.disconnect(1_000, resolve));
            await server.kill();
          },
        };
      },
    });
  },
);
