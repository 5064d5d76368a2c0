import { defineConfig, type Project } from "@playwright/test";
import { adminSession, SKIPS_FIRST_START } from "./fixtures/test-stack.ts";

/** Runs Chromium as root on a small machine, without background network requests. */
const CHROMIUM_ARGS = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

/** The global setup sets these variables before Playwright's workers load this file. */
const { SAGASCOPE_E2E_URL, SAGASCOPE_E2E_DATA = "" } = process.env;

/** The specs that install the packed product, and start servers of their own. */
const INSTALLED = "**/installed-*.spec.ts";
/** The project that creates the admin and saves the session. In the other tiers, the global setup does that instead. */
const firstStart = SKIPS_FIRST_START
  ? []
  : [{ name: "first start", testMatch: "first-start.spec.ts" }];

/** A project whose specs run one at a time. */
function project(name: string, glob: string, ignored: readonly string[]): Project {
  return {
    name,
    workers: 1,
    testMatch: glob,
    testIgnore: [...ignored],
    dependencies: firstStart.map((first) => first.name),
    use: { storageState: adminSession(SAGASCOPE_E2E_DATA) },
  };
}

/** The journeys share one local stack, started by the global setup. `npm test` locates the browser. */
export default defineConfig({
  testDir: "specs",
  outputDir: "test-results",
  globalSetup: "./global-setup.ts",
  workers: 2, // packing and installing use one core, so they run beside the journeys
  forbidOnly: Boolean(process.env.CI),
  timeout: 180_000, // generous, so that only a hang fails on a busy machine
  // The assertion timeout is twice the console's fallback polling interval. An order takes up to 6 s to reach the page
  // on a loaded machine.
  expect: { timeout: 30_000 },
  use: {
    baseURL: SAGASCOPE_E2E_URL,
    viewport: { width: 1280, height: 800 }, // a small laptop
    launchOptions: {
      executablePath: process.env.CHROMIUM_PATH ?? "/usr/bin/chromium",
      args: CHROMIUM_ARGS,
    },
    screenshot: "only-on-failure", // tracing slows every test; rerun a failure with `--trace on`
  },
  projects: [
    ...firstStart,
    project("journeys", "**/*.spec.ts", ["first-start.spec.ts", INSTALLED]),
    project("installed", INSTALLED, []),
  ],
});
