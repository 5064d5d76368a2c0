import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import { basename } from "node:path";
import { listBrowserTests, prepareChromium } from "./browser.mjs";
import {
  addTotals,
  countPlaywright,
  countVitest,
  listPlaywrightFailures,
  listPlaywrightSkips,
  listVitestFailures,
  listVitestSkips,
  NOTHING,
  withoutUnselected,
} from "./count-results.mjs";
import { installNewestClients } from "./newest-clients.mjs";
import { fromRoot } from "./paths.mjs";
import { runNode } from "./run-node.mjs";
import { suiteOf } from "./test-files.mjs";

const VITEST = fromRoot("node_modules/vitest/vitest.mjs");
const PLAYWRIGHT = fromRoot("node_modules/@playwright/test/cli.js");
/** `.ci/run` sets the variable, to learn which files a stage had not finished at its deadline. */
const PROGRESS_REPORTERS = process.env.SAGASCOPE_TEST_PROGRESS
  ? [fromRoot("scripts/steps/progress-reporter.mjs")]
  : [];

/** The integration tests whose result depends on the server version: migrations, roles, SQL and query plans. */
const VERSION_DEPENDENT = [
  "prisma/src/",
  "packages/core/src/stores/postgres/",
  "packages/core/src/runtime/engine.int",
  "apps/web/src/server/reads/",
  "apps/web/src/server/access/limited-role",
  "apps/worker/src/cli/separate-roles",
  "scripts/compatibility/",
  "bench/read-plans",
];

/** The files with RabbitMQ's broker and dead-letter contracts, and its adapter's own tests. */
const RABBITMQ_CONTRACTS = [
  "packages/core/src/brokers/rabbitmq/",
  "packages/core/src/brokers/dead-letter-queue.slow.int",
  "packages/core/src/runtime/rabbitmq-round-trip",
];

/** What CI repeats on PostgreSQL 15 and RabbitMQ 4: the migrations, the roles, the engine's SQL and query plans, and the broker contract. */
const VERSION_SAMPLE = [
  "prisma/src/migrate.int",
  "apps/worker/src/cli/separate-roles.slow.int",
  "packages/core/src/stores/postgres/postgres-engine-stores.int",
  "packages/core/src/stores/postgres/due-work-plans.int",
  "packages/core/src/runtime/engine.int",
  "apps/web/src/server/reads/instances/list-instances.slow.int",
  "packages/core/src/brokers/rabbitmq/rabbitmq-broker.slow.int",
];

/** The files that test the adapters on their servers. */
const ADAPTERS = ["packages/core/src/brokers/", "packages/core/src/runtime/rabbitmq-round-trip"];

const SUITES = {
  unit: (run) =>
    runVitest(run, [
      "--project=unit",
      "--project=web",
      `--maxWorkers=${os.availableParallelism()}`,
    ]),
  int: (run) => runVitest(run, ["--project=int"]),
  e2e: runPlaywright,
  // Run two files at a time, to stay within a default PostgreSQL server's 100 connections.
  sql: (run) => runVitest(run, ["--project=int", "--maxWorkers=2", ...VERSION_DEPENDENT]),
  rabbitmq: (run) => runVitest(run, ["--project=int", ...RABBITMQ_CONTRACTS], /RabbitMQ/),
  // The sample is small, so it runs whole, in whichever tier its files are.
  versions: ({ report }) =>
    runVitest({ report, env: {} }, ["--project=int", "--maxWorkers=2", ...VERSION_SAMPLE]),
  clients: ({ report, env }) =>
    runVitest({ report, env: { ...env, SAGASCOPE_TEST_CLIENTS: installNewestClients() } }, [
      "--project=int",
      ...ADAPTERS,
    ]),
};
/** `.ci/run` also names these, to run the slow tier in separate stages. */
const DEFAULT_SUITES = ["unit", "int", "e2e"];
const TIERS = ["quick", "slow", "soak"];

/**
 * Run the named suites, or the default ones, and count the results.
 *
 * @param options.tiers - run sequentially; see `scripts/vitest/test-tier.ts`
 * @param options.group - instead of tiers: a `name` for the reports, and the `files` to run, or else all files of the suites
 * @param options.noSkips - whether a skipped test counts as a failure
 */
