/** How long something took. On a busy machine, the CPU time of this process is the steadier figure. */
export interface Timing {
  readonly seconds: number;
  readonly cpuSeconds: number;
}

/** Run something and return its timing with its result. */
export async function timed<Result>(run: () => Promise<Result>): Promise<[Timing, Result]> {
  const startMs = performance.now();
  const startCpu = process.cpuUsage();
  const result = await run();
  const { user, system } = process.cpuUsage(startCpu);
  const seconds = (performance.now() - startMs) / 1_000;
  return [{ seconds, cpuSeconds: (user + system) / 1e6 }, result];
}
