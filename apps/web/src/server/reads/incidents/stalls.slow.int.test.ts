// Stalled orders, from stored events and broker readings to the incident list, alerts, metrics and `doctor`.
import { createEnvelope, defineProject } from "@sagascope/core";
import { indexOrders, judgeStalls, postgresAlertStore } from "@sagascope/core/internal";
import { fromPgPool, type SqlPool } from "@sagascope/core/postgres";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { evaluateRules } from "../../../../../../packages/core/src/alerts/evaluate-rules.ts";
import { silentLogger } from "../../../../../../packages/core/src/kernel/logger.ts";
import {
  addSample,
  type ReceiverRecord,
} from "../../../../../../packages/core/src/receivers/receiver-record.ts";
import { notifyOfIncidents } from "../../../../../../packages/core/src/stores/postgres/alerts/incident-rule.ts";
import { postgresIntakeStore } from "../../../../../../packages/core/src/stores/postgres/outbox/postgres-intake-store.ts";
import { registerProject } from "../../../../../../packages/core/src/stores/postgres/projects/register-project.ts";
import { checkEngine } from "../../../../../worker/src/cli/testing/for-console.ts";
import { runHere } from "../../../../../worker/src/cli/testing/run-here.ts";
import { metricsText } from "../../metrics/metrics-text.ts";
import { readMetricFacts } from "../../metrics/read-metric-facts.ts";
import { summarizeIncidents } from "../../siblings/sibling-incidents.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { seedWorker } from "../../testing/seed-rows.ts";
import { actorAs, callerAs } from "../../trpc/testing/caller-as.ts";

const [SECOND, MINUTE, HOUR] = [1_000, 60_000, 3_600_000];
const TYPES = ["payment.captured", "stock.reserved"];
const HEADLINE = "7 orders are waiting for inventory_queue, which has had no consumer for 14 min.";

let database: WebTestDatabase;
let sql: SqlPool;

beforeAll(async () => {
  database = await openTestDatabase();
  sql = fromPgPool(database.pool);
  await registerProject(
    sql,
    defineProject({
      name: "shop",
      observers: [{ name: "services", topic: "bus" }],
      receivers: [
        { name: "inventory", topic: "bus", queue: "inventory_queue", types: ["payment.captured"] },
        { name: "audit", topic: "bus", types: TYPES },
      ],
    }),
  );
  await database.pool.query(`
    INSERT INTO sagascope.alert_channel (id, name, kind, settings, sealed, created_by) VALUES ('c', 'pager', 'webhook', '{}', '', 'mara')`);
  await notifyOfIncidents(sql, "c", "mara");
});
beforeEach(async () => {
  await database.pool.query(
    "TRUNCATE sagascope.event, sagascope.stall, sagascope.receiver_reading, sagascope.worker, sagascope.observed_step, sagascope.observed_order CASCADE",
  );
  await seedWorker(database.prisma, { project: "shop" });
});
afterAll(() => database.drop());

/** Stores one of `TYPES` for the orders from `from` to `to`, which began `agoMs` ago, ten seconds apart. */
async function store(step: number, from: number, to: number, agoMs: number): Promise<void> {
  const startMs = Date.now() - agoMs;
  await postgresIntakeStore(sql).receive(
    Array.from({ length: to - from }, (_, at) => ({
      topic: "bus",
      envelope: createEnvelope({
        type: TYPES[step] ?? "",
        source: "/",
        subject: `order-${from + at}`,
      }),
      sentAtMs: startMs + at * 10 * SECOND + step * 1_500,
    })),
  );
}

async function storeOrders(finished: number, stalled: number, agoMs = 9 * MINUTE): Promise<void> {
  for (const step of finished > 0 ? [0, 1] : []) await store(step, 100, 100 + finished, HOUR);
  await store(0, 0, stalled, agoMs);
}

/** Stores a reading for each minute of `watchedMs`. The consumer has been gone for `goneMs`. */
async function report(address: string, backlog: number, goneMs: number, watchedMs = goneMs) {
  const nowMs = Date.now();
  let record: ReceiverRecord | undefined;
  for (let agoMs = watchedMs; agoMs >= 0; agoMs -= MINUTE) {
    const hasConsumers = agoMs > goneMs || goneMs === 0;
    const counts = { backlog: hasConsumers ? 0 : backlog, isComplete: true, hasConsumers };
    record = addSample(record, { broker: "rabbitmq", counts }, nowMs - agoMs);
  }
  await database.pool.query(
    `INSERT INTO sagascope.receiver_reading (project, topic, address, claimed_at, record) VALUES ('shop', 'bus', $1, now(), $2)
     ON CONFLICT (project, topic, address) DO UPDATE SET record = excluded.record`,
    [address, JSON.stringify(record)],
  );
}

async function listed(machines?: string[]) {
  const actor = { ...actorAs("viewer"), ...(machines && { machines }) };
  const { problems } = await callerAs("viewer", { ...database, actor }).incidents.list({});
  return problems.filter((one) => one.kind === "stalled-orders");
}

async function judged() {
  await indexOrders(sql, { renewsAll: true });
  await judgeStalls(sql);
  return listed();
}

const plannedAlerts = () =>
  evaluateRules(postgresAlertStore(sql, undefined), silentLogger, new Date());

it.each([0, 5, 30])(
  "lists what the broker confirms on the first day, after %i finished orders, until they go on",
  async (finished) => {
    await storeOrders(finished, 7);
    await report("inventory_queue", 7, 14 * MINUTE);
    expect(await judged()).toMatchObject([
      { label: HEADLINE, harm: "delayed", stall: { subjects: ["order-0", "order-1", "order-2"] } },
    ]);
    await store(1, 0, 7, 9 * MINUTE);
    await report("inventory_queue", 0, 0);
    expect(await judged()).toEqual([]);
  },
);

