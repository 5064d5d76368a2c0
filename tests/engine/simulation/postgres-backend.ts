import type pg from "pg";
import { silentLogger as logger } from "../../../packages/core/src/kernel/logger.ts";
import type { EngineStores } from "../../../packages/core/src/ports/engine-stores.ts";
import type { MemoryWorker } from "../../../packages/core/src/stores/memory/memory-worker.ts";
import { openEnginePools } from "../../../packages/core/src/stores/postgres/engine-pools.ts";
import { publishEvents } from "../../../packages/core/src/stores/postgres/outbox/publish-events.ts";
import { postgresEngineStores } from "../../../packages/core/src/stores/postgres/postgres-engine-stores.ts";
import { registerProject } from "../../../packages/core/src/stores/postgres/projects/register-project.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { stopDatabaseClock } from "../../../packages/core/src/testing/fixtures/postgres/database-clock.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { manualClock } from "../../../packages/core/src/testing/kit/manual-clock.ts";
import { postgresAccess } from "./postgres-access.ts";
import type { Backend } from "./worker.ts";

export interface PostgresBackend extends Backend {
  readonly url: string;
  readonly pool: pg.Pool;
  openPool(max: number): pg.Pool;
  /** @param work - a pool to use in place of the workers' own */
  storesOf(worker: MemoryWorker, work?: pg.Pool): EngineStores;
  /** Drop the database. */
  close(): Promise<void>;
}

export async function openPostgresBackend(): Promise<PostgresBackend> {
  const { url, pool, openPool, drop } = await createTestDatabase({ tagged: true });
  const pools = openEnginePools(url, () => undefined);
  const clock = manualClock();
  const setTime = await stopDatabaseClock(pool, clock.now());
  const sql = fromPgPool(pool);
  return {
    clock,
    url,
    pool,
    openPool,
    close: () => pools.close().then(drop),
    ...postgresAccess(pool),
    clientWith: (takeStart) => postgresAccess(pool, takeStart).client,
    publish: (topic, envelopes) => publishEvents(sql, { topic, envelopes, direction: "received" }),
    async advance(ms) {
      await setTime(new Date(clock.now().getTime() + ms));
      clock.advance(ms);
    },
    register: (project) => registerProject(sql, project),
    storesOf: (worker, work = pools.work) =>
      postgresEngineStores({ ...worker, pools: { ...pools, work }, connectionString: url, logger }),
  };
}
