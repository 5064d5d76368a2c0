import { describe } from "vitest";
import { createMemoryOutbox } from "../stores/memory/outbox/memory-outbox.ts";
import { brokerContract } from "../testing/contracts/brokers/broker.contract.ts";
import { outboxBroker } from "./outbox-broker.ts";

describe("a broker on an in-memory outbox table [BRK-15]", () => {
  brokerContract({
    concurrent: true,
    async open() {
      const { storage, add } = createMemoryOutbox();
      const put = async (message: Parameters<typeof add>[0][number]) => void add([message]);
      return {
        connect: (options) => outboxBroker({ storage, publish: put, pollMs: 5, ...options }),
        putRaw: async (topic, payload, headers = {}) => put({ topic, payload, headers }),
        close: async () => undefined,
      };
    },
  });
});
