import { spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { cpSync } from "node:fs";
import path from "node:path";
import { type Browser, expect, test } from "@playwright/test";
import pg from "pg";
import { createClient } from "../../packages/sagascope/src/client.ts";
import { ROOT } from "../fixtures/test-stack.ts";
import { checkProgressPage } from "./billing-page.ts";
import { createDatabase } from "./deployment.ts";
import { createFolder, type Folder, freePort } from "./folder.ts";

const CUSTOMERS = Array.from({ length: 200 }, (_, index) => `customer-${index}@example.com`);
const RATE = { limit: 20, perMs: 1_000 };
const SLOW = { timeout: 180_000, intervals: [250] };

interface Entry {
  readonly email: string;
  readonly cents: number;
  readonly atMs: number;
}

/** Whether the billing example is to be skipped: there is no `python3`, and this is not CI. */
export function isPythonMissing(): boolean {
  return !process.env.CI && spawnSync("python3", ["--version"]).status !== 0;
}

/**
 * Install examples/billing outside the checkout, run it as its README says, and verify it against the bank's ledger and
 * the Python service's records.
 *
 * @param project - a folder with the tarball and a running `sagascope dev`, whose PostgreSQL server will host the
 *   example's database
 */
export async function checkBillingExample(project: Folder, browser: Browser): Promise<void> {
  const folder = createFolder({ NEXT_TELEMETRY_DISABLED: "1", npm_config_ignore_scripts: "true" });
  const databaseUrl = await createDatabase(project, "billing");
  const db = new pg.Client({ connectionString: databaseUrl });
  try {
    await db.connect();
    cpSync(path.join(ROOT, "examples/billing"), folder.dir, { recursive: true });
    await test.step("install the billing example", () => install(folder, project));
    await test.step("run 'next build' without a database", () => folder.run("npm run build"));
    await db.query(folder.read("schema.sql"));
    const example = await test.step("start the billing example", () =>
      startExample(folder, databaseUrl));
    await test.step("create and cancel a subscription", () => subscribeAndCancel(example, db));
    await test.step("bill the customers for one month", () => billMonth(example, db));
    await test.step("follow a subscription in a browser", () =>
      checkProgressPage(browser, example));
    await test.step("watch a subscription through the console", () => watchOverHttp(example));
    expect((await db.query("SELECT reason FROM sagascope.dead_letter")).rows).toEqual([]);
    expect(await example.worker.stop("SIGTERM")).toBe(0);
  } finally {
    await folder.remove();
    await db.end();
  }
}

/**
 * Install the example, starting from hard links to the project's packages so that npm need not unpack the tarball's
 * dependencies again.
 */
function install(folder: Folder, project: Folder): Promise<string> {
  return folder.run(`
    cp -Rl "${project.dir}/node_modules" "${project.dir}"/sagascope-*.tgz .
    rm node_modules/.package-lock.json
    npm install ./sagascope-*.tgz`);
}

type Example = Awaited<ReturnType<typeof startExample>>;

async function startExample(folder: Folder, databaseUrl: string) {
  const ports = await Promise.all(Array.from({ length: 4 }, () => freePort()));
  const [appPort, consolePort, bankPort, accountsPort] = ports;
  const settings = {
    DATABASE_URL: databaseUrl,
    SAGASCOPE_URL: `http://127.0.0.1:${consolePort}`,
    BANK_URL: `http://127.0.0.1:${bankPort}`,
    ACCOUNTS_URL: `http://127.0.0.1:${accountsPort}`,
    ACCOUNTS_SECRET: `whsec_${randomBytes(32).toString("base64")}`,
    BETTER_AUTH_SECRET: randomBytes(32).toString("hex"),
    SAGASCOPE_SEAL_KEYS: await folder.run("npx sagascope seal-keys new"),
  };
  const cli = (args: string) => folder.run(`DATABASE_URL='${databaseUrl}' npx sagascope ${args}`);
  const sink = `ACCOUNTS_URL=${settings.ACCOUNTS_URL} ACCOUNTS_SECRET=${settings.ACCOUNTS_SECRET}`;
  expect(await folder.run(`${sink} npx sagascope verify`)).toContain("complete search");
  await cli("migrate");
  const token = await cli("token create --scope ingest | tail -n 1");
  const start = async (command: string, ready: RegExp) => {
    const running = folder.start(command, { env: { ...settings, ACCOUNTS_TOKEN: token } });
    await running.waitFor(ready);
    return running;
  };
  const startAccounts = () => start("python3 services/accounts.py", /listening/);
  const [worker, , accounts] = await Promise.all([
    start("node --import sagascope/register worker.ts", /billing worker started/),
    start("node --import sagascope/register services/bank.ts", /listening/),
    startAccounts(),
    start(`npx sagascope console --port ${consolePort}`, /welcome\?token=/),
    start(`npm start -- --port ${appPort}`, /Ready/),
  ]);
  const subscriptions = `http://127.0.0.1:${appPort}/subscriptions`;
  const readAccounts = `import json, sqlite3
print(json.dumps(sqlite3.connect("accounts.db").execute("SELECT email, status FROM account ORDER BY 1").fetchall()))`;
  return {
    worker,
    url: `http://127.0.0.1:${appPort}`,
    stopAccounts: () => accounts.stop("SIGTERM").then(() => startAccounts),
    client: createClient({
      url: settings.SAGASCOPE_URL,
      token: await cli("token create --scope client | tail -n 1"),
    }),
    subscribe: (email: string) =>
      fetch(subscriptions, { method: "POST", body: new URLSearchParams({ email }) }),
    cancel: (id: string) => fetch(`${subscriptions}/${id}`, { method: "DELETE" }),
    ledger: async () => (await (await fetch(settings.BANK_URL)).json()) as Entry[],
    accounts: async (): Promise<unknown> =>
      JSON.parse(await folder.run(`python3 -c '${readAccounts}'`)),
  };
}

async function subscribeAndCancel(example: Example, db: pg.Client): Promise<void> {
  expect((await example.subscribe("ada@example.com")).status).toBe(202);
  expect((await example.subscribe("ada@example.com")).status, "rolled back").toBe(409);
  expect((await example.subscribe("declined@example.com")).status).toBe(202);
  const { id } = (await (await example.subscribe("grace@example.com")).json()) as { id: string };
  const active = async () => (await db.query("SELECT FROM subscription WHERE is_active")).rowCount;
  await expect.poll(active, SLOW).toBe(2);
  expect(await example.accounts()).toEqual([
    ["ada@example.com", "open"],
    ["grace@example.com", "open"],
  ]);

  expect(await (await example.cancel(id)).json()).toEqual({ refund: true });
  await expect
    .poll(async () => amountsByEmail(await example.ledger()), SLOW)
    .toEqual({ "ada@example.com": [2_000], "grace@example.com": [2_000, -2_000] });
}

/** The console's own server must pass each event on at once, because the cancellation waits for one. */
async function watchOverHttp(example: Example): Promise<void> {
  const { id } = (await (await example.subscribe("http@example.com")).json()) as { id: string };
  let last: string | undefined;
  for await (const { shownStatus, step } of example.client.watch("subscription", id)) {
    if (step === "refundPeriod") await example.cancel(id);
    last = shownStatus;
  }
  expect(last).toBe("cancelled");
}

async function billMonth(example: Example, db: pg.Client): Promise<void> {
  // Ada signed up this month and Grace has cancelled, so neither is due.
  await db.query("UPDATE subscription SET created_at = '2020-01-01' WHERE NOT is_active");
  await db.query(
    `INSERT INTO subscription (id, email, cents, is_active, created_at)
     SELECT gen_random_uuid(), unnest($1::text[]), 1500, true, '2020-01-01'`,
    [CUSTOMERS],
  );
  // Make the monthly schedule overdue, as if no worker had run since the month began.
  await db.query("UPDATE sagascope.schedule SET next_at = date_trunc('month', now(), 'UTC')");
  const runs = async () =>
    (await db.query("SELECT status FROM sagascope.instance WHERE machine_id = 'monthlyBilling'"))
      .rows;
  await expect.poll(runs, SLOW).toEqual([{ status: "done" }]);

  const ledger = await example.ledger();
  expect(amountsByEmail(ledger)).toEqual({
    "ada@example.com": [2_000],
    "grace@example.com": [2_000, -2_000],
    ...Object.fromEntries(CUSTOMERS.map((email) => [email, [1_500]])),
  });
  const times = ledger.filter(({ email }) => CUSTOMERS.includes(email)).map(({ atMs }) => atMs);
  const windows = times.map((from) => times.filter((at) => at >= from && at < from + RATE.perMs));
  expect(Math.max(...windows.map(({ length }) => length))).toBeLessThanOrEqual(RATE.limit);
  expect(await example.accounts()).toEqual([
    ["ada@example.com", "open"],
    ["grace@example.com", "closed"],
  ]);
}

function amountsByEmail(ledger: readonly Entry[]): Record<string, number[]> {
  const amounts: Record<string, number[]> = {};
  for (const { email, cents } of ledger) amounts[email] = [...(amounts[email] ?? []), cents];
  return amounts;
}
