import { createClient, defineProject, defineSaga, silentLogger } from "@sagascope/core";
import { createTestDatabase } from "@sagascope/core/internal/testing";
import { fromPg } from "@sagascope/core/postgres";
import { expect, it, onTestFinished } from "vitest";
import { runOnce } from "../worker/embedded-worker.ts";
import { checkEngine } from "./check-engine.ts";

const order = defineSaga("order")
  .step("charge", { invoke: async () => 1 })
  .machine();

it("accepts work that waits for a cron job, until its run is overdue", async () => {
  const { url: databaseUrl, pool, drop } = await createTestDatabase();
  onTestFinished(drop);
  const project = defineProject({ name: "shop", machines: [order] });
  await runOnce(project, { databaseUrl, logger: silentLogger, env: {} });
  const client = createClient({ databaseUrl });
  await client.start("order", "o-1", {}).finally(() => client.close());
  const afterTenMinutes = async (): Promise<string[]> => {
    await pool.query(`
      UPDATE sagascope.worker SET started_at = started_at - interval '10 minutes', stopped_at = stopped_at - interval '10 minutes';
      UPDATE sagascope.delivery SET due_at = due_at - interval '10 minutes'`);
    const findings = await checkEngine(fromPg(pool));
    return findings.map(({ state, found }) => `${state}: ${found.replace(/\d+ s\b/, "N s")}`);
  };
  expect(await afterTenMinutes()).toEqual([
    "ok: 0 alive; project 'shop' runs from a cron job, last N s ago",
    "ok: no shard is stalled",
    "ok: none reported by a running worker",
    "ok: shop: an envelope for 'order' has waited N s for the next run",
  ]);
  expect(await afterTenMinutes()).toContain(
    "warning: Project shop has missed a run: its work is waiting",
  );
});
