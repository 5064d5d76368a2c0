/**
 * Measures how long the console takes to lay out charts of various shapes and sizes, and to draw one with 200 states in
 * Chromium (CHROMIUM_PATH): `npx tsx bench/chart-layout.ts`. Starts its own local stack with an empty database, and
 * seeds one instance per shape.
 */
import { readFileSync } from "node:fs";
import { loadavg } from "node:os";
import path from "node:path";
import { chromium, type Page } from "@playwright/test";
import pg from "pg";
import { buildDrawing } from "../apps/web/src/features/chart-drawing/build/build-drawing.ts";
import { elkGraph } from "../apps/web/src/features/chart-drawing/layout/elk-graph.ts";
import { layoutChart } from "../apps/web/src/features/chart-drawing/layout/layout-chart.ts";
import { layoutInTracks } from "../apps/web/src/features/chart-drawing/layout/layout-in-tracks.ts";
import { largeCharts } from "../apps/web/src/features/chart-drawing/layout/testing/large-charts.ts";
import { runElk } from "../apps/web/src/lib/elk/elk-engine.ts";
import { ADMIN } from "../e2e/fixtures/people.ts";
import { currentTestStack } from "../e2e/fixtures/test-stack.ts";
import setUp from "../e2e/global-setup.ts";
import { accountPages } from "../e2e/pages/account-pages.ts";
import { chartGraph } from "../packages/core/src/charts/graph.ts";
import { parseChart } from "../packages/core/src/charts/parse-chart.ts";
import { describeProcessors, writeResults } from "./comparison/write-results.ts";

const SIZES = [20, 50, 100, 200, 500];
const ROUNDS = 5;
const DRAWN = 200;
const OPENINGS = 7;

/** Time a chart's layout: the first run, which a newly opened page must wait for, and the median of several runs. */
async function measure(shape: string, states: number, chart: object) {
  const graph = chartGraph(parseChart(chart));
  const times: number[] = [];
  let size = {};
  for (let round = 0; round < ROUNDS; round += 1) {
    const startedAt = performance.now();
    const { by, width, height, edges } = await layoutChart(graph);
    times.push(performance.now() - startedAt);
    size = { arrows: edges.length, width: Math.round(width), height: Math.round(height), by };
  }
  const [first = 0] = times;
  return { shape, states, firstMs: rounded(first), p50Ms: quantile(times, 0.5), ...size };
}

/** CPU time of both layout engines for one chart. It shows why large charts are not laid out by ELK. */
async function compareEngines(shape: string, chart: object) {
  const drawing = buildDrawing(chartGraph(parseChart(chart)));
  const cpuMs = async (run: () => unknown) => {
    const before = process.cpuUsage();
    await run();
    const { user, system } = process.cpuUsage(before);
    return rounded((user + system) / 1_000);
  };
  const tracksMs = await cpuMs(() => layoutInTracks(drawing));
  return { shape, tracksMs, elkMs: await cpuMs(() => runElk(elkGraph(drawing))) };
}

/** One instance per shape, in its chart's initial state. */
const SEED = `
  WITH version AS (
    INSERT INTO sagascope.machine_version (project, machine_id, version, structure_hash, content_hash, chart)
    VALUES ('bench', $1, '1', $1, $1, $2::json) RETURNING id
  ), machine AS (
    INSERT INTO sagascope.machine (machine_id, project, chart_id) SELECT $1, 'bench', id FROM version
  )
  INSERT INTO sagascope.instance (machine_id, subject, project, chart_id, revision, status, phase, states, snapshot, correlation_id)
  SELECT $1, 'one', 'bench', id, 1, 'active', 'running', $3::text[], '{"context":{}}'::json, $1 FROM version`;

async function seed(dataDir: string, charts: Readonly<Record<string, object>>): Promise<void> {
  const running = JSON.parse(readFileSync(path.join(dataDir, "running.json"), "utf8"));
  const pool = new pg.Pool({ connectionString: running.databaseUrl });
  for (const [shape, chart] of Object.entries(charts)) {
    const id = `bench-${shape}`;
    const states = [shape === "nested" ? "g0.a0" : "s0"];
    await pool.query(SEED, [id, JSON.stringify({ ...chart, id }), states]);
  }
  await pool.end();
}

