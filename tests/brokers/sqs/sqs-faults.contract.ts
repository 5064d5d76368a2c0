import { buildApp } from "fauxqs";
import { afterAll, beforeAll } from "vitest";
import { sqsBroker } from "../../../packages/core/src/brokers/sqs/sqs-broker.ts";
import { brokerFaultsContract } from "../../../packages/core/src/testing/contracts/brokers/broker-faults.contract.ts";
import {
  type FaultProxy,
  faultsOf,
  startFaultProxy,
} from "../../../packages/core/src/testing/fixtures/network/fault-proxy.ts";

/** Why the restart tests are skipped. The real service does persist its queues. */
const IN_MEMORY = "the test server keeps its queues in memory";

export function sqsFaults(): void {
  const app = buildApp({ logger: false });
  let proxy: FaultProxy;

  beforeAll(async () => {
    const { hostname, port } = new URL(await app.listen({ host: "127.0.0.1", port: 0 }));
    proxy = await startFaultProxy({ host: hostname, port: Number(port) });
  });
  afterAll(async () => {
    await proxy?.close();
    await app.close();
  });

  const settings = () => ({
    leaseMs: 3_000,
    timeoutMs: 2_000,
    client: {
      endpoint: `http://127.0.0.1:${proxy.port}`,
      region: "us-east-1",
      credentials: { accessKeyId: "test", secretAccessKey: "test" },
      useQueueUrlAsEndpoint: false, // otherwise the client would bypass the proxy
    },
  });
  brokerFaultsContract({ restarts: IN_MEMORY }, () => ({
    connect: (options) => sqsBroker({ ...settings(), ...options }),
    elsewhere: () => ({
      imports: {
        sqsBroker: new URL("../../../packages/core/src/brokers/sqs/sqs-broker.ts", import.meta.url)
          .href,
      },
      broker: `sqsBroker(${JSON.stringify(settings())})`,
    }),
    ...faultsOf(proxy),
  }));
}
