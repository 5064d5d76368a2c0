// The system under test: a PostgreSQL server of its own, and real worker processes.

import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import type pg from "pg";
import {
  createCluster,
  type OwnCluster,
} from "../../apps/worker/src/services/worker/testing/own-cluster.ts";
import {
  startWorker,
  type WorkerProcess,
} from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { outboxTableSql } from "../../packages/core/src/stores/postgres/outbox/table/outbox-table-sql.ts";
import { REFERENCES_SETTING } from "../../packages/core/src/stores/postgres/results/reference-switch.ts";
import { writeSetting } from "../../packages/core/src/stores/postgres/settings.ts";
import { fromPg } from "../../packages/core/src/stores/postgres/sql.ts";
import {
  BROKER_TABLE,
  openCalmPool,
} from "../../packages/core/src/testing/fixtures/outbox/test-outbox-broker.ts";
import { type OnCall, startOnCall } from "./on-call.ts";
import type { Fault } from "./plan.ts";

export const LEASE_MS = 3_000;
const PROJECT_FILE = new URL("./fault-project.ts", import.meta.url);
const APPLICATION_FILE = new URL("./application.ts", import.meta.url);

export interface Deployment {
  readonly cluster: OwnCluster;
  readonly pool: pg.Pool;
  readonly onCall: OnCall;
  /** Where a failed run leaves its evidence. */
  readonly folder: string;
  /** The file to which the callback actors append what they receive. */
  readonly socketFile: string;
  /** Every worker that was started. */
  readonly workers: readonly WorkerProcess[];
  /** The workers that no fault has ended. */
  readonly live: Set<WorkerProcess>;
  /** One worker of each version is embedded in an application. This is the latest to have started. */
  application?: WorkerProcess;
  /** The version of the sagas that new workers run. */
  version: number;
  start(): Promise<void>;
  addWorker(): Promise<void>;
  remove(): Promise<void>;
}

export async function createDeployment(
  seed: number,
  faults: readonly Fault[],
  servicesUrl: string,
): Promise<Deployment> {
  const folder = path.resolve(import.meta.dirname, `../../.reports/faults/${seed}`);
  const socketFile = path.join(folder, "sockets.txt");
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  writeFileSync(socketFile, "");
  const cluster = await createCluster();
  const pool = openCalmPool({ connectionString: cluster.url, max: 2, idleTimeoutMillis: 0 });
  const workers: WorkerProcess[] = [];
  const onCall = await startOnCall(pool);
  const settings = {
    ...onCall.settings,
    SAGASCOPE_LEASE_MS: String(LEASE_MS),
    SAGASCOPE_HEARTBEAT_MS: String(LEASE_MS / 4),
    SAGASCOPE_SESSION_GRACE_MS: "1000",
    SAGASCOPE_SWEEP_MS: "1000",
    SAGASCOPE_CACHE_MB: "1", // so that instances are evicted and loaded again
    SAGASCOPE_STOP_MS: "2000",
  };
  const applications = new Map<number, WorkerProcess>();
  const deployment: Deployment = {
    cluster,
    pool,
    onCall,
    folder,
    socketFile,
    workers,
    live: new Set(),
    version: 0,
    async start() {
      await cluster.start();
      await pool.query(outboxTableSql(BROKER_TABLE));
      await Promise.all([deployment.addWorker(), deployment.addWorker()]);
      await onCall.subscribe();
      await writeSetting(fromPg(pool), REFERENCES_SETTING, 0); // so that every result becomes a reference
    },
    async addWorker() {
      const embeds = !applications.get(deployment.version)?.isRunning();
      const env = {
        ...settings,
        // So that every event is loaded separately. An application would hand over no start with so little memory.
        ...(!embeds && { SAGASCOPE_IN_FLIGHT_MB: "2" }),
        // So that retries reach their bound during an outage.
        ...(embeds && { SAGASCOPE_CALLS_MAX: "24" }),
        TEST_FAULT_PROJECT: JSON.stringify({
          seed,
          faults,
          version: deployment.version,
          socketFile,
        }),
      };
      const program = embeds ? APPLICATION_FILE : undefined;
      const worker = startWorker(cluster.url, servicesUrl, PROJECT_FILE, env, program);
      if (embeds) applications.set(deployment.version, worker);
      workers.push(worker);
      deployment.live.add(worker);
      await worker.started;
      if (embeds) deployment.application = worker;
    },
    async remove() {
      await Promise.all(workers.map((worker) => worker.kill()));
      onCall.close();
      await cluster.remove();
      await pool.end();
    },
  };
  return deployment;
}