/**
 * Runs in the page. Returns the times, since navigation started, of the chart's response and of the first frame that
 * shows states.
 */
const UNTIL_DRAWN = `new Promise((resolve) => {
  const look = () => requestAnimationFrame(() =>
    document.querySelector("[data-state]") ? requestAnimationFrame(() => resolve({
      pageMs: performance.now(),
      readMs: Math.max(0, ...performance.getEntriesByType("resource")
        .filter(({ name }) => name.includes("instances.chart")).map(({ responseEnd }) => responseEnd)),
      longestTaskMs: Math.max(0, ...(window.longTasks ?? [])),
    })) : look());
  look();
})`;

const WATCH_TASKS = `window.longTasks = [];
new PerformanceObserver((list) => window.longTasks.push(...list.getEntries().map(({ duration }) => duration)))
  .observe({ type: "longtask", buffered: true });`;

interface Opening {
  readonly pageMs: number;
  readonly readMs: number;
  readonly longestTaskMs: number;
}

async function draw(page: Page, shape: string) {
  const address = `/instances/bench-${shape}/one`;
  const openings: Opening[] = [];
  for (let at = 0; at <= OPENINGS; at += 1) {
    await page.goto(address, { waitUntil: "commit" });
    openings.push(await page.evaluate<Opening>(UNTIL_DRAWN));
  }
  openings.shift(); // discard the cold load; a console user has the scripts cached
  await page
    .locator("[data-state]")
    .nth(DRAWN - 1)
    .waitFor({ state: "attached" }); // off-screen states are rendered after the first frame
  const drawn = openings.map(({ pageMs, readMs }) => pageMs - readMs);
  const pages = openings.map(({ pageMs }) => pageMs);
  return {
    shape,
    states: await page.locator("[data-state]").count(),
    /** The time from the chart's response to the first frame that shows the chart. */
    drawn: { p50Ms: quantile(drawn, 0.5), p95Ms: quantile(drawn, 0.95) },
    /** The time from the start of navigation to the first frame that shows the chart. */
    page: { p50Ms: quantile(pages, 0.5), p95Ms: quantile(pages, 0.95) },
    longestTaskMs: quantile(
      openings.map(({ longestTaskMs }) => longestTaskMs),
      1,
    ),
  };
}

function rounded(ms: number): number {
  return Math.round(ms * 10) / 10;
}

function quantile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return rounded(sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0);
}

const layouts = [];
for (const states of SIZES) {
  for (const [shape, chart] of Object.entries(largeCharts(states))) {
    layouts.push(await measure(shape, states, chart));
    console.info(JSON.stringify(layouts.at(-1)));
  }
}
// Compare the layout engines on two shapes only, because ELK needs far longer for the others.
const engines = [];
for (const shape of ["tree", "nested"]) {
  engines.push(await compareEngines(shape, largeCharts(DRAWN)[shape] ?? {}));
  console.info(JSON.stringify(engines.at(-1)));
}
const tearDown = await setUp();
try {
  const stack = currentTestStack();
  const charts = largeCharts(DRAWN);
  await seed(stack.dataDir, charts);
  const browser = await chromium.launch({
    executablePath: process.env.CHROMIUM_PATH ?? "/usr/bin/chromium",
    args: ["--no-sandbox", "--disable-gpu"],
  });
  const page = await browser.newPage({
    viewport: { width: 1440, height: 900 },
    baseURL: stack.url,
  });
  await page.addInitScript(WATCH_TASKS);
  await page.goto(stack.welcomeUrl);
  await accountPages(page).createAdmin(ADMIN);
  await page.waitForURL((url) => !url.pathname.startsWith("/welcome"));
  const drawings = [];
  for (const shape of Object.keys(charts)) {
    drawings.push(await draw(page, shape));
    console.info(JSON.stringify(drawings.at(-1)));
  }
  const result = {
    what: `charts laid out in Node, and ${DRAWN} states drawn in a browser`,
    machine: describeProcessors(),
    /** The one-minute load average. A value above the CPU count means that other work was running. */
    load: loadavg()[0],
    browser: browser.version(),
    layouts,
    engines,
    drawings,
  };
  await browser.close();
  writeResults(new Date(), "chart-layout", result);
} finally {
  await tearDown();
}
