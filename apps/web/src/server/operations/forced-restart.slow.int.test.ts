import { createClient } from "@sagascope/core";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { keyedPayment } from "../../../../../packages/core/src/testing/fixtures/operations/keyed-payment.ts";
import { openTestDatabase } from "../testing/open-test-database.ts";
import { callerAs } from "../trpc/testing/caller-as.ts";

it("restarts a saga whose parent is not known only with force, alone or in bulk", async () => {
  const { bank, project } = keyedPayment({ route: "/data/results/charge/orderId" });
  const database = await openTestDatabase();
  const engine = await startTestEngine(database, project);
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await client.close();
    await engine.stop();
    await database.drop();
  });
  const api = callerAs("admin", database);
  await client.start("payment", "p-1", { orderId: "o-1" });
  await eventually(
    "a failed saga",
    async () => (await database.prisma.sagaFailure.findFirst()) ?? undefined,
  );
  bank.isDeclining = false;

  const dryRun = { machineId: "payment", subject: "p-1", dryRun: true };
  expect((await api.operations.restart(dryRun)).report?.refusals).toHaveLength(1);
  expect((await api.operations.restart({ ...dryRun, force: true })).report?.refusals).toEqual([]);

  for (const force of [false, true]) {
    const action = { kind: "restart", force } as const;
    const { id, hash } = await api.instanceJobs.preview({ machine: "payment", action });
    const run = { selectionId: id, hash, reason: "the orders still wait" };
    for (const start of [api.instanceJobs.dryRun, api.instanceJobs.start]) {
      const started = await start(run);
      await eventually("the job's end", async () => {
        const job = await api.replayJobs.get({ id: started.id });
        return job.state === "running" || job.open > 0 ? undefined : job;
      });
    }
    expect(bank.charges).toBe(force ? 1 : 0);
  }
});
