import { describe } from "vitest";
import { brokerContract } from "../../testing/contracts/brokers/broker.contract.ts";
import { deadLetterQueueContract } from "../../testing/contracts/brokers/dead-letter-queue.contract.ts";
import {
  isKafkaMissing,
  KAFKA_SKIP,
  loadTestKafka,
} from "../../testing/fixtures/brokers/kafka-installation.ts";
import { sharedKafka } from "../../testing/fixtures/brokers/test-kafka.ts";
import { startKafkaService } from "../../testing/fixtures/failing-services/kafka-service.ts";
import { kafkaBroker } from "./kafka-broker.ts";

describe.skipIf(isKafkaMissing()).each(["classic", "consumer"] as const)(
  `Kafka, %s protocol [BRK-15][BRK-30]${KAFKA_SKIP}`,
  (groupProtocol) => {
    brokerContract({
      concurrent: true,
      async open() {
        const { url, produce } = await sharedKafka();
        const settings = { url, groupProtocol, partitions: 4, leaseMs: 6_000, timeoutMs: 20_000 };
        return {
          connect: (options) => kafkaBroker({ ...settings, client: loadTestKafka(), ...options }),
          putRaw(topic, body, fields = {}) {
            const headers = Object.entries(fields).map(([name, value]) => ({ [name]: value }));
            return produce(topic, [{ key: "raw", value: Buffer.from(body), headers }]);
          },
          async close() {},
        };
      },
    });

    deadLetterQueueContract("Kafka", () => startKafkaService(groupProtocol));
  },
);
