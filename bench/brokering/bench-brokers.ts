import { type Broker, natsBroker, rabbitMqBroker, redisStreamsBroker } from "@sagascope/core";
import {
  TEST_NATS_URL,
  TEST_RABBITMQ_URL,
  TEST_REDIS_URL,
} from "../../packages/core/src/testing/fixtures/network/test-servers.ts";
import {
  type OpenPlainQueue,
  openNatsQueue,
  openRabbitQueue,
  openRedisQueue,
} from "./plain-consumers.ts";

/** A running server, with Sagascope's adapter and the plain client. */
export interface BenchBroker {
  readonly url: string;
  readonly open: (options: { url: string; shards?: number; prefetch?: number }) => Broker;
  readonly openPlain: OpenPlainQueue;
}

export const BROKERS: Readonly<Record<string, BenchBroker>> = {
  rabbitmq: { url: TEST_RABBITMQ_URL, open: rabbitMqBroker, openPlain: openRabbitQueue },
  nats: { url: TEST_NATS_URL, open: natsBroker, openPlain: openNatsQueue },
  redis: { url: TEST_REDIS_URL, open: redisStreamsBroker, openPlain: openRedisQueue },
};
