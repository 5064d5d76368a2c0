import { describe, expect, it, onTestFinished } from "vitest";
import type { AlertMessage } from "../../../packages/core/src/alerts/alert-channel.ts";
import { evaluateAlerts } from "../../../packages/core/src/alerts/watch-alerts.ts";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import { saveChannel } from "../../../packages/core/src/stores/postgres/alerts/edit-alerts.ts";
import { notifyOfIncidents } from "../../../packages/core/src/stores/postgres/alerts/incident-rule.ts";
import { postgresAlertStore } from "../../../packages/core/src/stores/postgres/alerts/postgres-alert-store.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { TEST_SEAL_KEYS } from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { openPostgresBackend, type PostgresBackend } from "../simulation/postgres-backend.ts";
import { times } from "../simulation/scenario.ts";
import { MINUTE } from "./faults.ts";
import { onPostgres } from "./installation.ts";
import { check, checkOneHour, FIRST_SEED } from "./outages.contract.ts";
import { drawCancellations, drawScenario } from "./scenario.ts";

async function openBackend(): Promise<PostgresBackend> {
  const backend = await openPostgresBackend();
  onTestFinished(backend.close);
  return backend;
}

/** A pager with the console's defaults. Nothing is sent to its address. */
async function openPager({ pool, clock }: PostgresBackend) {
  const sql = fromPgPool(pool);
  const channel = {
    kind: "pagerduty",
    routingKey: "key",
    url: "http://127.0.0.1",
    minSeverity: "error",
  } as const;
  const draft = { id: undefined, name: "pager", channel };
  await notifyOfIncidents(sql, await saveChannel(sql, TEST_SEAL_KEYS, draft, "ada"), "ada");
  const messages: AlertMessage[] = [];
  const send = async (_channel: unknown, message: AlertMessage) => void messages.push(message);
  const evaluate = () => {
    // A store reuses a slow read for some real seconds, so each evaluation has its own.
    const store = postgresAlertStore(sql, TEST_SEAL_KEYS);
    return evaluateAlerts({ store, send, owner: "console", logger: silentLogger }, clock.now());
  };
  return { messages, evaluate };
}

describe("outages on PostgreSQL", { timeout: 600_000 }, () => {
  it.for(times(sized(1, 8), (at) => FIRST_SEED + at))(
    "orders wait out outages and pauses, spare the provider, and finish by themselves (seed %i)",
    async (seed) => {
      await check(drawScenario(seed, sized(2, 4), sized(4, 20)), onPostgres(await openBackend()));
    },
  );

  it.for(times(sized(0, 2), (at) => FIRST_SEED + at))(
    "orders that are cancelled while connections are refused need no operator (seed %i)",
    async (seed) => {
      const { letters } = await check(drawCancellations(seed), onPostgres(await openBackend()));
      expect(letters).toEqual([]);
    },
  );

  it("an hour's outage is one page, at most 200 requests and no dead letter, and twenty orders finish within 90 seconds", async () => {
    const backend = await openBackend();
    const pager = await openPager(backend);
    let dueMs = 0;
    await checkOneHour("http503", onPostgres(backend), async (nowMs) => {
      if (nowMs < dueMs) return;
      dueMs = nowMs + sized(3, 0.5) * MINUTE;
      await pager.evaluate();
    });
    const pages = pager.messages.filter(({ kind }) => kind === "raised");
    expect(new Set(pages.map(({ alertId }) => alertId)).size).toBe(1);
    expect(pages[0]?.summary).toContain("unavailable");
  });
});
