import { afterAll, beforeAll } from "vitest";
import { redisStreamsBroker } from "../../../packages/core/src/brokers/redis-streams/redis-streams-broker.ts";
import { newId } from "../../../packages/core/src/kernel/ids.ts";
import { brokerFaultsContract } from "../../../packages/core/src/testing/contracts/brokers/broker-faults.contract.ts";
import {
  type FaultProxy,
  faultsOf,
  startFaultProxy,
} from "../../../packages/core/src/testing/fixtures/network/fault-proxy.ts";
import {
  type OwnServer,
  startOwnServer,
} from "../../../packages/core/src/testing/fixtures/network/own-server.ts";

export function redisFaults(): void {
  let server: OwnServer;
  let proxy: FaultProxy;
  const keyPrefix = `sagascope-test-${newId()}`;

  beforeAll(async () => {
    server = await startOwnServer("redis-server", ({ port, folder }) => [
      ...["--port", String(port), "--bind", "127.0.0.1", "--dir", folder, "--save", ""],
      ...["--appendonly", "yes", "--appendfsync", "always"],
    ]);
    proxy = await startFaultProxy({ host: "127.0.0.1", port: server.port });
  });
  afterAll(async () => {
    await proxy?.close();
    await server?.stop();
  });

  const settings = () => ({
    url: `redis://127.0.0.1:${proxy.port}`,
    keyPrefix,
    shards: 2,
    leaseMs: 3_000,
    timeoutMs: 2_000,
  });
  brokerFaultsContract({ restarts: true }, () => ({
    connect: (options) => redisStreamsBroker({ ...settings(), ...options }),
    elsewhere: () => ({
      imports: {
        redisStreamsBroker: new URL(
          "../../../packages/core/src/brokers/redis-streams/redis-streams-broker.ts",
          import.meta.url,
        ).href,
      },
      broker: `redisStreamsBroker(${JSON.stringify(settings())})`,
    }),
    ...faultsOf(proxy),
    restart: () => server.killAndRestart(),
  }));
}
