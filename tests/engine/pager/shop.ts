// A shop with real sagas, a worker, and a PagerDuty channel with the console's defaults.
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { createAlertSender } from "../../../packages/core/src/alerts/sending/create-sender.ts";
import { evaluateAlerts } from "../../../packages/core/src/alerts/watch-alerts.ts";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import { runDueWork } from "../../../packages/core/src/runtime/single-runs/run-due-work.ts";
import { saveChannel } from "../../../packages/core/src/stores/postgres/alerts/edit-alerts.ts";
import { notifyOfIncidents } from "../../../packages/core/src/stores/postgres/alerts/incident-rule.ts";
import { postgresAlertStore } from "../../../packages/core/src/stores/postgres/alerts/postgres-alert-store.ts";
import { createPostgresClient } from "../../../packages/core/src/stores/postgres/client/postgres-client.ts";
import { openEnginePools } from "../../../packages/core/src/stores/postgres/engine-pools.ts";
import { postgresGateStore } from "../../../packages/core/src/stores/postgres/gates/postgres-gate-store.ts";
import { requestCommand } from "../../../packages/core/src/stores/postgres/operations/request-command.ts";
import { postgresEngineStores } from "../../../packages/core/src/stores/postgres/postgres-engine-stores.ts";
import { registerProject } from "../../../packages/core/src/stores/postgres/projects/register-project.ts";
import { groupFailures } from "../../../packages/core/src/stores/postgres/saga-failures/group-failures.ts";
import { runDueSchedules } from "../../../packages/core/src/stores/postgres/schedules/run-due-schedules.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { listHeldInstances } from "../../../packages/core/src/stores/postgres/workers/list-held-instances.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  startTestEngine,
  TEST_SEAL_KEYS,
} from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { passTime } from "./pass-time.ts";
import { type Bank, type Deployment, shopProject } from "./shop-project.ts";

const HOST = "127.0.0.1";

/** Work that a worker is about to do. Limited calls wait by design, and held ones for a deploy. */
const COUNT_BUSY = `
  SELECT count(*)::int AS count FROM (
    SELECT sink, subject FROM sagascope.delivery WHERE due_at < now() + interval '2 seconds'
    UNION ALL SELECT machine_id, subject FROM sagascope.timer WHERE due_at < now() + interval '2 seconds'
    UNION ALL SELECT machine_id, subject FROM sagascope.effect
    WHERE status = 'pending' AND due_at < now() + interval '2 seconds' AND machine_id <> 'mailing') work
  WHERE sink <> $1`;

interface PagerEvent {
  readonly event_action: "trigger" | "resolve";
  readonly dedup_key: string;
  readonly payload?: { readonly summary: string };
}

export type Shop = Awaited<ReturnType<typeof openShop>>;

