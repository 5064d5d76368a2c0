import os from "node:os";
import { prepareChromium } from "../steps/browser.mjs";
import { installNewestClients } from "../steps/newest-clients.mjs";
import { fromRoot } from "../steps/paths.mjs";
import { runNode } from "../steps/run-node.mjs";
import { tierOf } from "./plan.mjs";

const REPORTER = fromRoot("scripts/queue/reporter.mjs");
const CORES_PER_SLOT = Math.ceil(os.availableParallelism() / 2);
/** Integration tests often wait for a server, but many at once would exhaust its connections. */
const WORKERS = { unit: CORES_PER_SLOT, int: Math.min(3, CORES_PER_SLOT + 1) };

/** @type {(job: import("./plan.mjs").Job, report: string, variables: object, signal: AbortSignal) => Promise<{ code?: number, skipped?: string }>} */
export async function runJob({ suite, files, slice }, report, variables, signal) {
  const env = { ...process.env, ...variables, SAGASCOPE_TEST_SLICE: slice };
  const node = suite === "newest-node" ? env.SAGASCOPE_TEST_NEWEST_NODE : undefined;
  const run = async (args) => ({ code: await runNode([...args, ...files], env, { signal, node }) });
  if (suite === "e2e") {
    const browser = await prepareChromium();
    if (browser.kind === "missing") return { skipped: browser.advice };
    env.CHROMIUM_PATH = browser.path;
    env.SAGASCOPE_TEST_TIER = tierOf(files[0]);
    env.PLAYWRIGHT_JSON_OUTPUT_NAME = `${report}.json`;
    const options = ["--config=e2e", `--reporter=list,json,${REPORTER}`, `--output=${report}`];
    return run(["node_modules/@playwright/test/cli.js", "test", ...options]);
  }
  // The other suites run at normal size, on the versions that `.ci/setup` provides.
  if (!(suite in WORKERS)) env.SAGASCOPE_SOAK = "";
  if (/sql|versions/.test(suite)) env.SAGASCOPE_TEST_DATABASE_URL ??= env.SAGASCOPE_TEST_PG_15;
  if (/rabbit|versions/.test(suite)) env.SAGASCOPE_TEST_RABBITMQ_BIN ??= env.SAGASCOPE_TEST_RMQ_4;
  if (suite === "clients") env.SAGASCOPE_TEST_CLIENTS = installNewestClients();
  const options = ["default", "json", REPORTER].map((name) => `--reporter=${name}`);
  options.push(`--outputFile.json=${report}.json`, `--maxWorkers=${WORKERS[suite] ?? 2}`);
  if (suite === "rabbitmq") options.push("--testNamePattern=RabbitMQ");
  // Transform each module once for all jobs. Only in CI, because the cache misses changes to a package's `exports`.
  if (env.CI && suite !== "clients") options.push("--experimental.fsModuleCache=true");
  return run(["node_modules/vitest/vitest.mjs", "run", ...options]);
}
