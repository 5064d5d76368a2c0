import { afterEach, describe } from "vitest";
import type { InstanceReading } from "../../client/client-store.ts";
import { createStoreClient } from "../../client/store-client.ts";
import { silentLogger as logger } from "../../kernel/logger.ts";
import { postgresClientStore } from "../../stores/postgres/client/postgres-client-store.ts";
import { openEnginePools } from "../../stores/postgres/engine-pools.ts";
import { requestCommand } from "../../stores/postgres/operations/request-command.ts";
import { publishEvents } from "../../stores/postgres/outbox/publish-events.ts";
import { postgresEngineStores } from "../../stores/postgres/postgres-engine-stores.ts";
import { registerProject } from "../../stores/postgres/projects/register-project.ts";
import { fromPgPool } from "../../stores/postgres/sql.ts";
import { stopDatabaseClock } from "../../testing/fixtures/database-clock.ts";
import { postgresInspection } from "../../testing/fixtures/postgres-inspection.ts";
import { sized } from "../../testing/fixtures/soak.ts";
import { createTestDatabase } from "../../testing/fixtures/test-database.ts";
import { manualClock } from "../../testing/kit/manual-clock.ts";
import { simulationContract } from "./simulation.contract.ts";

const OPEN_LETTERS = `
  SELECT id, consumer, subject, source, reason, event_type AS "eventType", envelope_id AS "envelopeId", work_key AS "workKey",
         (SELECT ref FROM sagascope.effect e WHERE e.id = effect_id) AS "callRef"
  FROM sagascope.dead_letter WHERE resolved_at IS NULL ORDER BY captured_at, work_key`;

describe("random sagas on PostgreSQL", () => {
  let close: (() => Promise<void>) | undefined;
  afterEach(() => close?.());

  simulationContract({ scenarios: sized(1, 10), orders: sized(110, 200) }, async () => {
    await close?.();
    const { url, pool, drop } = await createTestDatabase();
    const pools = openEnginePools(url, () => undefined);
    close = () => pools.close().then(drop);
    const clock = manualClock();
    const setTime = await stopDatabaseClock(pool, clock.now());
    const sql = fromPgPool(pool);
    const store = postgresClientStore(sql);
    return {
      clock,
      client: createStoreClient(store, {
        wait: async (key) => (await store.read([key]))[0] as InstanceReading,
        close: async () => undefined,
      }),
      openLetters: async () => (await pool.query(OPEN_LETTERS)).rows,
      events: postgresInspection(pool).events,
      publish: (topic, envelopes) =>
        publishEvents(sql, { topic, envelopes, direction: "received" }),
      async advance(ms) {
        await setTime(new Date(clock.now().getTime() + ms));
        clock.advance(ms);
      },
      register: (project) => registerProject(sql, project),
      storesOf: (worker) =>
        postgresEngineStores({ ...worker, pools, connectionString: url, logger }),
      request: (command) => requestCommand(sql, command),
    };
  });
});
