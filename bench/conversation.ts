/**
 * Measures how long a conversation of 10,000 envelopes takes to render, and how smoothly it pans: `npx tsx
 * bench/conversation.ts [envelopes]`. Starts its own local stack with an empty database, seeds it, and opens it in
 * Chromium (CHROMIUM_PATH).
 */
import { readFileSync } from "node:fs";
import { loadavg } from "node:os";
import path from "node:path";
import { chromium, type Page, type Response } from "@playwright/test";
import pg from "pg";
import { ADMIN } from "../e2e/fixtures/people.ts";
import { currentTestStack } from "../e2e/fixtures/test-stack.ts";
import setUp from "../e2e/global-setup.ts";
import { accountPages } from "../e2e/pages/account-pages.ts";
import { describeProcessors, writeResults } from "./comparison/write-results.ts";

const ENVELOPES = Number(process.argv[2] ?? 10_000);
const OPENINGS = 7;
const PAN_MS = 3_000;
const CORRELATION = "bench-conversation";
const ADDRESSES = {
  graph: `/conversations/${CORRELATION}`,
  "graph, one by one": `/conversations/${CORRELATION}?group=none`,
  sequence: `/conversations/${CORRELATION}?view=sequence&group=none`,
  time: `/conversations/${CORRELATION}?view=time&group=none`,
} as const;

/** One order with many lines: a branching causation tree across four sources, with an occasional missing cause. */
const SEED = `
  INSERT INTO sagascope.event (id, source, type, subject, topic, correlation_id, causation_id, direction, envelope, recorded_at)
  SELECT 'bench-' || n, CASE n % 4 WHEN 0 THEN '/order' WHEN 1 THEN '/warehouse' WHEN 2 THEN '/scales' ELSE '/mail' END,
         CASE WHEN n = 0 THEN 'order.placed' ELSE 'line.step.' || (n % 12) END, 'order-1', 'events', $1,
         CASE WHEN n = 0 THEN NULL WHEN n % 997 = 0 THEN 'lost-' || n WHEN n % 3 = 0 THEN 'bench-' || n / 3 ELSE 'bench-' || n / 9 END,
         'received', json_build_object('specversion', '1.0', 'id', 'bench-' || n, 'data', json_build_object('note', repeat('x', 200))),
         clock_timestamp() + make_interval(secs => n * 0.05)
  FROM generate_series(0, $2::int - 1) n ORDER BY n`;

interface Opening {
  readonly pictureMs: number;
  readonly boxes: number;
  readonly elements: number;
  readonly bytes: number;
}

async function seed(dataDir: string): Promise<void> {
  const running = JSON.parse(readFileSync(path.join(dataDir, "running.json"), "utf8"));
  const pool = new pg.Pool({ connectionString: running.databaseUrl });
  await pool.query(SEED, [CORRELATION, ENVELOPES]);
  await pool.query("ANALYZE sagascope.event");
  await pool.end();
}

/** Runs in the page. Returns the milliseconds from the start of navigation to the first frame with boxes. */
const UNTIL_PICTURE = `new Promise((resolve) => {
  const look = () => requestAnimationFrame(() =>
    document.querySelector("[data-box]") ? requestAnimationFrame(() => resolve(performance.now())) : look());
  look();
})`;

/** Runs in the page. Returns the milliseconds between frames while the drawing is panned back and forth. */
const PAN = `new Promise((resolve) => {
  let place = document.querySelector("[data-box]").parentElement;
  while (!/auto|scroll/.test(getComputedStyle(place).overflowY)) place = place.parentElement;
  const far = (all, seen) => Math.min(6000, all - seen);
  const frames = [];
  const startedAt = performance.now();
  let last = startedAt;
  const step = (now) => {
    frames.push(now - last);
    last = now;
    const at = (now - startedAt) / ${PAN_MS};
    if (at >= 1) return resolve(frames.slice(2));
    const there = 0.5 - Math.cos(at * 4 * Math.PI) / 2;
    place.scrollTop = there * far(place.scrollHeight, place.clientHeight);
    place.scrollLeft = there * far(place.scrollWidth, place.clientWidth);
    requestAnimationFrame(step);
  };
  requestAnimationFrame(step);
})`;

async function open(page: Page, url: string): Promise<Opening> {
  let bytes = 0;
  const count = async (response: Response) => {
    if (!response.url().includes("/api/trpc/conversations")) return;
    bytes += (await response.request().sizes()).responseBodySize;
  };
  page.on("response", count);
  await page.goto(url, { waitUntil: "commit" });
  const pictureMs = await page.evaluate<number>(UNTIL_PICTURE);
  await page.waitForLoadState("load");
  page.off("response", count);
  const boxes = await page.locator("[data-box]").count();
  return { pictureMs, boxes, elements: await page.locator("*").count(), bytes };
}

function quantile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  const value = sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0;
  return Math.round(value * 10) / 10;
}

async function measure(page: Page, url: string) {
  await open(page, url); // warm-up; a console user has the scripts cached
  const openings: Opening[] = [];
  for (let at = 0; at < OPENINGS; at++) openings.push(await open(page, url));
  const frames = await page.evaluate<readonly number[]>(PAN);
  const times = openings.map(({ pictureMs }) => pictureMs);
  const [last] = openings.slice(-1);
  return {
    picture: { p50Ms: quantile(times, 0.5), p95Ms: quantile(times, 0.95) },
    boxes: last?.boxes,
    elements: last?.elements,
    bytes: last?.bytes,
    frames: {
      count: frames.length,
      p50Ms: quantile(frames, 0.5),
      p95Ms: quantile(frames, 0.95),
      mostMs: quantile(frames, 1),
      over33Ms: frames.filter((ms) => ms > 33.4).length,
    },
  };
}

const tearDown = await setUp();
try {
  const stack = currentTestStack();
  await seed(stack.dataDir);
  const browser = await chromium.launch({
    executablePath: process.env.CHROMIUM_PATH ?? "/usr/bin/chromium",
    args: ["--no-sandbox", "--disable-gpu"],
  });
  const page = await browser.newPage({
    viewport: { width: 1440, height: 900 },
    baseURL: stack.url,
  });
  await page.goto(stack.welcomeUrl);
  await accountPages(page).createAdmin(ADMIN);
  await page.waitForURL((url) => !url.pathname.startsWith("/welcome"));
  const views: Record<string, object> = {};
  for (const [view, address] of Object.entries(ADDRESSES)) {
    views[view] = await measure(page, `${stack.url}${address}`);
    console.info(view, JSON.stringify(views[view]));
  }
  const result = {
    what: `a conversation of ${ENVELOPES} envelopes, from its address to the first frame with boxes, and panned for ${PAN_MS} ms`,
    machine: describeProcessors(),
    /** The one-minute load average. A value above the CPU count means that other work was running. */
    load: loadavg()[0],
    browser: browser.version(),
    views,
  };
  await browser.close();
  writeResults(new Date(), "conversation", result);
} finally {
  await tearDown();
}
