import { type Logger, SagascopeError } from "@sagascope/core";
import { openCheckedPool, releaseTooOldOf } from "@sagascope/core/internal";
import type { DatabasePassword } from "@sagascope/core/postgres";
import { hasMigrationFiles, listPendingMigrations, migrate } from "@sagascope/database/migrate";
import { checkSchema } from "@sagascope/database/schema-check";
import type pg from "pg";
import { describeDistributed, findCitusTables, UNDISTRIBUTE } from "./citus-tables.ts";

const BUNDLED_ADVICE =
  "A bundled worker has no migration files, so it cannot migrate; alternatively, mark 'sagascope' or '@sagascope/core' as external in the bundler";

/** The database needs migrations that this worker may not or cannot apply. */
class NotMigratedError extends SagascopeError {
  readonly code = "NOT_MIGRATED";
  readonly fault = "caller";

  constructor(missing: readonly string[], advice: string) {
    const more = missing.length > 1 ? ` and ${missing.length - 1} more` : "";
    super(
      `the database lacks ${missing[0]}${more}: run 'sagascope migrate', or call migrate() in a deploy step. ${advice}`,
    );
  }
}

/** Citus keeps some of the engine's tables on other nodes. */
class DistributedTablesError extends SagascopeError {
  readonly code = "DISTRIBUTED_TABLES";
  readonly fault = "caller";

  constructor(names: string) {
    super(`${describeDistributed(names)}: ${UNDISTRIBUTE}`);
  }
}

/**
 * Apply pending migrations, or check that there are none. Without the migration files, tables and columns are checked instead.
 *
 * @throws {NotMigratedError | MigrationError} if the schema lacks some of this version's afterwards
 * @throws {ReleaseTooOldError} if the database requires a newer release
 * @throws {DistributedTablesError} if Citus distributes any of the tables
 */
export async function prepareSchema(
  databaseUrl: string,
  mayMigrate: boolean,
  logger: Logger,
  password?: DatabasePassword,
): Promise<void> {
  const hasFiles = hasMigrationFiles();
  const pool = openCheckedPool(databaseUrl, { max: 1, name: "sagascope-migrate", password });
  try {
    await refuseDistributedTables(pool);
    if (mayMigrate && hasFiles) {
      const onWait = (reason: string) => logger.warn("waiting to migrate", { reason });
      await migrate(databaseUrl, undefined, { onWait, password });
      await refuseDistributedTables(pool); // check again, because schema-based sharding distributes tables as they are created
      return;
    }
    const missing = hasFiles
      ? (await listPendingMigrations(pool)).map((name) => `migration '${name}'`)
      : (await checkSchema(pool))
          .filter(({ kind, what }) => kind === "missing" && /^(table|column|function) /.test(what))
          .map(({ what }) => what);
    if (missing.length === 0) return;
    throw new NotMigratedError(
      missing,
      hasFiles ? "The worker does not migrate because 'migrate' is false" : BUNDLED_ADVICE,
    );
  } catch (error) {
    throw releaseTooOldOf(error) ?? error;
  } finally {
    await pool.end();
  }
}

async function refuseDistributedTables(pool: pg.Pool): Promise<void> {
  const { distributed } = await findCitusTables(pool);
  if (distributed !== undefined) throw new DistributedTablesError(distributed);
}
