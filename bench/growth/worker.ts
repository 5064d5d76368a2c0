/**
 * The worker of one run, in its own process so that its memory can be measured in isolation. Arguments: database URL,
 * case, run, size.
 */
import { openBenchEngine } from "../contenders/bench-engine.ts";
import { CASES } from "./cases.ts";
import { growthProject } from "./growth-project.ts";

/** The readings that the worker process sends to its parent. */
export interface WorkerReadings {
  readonly seconds: number;
  readonly workerCpuSeconds: number;
  readonly peakRssBytes: number;
}

const SAMPLE_MS = 20;

const [databaseUrl = "", caseName, runName, size] = process.argv.slice(2);
const run = CASES.find(({ name }) => name === caseName)?.runs.find(({ name }) => name === runName);
if (run === undefined) throw new Error(`there is no run '${runName}' of case '${caseName}'`);
process.once("disconnect", () => process.exit());

const engine = await openBenchEngine(databaseUrl, growthProject());
let peakRssBytes = 0;
setInterval(() => {
  peakRssBytes = Math.max(peakRssBytes, process.memoryUsage.rss());
}, SAMPLE_MS);
const cpuBefore = process.cpuUsage();
const startedAt = performance.now();
await run.work(engine, Number(size));
const seconds = (performance.now() - startedAt) / 1_000;
const { user, system } = process.cpuUsage(cpuBefore);
const readings: WorkerReadings = { seconds, workerCpuSeconds: (user + system) / 1e6, peakRssBytes };
await engine.close();
process.send?.(readings, () => process.exit());
