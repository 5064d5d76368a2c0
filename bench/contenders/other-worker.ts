/** A worker in another process. That process also serves the warm-up. Its CPU time counts as the server's. */
import { fork } from "node:child_process";
import { once } from "node:events";
import pg from "pg";
import { openServerCpu, secondsOf } from "../server-cpu.ts";
import { WORKER_OPTIONS } from "./client-workflows.ts";

export interface WorkerOrder {
  readonly databaseUrl: string | undefined;
  readonly sealKeys: string;
}

const worker = fork(new URL("worker-process.ts", import.meta.url));

/** Move the worker to this database, or stop it. */
export async function runOtherWorker(databaseUrl?: string): Promise<void> {
  worker.send({ databaseUrl, sealKeys: WORKER_OPTIONS.sealKeys } satisfies WorkerOrder);
  await once(worker, "message");
}

/** @returns a reader of the CPU seconds of the worker and PostgreSQL */
export async function openOtherCpu(databaseUrl: string): Promise<() => Promise<number>> {
  const pool = new pg.Pool({ connectionString: databaseUrl });
  const databaseCpu = await openServerCpu(pool).finally(() => pool.end());
  return async () => secondsOf(worker.pid as number) + (databaseCpu() ?? 0);
}
