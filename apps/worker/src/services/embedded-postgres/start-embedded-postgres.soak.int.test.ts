import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import os from "node:os";
import path from "node:path";
import pg from "pg";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { isRunning, sendSignal, waitUntilGone } from "../processes/running-process.ts";
import { ensureDatabase } from "./ensure-database.ts";
import { type EmbeddedPostgres, startEmbeddedPostgres } from "./start-embedded-postgres.ts";

const GONE_MS = 30_000;

describe("startEmbeddedPostgres", () => {
  let dir: string;
  let started: EmbeddedPostgres[];
  beforeEach(() => {
    dir = mkdtempSync(path.join(os.tmpdir(), "sagascope-embedded-"));
    chmodSync(dir, 0o711); // under root, the server runs as another user, who must be able to traverse this folder
    started = [];
  });
  afterEach(async () => {
    for (const server of started) await server.stop();
    rmSync(dir, { recursive: true });
  });

  it("keeps its data and URL across a restart", async () => {
    const first = await start();
    await query(await ensureDatabase(first.url, "shop"), "CREATE TABLE orders (id int)");
    await first.stop();
    expect(isRunning(first.pid)).toBe(false);

    const second = await start();
    expect(second).toMatchObject({ adopted: false, url: first.url });
    expect(await query(await ensureDatabase(second.url, "shop"), "TABLE orders")).toEqual([]);
  });

  it("starts and stops through pg_ctl, as on Windows, in a folder with a space", async () => {
    const server = await start("my pg", { usesPgCtl: true });
    expect(await query(server.url, "SELECT 1 AS one")).toEqual([{ one: 1 }]);

    await server.stop();
    expect(isRunning(server.pid)).toBe(false);
    const log = readFileSync(path.join(dir, "my pg/postgres.log"), "utf8");
    expect(log).toContain("received fast shutdown request");
  });

  it("adopts a server that is still running, and can stop it", async () => {
    const first = await start();
    const second = await start();
    expect(second).toMatchObject({ adopted: true, pid: first.pid, url: first.url });

    await second.stop();
    expect(isRunning(first.pid)).toBe(false);
    await first.ended;
  });

  it("recovers all committed data after the server is killed", async () => {
    const first = await start("pg", { durable: true });
    await query(first.url, "CREATE TABLE kept (id int)");
    sendSignal(first.pid, "SIGKILL");
    await waitUntilGone(first.pid, GONE_MS);

    const second = await start();
    expect(second.adopted).toBe(false);
    expect(await query(second.url, "TABLE kept")).toEqual([]);
  });

  it("starts when another program has reused a dead server's pid", async () => {
    const first = await start();
    await first.stop();
    const pidFile = path.join(dir, "pg/data/postmaster.pid");
    writeFileSync(
      pidFile,
      `${process.pid}\n${dir}/pg/data\n1790000000\n5432\n\n127.0.0.1\n\nready\n`,
    );

    expect((await start()).adopted).toBe(false);
  });

  it("starts after an earlier initialization was killed halfway", async () => {
    mkdirSync(path.join(dir, "pg/data.new"), { recursive: true });
    chmodSync(path.join(dir, "pg"), 0o711);
    writeFileSync(path.join(dir, "pg/data.new/PG_VERSION"), "18\n");

    expect((await start()).adopted).toBe(false);
  });

  it("moves to another port when its previous port is taken", async () => {
    const first = await start();
    const other = await start("other");
    await other.stop();
    writeFileSync(path.join(dir, "other/port"), new URL(first.url).port);

    const moved = await start("other");
    expect(new URL(moved.url).port).not.toBe(new URL(first.url).port);
  });

  it("rejects connections without the correct password", async () => {
    const { url } = await start();
    const guess = new URL(url);
    guess.password = "";
    await expect(query(guess.href, "SELECT 1")).rejects.toThrow(/password/);
    guess.password = "postgres";
    await expect(query(guess.href, "SELECT 1")).rejects.toMatchObject({ code: "28P01" });
  });

  it("reports Postgres' own error message when it cannot start", async () => {
    await (await start()).stop();
    writeFileSync(path.join(dir, "pg/data/PG_VERSION"), "9.6\n");

    await expect(start()).rejects.toThrow(
      /^embedded Postgres: database files are incompatible with server$/,
    );
  });

  it("stores the password only in its password file", async () => {
    const { url } = await start();
    const { password } = new URL(url);

    expect(readFileSync(path.join(dir, "pg/password"), "utf8")).toBe(password);
    expect(existsSync(path.join(dir, "pg/data.new.password"))).toBe(false);
    expect(readFileSync(path.join(dir, "pg/postgres.log"), "utf8")).not.toContain(password);
  });

  async function start(
    name = "pg",
    { durable = false, usesPgCtl = false } = {},
  ): Promise<EmbeddedPostgres> {
    const server = await startEmbeddedPostgres({ home: path.join(dir, name), durable, usesPgCtl });
    started.push(server);
    return server;
  }

  async function query(url: string, text: string): Promise<unknown[]> {
    const client = new pg.Client({ connectionString: url });
    try {
      await client.connect();
      return (await client.query(text)).rows;
    } finally {
      await client.end();
    }
  }
});
