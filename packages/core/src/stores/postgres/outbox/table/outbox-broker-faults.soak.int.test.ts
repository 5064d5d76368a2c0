// @soak: an imported file sets the size or the seed of these tests.
import type pg from "pg";
import { afterAll, beforeAll, describe } from "vitest";
import { brokerFaultsContract } from "../../../../testing/contracts/brokers/broker-faults.contract.ts";
import {
  type FaultProxy,
  faultsOf,
  startFaultProxy,
} from "../../../../testing/fixtures/network/fault-proxy.ts";
import {
  BROKER_TABLE,
  openCalmPool,
  outboxBrokerOn,
} from "../../../../testing/fixtures/outbox/test-outbox-broker.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../../testing/fixtures/postgres/test-database.ts";
import { outboxTableSql } from "./outbox-table-sql.ts";

/**
 * The reason for skipping the tests that kill the server. The tests in apps/worker cover that case, because they can
 * start a dedicated PostgreSQL server.
 */
const SHARED = "the test server is shared";
/** Users must set these to survive an unresponsive server, because `pg` waits forever by default. */
const TIMEOUTS = { connectionTimeoutMillis: 2_000, query_timeout: 2_000 };
const LEASE = { leaseMs: 3_000 };

describe("a broker on a PostgreSQL table, under faults", () => {
  let database: TestDatabase;
  let proxy: FaultProxy;
  let pool: pg.Pool;
  const settings = () => {
    const url = new URL(database.url);
    url.host = `127.0.0.1:${proxy.port}`;
    return { connectionString: url.href, ...TIMEOUTS };
  };

  beforeAll(async () => {
    database = await createTestDatabase();
    await database.pool.query(outboxTableSql(BROKER_TABLE));
    const { hostname, port } = new URL(database.url);
    proxy = await startFaultProxy({ host: hostname, port: Number(port || 5_432) });
    pool = openCalmPool(settings());
  });
  afterAll(async () => {
    await pool?.end();
    await proxy?.close();
    await database?.drop();
  });

  brokerFaultsContract({ restarts: SHARED }, () => ({
    connect: (options) => outboxBrokerOn(pool, { ...LEASE, ...options }),
    elsewhere: () => {
      const bench = new URL(
        "../../../../testing/fixtures/outbox/test-outbox-broker.ts",
        import.meta.url,
      ).href;
      return {
        imports: { openCalmPool: bench, outboxBrokerOn: bench },
        broker: `outboxBrokerOn(openCalmPool(${JSON.stringify(settings())}), ${JSON.stringify(LEASE)})`,
      };
    },
    ...faultsOf(proxy),
  }));
});
