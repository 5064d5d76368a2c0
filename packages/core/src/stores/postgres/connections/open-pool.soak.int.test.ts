import pg from "pg";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { StoreUnavailableError } from "../../../kernel/errors.ts";
import { silentLogger } from "../../../kernel/logger.ts";
import { eventually } from "../../../testing/fixtures/eventually.ts";
import { startFaultProxy } from "../../../testing/fixtures/network/fault-proxy.ts";
import { hasPgBouncer, startPgBouncer } from "../../../testing/fixtures/postgres/own-pgbouncer.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import { listenOn } from "../listen-on.ts";
import { fromPgPool } from "../sql.ts";
import { openPool, type PoolOptions } from "./open-pool.ts";
import { createServerPin } from "./server-pin.ts";

const isInstalled = await hasPgBouncer();
const DEFAULTS = {
  timezone: "America/New_York",
  datestyle: "SQL, DMY",
  intervalstyle: "iso_8601",
  extra_float_digits: "-10",
  bytea_output: "escape",
  array_nulls: "off",
  transform_null_equals: "on",
  quote_all_identifiers: "on",
  gin_fuzzy_search_limit: "10",
  default_transaction_isolation: "serializable",
  synchronous_commit: "off",
};
const SENSITIVE = `
  SELECT concat_ws('|', '2026-01-02T03:04:05Z'::timestamptz, interval '1 day', 1234567.891::float8, 'a'::bytea,
    ('{NULL}'::text[])[1] IS NULL, (1 = NULL) IS NULL, quote_ident('a'), current_setting('gin_fuzzy_search_limit'),
    current_setting('transaction_isolation'), current_setting('synchronous_commit')) AS text`;
const text = "2026-01-02 03:04:05+00|1 day|1234567.891|\\x61|t|t|a|0|read committed|on";

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase({ migrated: false });
  const name = new URL(database.url).pathname.slice(1);
  for (const [setting, value] of Object.entries(DEFAULTS)) {
    await database.pool.query(`ALTER DATABASE ${name} SET ${setting} = '${value}'`);
  }
});
afterAll(() => database.drop());

function open(url: string, options: PoolOptions = {}) {
  const pool = openPool(url, options);
  onTestFinished(() => pool.end());
  return fromPgPool(pool, { prepared: true });
}

async function throughProxy(target: string) {
  const url = new URL(target);
  const proxy = await startFaultProxy({ host: url.hostname, port: Number(url.port || 5432) });
  onTestFinished(proxy.close);
  url.host = `127.0.0.1:${proxy.port}`;
  return { ...proxy, url: url.href };
}

for (const [title, mode, query] of [
  ["a direct connection", undefined, ""],
  ["session pooling (needs pgbouncer)", "session", ""],
  ["declared session pooling (needs pgbouncer)", "session", "?pool_mode=session"],
  ["transaction pooling (needs pgbouncer)", "transaction", ""],
] as const) {
  describe.skipIf(mode !== undefined && !isInstalled)(title, () => {
    let url: string;
    beforeAll(async () => {
      const pooler = mode && (await startPgBouncer(database.url, mode));
      url = (pooler ?? database).url + query;
      return pooler?.stop;
    });

    it("a pool returns the same results whatever the database's default settings, even after a failed statement", async () => {
      const sql = open(url, { max: 3 });
      const statement = { operation: "ask", text: `${SENSITIVE} WHERE $1`, values: [true] };
      const ask = async () => {
        expect(await sql.query("ask", SENSITIVE)).toEqual([{ text }]);
        expect(await sql.query("ask", `${statement.text} LIMIT 1`, [true])).toEqual([{ text }]);
        await expect(
          sql.batch("fail", [{ operation: "fail", text: "SELECT 1 / $1", values: [0] }]),
        ).rejects.toThrow("division by zero");
        expect(await sql.batch("ask", [statement, statement])).toEqual([[[text]], [[text]]]);
        expect(await sql.transaction("ask", (tx) => tx.query("ask", SENSITIVE))).toEqual([
          { text },
        ]);
      };
      await Promise.all(Array.from({ length: 9 }, ask));
    });

    it("a pool's session settings do not leak to other clients", async () => {
      await open(url, { settings: { enable_seqscan: "off" } }).query("ask", "SELECT 1");
      const other = await new pg.Client(url).connect();
      onTestFinished(() => other.end());
      const { rows } = await other.query(
        "SELECT current_setting('enable_seqscan') AS scan, current_setting('timezone') AS zone",
      );
      expect(rows).toEqual([{ scan: "on", zone: DEFAULTS.timezone }]);
    });

    it("a pool applies the statement_timeout in the connection URL", async () => {
      const sql = open(`${url}${query ? "&" : "?"}statement_timeout=200`);
      await expect(sql.query("sleep", "SELECT pg_sleep($1)", [60])).rejects.toThrow(
        "statement timeout",
      );
    });

    it("a pool waits for a slow statement, but fails a query on a silent connection whose server session has ended", async () => {
      const patient = open(url, { quietMs: 750, probeMs: 30_000 });
      await patient.query("ask", "SELECT 1"); // connect first, because a statement that is queued in a pooler does not count as running
      await patient.query("sleep", "SELECT pg_sleep(2)");
      const proxy = await throughProxy(url);
      const sql = open(proxy.url, { quietMs: 250, probeMs: 30_000 });
      const [session] = await sql.query<{ pid: number }>("ask", "SELECT pg_backend_pid() AS pid");
      proxy.blackHole();
      await database.pool.query("SELECT pg_terminate_backend($1)", [session?.pid]);
      await expect(sql.query("ask", SENSITIVE)).rejects.toThrow(StoreUnavailableError);
      expect(await sql.query("ask", SENSITIVE)).toEqual([{ text }]);
    });

    it("a pool pinned to one database refuses to run statements after that database is replaced", async () => {
      const pin = createServerPin();
      const before = open(url, { pin });
      await before.query("ask", "SELECT 1");
      expect(pin.changed.aborted).toBe(false);
      await database.pool.query(
        "DROP SCHEMA IF EXISTS sagascope CASCADE; CREATE SCHEMA sagascope; CREATE TABLE sagascope.t (n int)",
      );
      // A pooler in transaction mode changes servers without the client reconnecting.
      const after = mode === "transaction" ? before : open(url, { pin });
      await expect(
        after.query("write", "INSERT INTO sagascope.t VALUES ($1)", [1]),
      ).rejects.toThrow("restarted or replaced");
      expect(pin.changed.aborted).toBe(true);
      expect((await database.pool.query("TABLE sagascope.t")).rows).toEqual([]);
    });

    it("listenOn receives notifications, or reports LISTEN as unsupported under transaction pooling", async () => {
      const seen: string[] = [];
      const listening = await listenOn({
        connectionString: url,
        channels: ["c"],
        logger: silentLogger,
        onListening: () => undefined,
        onNotification: () => seen.push("notified"),
        onUnsupported: () => seen.push("unsupported"),
      });
      onTestFinished(listening.close);
      await database.pool.query("NOTIFY c");
      await eventually("an outcome", async () => seen.length > 0);
      expect(seen).toEqual([mode === "transaction" ? "unsupported" : "notified"]);
    });
  });
}
