import { afterAll, afterEach, beforeAll, describe } from "vitest";
import type { Broker } from "../../../brokers/broker.ts";
import { consumingCases } from "./consuming.contract.ts";
import {
  type BrokerContractOptions,
  type BrokerUnderTest,
  type ContractBench,
  newTopic,
} from "./contract-bench.ts";
import { orderCases } from "./order.contract.ts";
import { settlingCases } from "./settling.contract.ts";
import { unreadableCases } from "./unreadable.contract.ts";

/**
 * Test the guarantees that every broker gives publishers and consumers [BRK-15]. Call this function inside a `describe`
 * named after the implementation.
 */
export function brokerContract(options: BrokerContractOptions): void {
  let server: BrokerUnderTest;
  const brokers: Broker[] = [];

  beforeAll(async () => {
    server = await options.open();
  });
  const closeBrokers = async () => {
    await Promise.all(brokers.splice(0).map((broker) => broker.close({ drainMs: 0 })));
  };
  const { concurrent = false } = options;
  if (!concurrent) afterEach(closeBrokers);
  afterAll(async () => {
    await closeBrokers();
    await server?.close();
  });

  const connect: ContractBench["connect"] = (settings) => {
    const broker = server.connect(settings);
    brokers.push(broker);
    return broker;
  };
  const bench: ContractBench = {
    connect,
    async topic() {
      const name = newTopic();
      await connect().createTopics([name]);
      return name;
    },
    putRaw: (...message) => server.putRaw(...message),
  };
  describe("as a broker", { concurrent }, () => {
    consumingCases(bench);
    settlingCases(bench);
    orderCases(bench);
    unreadableCases(bench);
  });
}
