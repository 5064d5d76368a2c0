import { ConfiguredClient } from "@sagascope/core/internal";
import { eventually, startFaultProxy } from "@sagascope/core/internal/testing";
import { onTestFinished } from "vitest";
import { createCluster, type OwnCluster } from "./own-cluster.ts";

const host = "127.0.0.1";

/**
 * Start a primary with a chain of asynchronous standbys, behind proxies that always point at the current primary.
 * Everything is removed when the test finishes.
 */
export async function startReplicatedDatabase(standbyCount: number) {
  let primary = await createCluster();
  onTestFinished(primary.remove);
  const copies = await Promise.all(Array.from({ length: standbyCount }, () => primary.copy()));
  for (const copy of copies) onTestFinished(copy.remove);
  await primary.start();
  const standbys = await Promise.all(
    copies.map(async (cluster, at) => {
      const link = await startFaultProxy({ host, port: (copies[at - 1] ?? primary).port });
      onTestFinished(link.close);
      cluster.write("standby.signal", "");
      await cluster.start([`primary_conninfo = 'host=${host} port=${link.port} user=postgres'`]);
      return { cluster, link };
    }),
  );
  const target = { host, port: primary.port };

  return {
    /** Open a new fault-injecting proxy to the current primary. */
    async endpoint() {
      const proxy = await startFaultProxy(target);
      onTestFinished(proxy.close);
      return { ...proxy, url: `postgresql://postgres@${host}:${proxy.port}/postgres` };
    },
    /**
     * Promote the next standby. The standby has everything committed before this call, and nothing committed by
     * `whileLagging`.
     */
    async failOver(whileLagging: () => Promise<void>) {
      const next = standbys.shift();
      if (next === undefined) throw new Error("no standby is left");
      const written = await ask(primary, "pg_current_wal_flush_lsn()");
      await eventually("the standby to catch up", () =>
        ask(next.cluster, `pg_last_wal_replay_lsn() >= '${written}'`),
      );
      next.link.refuse(true);
      next.link.cut();
      await whileLagging();
      await primary.crash();
      primary = next.cluster;
      target.port = primary.port; // redirect before promoting, so that clients reach the standby while it is still read-only
      await primary.promote();
    },
  };
}

async function ask({ url }: OwnCluster, expression: string): Promise<unknown> {
  const client = await new ConfiguredClient({ connectionString: url }).connect();
  const { rows } = await client.query(`SELECT ${expression} AS value`).finally(() => client.end());
  return rows[0].value;
}
