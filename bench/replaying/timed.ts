import type { ServerCpu } from "../server-cpu.ts";

/** How long something took. On a busy machine, CPU time is the steadier figure. */
export interface Timing {
  readonly seconds: number;
  readonly cpuSeconds: number;
  /** CPU seconds of the whole PostgreSQL server; absent if the server is remote. */
  readonly serverCpuSeconds?: number;
}

/** Run something and return its timing with its result. */
export async function timed<Result>(
  serverCpu: ServerCpu,
  run: () => Promise<Result>,
): Promise<[Timing, Result]> {
  const serverBefore = serverCpu();
  const startMs = performance.now();
  const startCpu = process.cpuUsage();
  const result = await run();
  const { user, system } = process.cpuUsage(startCpu);
  const seconds = (performance.now() - startMs) / 1_000;
  const server =
    serverBefore === undefined
      ? {}
      : { serverCpuSeconds: (serverCpu() ?? serverBefore) - serverBefore };
  return [{ seconds, cpuSeconds: (user + system) / 1e6, ...server }, result];
}
