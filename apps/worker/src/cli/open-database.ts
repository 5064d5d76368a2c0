import type { SqlPool } from "@sagascope/core/postgres";
import type { Invocation } from "./command.ts";
import { checkIgnoredConsole, type DatabaseInvocation, getDatabaseUrl } from "./database-url.ts";
import { UsageError } from "./errors.ts";
import { throwIfInterrupted } from "./throw-if-interrupted.ts";

/** SQLSTATEs that indicate an unmigrated database: undefined table, undefined schema. */
const NOT_MIGRATED = new Set(["42P01", "3F000"]);

const NO_SUCH_DATABASE = "3D000";

/**
 * Open the command's database, run `use`, and close it.
 *
 * @throws {UsageError} if no database is configured, or it does not exist or is unmigrated
 * @throws {CannotStartError} if it is unreachable
 * @throws {CommandFailedError} if the command was interrupted before `use` began
 */
export async function withDatabase<Result>(
  invocation: DatabaseInvocation & Pick<Invocation, "signal">,
  use: (sql: SqlPool) => Promise<Result>,
): Promise<Result> {
  checkIgnoredConsole(invocation);
  const databaseUrl = getDatabaseUrl(invocation);
  // Import these modules lazily, so that commands can import this file without slowing down `--help`.
  const { openCheckedPool, sqlStateOf } = await import("@sagascope/core/internal");
  const { fromPgPool } = await import("@sagascope/core/postgres");
  const { checkDatabase } = await import("../services/up/check-database.ts");
  await checkDatabase(databaseUrl).catch(rethrowMissingDatabaseAsUsage);
  throwIfInterrupted(invocation.signal);
  const pool = openCheckedPool(databaseUrl, { max: 2, name: "sagascope-cli" });
  try {
    return await use(fromPgPool(pool));
  } catch (error) {
    if (!NOT_MIGRATED.has(sqlStateOf(error) ?? "")) throw error;
    throw new UsageError("the database has no Sagascope tables yet: run sagascope migrate", {
      cause: error,
    });
  } finally {
    await pool.end();
  }
}

/**
 * Report a nonexistent database as a usage error: it means a wrong name, not an outage, and the CLI never creates a
 * database.
 */
function rethrowMissingDatabaseAsUsage(error: Error): never {
  const { code } = (error.cause ?? {}) as { code?: unknown };
  throw code === NO_SUCH_DATABASE ? new UsageError(error.message, { cause: error }) : error;
}
