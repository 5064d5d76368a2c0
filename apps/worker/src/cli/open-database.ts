import type { SqlPool } from "@sagascope/core/postgres";
import { checkIgnoredConsole, type DatabaseInvocation, getDatabaseUrl } from "./database-url.ts";
import { UsageError } from "./errors.ts";

/** SQLSTATEs of a database that nobody migrated: no such table, no such schema. */
const NOT_MIGRATED = new Set(["42P01", "3F000"]);

const NO_SUCH_DATABASE = "3D000";

/**
 * Work on the database the command is for, and close it again.
 *
 * @throws {UsageError} if there is none, it does not exist or was never migrated
 * @throws {CannotStartError} if it does not answer
 */
export async function withDatabase<Result>(
  invocation: DatabaseInvocation,
  use: (sql: SqlPool) => Promise<Result>,
): Promise<Result> {
  checkIgnoredConsole(invocation);
  const databaseUrl = getDatabaseUrl(invocation);
  // Loaded here, so that commands can import this file without slowing down `--help`.
  const { sqlStateOf } = await import("@sagascope/core/internal");
  const { fromPgPool, openPool } = await import("@sagascope/core/postgres");
  const { checkDatabase } = await import("../services/up/check-database.ts");
  await checkDatabase(databaseUrl).catch(blameCaller);
  const pool = openPool(databaseUrl, { max: 2, name: "sagascope-cli" });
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

/** A database that does not exist is a wrong name, not an outage; it is never created. */
function blameCaller(error: Error): never {
  const { code } = (error.cause ?? {}) as { code?: unknown };
  throw code === NO_SUCH_DATABASE ? new UsageError(error.message, { cause: error }) : error;
}
