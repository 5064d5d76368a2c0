import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { parseEnv, VARIABLES } from "./env.ts";

const PAGE = readFileSync(new URL("../../../docs/reference/settings.md", import.meta.url), "utf8");

describe("parseEnv", () => {
  it("has defaults for everything", () => {
    expect(parseEnv({})).toMatchObject({
      databaseUrl: undefined,
      port: 4280,
      leases: { leaseMs: 10_000, effectLeaseMs: 15_000, heartbeatMs: 2_500 },
      host: "127.0.0.1",
      dataDir: ".sagascope",
      otlpEndpoint: undefined,
      alertHosts: [],
      debug: false,
    });
  });

  it("treats an empty variable as unset", () => {
    expect(parseEnv({ DATABASE_URL: "", SAGASCOPE_DEBUG: "", PORT: "" })).toMatchObject({
      databaseUrl: undefined,
      port: 4280,
      otlpEndpoint: undefined,
      alertHosts: [],
      debug: false,
    });
  });

  it("uses 127.0.0.1 and the default data folder if HOST and SAGASCOPE_DATA are empty", () => {
    expect(parseEnv({ HOST: "", SAGASCOPE_DATA: "" })).toEqual(parseEnv({}));
    expect(parseEnv({ HOST: "" }).host).toBe("127.0.0.1");
  });

  it("reads retention periods, and sets none for unset variables", () => {
    const variables = { SAGASCOPE_KEEP_EVENTS: "30d", SAGASCOPE_KEEP_RECEIPTS: "" };
    expect(parseEnv(variables).retention).toEqual({ events: 30 * 86_400_000 });
    expect(parseEnv({}).retention).toEqual({});
  });

  it("reads the worker's concurrency limits, and omits unset ones so that the engine's defaults apply", () => {
    const variables = {
      SAGASCOPE_CALLS_MAX: "4",
      SAGASCOPE_HELD_MAX: "100",
      SAGASCOPE_BATCH_MAX: "1",
      SAGASCOPE_BATCHES_MAX: "6",
      SAGASCOPE_SWEEP_MS: "50",
      SAGASCOPE_STOP_MS: "0",
    };
    expect(parseEnv(variables).pace).toEqual({
      callsMax: 4,
      heldMax: 100,
      batchMax: 1,
      batchesMax: 6,
      sweepMs: 50,
      stopMs: 0,
    });
    expect(parseEnv({ SAGASCOPE_CALLS_MAX: "" }).pace).toEqual({});
  });

  it("shortens the heartbeat interval for a short lease, and refuses an interval that would let leases expire", () => {
    const short = { SAGASCOPE_LEASE_MS: "2000" };
    expect(parseEnv(short).leases).toEqual({
      leaseMs: 2_000,
      effectLeaseMs: 3_000,
      heartbeatMs: 500,
    });
    expect(parseEnv({ SAGASCOPE_LEASE_MS: "30000" }).leases.heartbeatMs).toBe(2_500);
    expect(parseEnv({ ...short, SAGASCOPE_HEARTBEAT_MS: "100" }).leases.heartbeatMs).toBe(100);
    expect(() => parseEnv({ ...short, SAGASCOPE_HEARTBEAT_MS: "501" })).toThrow(
      "SAGASCOPE_HEARTBEAT_MS: must be at most 500, a quarter of SAGASCOPE_LEASE_MS, got '501'",
    );
  });

  it.each([
    ["SAGASCOPE_CALLS_MAX", 1, 10_000],
    ["SAGASCOPE_HELD_MAX", 1, 100_000],
    ["SAGASCOPE_BATCH_MAX", 1, 1_000],
    ["SAGASCOPE_BATCHES_MAX", 1, 6],
    ["SAGASCOPE_CACHE_MB", 1, 65_536],
    ["SAGASCOPE_IN_FLIGHT_MB", 1, 65_536],
    ["SAGASCOPE_SWEEP_MS", 10, 60_000],
    ["SAGASCOPE_STOP_MS", 0, 600_000],
    ["SAGASCOPE_SESSION_GRACE_MS", 0, 600_000],
    ["SAGASCOPE_LEASE_MS", 1_000, 30_000],
    ["SAGASCOPE_HEARTBEAT_MS", 50, 2_500],
  ])("enforces the bounds of %s that settings.md documents", (name, min, max) => {
    for (const value of [String(min - 1), String(max + 1), "1.5", "many", "1e2"]) {
      expect(() => parseEnv({ [name]: value })).toThrow(
        `environment variable ${name}: must be an integer from ${min} to ${max}, got '${value}'`,
      );
    }
    for (const value of [min, max]) parseEnv({ [name]: String(value) });
    const row = PAGE.split("\n").find((line) => line.startsWith(`| \`${name}\` |`));
    expect(row).toContain([min, max].map((bound) => bound.toLocaleString("en-US")).join(" to "));
  });

  it("reads only variables that settings.md documents", () => {
    const short = VARIABLES.map((name) =>
      name.replace(/^SAGASCOPE_KEEP_(?!RECEIPTS|EVENTS)/, "…_"),
    );
    expect(short.filter((name) => !PAGE.includes(`\`${name}\``))).toEqual([]);
  });

  it.each([
    [
      { SAGASCOPE_KEEP_EVENTS: "0d" },
      /^environment variable SAGASCOPE_KEEP_EVENTS: must be a number/,
    ],
    [{ SAGASCOPE_KEEP_HISTORY: "12h" }, /^environment variable SAGASCOPE_KEEP_HISTORY: /],
    [{ PORT: "http" }, /^environment variable PORT: /],
    [{ PORT: "70000" }, /^environment variable PORT: /],
    [{ SAGASCOPE_SESSION_GRACE_MS: "soon" }, /^environment variable SAGASCOPE_SESSION_GRACE_MS: /],
    [{ DATABASE_URL: "mysql://x" }, /^environment variable DATABASE_URL: must be a postgresql:/],
  ])("names the invalid variable: %j", (variables, message) => {
    expect(() => parseEnv(variables)).toThrow(message);
  });
});

describe("secrets in files", () => {
  const dir = mkdtempSync(path.join(os.tmpdir(), "sagascope-env-"));
  afterAll(() => rmSync(dir, { recursive: true }));
  const fileWith = (name: string, text: string) => {
    const file = path.join(dir, name);
    writeFileSync(file, text);
    return file;
  };

  it("are read from the file that <NAME>_FILE names, without the trailing newline", () => {
    const file = fileWith("secret", "a secret\n");
    expect(parseEnv({ BETTER_AUTH_SECRET_FILE: file }).authSecret).toBe("a secret");
  });

  it("cause an error if the variable is also set directly or the file is missing", () => {
    const file = fileWith("token", "sgs_x");
    expect(() => parseEnv({ SAGASCOPE_TOKEN: "sgs_y", SAGASCOPE_TOKEN_FILE: file })).toThrow(
      "SAGASCOPE_TOKEN and SAGASCOPE_TOKEN_FILE are both set",
    );
    expect(() => parseEnv({ DATABASE_URL_FILE: path.join(dir, "none") })).toThrow(
      "DATABASE_URL_FILE: the file cannot be read (ENOENT)",
    );
  });

  it("are validated like other settings, and never shown in errors", () => {
    const file = fileWith("url", "mysql://u:hunter2@h/db");
    const parse = () => parseEnv({ DATABASE_URL_FILE: file });
    expect(parse).toThrow("must be a postgresql:// URL");
    expect(parse).not.toThrow("hunter2");
  });
});
