import { describe, expect, it, onTestFinished } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import {
  seedChart,
  seedDelivery,
  seedEffect,
  seedEvent,
  seedInstance,
  seedTimer,
  seedWorker,
} from "../../testing/seed-rows.ts";
import { createCallerFactory } from "../../trpc/init.ts";
import { appRouter } from "../../trpc/router.ts";
import { actorAs, contextAs } from "../../trpc/testing/caller-as.ts";
import type { Overview } from "./build-overview.ts";
import { getOverview } from "./get-overview.ts";

const LONG_AGO = new Date(Date.now() - 300_000);
const CHART = { id: "any", initial: "idle", states: { idle: { on: { GO: "end" } }, end: {} } };

interface Deployment extends WebTestDatabase {
  /** The version of `rental` that the worker cannot run. */
  readonly chartId: number;
}

/**
 * Seed a deployment in which an idle worker owns every shard, and two instances of `rental` are held with overdue work
 * of every kind.
 */
async function deploy(): Promise<Deployment> {
  const database = await openTestDatabase();
  onTestFinished(() => database.drop());
  const { prisma } = database;
  const machineId = "rental";
  const chartId = await seedChart(prisma, { machineId, chart: CHART });
  const newer = await seedChart(prisma, { machineId, chart: CHART, version: "2" });
  await seedWorker(prisma, { startedAt: LONG_AGO, missingVersions: { [chartId]: "no code" } });
  await prisma.$executeRaw`
    INSERT INTO sagascope.lane_shard (project, shard, owner, leased_until)
    SELECT DISTINCT 'shop', sagascope.shard_of(n::text), 'worker-1', now() + interval '1 hour' FROM generate_series(1, 10000) n`;
  await seedInstance(prisma, { machineId, chartId, subject: "r-1" });
  await seedInstance(prisma, { machineId, chartId, subject: "r-2" });
  await seedInstance(prisma, {
    machineId,
    chartId,
    subject: "r-0",
    status: "done",
    phase: "completed",
    finishedAt: LONG_AGO,
  });
  await seedInstance(prisma, { machineId, chartId: newer, subject: "r-new" });
  const eventSeq = await seedEvent(prisma, { id: "e-1", type: "GO", subject: "r-1" });
  await seedDelivery(prisma, { sink: machineId, subject: "r-1", eventSeq, dueAt: LONG_AGO });
  await seedEffect(prisma, { machineId, subject: "r-1", src: "inspect", dueAt: LONG_AGO });
  await seedTimer(prisma, {
    machineId,
    subject: "r-2",
    label: "after.1",
    state: "idle",
    dueAt: LONG_AGO,
  });
  return { ...database, chartId };
}

const read = ({ prisma }: Deployment): Promise<Overview> => getOverview(prisma, "24h", new Date());

describe("the overview of instances that are held because their chart version is missing", () => {
  it("counts them by version, and does not report their work as stalled", async () => {
    const deployment = await deploy();
    const { chartId } = deployment;
    expect(await read(deployment)).toMatchObject({
      held: [
        {
          machineId: "rental",
          chartId,
          why: "no code",
          example: "r-1",
          count: 2,
          isLowerBound: false,
        },
      ],
      stalled: [],
    });
  });

  it("still reports other stalled work, even for the same subject", async () => {
    const deployment = await deploy();
    const { prisma } = deployment;
    await seedEffect(prisma, {
      machineId: "rental",
      subject: "r-new",
      src: "bill",
      dueAt: LONG_AGO,
    });
    const eventSeq = await seedEvent(prisma, { id: "e-2", type: "GO", subject: "r-1" });
    await seedDelivery(prisma, { sink: "repair", subject: "r-1", eventSeq, dueAt: LONG_AGO });
    expect((await read(deployment)).stalled).toMatchObject([{ project: "shop", subjects: 2 }]);
  });

  it("stops listing them as held once the worker that lacks the version loses their shards", async () => {
    const deployment = await deploy();
    await seedWorker(deployment.prisma, { id: "worker-2", startedAt: LONG_AGO });
    await deployment.prisma.$executeRaw`UPDATE sagascope.lane_shard SET owner = 'worker-2'`;
    expect(await read(deployment)).toMatchObject({ held: [], stalled: [{ subjects: 2 }] });
  });

  it("counts at most 10,000 of them, and marks that count as a lower bound", async () => {
    const deployment = await deploy();
    await deployment.prisma.$executeRaw`
      INSERT INTO sagascope.instance (project, machine_id, subject, chart_id, revision, status, phase, states, snapshot, correlation_id)
      SELECT project, machine_id, 'many-' || n, chart_id, revision, status, phase, states, snapshot, correlation_id
      FROM sagascope.instance, generate_series(1, 10000) n WHERE subject = 'r-1'`;
    expect((await read(deployment)).held).toMatchObject([{ count: 10_000, isLowerBound: true }]);
  });

  it.each([
    ["rental", [{ machineId: "rental", count: 2 }]],
    ["repair", []],
  ])(
    "shows a role limited to the machine %s only that machine's held instances",
    async (machine, held) => {
      const actor = { ...actorAs("responder"), role: "clerk", machines: [machine] };
      const caller = createCallerFactory(appRouter)({
        ...contextAs(undefined, await deploy()),
        actor,
      });
      expect(await caller.overview.get({ range: "24h" })).toMatchObject({ held, stalled: [] });
    },
  );
});
