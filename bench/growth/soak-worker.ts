/** The worker of the soak benchmark, in a process of its own. It answers each message with its readings. Argument: database URL. */
import { fromPgPool } from "@sagascope/core/postgres";
import { openBenchEngine } from "../contenders/bench-engine.ts";
import { growthProject } from "./growth-project.ts";
import { KEEP_MS, PURGE_MS, shortRetention } from "./short-retention.ts";

/**
 * The worker's resource use. Memory is read after a full garbage collection. Steps and CPU time are running totals, and
 * CPU time excludes those collections.
 */
export interface SoakReadings {
  readonly heapBytes: number;
  readonly heapReservedBytes: number;
  readonly rssBytes: number;
  readonly steps: number;
  readonly cpuMicros: number;
}

function cpuMicros(): number {
  const { user, system } = process.cpuUsage();
  return user + system;
}

process.once("disconnect", () => process.exit());
const engine = await openBenchEngine(process.argv[2] ?? "", growthProject(KEEP_MS), undefined, {
  timings: { upkeepMs: PURGE_MS },
  retentionOf: (pool) => shortRetention(fromPgPool(pool)),
});
await engine.start();

let collectingMicros = 0;
process.on("message", () => {
  const before = cpuMicros();
  globalThis.gc?.();
  const { heapUsed, heapTotal, rss } = process.memoryUsage();
  const readings: SoakReadings = {
    heapBytes: heapUsed,
    heapReservedBytes: heapTotal,
    rssBytes: rss,
    steps: engine.commits(),
    cpuMicros: before - collectingMicros,
  };
  collectingMicros += cpuMicros() - before;
  process.send?.(readings);
});
process.send?.("started");
