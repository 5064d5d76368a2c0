import { defineProject } from "@sagascope/core";
import { createApiToken, listDueWork, postgresAlertStore } from "@sagascope/core/internal";
import { publish } from "@sagascope/core/internal/testing";
import { fromPgPool, registerProject } from "@sagascope/core/postgres";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { type Database, openDatabase } from "../database/database.ts";
import { serveMetrics } from "../metrics/serve-metrics.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { seedChart, seedEffect, seedTimer, seedWorker } from "../testing/seed-rows.ts";
import { callerAs } from "../trpc/testing/caller-as.ts";
import { checkHealth } from "./check-health.ts";

const PAST = "now() - interval '1 hour'";
const FUTURE = "now() + interval '1 hour'";

let database: WebTestDatabase;
let token: string;

const healthOf = ({ prisma }: Database) =>
  checkHealth({ prisma, findDifferences: async () => [] }, 60_000);
const metricsOf = async ({ pool }: Database) =>
  (await serveMetrics(pool, new Headers({ authorization: `Bearer ${token}` }))).text();
const update = (change: string) => database.pool.query(`UPDATE sagascope.${change}`);

/** Store one item of every kind, of which none is due. */
beforeAll(async () => {
  database = await openTestDatabase();
  const { pool, prisma } = database;
  const sql = fromPgPool(pool);
  ({ token } = await createApiToken(sql, {
    name: "scraper",
    scopes: ["metrics"],
    createdBy: "mara",
  }));
  await registerProject(
    sql,
    defineProject({
      name: "library",
      topics: ["documents"],
      relays: [{ name: "copy", topic: "documents", publish: async () => {} }],
      feeds: [{ name: "search", topic: "documents", sink: async () => {} }],
      schedules: [{ name: "yearly", cron: "@yearly", topic: "documents", type: "tick" }],
    }),
  );
  await publish(pool, "documents", "document.changed", "d-1");
  await seedWorker(prisma);
  await seedChart(prisma, {
    machineId: "pay",
    chart: { id: "pay", initial: "a", states: { a: {} } },
  });
  const later = { machineId: "pay", subject: "s", dueAt: new Date("2999-01-01") };
  await seedEffect(prisma, { ...later, src: "charge" });
  await seedTimer(prisma, { ...later, label: "after.1", state: "a" });
  await pool.query(`
    UPDATE sagascope.worker SET heartbeat_at = ${FUTURE};
    UPDATE sagascope.delivery SET kind = 'queue', created_at = ${PAST}, due_at = ${FUTURE};
    UPDATE sagascope.feed SET declared = false, registered_at = ${PAST};
    UPDATE sagascope.feed_pending SET event_at = ${PAST};
    UPDATE sagascope.schedule SET is_paused = true, next_at = ${PAST}, skipped = '{"missed": 4}';
    INSERT INTO sagascope.outbox_message (topic, payload, created_at, available_at) VALUES ('mail', '', ${PAST}, ${FUTURE});
    INSERT INTO sagascope.scheduled_event (topic, key, set_at, due_at, id, source, type, subject, correlation_id, direction, envelope)
    VALUES ('documents', 'k', ${PAST}, ${FUTURE}, 'e', '/', 't', 's', 'c', 'published', '{}');
    INSERT INTO sagascope.letter_selection (id, project, filter, cut_off_at, letters, subjects, hash, left_out, created_by)
    VALUES ('s', 'library', '{}', now(), 1, 1, 'h', '{}', 'mara');
    INSERT INTO sagascope.replay_job (id, selection_no, project, state, dry_run, force, actor, canary, canary_passed, parallel,
      pause_share, letters, created_at)
    SELECT 'j', no, project, 'paused', true, false, 'mara', 1, false, 1, 0.5, 1, ${PAST} FROM sagascope.letter_selection;
    INSERT INTO sagascope.operator_command (id, project, kind, target, dry_run, actor, status, requested_at, claimed_until)
    VALUES ('c', 'library', 'replay', '{}', true, 'mara', 'running', ${PAST}, ${FUTURE})`);
});
afterAll(() => database.drop());

