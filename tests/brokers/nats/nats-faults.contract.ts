import { afterAll, beforeAll, expect, it } from "vitest";
import { natsBroker } from "../../../packages/core/src/brokers/nats/nats-broker.ts";
import { newId } from "../../../packages/core/src/kernel/ids.ts";
import { brokerFaultsContract } from "../../../packages/core/src/testing/contracts/brokers/broker-faults.contract.ts";
import {
  envelopeOf,
  newTopic,
  takeOne,
} from "../../../packages/core/src/testing/contracts/brokers/contract-bench.ts";
import {
  type FaultProxy,
  faultsOf,
  startFaultProxy,
} from "../../../packages/core/src/testing/fixtures/network/fault-proxy.ts";
import {
  type OwnServer,
  startOwnServer,
} from "../../../packages/core/src/testing/fixtures/network/own-server.ts";

export function natsFaults(): void {
  let server: OwnServer;
  let proxy: FaultProxy;
  const prefix = `sagascope-test-${newId().slice(-12)}`;

  beforeAll(async () => {
    server = await startOwnServer("nats-server", ({ port, folder }) => [
      ...["-a", "127.0.0.1", "-p", String(port), "-js", "-sd", folder],
    ]);
    proxy = await startFaultProxy({ host: "127.0.0.1", port: server.port });
  });
  afterAll(async () => {
    await proxy?.close();
    await server?.stop();
  });

  const settings = () => ({
    url: `nats://127.0.0.1:${proxy.port}`,
    prefix,
    shards: 2,
    leaseMs: 3_000,
    timeoutMs: 2_000,
    connection: { ignoreClusterUpdates: true }, // otherwise the client would discover the server behind the proxy
  });
  brokerFaultsContract({ restarts: true }, () => ({
    connect: (options) => natsBroker({ ...settings(), ...options }),
    elsewhere: () => ({
      imports: {
        natsBroker: new URL(
          "../../../packages/core/src/brokers/nats/nats-broker.ts",
          import.meta.url,
        ).href,
      },
      broker: `natsBroker(${JSON.stringify(settings())})`,
    }),
    ...faultsOf(proxy),
    restart: () => server.killAndRestart(),
  }));

  it("closes while the server is unreachable", async () => {
    const [broker, topic] = [natsBroker(settings()), newTopic()];
    await broker.publish(topic, envelopeOf("a", 1));
    await (await takeOne(broker, topic)).ack();
    faultsOf(proxy).away(true);
    try {
      await expect(broker.close()).resolves.toBeUndefined();
    } finally {
      faultsOf(proxy).away(false);
    }
  });
}
