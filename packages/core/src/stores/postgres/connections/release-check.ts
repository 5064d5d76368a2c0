import type pg from "pg";
import { RELEASE } from "../../../kernel/release.ts";
import { releaseTooOldOf } from "../pg-errors.ts";
import { prefixTransactions } from "./prefix-transactions.ts";

/**
 * An expression for statements that write events on an application's connection. A trigger checks the stated release at
 * the end of the statement, and a database without that trigger ignores it.
 */
export const STATE_RELEASE = `set_config('sagascope.release', '${RELEASE}', true)`;

/** Whether the database has been migrated far enough to check releases, and the role may use its schema. */
export const CAN_CHECK_RELEASE = `EXISTS (
  SELECT FROM pg_proc p JOIN pg_namespace n ON n.oid = p.pronamespace
  WHERE p.proname = 'require_release' AND n.nspname = 'sagascope' AND has_schema_privilege(n.oid, 'USAGE'))`;

const REQUIRE = `sagascope.require_release('${RELEASE}')`;
const CHECK = `SELECT ${REQUIRE}`;
/** The slower check of a connection that was opened before the migration that adds the function. */
const CHECK_ONCE_MIGRATED = `DO $$ BEGIN IF ${CAN_CHECK_RELEASE} THEN PERFORM ${REQUIRE}; END IF; END $$`;
const PREPARED_NAME = "sagascope_release";

/** Statements that read no data, and that PostgreSQL refuses after a query or that must work in a failed transaction. */
const GOES_FIRST = /^\s*(BEGIN|SET TRANSACTION|ROLLBACK|VACUUM)\b/i;

/**
 * Check the release once, on a connection whose transactions do not.
 *
 * @throws {ReleaseTooOldError} if the database refuses this release
 */
export async function checkRelease(client: pg.PoolClient): Promise<void> {
  await client.query(CHECK_ONCE_MIGRATED).catch((error: unknown) => {
    throw releaseTooOldOf(error) ?? error;
  });
}

/** Make every later transaction of a new connection fail, before it reads or writes, if the database refuses this release. */
export async function checkReleaseInTransactions(
  client: pg.Client,
  { canCheck, isPooled }: { readonly canCheck: boolean; readonly isPooled: boolean },
): Promise<void> {
  const name = canCheck && !isPooled ? PREPARED_NAME : undefined;
  if (name !== undefined) await client.query(`PREPARE ${name} AS ${CHECK}`);
  const text = canCheck ? CHECK : CHECK_ONCE_MIGRATED;
  prefixTransactions(client.connection, [{ text, name }], GOES_FIRST);
}

/**
 * A signal that aborts, with a `ReleaseTooOldError`, when the database first refuses this release on one of the
 * pools, whoever sent the statement. Call it before the pools connect.
 */
export function whenReleaseIsRefused(...pools: readonly pg.Pool[]): AbortSignal {
  const refused = new AbortController();
  const onError = (error: unknown): void => {
    const tooOld = releaseTooOldOf(error);
    if (tooOld !== undefined) refused.abort(tooOld);
  };
  for (const pool of pools)
    pool.on("connect", (client) => client.connection.prependListener("errorMessage", onError));
  return refused.signal;
}
