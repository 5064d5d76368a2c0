import type { FailingService } from "../../brokers/dead-letter-queue.contract.ts";
import { isKafkaMissing } from "../mock-kafka.ts";
import type { TestDatabase } from "../test-database.ts";
import {
  isServerMissing,
  TEST_NATS_URL,
  TEST_RABBITMQ_URL,
  TEST_REDIS_URL,
} from "../test-servers.ts";
import { startBullMqService } from "./bullmq-service.ts";
import { startKafkaService } from "./kafka-service.ts";
import { startNatsService } from "./nats-service.ts";
import { startOutboxService } from "./outbox-service.ts";
import { startRabbitService } from "./rabbitmq-service.ts";
import { startSqsService } from "./sqs-service.ts";

type Kind = readonly [name: string, isMissing: boolean, start: () => Promise<FailingService>];

/** A failing service for every kind of dead-letter source. */
export async function failingServices(database: () => TestDatabase): Promise<readonly Kind[]> {
  return [
    ["RabbitMQ", await isServerMissing(TEST_RABBITMQ_URL), startRabbitService],
    ["NATS", await isServerMissing(TEST_NATS_URL), startNatsService],
    ["BullMQ", await isServerMissing(TEST_REDIS_URL), startBullMqService],
    ["SQS", false, startSqsService],
    ["Kafka", isKafkaMissing(), startKafkaService],
    ["an outbox with bigint ids", false, () => startOutboxService(database(), "bigint", true)],
    ["an outbox with uuid ids", false, () => startOutboxService(database(), "uuid", false)],
    ["an outbox with text ids", false, () => startOutboxService(database(), "text", true)],
  ];
}
