import { randomUUID } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import {
  checkRelease,
  type DatabasePassword,
  FORMAT_RELEASE,
  fromPg,
  installReportView,
  isReportViewOutdated,
  openPool,
  PREVIOUS_RELEASE,
  sqlStateOf,
} from "@sagascope/core/internal/migrations";
import type pg from "pg";
import { MigrationError } from "./errors.ts";
import {
  findInheritAdvice,
  INSUFFICIENT_PRIVILEGE,
  LOCKED_SQLSTATES,
  listTransfers,
  transferAdvice,
  transferCreated,
  transferExisting,
} from "./ownership.ts";
import type { AppliedMigration, MigrationFile } from "./plan-migrations.ts";
import { planMigrations, unknownMigrationsOf } from "./plan-migrations.ts";
import { hasMigrationFiles, MIGRATIONS_DIR, readMigrations } from "./read-migrations.ts";
import {
  allowsReleaseBefore,
  checkRequiredRelease,
  OlderWorkersError,
  refuseOlderWorkers,
  requireRelease,
} from "./require-release.ts";

export { MigrationError } from "./errors.ts";
export { findInheritAdvice, listTransfers, transferAdvice } from "./ownership.ts";
export { hasMigrationFiles, MIGRATIONS_DIR, readMigrations } from "./read-migrations.ts";

/**
 * Session settings for migrations. A migration may run for a long time, but must not wait long for a table lock,
 * because all other statements queue behind it.
 */
const SETTINGS = { statement_timeout: "0", lock_timeout: "5s" };
const RETRY_MS = 1_000;
/**
 * A migration that holds one table and waits for another can deadlock with an application's statement, which PostgreSQL
 * may then abort. With this timeout, a migration of up to four tables gives up before that statement's deadlock check.
 */
const YIELD_TO_TRAFFIC = `
  SELECT set_config('lock_timeout', min(ceil(setting::int / CASE name WHEN 'deadlock_timeout' THEN 5.0 ELSE 1 END))::text, true)
  FROM pg_settings WHERE name IN ('deadlock_timeout', 'lock_timeout') AND setting <> '0'`;
/** A migration stops yielding after this time, because only a wait beyond `deadlock_timeout` interrupts an autovacuum. */
const YIELD_MS = 5_000;
const YIELD_RETRY_MS = 100;
const DEFAULT_WAIT_MS = 600_000;
/**
 * This statement needs the CREATE privilege on the database even if the schema exists, so it is run only if the schema
 * is missing.
 */
const CREATE_SCHEMA = "CREATE SCHEMA IF NOT EXISTS sagascope;";
const PRISMA_LOCK_KEY = 72_707_369; // the same advisory lock that `prisma migrate` takes

/**
 * Creates the migration history table exactly as Prisma does, so that `prisma migrate status` and `deploy` read the
 * same history.
 */
const CREATE_RECORD = `
  CREATE TABLE IF NOT EXISTS sagascope._prisma_migrations (
    id VARCHAR(36) PRIMARY KEY NOT NULL,
    checksum VARCHAR(64) NOT NULL,
    finished_at TIMESTAMPTZ,
    migration_name VARCHAR(255) NOT NULL,
    logs TEXT,
    rolled_back_at TIMESTAMPTZ,
    started_at TIMESTAMPTZ NOT NULL DEFAULT now(),
    applied_steps_count INTEGER NOT NULL DEFAULT 0)`;

const SELECT_APPLIED = `
  SELECT migration_name AS name, checksum, finished_at
  FROM sagascope._prisma_migrations
  WHERE rolled_back_at IS NULL
  ORDER BY started_at`;

const INSERT_APPLIED = `
  INSERT INTO sagascope._prisma_migrations
    (id, checksum, migration_name, started_at, finished_at, applied_steps_count)
  VALUES ($1, $2, $3, now(), clock_timestamp(), 1)`;

/**
 * Checks for the schema and its history table in the catalog tables, because `to_regclass` may use a cache from before
 * the wait for the migration lock.
 */
const FIND_RECORD = `
  SELECT EXISTS (SELECT FROM pg_class c WHERE c.relnamespace = n.oid AND c.relname = '_prisma_migrations') AS "hasRecord"
  FROM pg_namespace n WHERE n.nspname = 'sagascope'`;

export interface MigrateOptions {
  /** The oldest release that may use the database from now on. */
  readonly require?: string | undefined;
  /** Time after which a migration that cannot get its locks fails; default 10 minutes. */
  readonly waitMs?: number;
  /** Called every few seconds while waiting. */
  readonly onWait?: (reason: string) => void;
  readonly password?: DatabasePassword | undefined;
}

