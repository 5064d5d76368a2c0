import { execFile } from "node:child_process";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { jetstream, jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import pg from "pg";
import {
  createCluster,
  type OwnCluster,
} from "../../apps/worker/src/services/worker/testing/own-cluster.ts";
import {
  startWorker,
  type WorkerProcess,
} from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { startOwnServer } from "../../packages/core/src/testing/fixtures/network/own-server.ts";

const EXAMPLE = path.resolve(import.meta.dirname, "../../examples/partitioned");

/** One PostgreSQL server of the example. */
export interface Deployment {
  readonly cluster: OwnCluster;
  readonly pool: pg.Pool;
  startWorker(): Promise<WorkerProcess>;
}

/** `examples/partitioned` on servers of its own. */
export interface Partitions {
  readonly deployments: readonly Deployment[];
  /** Run one of the example's scripts. */
  run(script: string, ...args: string[]): Promise<void>;
  /** Publish as `send.mjs` does, without a process per event. */
  send(type: string, subject: string, data: object, id: string): Promise<void>;
  /** Publish an event's JSON text unchanged. */
  resend(subject: string, text: string): Promise<void>;
  /** The number of messages in the stream that no intake has acknowledged. */
  backlog(): Promise<number>;
  stop(): Promise<void>;
}

/**
 * Start NATS with the example's configuration, and `count` PostgreSQL servers. No worker is started.
 *
 * @param options.settings - additional environment variables for the workers
 */
export async function startPartitions(
  count: number,
  options: { readonly settings?: Record<string, string> },
): Promise<Partitions> {
  const cleanUps: (() => Promise<unknown>)[] = [];
  const stop = async (): Promise<void> => {
    for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
  };
  try {
    const nats = await startOwnServer("nats-server", ({ port, folder }) => [
      ...["-c", path.join(EXAMPLE, "nats.conf"), "-a", "127.0.0.1", "-p", `${port}`],
      ...["-js", "-sd", folder],
    ]);
    cleanUps.push(nats.stop);
    const env = { NATS_URL: `nats://127.0.0.1:${nats.port}` };
    const run = async (...args: string[]): Promise<void> => {
      await promisify(execFile)(process.execPath, args, { cwd: EXAMPLE, env });
    };
    await run("create-stream.mjs");
    const connection = await connect({ servers: env.NATS_URL });
    cleanUps.push(() => connection.close());
    const client = jetstream(connection, { timeout: 60_000 });
    const manager = await jetstreamManager(connection, { timeout: 60_000 });

    const deployments: Deployment[] = [];
    for (let number = 1; number <= count; number += 1) {
      const cluster = await createCluster();
      cleanUps.push(cluster.remove);
      await cluster.start();
      const pool = new pg.Pool({ connectionString: cluster.url, max: 1 });
      pool.on("error", () => undefined); // the server may be crashed on purpose
      cleanUps.push(() => pool.end());
      const settings = { ...options.settings, ...env, DEPLOYMENT: `${number}/${count}` };
      const project = pathToFileURL(path.join(EXAMPLE, "sagascope.config.ts"));
      const start = async (): Promise<WorkerProcess> => {
        const worker = startWorker(cluster.url, "", project, settings);
        cleanUps.push(worker.kill);
        await worker.started;
        return worker;
      };
      deployments.push({ cluster, pool, startWorker: start });
    }
    const resend = async (subject: string, text: string): Promise<void> => {
      await client.publish(`accounts.${subject}`, text);
    };
    return {
      deployments,
      run,
      resend,
      stop,
      send(type, subject, data, id) {
        const event = { specversion: "1.0", source: "/teller", id, type, subject, data };
        return resend(subject, JSON.stringify(event));
      },
      async backlog() {
        const consumers = await manager.consumers.list("accounts").next();
        return consumers.reduce((sum, one) => sum + one.num_pending + one.num_ack_pending, 0);
      },
    };
  } catch (error) {
    await stop();
    throw error;
  }
}
