import os from "node:os";
import path from "node:path";
import { hashTree } from "./changes.mjs";
import { hasPassed, readResults, record } from "./results.mjs";
import { runJob } from "./run-job.mjs";

/**
 * Run jobs in order, two at a time. None starts after `minutes`, or after a signal.
 * @type {(jobs: import("./plan.mjs").Job[], journal: string, minutes?: number, run?: typeof runJob) => Promise<void>}
 */
export async function runQueue(jobs, journal, minutes = Infinity, run = runJob) {
  const [waiting, running, stop] = [new Set(jobs), new Set(), new AbortController()];
  const [before, tree, startedMs, elapsed] = [readResults(journal), hashTree(), Date.now(), time()];
  const mark = (name, files, as) => files.map((file) => record(journal, { name, file, ...as }));
  // Two jobs of any other suite would share a build folder, an installation or a small server.
  const canStart = ({ suite }) => suite === "unit" || suite === "int" || !running.has(suite);
  const interrupt = () => stop.abort();
  process.on("SIGINT", interrupt).on("SIGTERM", interrupt);
  for (const { name, files } of jobs) mark(name, files, { state: "queued" });
  await Promise.all([drain(), drain()]);
  process.off("SIGINT", interrupt).off("SIGTERM", interrupt);
  console.log(`took: all jobs, ${elapsed()}`);

  async function drain() {
    while (!stop.signal.aborted && Date.now() - startedMs < minutes * 60_000) {
      const job = [...waiting].find(canStart);
      if (!waiting.delete(job)) return;
      const report = path.resolve(journal, `../${job.suite}-${startedMs}-${jobs.indexOf(job)}`);
      const variables = { SAGASCOPE_TEST_JOB: JSON.stringify({ journal, name: job.name, tree }) };
      const took = time();
      running.add(job.suite);
      conclude(job, await run(job, report, variables, stop.signal));
      running.delete(job.suite);
      console.log(`took: ${job.name}, ${job.files.length} files, ${took()}`);
    }
  }

  function conclude({ name, files }, { code, skipped }) {
    const { find } = readResults(journal);
    if (skipped) mark(name, files, { state: "ended", skipped: [skipped] });
    // After a crash, any file of the job can be the cause.
    if (code && !stop.signal.aborted && files.every((file) => find(name, file).failed.length === 0))
      mark(name, files, { state: "ended", failed: [`its runner exited with code ${code}`] });
    for (const { file, failed, ...earlier } of files.flatMap((one) => before.find(name, one) ?? []))
      if (tree && earlier.tree === tree && failed.length > 0 && hasPassed(find(name, file)))
        console.log(`flaky: ${file} passed, but failed on the same code: ${failed[0]}`);
  }
}

/** @returns {() => string} describes the time since this call, and how the machine's cores spent it */
function time() {
  const sum = (kind) => os.cpus().reduce((total, { times }) => total + times[kind], 0);
  const read = () => [Date.now(), sum("user") + sum("nice") + sum("sys"), sum("idle")];
  const start = read();
  return () => {
    const [wall, busy, idle] = read().map((ms, at) => Math.round((ms - start[at]) / 1000));
    return `${wall} s; the cores were busy for ${busy} s and idle for ${idle} s`;
  };
}
