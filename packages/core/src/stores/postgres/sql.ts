import type { Pool, PoolClient, PoolConfig } from "pg";
import { StoreUnavailableError } from "../../kernel/errors.ts";
import { DEFAULT_TYPES } from "./connections/default-types.ts";
import { findSchemaSetting } from "./connections/schema-setting.ts";
import { keepPlansFresh, noteBusy } from "./fresh-plans.ts";
import { translatePgError } from "./pg-errors.ts";
import { notifierOf, type PoolNotifier } from "./pool-notifier.ts";
import { type Statement, statementName, type TextRow } from "./statement.ts";
import { sendBatch } from "./statement-batch.ts";

/**
 * The package's interface to Postgres: positional parameters in, plain rows out. It is bound to a pool (one transaction per
 * call) or to an open transaction; stores must work with either.
 */
export interface Sql {
  /**
   * @param operation - what the caller is doing, for error messages
   * @param text - one statement with `$1`-style parameters
   * @throws {StoreUnavailableError} if the server is unreachable or aborted the statement
   */
  query<Row extends object>(
    operation: string,
    text: string,
    values?: readonly unknown[],
  ): Promise<Row[]>;

  /**
   * The pool's notifier, set only when each statement is its own transaction. Without it, notifications are sent inside
   * the open transaction.
   */
  readonly notifier?: PoolNotifier;
  /** How the pool connects, if known. A function, so that logging the pool does not print a password. */
  readonly connection?: () => Pick<PoolConfig, "connectionString" | "options">;
}

const schemaByConnection = new WeakMap<object, string | null>();

/** The parameter for `setSchemaVariableSql`: the schema setting in a pool's URL. The driver does not send `?schema=` to the server. */
export function schemaParameterOf(sql: Sql): string | null {
  const connection = sql.connection?.();
  if (connection === undefined) return null;
  if (!schemaByConnection.has(connection))
    schemaByConnection.set(connection, findSchemaSetting(connection) ?? null);
  return schemaByConnection.get(connection) ?? null;
}

/** A {@link Sql} on a session that Sagascope owns, which can pipeline statements. */
export interface SqlSession extends Sql {
  /**
   * Send statements in one round trip, in their own transaction or as part of the open one. If one fails, none is
   * written.
   *
   * @returns the rows of each statement, as text
   * @throws {StoreUnavailableError} if the server is unreachable or aborted a statement
   */
  batch(
    operation: string,
    statements: readonly Statement[],
  ): Promise<readonly (readonly TextRow[])[]>;
}

/** A {@link SqlSession} that can also open a transaction. */
export interface SqlPool extends SqlSession {
  /** Commits what `run` did, or rolls all of it back if it throws. */
  transaction<Result>(
    operation: string,
    run: (sql: SqlSession) => Promise<Result>,
  ): Promise<Result>;
}

/** A {@link Sql} that can open a transaction, and optionally pipeline statements. */
export interface TransactionalSql extends Sql {
  /** Commits what `run` did, or rolls all of it back if it throws. */
  transaction<Result>(operation: string, run: (sql: Sql) => Promise<Result>): Promise<Result>;
  /** See {@link SqlSession}. */
  readonly batch?: SqlSession["batch"];
}

/** How statements are sent. */
export interface SqlOptions {
  /**
   * Use named prepared statements, prepared once per connection. Requires dedicated sessions: a pooler in transaction
   * mode switches sessions, which loses the prepared statements.
   */
  readonly prepared?: boolean;
}

/** Bind to a `pg` pool, or to a client with an open transaction. */
export function fromPg(client: Pool | PoolClient, { prepared = false }: SqlOptions = {}): Sql {
  return {
    notifier: isPool(client) ? notifierOf(client) : undefined,
    connection: isPool(client) ? () => client.options : undefined,
    async query<Row extends object>(
      operation: string,
      text: string,
      values: readonly unknown[] = [],
    ): Promise<Row[]> {
      try {
        // The suffix avoids a name clash with the same statement in a batch, which prepares it without the driver's
        // knowledge.
        const name = prepared && values.length > 0 ? { name: `${statementName(text)}_q` } : {};
        // Pool wrappers use `operation` to identify statements.
        const query = { text, values: [...values], types: DEFAULT_TYPES, ...name, operation };
        return (await client.query<Row>(query)).rows;
      } catch (error) {
        throw translatePgError(operation, error);
      }
    },
  };
}

function isPool(client: Pool | PoolClient): client is Pool {
  return "totalCount" in client;
}

