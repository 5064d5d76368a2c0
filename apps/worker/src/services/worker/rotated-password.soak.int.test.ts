import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { createClient, defineProject, defineSaga, jsonLogger, silentLogger } from "@sagascope/core";
import { isPasswordRejected } from "@sagascope/core/internal";
import { fromPgPool, openPool } from "@sagascope/core/postgres";
import type pg from "pg";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { parseEnv } from "../../env.ts";
import { createOperator, migrate, startWorker } from "../../index.ts";
import {
  type EmbeddedPostgres,
  startEmbeddedPostgres,
} from "../embedded-postgres/start-embedded-postgres.ts";

const order = defineSaga("order")
  .step("charge", { invoke: async () => 1 })
  .machine();
const project = defineProject({ name: "shop", machines: [order] });
const dir = mkdtempSync(path.join(os.tmpdir(), "sagascope-password-"));
const file = path.join(dir, "database-url");

/** A server of its own, because the shared one may not ask for passwords. */
let server: EmbeddedPostgres;
let admin: pg.Pool;
let rotations = 0;
const currentPassword = (): string => `made-up-${rotations}`;

function urlOf(password: string, username = "shop"): string {
  return Object.assign(new URL(server.url), { username, password }).href;
}

async function rotate(): Promise<void> {
  rotations += 1;
  await admin.query(`ALTER ROLE shop PASSWORD '${currentPassword()}'`);
  await admin.query(
    "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE usename = 'shop'",
  );
}

function followFile(): string {
  writeFileSync(file, `${urlOf(currentPassword())}\n`);
  return parseEnv({ DATABASE_URL_FILE: file }).databaseUrl ?? "";
}

/** Run a statement on a new connection. */
async function readUser(...[url, options]: Parameters<typeof openPool>): Promise<unknown> {
  const pool = openPool(url, options);
  const rows = fromPgPool(pool).query<{ name: string }>("read user", "SELECT current_user AS name");
  return (await rows.finally(() => pool.end()))[0]?.name;
}

async function waitForListeners(count: number): Promise<void> {
  const listeners =
    "SELECT FROM pg_stat_activity WHERE usename = 'shop' AND query ~ '^(LISTEN|SELECT 1$)'";
  await vi.waitUntil(async () => (await admin.query(listeners)).rowCount === count, 20_000);
}

beforeAll(async () => {
  chmodSync(dir, 0o711); // under root, the server runs as another user
  server = await startEmbeddedPostgres({ home: path.join(dir, "postgres"), durable: false });
  admin = openPool(server.url);
  await admin.query(`CREATE ROLE shop LOGIN PASSWORD '${currentPassword()}';
    CREATE ROLE shop_next LOGIN PASSWORD 'made-up' IN ROLE shop; CREATE SCHEMA sagascope AUTHORIZATION shop`);
  await migrate({ databaseUrl: urlOf(""), password: currentPassword });
}, 120_000);
afterAll(async () => {
  await admin.end();
  await server.stop();
  rmSync(dir, { recursive: true });
});

it.each(["file", "function"])(
  "a worker, a client and an operator continue with a rotated password from a %s",
  async (source) => {
    const options =
      source === "file"
        ? { databaseUrl: followFile() }
        : { databaseUrl: urlOf("outdated"), password: async () => currentPassword() };
    const worker = await startWorker(project, { ...options, logger: silentLogger, env: {} });
    const client = createClient(source === "file" ? options : { worker });
    const operator = createOperator(options);
    onTestFinished(
      async () => void (await Promise.all([client.close(), operator.close(), worker.stop()])),
    );
    await waitForListeners(1);

    await rotate();
    writeFileSync(file, urlOf(currentPassword()));

    await waitForListeners(1);
    await client.start(order, source);
    await client.result(order, source, { timeoutMs: 30_000 });
    expect(await operator.diagnose(source)).toMatchObject({ status: "finished" });
  },
);

it("a worker logs a rejected password once a minute, and names its file", async () => {
  const lines: string[] = [];
  const logger = jsonLogger((line) => lines.push(line), { level: "warn" });
  const worker = await startWorker(project, { databaseUrl: followFile(), logger, env: {} });
  onTestFinished(() => worker.stop());
  await waitForListeners(1);
  const rejections = () =>
    lines.filter((line) => line.includes("authentication failed")).map((line) => JSON.parse(line));
  const warning = { level: "warn", message: "the database rejected the password", file };

  await rotate();
  await vi.waitUntil(() => rejections().length > 0, 20_000);
  await delay(3_000); // the suppressed lines cannot be observed until the next one counts them
  expect(rejections()).toMatchObject([{ ...warning, suppressed: 0 }]);

  const now = performance.now.bind(performance);
  const clock = vi.spyOn(performance, "now").mockImplementation(() => now() + 60_000);
  await vi.waitUntil(() => rejections().length > 1, 20_000).finally(() => clock.mockRestore());
  expect(rejections()).toMatchObject([warning, warning]);
  expect(rejections()[1].suppressed).toBeGreaterThan(0);
  expect(lines.join()).not.toContain("made-up");

  writeFileSync(file, urlOf(currentPassword()));
  await waitForListeners(1);
});

it("a file may change the user, and its last URL is kept while it is empty, missing or names another database", async () => {
  const url = followFile();
  writeFileSync(file, urlOf("made-up", "shop_next"));
  expect(await readUser(url)).toBe("shop_next");
  for (const text of [
    "",
    "postgresql://shop:ma",
    urlOf(currentPassword()).replace(/postgres$/, "template1"),
  ]) {
    writeFileSync(file, text);
    expect(await readUser(url)).toBe("shop_next");
  }
  await admin.query("ALTER ROLE shop_next PASSWORD 'another'");
  await expect(readUser(url)).rejects.toThrow("no longer names this server and database; restart");
  await admin.query("ALTER ROLE shop_next PASSWORD 'made-up'");
  rmSync(file);
  expect(await readUser(url)).toBe("shop_next");
});

it("a password function gets the login, and its failure is an outage that names the cause", async () => {
  const url = urlOf("");
  const password = vi.fn(currentPassword);
  expect(await readUser(url, { password })).toBe("shop");
  expect(password.mock.calls).toEqual([
    [{ host: "127.0.0.1", port: Number(new URL(url).port), user: "shop" }],
  ]);
  expect(await readUser(url, { password: currentPassword() })).toBe("shop");

  for (const [failing, message] of [
    [() => Promise.reject(new TypeError("fetch failed")), "failed: TypeError: fetch failed"],
    [() => "", "must return a string"],
  ] as const) {
    await expect(readUser(url, { password: failing })).rejects.toMatchObject({
      code: "STORE_UNAVAILABLE",
      message: expect.stringContaining(message),
    });
  }
});

it("a password counts as rejected after a minute of rejections, until a login succeeds", async () => {
  const url = urlOf("not-yet");
  await expect(readUser(url)).rejects.toThrow("password authentication failed");
  expect(isPasswordRejected(url)).toBe(false);

  const clock = vi.spyOn(performance, "now").mockReturnValue(performance.now() + 60_000);
  await expect(readUser(url)).rejects.toThrow("password authentication failed");
  clock.mockRestore();
  expect(isPasswordRejected(undefined, url)).toBe(true);

  await readUser(url, { password: currentPassword });
  expect(isPasswordRejected(url)).toBe(false);
});
