import { jetstreamManager } from "@nats-io/jetstream";
import { connect, headers } from "@nats-io/transport-node";
import { describe } from "vitest";
import { newId } from "../../kernel/ids.ts";
import { brokerContract } from "../../testing/contracts/brokers/broker.contract.ts";
import { isServerMissing, TEST_NATS_URL } from "../../testing/fixtures/network/test-servers.ts";
import { skipReason } from "../../testing/fixtures/skip-reason.ts";
import { natsBroker } from "./nats-broker.ts";

const isMissing = await isServerMissing(TEST_NATS_URL);

describe.skipIf(isMissing).concurrent.each([undefined, 1])(
  `NATS JetStream with prefetch %s [BRK-15]${skipReason(isMissing, "a NATS server")}`,
  (prefetch) => {
    brokerContract({
      concurrent: true,
      async open() {
        const prefix = `sagascope-test-${newId().slice(-12)}`;
        const client = await connect({ servers: new URL(TEST_NATS_URL).host });
        return {
          connect: (options) =>
            natsBroker({ url: TEST_NATS_URL, prefix, shards: 4, prefetch, ...options }),
          async putRaw(topic, body, fields = {}) {
            const told = headers();
            for (const [name, value] of Object.entries(fields)) told.set(name, value);
            client.publish(`${prefix}.${topic}.0`, body, { headers: told });
            await client.flush();
          },
          async close() {
            const manager = await jetstreamManager(client);
            for await (const { config } of manager.streams.list()) {
              if (config.name.startsWith(prefix)) await manager.streams.delete(config.name);
            }
            await client.close();
          },
        };
      },
    });
  },
);
