/**
 * Temporal's development server with its SQLite file, and a worker in this process. This is not its production setup,
 * which is a cluster on PostgreSQL or Cassandra. Each step is an activity, as its documentation recommends. Each
 * workflow is timed from `workflow.execute` to its result, over gRPC.
 *
 * Not provided in this setup: ordering per key, a shared transaction with the application's tables, published events.
 */
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Client, Connection } from "@temporalio/client";
import { DefaultLogger, NativeConnection, Runtime, Worker } from "@temporalio/worker";
import { findFreePort } from "../../apps/worker/src/services/processes/free-port.ts";
import { stopperOf } from "../contenders/child-servers.ts";
import { runInLoops } from "../contenders/closed-loops.ts";
import type { OpenContender } from "../contenders/contender.ts";
import { secondsOf } from "../server-cpu.ts";

const TASK_QUEUE = "bench";
const FIRST_RUNS = 200;
const FIRST_AT_ONCE = 10;
const CONNECT_MS = 60_000;

Runtime.install({ logger: new DefaultLogger("ERROR") });

const echo = async (input: { readonly order: number }) => input;

export const openContender: OpenContender = async ({ temporalCli }) => {
  if (temporalCli === undefined) throw new Error("temporal needs its CLI");
  const folder = await mkdtemp(join(tmpdir(), "temporal-"));
  const port = await findFreePort();
  const flags = ["--headless", "--ip", "127.0.0.1", "--port", String(port), "--log-level", "never"];
  const file = [
    "--db-filename",
    join(folder, "temporal.db"),
    "--sqlite-pragma",
    "journal_mode=WAL",
  ];
  const server = spawn(temporalCli, ["server", "start-dev", ...flags, ...file], {
    stdio: ["ignore", "ignore", "inherit"],
    env: { HOME: folder, TEMPORAL_VERSION_CHECK_DISABLED: "1" },
  });
  const stopServer = stopperOf(server);
  const address = `127.0.0.1:${port}`;
  const connection = await Connection.connect({ address, connectTimeout: CONNECT_MS });
  const native = await NativeConnection.connect({ address });
  const worker = await Worker.create({
    connection: native,
    taskQueue: TASK_QUEUE,
    workflowsPath: fileURLToPath(new URL("temporal-workflow.ts", import.meta.url)),
    activities: { reserve: echo, charge: echo, ship: echo },
  });
  const working = worker.run();
  const client = new Client({ connection });
  const run = (order: number): Promise<void> =>
    client.workflow.execute("fulfil", {
      taskQueue: TASK_QUEUE,
      workflowId: randomUUID(),
      args: [order],
    });
  await runInLoops(FIRST_RUNS, FIRST_AT_ONCE, run);
  return {
    workflows: async (count, atOnce) => () => runInLoops(count, atOnce, run),
    alone: async () => () => run(0),
    serverCpuSeconds: async () => secondsOf(server.pid ?? 0),
    async close() {
      worker.shutdown();
      await working;
      await Promise.all([native.close(), connection.close()]);
      await stopServer();
      await rm(folder, { recursive: true });
    },
  };
};
