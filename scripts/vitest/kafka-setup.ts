import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import {
  field,
  sendKafkaRequest,
} from "../../packages/core/src/testing/fixtures/brokers/kafka-requests.ts";
import {
  type OwnKafka,
  startOwnKafka,
} from "../../packages/core/src/testing/fixtures/brokers/own-kafka.ts";
import { eventually } from "../../packages/core/src/testing/fixtures/eventually.ts";

const OFFSET_FETCH = [9, 2] as const;
const FIND_COORDINATOR = [10, 0] as const;
/** One group for each of the three partitions of the server's offsets topic. */
const GROUPS = ["a", "b", "c"];

/**
 * Global setup for the integration tests: one Kafka server for all files of a run. Most runs need none, so it starts
 * when `sharedKafka` first asks for its ports, at the address in SAGASCOPE_TEST_KAFKA_SERVER.
 */
export default async function setup(): Promise<(() => Promise<void>) | undefined> {
  if (process.env.SAGASCOPE_TEST_KAFKA_SERVER) return undefined;
  let starting: Promise<OwnKafka> | undefined;
  let ready: Promise<OwnKafka> | undefined;
  const launcher = createServer((_, response) => {
    starting ??= startOwnKafka();
    ready ??= starting.then(awaitCoordinator);
    ready.then(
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

/** A new server creates its offsets topic on first use, and refuses queries about groups until it has loaded it. */
async function awaitCoordinator(kafka: OwnKafka): Promise<OwnKafka> {
  const port = Number(kafka.nodes[0]?.open);
  for (const group of GROUPS.map(field.string)) {
    await eventually("Kafka's group coordinator", async () => {
      await sendKafkaRequest(port, FIND_COORDINATOR, [group]);
      const response = await sendKafkaRequest(port, OFFSET_FETCH, [group, field.array([])]);
      return response.readInt16BE(response.length - 2) === 0;
    });
  }
  return kafka;
}