/** Bind to a `pg` pool, with transactions. */
export function fromPgPool(pool: Pool, options: SqlOptions = {}): SqlPool {
  return {
    ...fromPg(pool, options),
    batch: (operation, statements) =>
      withClient(pool, operation, async (client) => {
        if (options.prepared) await refreshPlans(client, operation);
        return batchOn(client, options, operation, statements);
      }),
    transaction: (operation, run) => inTransaction(pool, options, operation, run),
  };
}

/** Bind to a pool from `openPool`, for frequent statements: each is prepared, and planned again as the tables grow. */
export function fromPgPrepared(pool: Pool): Sql {
  return {
    notifier: notifierOf(pool),
    query: (operation, text, values) =>
      withClient(pool, operation, async (client) => {
        await refreshPlans(client, operation);
        return fromPg(client, { prepared: true }).query(operation, text, values);
      }),
  };
}

function refreshPlans(client: PoolClient, operation: string): Promise<void> {
  return keepPlansFresh(client).catch((error: unknown) => {
    throw translatePgError(operation, error);
  });
}

async function inTransaction<Result>(
  pool: Pool,
  options: SqlOptions,
  operation: string,
  run: (sql: SqlSession) => Promise<Result>,
): Promise<Result> {
  return withClient(pool, operation, async (client) => {
    const sql: SqlSession = {
      ...fromPg(client, options),
      connection: () => pool.options,
      batch: (name, statements) => batchOn(client, options, name, statements),
    };
    try {
      await sql.query(operation, "BEGIN");
      const result = await run(sql);
      await sql.query(operation, "COMMIT");
      return result;
    } catch (error) {
      await rollBack(client);
      throw error;
    }
  });
}

async function batchOn(
  client: PoolClient,
  { prepared = false }: SqlOptions,
  operation: string,
  statements: readonly Statement[],
) {
  if (statements.length === 0) return [];
  try {
    return await sendBatch(client, statements, prepared);
  } catch (error) {
    throw translatePgError(operation, error);
  }
}

async function withClient<Result>(
  pool: Pool,
  operation: string,
  use: (client: PoolClient) => Promise<Result>,
): Promise<Result> {
  const client = await connect(pool, operation);
  client.on("error", ignore);
  const startedAtMs = performance.now();
  let broken = false;
  try {
    return await use(client);
  } catch (error) {
    broken = error instanceof StoreUnavailableError;
    throw error;
  } finally {
    noteBusy(client, performance.now() - startedAtMs);
    client.off("error", ignore);
    client.release(broken);
  }
}

/**
 * A no-op error listener, because an unhandled error event would crash the process. If the session ends between
 * statements, the next statement reports the error.
 */
function ignore(): void {}

async function connect(pool: Pool, operation: string): Promise<PoolClient> {
  try {
    return await pool.connect();
  } catch (error) {
    throw translatePgError(operation, error);
  }
}

/** A failed ROLLBACK is ignored, so that the original error is thrown. The broken connection is discarded. */
async function rollBack(client: PoolClient): Promise<void> {
  await client.query("ROLLBACK").catch(ignore);
}

/** The part of a Prisma transaction client that {@link fromPrisma} needs. */
export interface PrismaTransaction {
  $queryRawUnsafe<Result>(text: string, ...values: unknown[]): Promise<Result>;
}

/** Bind to an open Prisma transaction, so that an application's own writes commit or roll back together with ours. */
export function fromPrisma(transaction: PrismaTransaction): Sql {
  return {
    notifier: undefined, // the property's presence lets `joinTransaction` recognise a Sql
    async query<Row extends object>(
      operation: string,
      text: string,
      values: readonly unknown[] = [],
    ): Promise<Row[]> {
      try {
        return await transaction.$queryRawUnsafe<Row[]>(text, ...values);
      } catch (error) {
        throw translatePgError(operation, error);
      }
    },
  };
}

/** The part of a Prisma client that {@link fromPrismaClient} needs. */
export interface PrismaLikeClient extends PrismaTransaction {
  $transaction<Result>(run: (transaction: PrismaTransaction) => Promise<Result>): Promise<Result>;
}

/** Bind to a Prisma client. Each statement is its own transaction unless it runs inside `transaction`. */
export function fromPrismaClient(prisma: PrismaLikeClient): TransactionalSql {
  return {
    ...fromPrisma(prisma),
    async transaction(operation, run) {
      let thrown: unknown;
      try {
        return await prisma.$transaction(async (transaction) => {
          try {
            return await run(fromPrisma(transaction));
          } catch (error) {
            thrown = error;
            throw error;
          }
        });
      } catch (error) {
        // An error thrown by the caller's own code is not a store error.
        throw error === thrown ? error : translatePgError(operation, error);
      }
    },
  };
}
