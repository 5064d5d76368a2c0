import { afterEach, describe } from "vitest";
import { silentLogger as logger } from "../../kernel/logger.ts";
import { openEnginePools } from "../../stores/postgres/engine-pools.ts";
import { publishEvents } from "../../stores/postgres/outbox/publish-events.ts";
import { postgresEngineStores } from "../../stores/postgres/postgres-engine-stores.ts";
import { registerProject } from "../../stores/postgres/projects/register-project.ts";
import { fromPgPool } from "../../stores/postgres/sql.ts";
import { stopDatabaseClock } from "../../testing/fixtures/database-clock.ts";
import { sized } from "../../testing/fixtures/soak.ts";
import { createTestDatabase } from "../../testing/fixtures/test-database.ts";
import { manualClock } from "../../testing/kit/manual-clock.ts";
import { familyContract } from "./families/family.contract.ts";
import { postgresAccess } from "./postgres-access.ts";
import { simulationContract } from "./simulation.contract.ts";
import type { Backend } from "./worker.ts";

describe("random sagas on PostgreSQL", () => {
  let close: (() => Promise<void>) | undefined;
  afterEach(() => close?.());

  const openBackend = async (): Promise<Backend> => {
    await close?.();
    const { url, pool, drop } = await createTestDatabase();
    const pools = openEnginePools(url, () => undefined);
    close = () => {
      close = undefined;
      return pools.close().then(drop);
    };
    const clock = manualClock();
    const setTime = await stopDatabaseClock(pool, clock.now());
    const sql = fromPgPool(pool);
    return {
      clock,
      ...postgresAccess(pool),
      clientWith: (takeStart) => postgresAccess(pool, takeStart).client,
      publish: (topic, envelopes) =>
        publishEvents(sql, { topic, envelopes, direction: "received" }),
      async advance(ms) {
        await setTime(new Date(clock.now().getTime() + ms));
        clock.advance(ms);
      },
      register: (project) => registerProject(sql, project),
      storesOf: (worker) =>
        postgresEngineStores({ ...worker, pools, connectionString: url, logger }),
    };
  };

  simulationContract({ scenarios: sized(1, 10), orders: sized(90, 200) }, openBackend);
  const sample = { seed: 6, situations: ["machine resumed", "stale action"] };
  familyContract({ scenarios: sized(1, 20), families: sized(3, 10), sample }, openBackend);
});
