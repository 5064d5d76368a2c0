import { spawn } from "node:child_process";
import path from "node:path";
import { takePermits } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { countIngestRequest, countRateLimitedAttempt } from "./limits.ts";

const HOUR_MS = 3_600_000; // long enough that no rate-limit window ends while a test runs

let database: WebTestDatabase;
beforeAll(async () => {
  database = await openTestDatabase();
});
afterAll(() => database.drop());

describe("rate-limit permits", () => {
  it("never exceed the limit under 50 concurrent requests", async () => {
    const sql = fromPg(database.pool);
    const limit = { key: "race", max: 20, windowMs: HOUR_MS };
    const taken = await Promise.all(Array.from({ length: 50 }, () => takePermits(sql, limit)));
    expect(taken.reduce((sum, { granted }) => sum + granted, 0)).toBe(20);
  });

  it("are granted in the requested batch size, or fewer when the limit is nearly reached", async () => {
    const sql = fromPg(database.pool);
    const limit = { key: "handful", max: 25, windowMs: HOUR_MS };
    const granted = [];
    for (let each = 0; each < 4; each += 1)
      granted.push((await takePermits(sql, limit, 10)).granted);
    expect(granted).toEqual([10, 10, 5, 0]);
  });

  it("are available again after the window ends", async () => {
    const sql = fromPg(database.pool);
    const limit = { key: "window", max: 1, windowMs: HOUR_MS };
    await takePermits(sql, limit);
    expect((await takePermits(sql, limit)).granted).toBe(0);
    await database.pool.query(
      "UPDATE sagascope.rate_limit SET resets_at = clock_timestamp() - interval '1 s' WHERE key = 'window'",
    );
    expect((await takePermits(sql, limit)).granted).toBe(1);
  });

  it("stay within one shared limit when two processes request them", {
    timeout: 600_000,
  }, async () => {
    const outcomes = await Promise.all([takeInProcess(30), takeInProcess(30)]);
    expect(outcomes.reduce((sum, each) => sum + each, 0)).toBe(40);
  });

  it("are deleted from the database after they expire, even if no request was ever refused", async () => {
    const { pool } = database;
    await pool.query(
      "INSERT INTO sagascope.rate_limit VALUES ('sign-in:long-ago', 1, clock_timestamp() - interval '2 hours')",
    );
    const other = new Proxy(pool, {}); // a new pool identity simulates a second console, which has not run its cleanup yet
    await countRateLimitedAttempt(other, { what: "sign-in", who: "10.0.0.9", perMinute: 5 });
    const { rowCount } = await pool.query(
      "SELECT FROM sagascope.rate_limit WHERE key = 'sign-in:long-ago'",
    );
    expect(rowCount).toBe(0);
  });

  it("are refused with an error that gives the retry delay once the limit is reached", async () => {
    const tries = { what: "link", who: "10.0.0.1", perMinute: 1 } as const;
    await database.pool.query(
      "INSERT INTO sagascope.rate_limit VALUES ('link:10.0.0.1', 1, clock_timestamp() + interval '1 hour')",
    );
    await expect(countRateLimitedAttempt(database.pool, tries)).rejects.toMatchObject({
      code: "TOO_MANY_REQUESTS",
      retryAfterSeconds: expect.any(Number),
    });
    await database.pool.query(
      "INSERT INTO sagascope.rate_limit VALUES ('ingest:t', 100, clock_timestamp() + interval '1 hour')",
    );
    await expect(countIngestRequest(database.pool, "t", 100)).rejects.toThrow("too many attempts");
  });
});

/** Request `tries` permits from a child process, out of a shared limit of 40. Returns the number granted. */
function takeInProcess(tries: number): Promise<number> {
  const script = path.join(import.meta.dirname, "testing/take-permits-process.ts");
  const child = spawn(process.execPath, ["--import", "tsx", script, database.url, String(tries)], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  return new Promise((resolve, reject) => {
    let text = "";
    child.stdout.on("data", (part) => {
      text += String(part);
    });
    child.on("error", reject);
    child.on("close", () => resolve(Number(text)));
  });
}