/**
 * Bring a database to this version's schema and return the names of the migrations that were applied; empty if it was
 * up to date. Concurrent callers are safe: each migration is applied by exactly one of them. Each migration commits in
 * one transaction with its row in `sagascope._prisma_migrations`, so a crash leaves either all of it or nothing. No
 * lock outlives a transaction, so the URL may point to a pooler.
 *
 * A database that a newer release has migrated is left as it is, and `sagascope.oldest_release` decides whether this one may use it.
 *
 * The database first stops allowing releases before the previous one, for which the migrations are not written.
 *
 * A database that this call creates has no older processes, so it requires the first release that reads all of its data.
 *
 * If the role is a member of the schema's owner, Sagascope's objects that it owns or creates are given to that owner.
 *
 * @param connectionString - a `postgresql://` URL of a role that owns or may create the schema `sagascope`
 * @throws {MigrationError} if the database's migration history does not match the folder, or a migration fails
 * @throws {ReleaseTooOldError} if the database requires a newer release
 * @throws {OlderWorkersError} before migrating, if a worker older than the previous release is running; or after
 *   migrating, if `require` would stop a live worker
 */
export async function migrate(
  connectionString: string,
  migrationsDir: string = MIGRATIONS_DIR,
  options: MigrateOptions = {},
): Promise<string[]> {
  if (options.require !== undefined) checkRequiredRelease(options.require);
  const files = await readMigrations(migrationsDir);
  const pool = openPool(connectionString, {
    max: 1,
    name: "sagascope-migrate",
    settings: SETTINGS,
    password: options.password,
  });
  let client: pg.PoolClient | undefined;
  try {
    client = await pool.connect();
    await transferExisting(client);
    return await applyAll(client, files, options);
  } catch (error) {
    throw client === undefined ? error : await withPrivilegeAdvice(client, error);
  } finally {
    client?.release();
    await pool.end();
  }
}

async function applyAll(
  client: pg.PoolClient,
  files: readonly MigrationFile[],
  options: MigrateOptions,
): Promise<string[]> {
  // In a transaction of its own, because every other transaction waits for it.
  const raiseTo = async (release: string): Promise<void> => {
    if (!(await allowsReleaseBefore(client, release))) return;
    await underLock(client, `require ${release}`, options, () => requireRelease(client, release));
  };
  const applied: string[] = [];
  for (const file of planMigrations(files, await listApplied(client))) {
    await raiseTo(PREVIOUS_RELEASE); // each time, because one of the migrations creates the view
    const isApplied = await underLock(client, file.name, options, () => apply(client, files, file));
    if (isApplied) applied.push(file.name);
  }
  await checkRelease(client);
  await raiseTo(PREVIOUS_RELEASE);
  await updateReportView(client, files, options);
  if (applied[0] === files[0]?.name) {
    await raiseTo(FORMAT_RELEASE).catch((error: unknown) => {
      // An older worker may have started on the new database at the same time.
      if (!(error instanceof OlderWorkersError)) throw error;
    });
  }
  if (options.require !== undefined) await raiseTo(options.require);
  return applied;
}

/** Update the view `instance_report`, unless a newer release has migrated the database. */
async function updateReportView(
  client: pg.PoolClient,
  files: readonly MigrationFile[],
  options: MigrateOptions,
): Promise<void> {
  if (!(await isReportViewOutdated(fromPg(client)))) return;
  await underLock(client, "the view instance_report", options, async () => {
    if (unknownMigrationsOf(files, await listApplied(client)).length > 0) return;
    const misowned = await listTransfers(client);
    await installReportView(fromPg(client));
    await transferCreated(client, misowned);
  });
}

/** If a privilege was missing because of a membership or an owner, add the statements that correct it. */
async function withPrivilegeAdvice(client: pg.PoolClient, error: unknown): Promise<unknown> {
  const cause = error instanceof MigrationError ? error.cause : error;
  if (!(cause instanceof Error) || sqlStateOf(cause) !== INSUFFICIENT_PRIVILEGE) return error;
  const fix = await findPrivilegeAdvice(client);
  if (fix === undefined) return error;
  const advice = `${cause.message}. ${fix}`;
  return error instanceof MigrationError
    ? new MigrationError(error.migration, `could not be applied: ${advice}`, { cause })
    : new MigrationError("_prisma_migrations", `could not be read: ${advice}`, { cause });
}