export async function runSuites(names, { tiers, group, noSkips }) {
  requireKnown("suite", names, Object.keys(SUITES));
  requireKnown("tier", tiers, TIERS);
  mkdirSync(fromRoot(".reports"), { recursive: true });
  const suites = names.length > 0 ? names : DEFAULT_SUITES;
  // The browser journeys run one at a time and often wait, so the other suites run concurrently with them.
  const queues = [suites.filter((name) => name === "e2e"), suites.filter((name) => name !== "e2e")];
  const rounds = group ? [group] : tiers.map((name) => ({ name, tier: name }));
  let totals = NOTHING;
  for (const round of rounds) {
    const counts = await Promise.all(queues.map((queue) => runInTurn(queue, round)));
    totals = counts.reduce(addTotals, totals);
  }
  if (!noSkips || totals.skipped === 0) return totals;
  console.error(`sagascope: ${totals.skipped} tests were skipped, which counts as failed here`);
  return { ...totals, failed: totals.failed + totals.skipped, skipped: 0 };
}

function requireKnown(kind, names, known) {
  const unknown = names.find((name) => !known.includes(name));
  if (unknown === undefined) return;
  throw new Error(`${kind} '${unknown}' does not exist; use one of: ${known.join(", ")}`);
}

async function runInTurn(suites, round) {
  let totals = NOTHING;
  for (const suite of suites) {
    const files = round.files?.filter((file) => suiteOf(file) === suite);
    if (files?.length === 0) continue;
    const name = `${suite}-${round.name}`;
    const report = fromRoot(`.reports/${name}.json`);
    rmSync(report, { force: true }); // a stale report must not be counted if this run writes none
    const startedMs = performance.now();
    const env = round.tier ? { SAGASCOPE_TEST_TIER: round.tier } : {};
    totals = addTotals(totals, await SUITES[suite]({ report, env, files }));
    console.log(`took: ${name} ${Math.round((performance.now() - startedMs) / 1000)} s`);
  }
  return totals;
}

/** @param {RegExp} [titles] - selects tests within the files */
async function runVitest({ report, env, files = [] }, selection, titles) {
  const code = await runNode(
    [
      VITEST,
      "run",
      ...selection,
      ...files,
      ...(titles ? [`--testNamePattern=${titles.source}`] : []),
      // Transform each module once for all suites. Only in CI, because the cache misses changes to a package's `exports`.
      ...(process.env.CI ? ["--experimental.fsModuleCache"] : []),
      "--passWithNoTests",
      ...["default", "json", ...PROGRESS_REPORTERS].map((name) => `--reporter=${name}`),
      `--outputFile.json=${report}`,
    ],
    env,
  );
  if (titles && existsSync(report))
    writeFileSync(report, JSON.stringify(withoutUnselected(readReport(report), titles)));
  return conclude(code, report, countVitest, listVitestFailures, listVitestSkips);
}

async function runPlaywright({ report, env, files = [] }) {
  const chromium = await prepareChromium();
  if (chromium.kind === "missing") {
    const titles = await listBrowserTests(PLAYWRIGHT, env);
    for (const title of titles) console.log(`skipped: ${title}`);
    console.error(`sagascope: no browser tests: ${chromium.advice}`);
    return { ...NOTHING, skipped: titles.length };
  }
  const browserEnv = { ...env, CHROMIUM_PATH: chromium.path, PLAYWRIGHT_JSON_OUTPUT_NAME: report };
  const reporters = ["list", "json", ...PROGRESS_REPORTERS];
  const args = ["test", "--config", "e2e", "--pass-with-no-tests", `--reporter=${reporters}`];
  const code = await runNode([PLAYWRIGHT, ...args, ...files], browserEnv);
  return conclude(code, report, countPlaywright, listPlaywrightFailures, listPlaywrightSkips);
}

/**
 * Count a suite's report, and print each failed or skipped test again on one line, because a long run's saved output
 * may be truncated.
 */
function conclude(code, path, count, listFailures, listSkips) {
  if (!existsSync(path)) return withExitCode(code, path, NOTHING);
  const report = readReport(path);
  for (const failure of listFailures(report)) console.log(`failed: ${failure}`);
  for (const skip of listSkips(report)) console.log(`skipped: ${skip}`);
  return withExitCode(code, path, count(report));
}

/** Count one failure for a run that failed without a failing test, such as after a crash or an error between tests. */
function withExitCode(code, report, totals) {
  if (code === 0 || totals.failed > 0) return totals;
  console.log(
    `failed: ${basename(report, ".json")} ended with exit code ${code}, but no test failed`,
  );
  return { ...totals, failed: 1 };
}

function readReport(report) {
  return JSON.parse(readFileSync(report, "utf8"));
}
