import { InvalidConfigError, StoreUnavailableError } from "../../../kernel/errors.ts";
import { sqlStateOf } from "../pg-errors.ts";
import type { Sql } from "../sql.ts";

/** The messages that postgres.js and Kysely use for a transaction that has ended. */
const ENDED = /The transaction has ended|^Transaction is already (committed|rolled back)/;
const NO_SCHEMA =
  /(schema "sagascope"|relation "sagascope\.(event|instance|scheduled_event)") does not exist/;

/** Explanations of transaction failures, by SQLSTATE or Prisma error code. */
const PROBLEMS: Readonly<Record<string, string>> = {
  "25006": "the transaction is read-only",
  "40001": "the transaction had a serialization failure; roll it back and run it again",
  "40P01": "the transaction was in a deadlock; roll it back and run it again",
  P2028: "the transaction is not open",
};

/**
 * Report that the caller's transaction is not open.
 *
 * @throws {InvalidConfigError} always
 */
export function notOpen(): never {
  throw new InvalidConfigError(
    "transaction",
    "is not open; await BEGIN first, and await this call before the transaction ends",
  );
}

/**
 * Report failures of a caller's transaction as transaction problems, not outages. The error's class and code are
 * unchanged, because callers match on them.
 */
export function withTransactionErrors(sql: Sql): Sql {
  return {
    async query<Row extends object>(operation: string, text: string, values?: readonly unknown[]) {
      try {
        return await sql.query<Row>(operation, text, values);
      } catch (error) {
        if (!(error instanceof StoreUnavailableError)) throw error;
        const { cause, sqlState } = error;
        const reason = String(Object(cause).message);
        if (ENDED.test(reason)) notOpen();
        const problem = NO_SCHEMA.test(reason)
          ? "the transaction is on a database without Sagascope's tables"
          : PROBLEMS[sqlStateOf(error) ?? ""];
        if (problem === undefined) throw error;
        throw new StoreUnavailableError(operation, { cause, sqlState, reason, problem });
      }
    },
  };
}