async function findPrivilegeAdvice(client: pg.PoolClient): Promise<string | undefined> {
  const inherit = await findInheritAdvice(client);
  if (inherit !== undefined)
    return `This role does not inherit the privileges of the schema's owner. Before you migrate again, ${inherit}`;
  const transfers = (await listTransfers(client)).filter(({ isAllowed }) => !isAllowed);
  if (transfers.length === 0) return undefined;
  return `The schema's owner does not own all of its objects. Before you migrate again, ${transferAdvice(transfers)}`;
}

/**
 * The names of the migrations that {@link migrate} would apply. Writes nothing.
 *
 * @throws {MigrationError} if the database's migration history does not match the folder
 */
export async function listPendingMigrations(pool: pg.Pool): Promise<string[]> {
  const pending = planMigrations(await readMigrations(MIGRATIONS_DIR), await listApplied(pool));
  return pending.map(({ name }) => name);
}

/** The names of the migrations that a newer release has applied. Empty in a bundle, which cannot identify them. */
export async function listNewerMigrations(pool: pg.Pool): Promise<string[]> {
  if (!hasMigrationFiles()) return [];
  return unknownMigrationsOf(await readMigrations(MIGRATIONS_DIR), await listApplied(pool));
}

async function listApplied(client: pg.Pool | pg.PoolClient): Promise<AppliedMigration[]> {
  if (!(await findSchema(client))?.hasRecord) return [];
  const { rows } = await client.query<{ name: string; checksum: string; finished_at: Date | null }>(
    SELECT_APPLIED,
  );
  return rows.map(({ name, checksum, finished_at }) => ({
    name,
    checksum,
    finishedAt: finished_at ?? undefined,
  }));
}

async function findSchema(client: pg.Pool | pg.PoolClient) {
  return (await client.query<{ hasRecord: boolean }>(FIND_RECORD)).rows[0];
}

/** Run a change in a transaction that holds the migration lock, and again while it times out on a lock. */
async function underLock<Result>(
  client: pg.PoolClient,
  name: string,
  { waitMs = DEFAULT_WAIT_MS, onWait }: MigrateOptions,
  change: () => Promise<Result>,
): Promise<Result> {
  const deadlineMs = performance.now() + waitMs;
  const yieldUntilMs = Math.min(deadlineMs, performance.now() + YIELD_MS);
  for (;;) {
    const isYielding = performance.now() < yieldUntilMs;
    try {
      await client.query("BEGIN");
      await client.query("SELECT pg_advisory_xact_lock($1)", [PRISMA_LOCK_KEY]);
      if (isYielding) await client.query(YIELD_TO_TRAFFIC);
      const result = await change();
      await client.query("COMMIT");
      return result;
    } catch (error) {
      await client.query("ROLLBACK").catch(() => undefined);
      if (error instanceof MigrationError || error instanceof OlderWorkersError) throw error;
      const isLast = !isYielding && performance.now() >= deadlineMs;
      if (!LOCKED_SQLSTATES.has(sqlStateOf(error) ?? "") || isLast) {
        const problem = error instanceof Error ? error.message : String(error);
        throw new MigrationError(name, `could not be applied: ${problem}`, { cause: error });
      }
    }
    if (performance.now() < yieldUntilMs) {
      await delay(YIELD_RETRY_MS);
      continue;
    }
    onWait?.(
      `migration '${name}' is waiting for another migration (advisory lock ${PRISMA_LOCK_KEY}) or for a table lock; see pg_locks`,
    );
    await delay(RETRY_MS);
  }
}

/** @returns false if another process applied it first */
async function apply(
  client: pg.PoolClient,
  files: readonly MigrationFile[],
  { name, sql, checksum }: MigrationFile,
): Promise<boolean> {
  const misowned = await listTransfers(client);
  const schema = await findSchema(client);
  if (schema === undefined) await client.query(CREATE_SCHEMA);
  if (!schema?.hasRecord) await client.query(CREATE_RECORD);
  const isPending = planMigrations(files, await listApplied(client)).some(
    (file) => file.name === name,
  );
  if (isPending) {
    await client.query("SET LOCAL search_path TO sagascope");
    await client.query(sql.replace(CREATE_SCHEMA, ""));
    await client.query(INSERT_APPLIED, [randomUUID(), checksum, name]);
    await transferCreated(client, misowned);
    // A schema of 0.6 or older cannot yet refuse every old worker. The migration that adds the trigger for that locks
    // `worker`, so this check misses none of them.
    await refuseOlderWorkers(client, PREVIOUS_RELEASE);
  }
  return isPending;
}
