import {
  CONTRACT_PROJECT,
  createTestDatabase,
  eventually,
  hasPgBouncer,
  publish,
  startPgBouncer,
} from "@sagascope/core/internal/testing";
import { fromPgPool, registerProject } from "@sagascope/core/postgres";
import { checkSchema } from "@sagascope/database/schema-check";
import { expect, it, onTestFinished } from "vitest";
import { checkHealth } from "../health/check-health.ts";
import { listenForChanges } from "../live/listen-for-changes.ts";
import { metricsText } from "../metrics/metrics-text.ts";
import { readMetricFacts } from "../metrics/read-metric-facts.ts";
import { createChartCache } from "../reads/charts/chart-cache.ts";
import { getOverview } from "../reads/overview/get-overview.ts";
import { seedChart, seedWorker } from "../testing/seed-rows.ts";
import { openDatabase } from "./database.ts";

const isInstalled = await hasPgBouncer();

async function open(mode?: "session" | "transaction") {
  const database = await createTestDatabase();
  onTestFinished(database.drop);
  await database.pool.query(
    `ALTER DATABASE ${new URL(database.url).pathname.slice(1)} SET timezone = 'America/New_York'`,
  );
  const pooler = mode && (await startPgBouncer(database.url, mode));
  const { url } = pooler ?? database;
  const opened = openDatabase(url);
  onTestFinished(async () => {
    await opened.pool.end();
    await pooler?.stop();
  });
  return { ...opened, url };
}

for (const mode of [undefined, "session", "transaction"] as const) {
  const through = mode ? `${mode} pooling (needs pgbouncer)` : "a direct connection";
  it.skipIf(mode && !isInstalled)(
    `the console reads correct timestamps, reports healthy and receives change notifications through ${through}`,
    async () => {
      const { pool, prisma, url } = await open(mode);
      await seedWorker(prisma);
      const startedAt = new Date("2026-01-02T03:04:05Z");
      await pool.query("UPDATE sagascope.worker SET started_at = $1", [startedAt.toISOString()]);
      expect(await prisma.worker.findMany({ where: { startedAt } })).toMatchObject([{ startedAt }]);
      expect(await prisma.$transaction((tx) => tx.worker.findMany())).toMatchObject([
        { startedAt },
      ]);
      expect(
        await checkHealth({ prisma, findDifferences: () => checkSchema(pool) }, 60_000),
      ).toMatchObject({ status: "ok" });
      const changes: unknown[] = [];
      onTestFinished(listenForChanges(url, (change) => changes.push(change)).stop);
      await eventually("a refresh", async () => changes.length > 0);
    },
  );
}

it("the health check, metrics and overview all report a delivery that is five minutes overdue as stalled", async () => {
  const { pool, prisma } = await open();
  await registerProject(fromPgPool(pool), CONTRACT_PROJECT);
  await publish(pool, "commands", "order.place", "o-1");
  await pool.query("UPDATE sagascope.delivery SET due_at = now() - interval '5 minutes'");
  await seedWorker(prisma);
  const project = CONTRACT_PROJECT.name;
  const stalled = [{ project, subjects: 1 }];
  expect(await checkHealth({ prisma, findDifferences: async () => [] }, 60_000)).toMatchObject({
    status: "degraded",
    stalled,
  });
  expect(await getOverview(prisma, "24h", new Date())).toMatchObject({ stalled });
  expect(await metricsText(await readMetricFacts(fromPgPool(pool)))).toContain(
    `sagascope_stalled_subjects{project="${project}"} 1`,
  );
});

it("the chart cache does not return a stale chart when a chart id is reused after a database restore", async () => {
  const lookUp = createChartCache((chart) => chart.id);
  for (const id of ["before", "after"]) {
    const { prisma } = await open();
    await seedChart(prisma, { machineId: id, chart: { id, initial: "a", states: { a: {} } } });
    expect(await lookUp(prisma, [1])).toEqual(new Map([[1, id]]));
  }
});
