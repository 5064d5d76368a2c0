import pg from "pg";
import type { Arena, Contender, OpenContender } from "../contenders/contender.ts";
import { openServerCpu } from "../server-cpu.ts";
import type { Measurement, Task } from "./measurement.ts";
import { prepareWork } from "./prepare-work.ts";

/** Open a contender, prepare a task, measure the work, and close the contender. */
export async function measure(
  openContender: OpenContender,
  arena: Arena,
  task: Task,
): Promise<Measurement> {
  const pool = new pg.Pool({ connectionString: arena.databaseUrl, max: 1 });
  const contender = await openContender(arena);
  try {
    const work = await prepareWork(contender, task);
    // Vacuum and analyze, so that after the bulk insert every table has the planner statistics that it would have in
    // steady use.
    await pool.query("VACUUM (ANALYZE)");
    const stop = await startMeter(contender, pool);
    const timesMs = await work();
    const { afterCommitMs, notDurable } = contender;
    return { ...(await stop()), timesMs, afterCommitMs, notDurable };
  } finally {
    await contender.close();
    await pool.end();
  }
}

async function startMeter(contender: Contender, pool: pg.Pool) {
  const postgresCpu = await openServerCpu(pool);
  const serverCpu = contender.serverCpuSeconds ?? (async () => postgresCpu());
  const serverBefore = await serverCpu();
  const cpuBefore = process.cpuUsage();
  const startedAt = performance.now();
  return async () => {
    const seconds = (performance.now() - startedAt) / 1_000;
    const { user, system } = process.cpuUsage(cpuBefore);
    const serverAfter = await serverCpu();
    return {
      seconds,
      clientCpuSeconds: (user + system) / 1e6,
      serverCpuSeconds:
        serverBefore === undefined || serverAfter === undefined
          ? undefined
          : serverAfter - serverBefore,
    };
  };
}