export async function openShop() {
  const database = await createTestDatabase();
  const { pool } = database;
  const sql = fromPgPool(pool);
  const bank: Bank = { answer: () => undefined };
  /** The summaries of the triggers that woke someone: those whose key was not open. */
  const pages: string[] = [];
  const openKeys = new Set<string>();
  const pager = createServer(async (request, response) => {
    const { event_action, dedup_key, payload } = (await json(request)) as PagerEvent;
    if (event_action === "resolve") openKeys.delete(dedup_key);
    else if (openKeys.size < openKeys.add(dedup_key).size) pages.push(payload?.summary ?? "");
    response.end();
  });
  await once(pager.listen(0, HOST), "listening");
  const url = `http://${HOST}:${(pager.address() as AddressInfo).port}`;
  const channel = { kind: "pagerduty", routingKey: "key", url, minSeverity: "error" } as const;
  const draft = { id: undefined, name: "pager", channel };
  await notifyOfIncidents(sql, await saveChannel(sql, TEST_SEAL_KEYS, draft, "admin"), "admin");
  const failures: unknown[] = [];
  const pools = openEnginePools(database.url, () => undefined);
  const watch = {
    owner: "console",
    send: createAlertSender([HOST]),
    logger: { ...silentLogger, error: (_text: string, fields?: unknown) => failures.push(fields) },
  };
  const engines = [await startTestEngine(database, shopProject(bank))];
  const client = createPostgresClient({ databaseUrl: database.url });
  let passedMs = 0;
  let orders = 0;
  let occurrenceMs = 0;

  const shop = {
    ...{ bank, pages, openKeys, pool, client },
    /** A machine whose work is not waited for. */
    held: "",
    async place(count: number, machineId = "order", input: object = {}): Promise<string[]> {
      const numbers = Array.from({ length: count }, () => ++orders);
      await Promise.all(numbers.map((n) => client.start(machineId, `s-${n}`, { n, ...input })));
      return numbers.map((n) => `s-${n}`);
    },
    /** Let the workers finish what is due, and evaluate the alerts. */
    async settle(): Promise<void> {
      const isIdle = async () => (await pool.query(COUNT_BUSY, [shop.held])).rows[0].count === 0;
      if (engines.length > 0) await eventually("idle workers", isIdle, 120_000);
      while (await groupFailures(sql));
      // A store reuses a slow read for some seconds, in which days pass here.
      const store = postgresAlertStore(fromPgPool(pools.work), TEST_SEAL_KEYS);
      await evaluateAlerts({ ...watch, store }, new Date(Date.now() + passedMs));
      if (failures.length > 0)
        throw new Error("the alerts were not evaluated", { cause: failures });
    },
    async pass(minutes: number): Promise<void> {
      await shop.settle();
      await passTime(pool, minutes);
      passedMs += minutes * 60_000;
      await shop.settle();
    },
    /** Wait until a table has a row that meets a condition, or has none. */
    async awaitRows(rows: string, shouldExist = true): Promise<void> {
      const exists = async () => (await pool.query(`SELECT FROM sagascope.${rows}`)).rowCount !== 0;
      await eventually(rows, async () => (await exists()) === shouldExist);
    },
    gates: postgresGateStore(sql, "shop"),
    async awaitHeld(): Promise<void> {
      await eventually("held instances", async () => (await listHeldInstances(sql)).length > 0);
    },
    /** The summaries of the open alerts that page nobody. */
    async warnings(): Promise<string[]> {
      const { rows } = await pool.query(
        "SELECT summary FROM sagascope.alert WHERE recovered_at IS NULL AND incident ->> 'severity' = 'warning'",
      );
      return rows.map(({ summary }) => summary);
    },
    async startWorker(deployment?: Deployment): Promise<void> {
      engines.push(await startTestEngine(database, shopProject(bank, deployment)));
    },
    async act(kind: "restart" | "cancel", machineId: string, subject: string): Promise<void> {
      const id = await requestCommand(sql, {
        ...{ project: "shop", actor: "ada", reason: "checked", dryRun: false },
        ...{ kind: "instance", target: { machineId, subject }, action: { kind } },
      });
      const isDone = "SELECT FROM sagascope.operator_command WHERE id = $1 AND status = 'done'";
      await eventually(kind, async () => (await pool.query(isDone, [id])).rowCount === 1);
      await shop.settle();
    },
    /** One run of a cron job. */
    async runOnce(): Promise<void> {
      const project = shopProject(bank);
      const charts = await registerProject(sql, project);
      const common = { logger: silentLogger, keys: TEST_SEAL_KEYS };
      const stores = postgresEngineStores({
        ...{ ...common, pools, connectionString: database.url, project: project.name },
        ...{ workerId: randomUUID(), leaseMs: 15_000, effectLeaseMs: 15_000 },
      });
      const options = { ...common, project, charts, stores, host: "cron", pid: 1, version: "1" };
      await runDueWork(options, new AbortController().signal);
    },
    /** Start a run of each schedule, and return its subject. It gets a recent second that no other occurrence has. */
    async runSchedule(): Promise<string> {
      occurrenceMs = Math.max(occurrenceMs + 1_000, Math.floor(Date.now() / 1_000 - 40) * 1_000);
      if (occurrenceMs % 60_000 === 0) occurrenceMs += 1_000;
      await pool.query("UPDATE sagascope.schedule SET next_at = $1", [new Date(occurrenceMs)]);
      await runDueSchedules(sql, "shop");
      await shop.settle();
      return (await pool.query("SELECT last_subject FROM sagascope.schedule")).rows[0].last_subject;
    },
    async stopOldestWorker(): Promise<void> {
      await engines.shift()?.stop(0);
    },
    async close(): Promise<void> {
      await Promise.all([...engines.map((engine) => engine.stop(0)), client.close()]);
      await pools.close();
      pager.close().closeAllConnections();
      await database.drop();
    },
  };
  return shop;
}
