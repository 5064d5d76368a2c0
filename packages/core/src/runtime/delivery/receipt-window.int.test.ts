import { expect, it, onTestFinished } from "vitest";
import type { RetentionPolicy } from "../../ports/retention.ts";
import { defineProject } from "../../projects/define-project.ts";
import { fromPgPool } from "../../stores/postgres/index.ts";
import { postgresRetentionStore } from "../../stores/postgres/retention/postgres-retention-store.ts";
import { createTestDatabase } from "../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
} from "../../testing/fixtures/postgres/test-engine.ts";

const DAY_MS = 86_400_000;
const WINDOWS = Object.entries({ plain: undefined, long: 90 * DAY_MS, endless: null });

it("deduplication receipts expire after the configured retention period, unless a machine sets its own receiptTtlMs [INB-10]", async () => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const project = defineProject({
    name: "shop",
    topics: ["in", "events"],
    machines: WINDOWS.map(([id, receiptTtlMs]) => ({
      chart: { id, initial: "open", states: { open: { on: { GO: "gone" } }, gone: {} } },
      logic: {},
      receiptTtlMs,
    })),
    routes: WINDOWS.map(([machine]) => ({ topic: "in", type: "go", machine, event: "GO" })),
  });
  const store = postgresRetentionStore(fromPgPool(database.pool));
  let purges = 0;
  const purge = (policy: RetentionPolicy) =>
    store.purge(policy).finally(() => {
      purges += 1;
    });
  const engine = await startTestEngine(database, project, {
    retention: {
      store: { ...store, purge },
      policy: { receipts: 30 * DAY_MS, operations: DAY_MS },
    },
    timings: { upkeepMs: 100 },
  });
  onTestFinished(() => engine.stop(0));
  const windows = async () => {
    const { rows } = await database.pool.query(
      "SELECT round(extract(epoch FROM expires_at - recorded_at) / 86400)::int AS days FROM sagascope.inbox ORDER BY 1",
    );
    return rows.map(({ days }) => days);
  };

  await publish(database.pool, "in", "go", "order-1");
  await eventually("three receipts", async () => (await windows()).length === 3);
  expect(await windows()).toEqual([30, 90, null]);

  await database.pool.query(
    "UPDATE sagascope.inbox SET recorded_at = recorded_at - interval '40 days', expires_at = expires_at - interval '40 days'",
  );
  const before = purges;
  await eventually("a purge", async () => purges > before + 1 && (await windows()).length < 3);
  expect(await windows()).toEqual([90, null]);
});
