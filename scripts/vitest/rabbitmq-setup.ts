import { startOwnRabbit } from "../../packages/core/src/testing/fixtures/brokers/own-rabbitmq.ts";

/**
 * Global setup for the integration tests. If SAGASCOPE_TEST_RABBITMQ_BIN names a RabbitMQ installation, starts a node
 * of it for this run, which the tests use instead of the machine's server.
 */
export default async function setup(): Promise<(() => Promise<void>) | undefined> {
  if (!process.env.SAGASCOPE_TEST_RABBITMQ_BIN) return undefined;
  const server = await startOwnRabbit(undefined, []);
  process.env.SAGASCOPE_TEST_RABBITMQ_URL = `amqp://guest:guest@127.0.0.1:${server.port}`;
  return server.stop;
}