it("pages on the first day for a queue that has had a consumer, and names no order", async () => {
  await storeOrders(30, 7);
  await report("inventory_queue", 7, 14 * MINUTE, HOUR);
  await judged();
  const impact = `${HEADLINE} stock.reserved usually follows payment.captured within 2 s.`;
  const changes = await plannedAlerts();
  expect(changes).toMatchObject([
    {
      kind: "raise",
      summary: impact,
      incident: { severity: "error", saga: "inventory", count: 7 },
    },
  ]);
  const { rows } = await database.pool.query("SELECT facts FROM sagascope.stall");
  expect(JSON.stringify([changes, rows])).not.toContain("order-");
  expect(await metricsText(await readMetricFacts(sql))).toContain(
    'sagascope_stalled_orders{project="shop",receiver="inventory",level="page"} 7',
  );
  expect(await checkEngine(sql)).toContainEqual(
    expect.objectContaining({ what: "stalled orders", found: expect.stringContaining(impact) }),
  );
  expect(await summarizeIncidents(database, undefined)).toMatchObject({ incidents: 1 });
  expect(await summarizeIncidents(database, ["inventory"])).toMatchObject({ incidents: 0 });
  expect(await listed(["inventory"])).toEqual([]);
});

it("lists a restart without sending it", async () => {
  await storeOrders(30, 7, 3 * MINUTE);
  await report("inventory_queue", 7, 3 * MINUTE, 25 * HOUR);
  expect(await judged()).toMatchObject([{ count: 7 }]);
  expect(await plannedAlerts()).toEqual([]);
});

it("does not blame a queue that the orders get past, and needs five orders without the broker's word", async () => {
  await storeOrders(30, 4);
  await report("inventory_queue", 0, 0, HOUR);
  await report("audit", 64, 2 * HOUR);
  expect(await judged()).toEqual([]);
  await store(0, 4, 5, 8 * MINUTE);
  expect(await judged()).toMatchObject([
    {
      label: "5 orders are possibly quiet after payment.captured.",
      detail: expect.stringContaining("inventory_queue, which has a consumer and no backlog"),
      harm: "delayed",
    },
  ]);
});

it("names the longest waits of a stall that is first judged when it is large", async () => {
  await storeOrders(30, 60, 20 * MINUTE);
  expect(await judged()).toMatchObject([
    { count: 60, stall: { subjects: ["order-0", "order-1", "order-2"] } },
  ]);
});

it.each(["console", "CLI"])(
  "warns of a run of orders that later ones have overtaken, until it is resolved in the %s",
  async (client) => {
    await storeOrders(40, 26, 40 * MINUTE);
    const resolveIn = (role: "viewer" | "responder", count: number) =>
      callerAs(role, database).choreography.resolveOrders({
        subject: "order-3",
        count,
        reason: client,
      });
    await judged();
    await expect(resolveIn("responder", 26)).rejects.toThrow("in no incident of orders that later");
    for (const step of [0, 1]) await store(step, 200, 245, 20 * MINUTE);
    await report("audit", 140, 2 * HOUR);
    expect(await judged()).toMatchObject([
      {
        label:
          "26 orders reached payment.captured, which was consumed from inventory_queue, and nothing followed, although later orders went on.",
        harm: "delayed",
      },
    ]);

    await expect(resolveIn("viewer", 26)).rejects.toMatchObject({ code: "FORBIDDEN" });
    await expect(resolveIn("responder", 25)).rejects.toThrow("now has 26 orders");
    const cli = (...args: string[]) =>
      runHere({ DATABASE_URL: database.url }, ["orders", "resolve", "order-3", ...args]);
    expect((await cli()).stdout).toContain("WOULD resolve 26 orders");
    expect((await cli("--yes")).code).toBe(2);
    expect(await judged()).toHaveLength(1);
    await (client === "CLI" ? cli("--yes", "--reason", client) : resolveIn("responder", 26));
    expect(await listed()).toEqual([]);
    const audited = await database.pool.query(
      "SELECT FROM sagascope.audit WHERE action = 'orders.resolve'",
    );
    expect(audited.rowCount).toBe(client === "CLI" ? 2 : 1);

    // A change to an observer indexes every order again.
    await database.pool.query("UPDATE sagascope.observed_index SET settings = ''");
    expect(await judged()).toEqual([]);
    expect((await callerAs("viewer", database).choreography.quiet()).groups).toEqual([]);
  },
);

it("keeps a stall while an intake is behind, and drops one that the workers no longer judge", async () => {
  await storeOrders(30, 7);
  await report("inventory_queue", 7, 14 * MINUTE);
  await judged();
  const intake = { kind: "intake", name: "bus", broker: "kafka", queue: "bus" };
  await database.prisma.worker.updateMany({
    data: { inputs: [{ ...intake, state: "failing" }], inputsAt: new Date() },
  });
  await store(1, 0, 7, 9 * MINUTE);
  expect(await judged()).toHaveLength(1);
  await database.pool.query("UPDATE sagascope.stall SET judged_at = now() - interval '6 minutes'");
  expect(await listed()).toEqual([]);
});

it("holds the alerts lease in a way that 0.11 respects", async () => {
  const alerts = postgresAlertStore(sql, undefined);
  expect([await alerts.lead("new", MINUTE), await alerts.lead("other", MINUTE)]).toEqual([
    true,
    false,
  ]);
  const { rows } = await database.pool.query("SELECT stall_owner FROM sagascope.alert_watch");
  expect(rows).toEqual([{ stall_owner: "new" }]);
});
