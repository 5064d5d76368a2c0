import {
  isKafkaMissing,
  startMockKafka,
} from "../../packages/core/src/testing/fixtures/mock-kafka.ts";
import {
  TEST_NATS_URL,
  TEST_RABBITMQ_URL,
  TEST_REDIS_URL,
} from "../../packages/core/src/testing/fixtures/test-servers.ts";
import { openDatabases } from "../comparison/databases.ts";
import { createBrokerTable } from "./open-broker.ts";

/** A broker to measure. Its server is either already running or started for the run. */
export interface BrokerServer {
  readonly name: string;
  /** Describes the stand-in server, if one is used in place of the real broker. */
  readonly standIn?: string;
  /** How many small envelopes the server can retain, if that is limited. */
  readonly keeps?: number;
  open(): Promise<{ readonly url: string; close(): Promise<void> }>;
}

const running = (url: string) => async () => ({ url, close: async () => undefined });

/** The integration tests' servers: those from the environment or on localhost, and stand-ins for Kafka and SQS. */
export const BROKER_SERVERS: readonly BrokerServer[] = [
  { name: "memory", open: running("memory://here") },
  {
    name: "postgres",
    async open() {
      const server = process.env.DATABASE_URL;
      if (server === undefined) throw new Error("set DATABASE_URL to a PostgreSQL server");
      const databases = openDatabases(server);
      const { name, url } = await databases.create();
      await createBrokerTable(url);
      const close = async () => {
        await databases.drop(name);
        await databases.close();
      };
      return { url, close };
    },
  },
  { name: "redis", open: running(TEST_REDIS_URL) },
  { name: "nats", open: running(TEST_NATS_URL) },
  { name: "rabbitmq", open: running(TEST_RABBITMQ_URL) },
  {
    name: "kafka",
    standIn: "librdkafka's server in memory",
    keeps: 50_000, // the mock server retains 5 MiB per partition, then drops the oldest messages
    async open() {
      if (isKafkaMissing()) throw new Error("`npm run kafka` builds the server and the client");
      const server = await startMockKafka();
      return { url: `kafka://127.0.0.1:${server.port}`, close: () => server.kill() };
    },
  },
  {
    name: "sqs",
    standIn: "fauxqs, in memory",
    async open() {
      const { buildApp } = await import("fauxqs");
      const app = buildApp({ logger: false });
      const endpoint = await app.listen({ host: "127.0.0.1", port: 0 });
      return {
        url: `sqs://us-east-1?endpoint=${encodeURIComponent(endpoint)}`,
        close: async () => void (await app.close()),
      };
    },
  },
];
