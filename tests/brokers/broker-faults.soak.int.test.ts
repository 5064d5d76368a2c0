// @soak: an imported file sets the size or the seed of these tests.
// Load the clients before the tests. Loading one blocks the process, which can time out another broker's first request.
import "@aws-sdk/client-sqs";
import "@nats-io/jetstream";
import "@nats-io/transport-node";
import "amqplib";
import "redis";
import { describe } from "vitest";
import { isRabbitMissing } from "../../packages/core/src/testing/fixtures/brokers/own-rabbitmq.ts";
import { hasProgram } from "../../packages/core/src/testing/fixtures/network/own-server.ts";
import { skipReason } from "../../packages/core/src/testing/fixtures/skip-reason.ts";
import { natsFaults } from "./nats/nats-faults.contract.ts";
import { rabbitMqFaults } from "./rabbitmq/rabbitmq-faults.contract.ts";
import { redisFaults } from "./redis-streams/redis-faults.contract.ts";
import { sqsFaults } from "./sqs/sqs-faults.contract.ts";

const SUITES = [
  ["RabbitMQ", rabbitMqFaults, await isRabbitMissing(), "rabbitmq-server"],
  ["NATS JetStream", natsFaults, !(await hasProgram("nats-server")), "nats-server"],
  ["Redis Streams", redisFaults, !(await hasProgram("redis-server")), "redis-server"],
  ["Amazon SQS", sqsFaults, false, ""],
] as const;

// These tests mostly wait for timeouts, so the brokers run concurrently. The tests of one broker share a server and run
// sequentially.
for (const [name, cases, isMissing, needed] of SUITES) {
  describe.skipIf(isMissing).concurrent(`${name}${skipReason(isMissing, needed)}`, () => {
    describe("under faults", { concurrent: false }, cases);
  });
}
