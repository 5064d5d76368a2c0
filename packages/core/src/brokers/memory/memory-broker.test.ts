// @soak: an imported file sets the size or the seed of these tests.
import { describe } from "vitest";
import { brokerContract } from "../../testing/contracts/brokers/broker.contract.ts";
import { endedConsumerCase } from "../../testing/contracts/brokers/run-through.contract.ts";
import { createMemoryBrokerServer, memoryBroker } from "./memory-broker.ts";

describe("the in-memory broker [BRK-15]", () => {
  brokerContract({
    concurrent: true,
    async open() {
      const server = createMemoryBrokerServer();
      return {
        connect: (options) => memoryBroker(server, options),
        putRaw: async (topic, body, headers) => server.put(topic, "raw", body, headers),
        close: async () => undefined,
      };
    },
  });
  const server = createMemoryBrokerServer();
  endedConsumerCase(() => memoryBroker(server));
});
