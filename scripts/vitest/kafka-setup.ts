import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import {
  type OwnKafka,
  startOwnKafka,
} from "../../packages/core/src/testing/fixtures/own-kafka.ts";

/**
 * Global setup for the integration tests: one Kafka server for all files of a run. Most runs need none, so it starts
 * when `sharedKafka` first asks for its ports, at the address in SAGASCOPE_TEST_KAFKA_SERVER.
 */
export default async function setup(): Promise<(() => Promise<void>) | undefined> {
  if (process.env.SAGASCOPE_TEST_KAFKA_SERVER) return undefined;
  let starting: Promise<OwnKafka> | undefined;
  const launcher = createServer((_, response) => {
    starting ??= startOwnKafka();
    starting.then(
      (kafka) => response.end(JSON.stringify(kafka)),
      (error: unknown) => response.writeHead(500).end(String(error)),
    );
  });
  await once(launcher.listen(0, "127.0.0.1"), "listening");
  const { port } = launcher.address() as AddressInfo;
  process.env.SAGASCOPE_TEST_KAFKA_SERVER = `http://127.0.0.1:${port}`;
  return async () => {
    launcher.close().closeAllConnections();
    await (await starting?.catch(() => undefined))?.stop();
  };
}