it.each([
  ["delivery", "copy", "delivery", `due_at = ${PAST}`, `due_at = ${FUTURE}`],
  ["relay", "copy", "delivery", "kind = 'relay'", "kind = 'queue'"],
  ["timer", "pay", "timer", `due_at = ${PAST}`, `due_at = ${FUTURE}`],
  ["call", "pay", "effect", `due_at = ${PAST}`, `leased_until = ${FUTURE}`],
  [
    "limited-call",
    "pay/charge",
    "effect",
    `queue = 'q', due_at = ${PAST}, leased_until = NULL`,
    `leased_until = ${FUTURE}`,
  ],
  ["scheduled-event", "documents", "scheduled_event", `due_at = ${PAST}`, `due_at = ${FUTURE}`],
  ["schedule", "yearly", "schedule", "is_paused = false", "is_paused = true"],
  ["feed", "search", "feed", "declared = true", "declared = false"],
  ["command", "replay", "operator_command", "status = 'waiting'", "status = 'running'"],
  ["job", "replay", "replay_job", "state = 'running'", "state = 'paused'"],
  ["outbox", "mail", "outbox_message", `available_at = ${PAST}`, `available_at = ${FUTURE}`],
])(
  "health, metrics, alerts and the overview report late work of the kind '%s'",
  async (kind, name, table, makeLate, clear) => {
    const sql = fromPgPool(database.pool);
    await update(`${table} SET ${makeLate}`);
    const health = await healthOf(database);
    const metrics = await metricsOf(database);
    const readings = await postgresAlertStore(sql, undefined).readings();
    const { lateWork } = await callerAs("viewer", database).overview.get({});
    await update(`${table} SET ${clear}`);

    const anHour = expect.closeTo(3_600, -3);
    expect(health).toMatchObject({ status: "degraded", late: [{ kind, oldestSeconds: anHour }] });
    expect(lateWork).toMatchObject([{ kind, name, oldestSeconds: anHour }]);
    expect(JSON.stringify(health)).not.toContain(name);
    expect(metrics).toMatch(
      new RegExp(`^sagascope_oldest_due_seconds.*kind="${kind}",name="${name}"} 3\\d{3}`, "m"),
    );
    expect(readings.filter(({ signal }) => signal === "oldest-waiting")).toMatchObject([
      { value: anHour, summary: expect.stringContaining(name) },
    ]);
    expect(await listDueWork(sql)).toEqual([]);
    expect(await healthOf(database)).toMatchObject({ status: "ok" });
  },
);

it("metrics count skipped runs from zero, and their test write leaves no row", async () => {
  const metrics = await metricsOf(database);
  expect(metrics).toContain('schedule="yearly",reason="missed"} 4');
  expect(metrics).toContain('schedule="yearly",reason="overlap"} 0');
  expect(metrics).toContain('sagascope_worker_missing{project="library"} 1');
  expect(metrics).toContain('sagascope_database_writes_refused{reason="full"} 0');
  expect(await database.prisma.setting.count({ where: { key: { startsWith: "probe" } } })).toBe(0);
});

it.each([
  [
    "full",
    `
    CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';
    CREATE TRIGGER refuse BEFORE INSERT ON sagascope.setting EXECUTE FUNCTION refuse();
    CREATE TRIGGER refuse BEFORE UPDATE ON sagascope.api_token EXECUTE FUNCTION refuse()`,
  ],
  [
    "read-only",
    "DO $$ BEGIN EXECUTE format('ALTER DATABASE %I SET default_transaction_read_only = on', current_database()); END $$",
  ],
])(
  "health and metrics report a %s database, although its workers look dead",
  async (reason, fault) => {
    const own = await openTestDatabase();
    onTestFinished(own.drop);
    ({ token } = await createApiToken(fromPgPool(own.pool), {
      name: "scraper",
      scopes: ["metrics"],
      createdBy: "mara",
    }));
    await own.pool.query(fault);
    const reopened = openDatabase(own.url);
    onTestFinished(() => reopened.pool.end());
    expect(await healthOf(reopened)).toMatchObject({
      status: "unavailable",
      missing: "database",
      database: reason,
    });
    expect(await metricsOf(reopened)).toContain(
      `sagascope_database_writes_refused{reason="${reason}"} 1`,
    );
  },
);
