import type { Connection, PoolClient } from "pg";
import { bindMessage } from "./bind-message.ts";
import { hasSharedSession } from "./connections/configured-client.ts";
import { sendPrefix } from "./connections/prefix-transactions.ts";
import { type Statement, statementName, type TextRow } from "./statement.ts";

/**
 * The state of each prepared statement on a connection. `unsure` means that its batch failed at or before that
 * statement, so the server may or may not have prepared it.
 */
type Prepared = Map<string, "known" | "unsure">;
const preparedOn = new WeakMap<Connection, Prepared>();

/**
 * Statements that are pipelined in one write and run as one transaction. Without a BEGIN, PostgreSQL runs everything
 * before a Sync in an implicit transaction and commits it at the Sync ("Pipelining", chapter 55.2.3). If one fails, the
 * rest are skipped and nothing is written.
 *
 * If `named`, each statement is prepared once per connection. `pg` calls this object's methods as it does those of its
 * own queries.
 */
export interface StatementBatch {
  readonly statements: readonly Statement[];
  readonly answer: BatchAnswer;
  submit(connection: Connection): void;
  handleDataRow(message: { readonly fields: TextRow }): void;
  handleCommandComplete(): void;
  handleReadyForQuery(): void;
  handleError(error: unknown): void;
  /** Set by `pg` when a query timeout is configured. Calling it cancels the timeout. */
  callback?: () => void;
}

/** The callbacks that settle a batch's promise. */
export interface BatchAnswer {
  resolve(rows: readonly (readonly TextRow[])[]): void;
  reject(error: unknown): void;
}

/**
 * Send statements as one transaction.
 *
 * @returns the rows of each statement
 * @throws the `pg` error of the first statement that fails, or of a broken connection
 */
export function sendBatch(
  client: PoolClient,
  statements: readonly Statement[],
  named: boolean,
): Promise<readonly (readonly TextRow[])[]> {
  return new Promise((resolve, reject) => {
    client.query(createStatementBatch(statements, { resolve, reject }, named));
  });
}

export function createStatementBatch(
  statements: readonly Statement[],
  answer: BatchAnswer,
  named = true,
): StatementBatch {
  const rows: TextRow[][] = statements.map(() => []);
  let answered = 0;
  let prepared: Prepared = new Map();

  const batch: StatementBatch = {
    statements,
    answer,
    submit(connection) {
      const isNamed = named && !hasSharedSession(connection);
      if (isNamed) {
        prepared = preparedOn.get(connection) ?? prepared;
        preparedOn.set(connection, prepared);
      }
      connection.stream.cork();
      try {
        sendPrefix(connection);
        for (const statement of statements) {
          if (isNamed) send(connection, prepared, statement);
          else sendUnnamed(connection, statement);
        }
        connection.sync();
      } finally {
        connection.stream.uncork();
      }
    },
    handleDataRow: ({ fields }) => void rows[answered]?.push(fields),
    handleCommandComplete() {
      const done = statements[answered];
      if (done !== undefined) prepared.set(statementName(done.text), "known");
      answered += 1;
    },
    handleReadyForQuery() {
      batch.callback?.();
      answer.resolve(rows);
    },
    handleError(error) {
      batch.callback?.();
      answer.reject(error);
    },
  };
  return batch;
}

/**
 * Send one prepared statement. No Describe message is sent, so rows are returned as text and the caller parses them.
 */
function send(connection: Connection, prepared: Prepared, { text, values }: Statement): void {
  const name = statementName(text);
  const state = prepared.get(name);
  if (state !== "known") {
    // Close an `unsure` statement before preparing it again: closing a missing statement is harmless, but preparing an
    // existing one is an error.
    if (state === "unsure") connection.close({ type: "S", name }, true);
    connection.parse({ name, text, types: [] }, true);
    prepared.set(name, "unsure");
  }
  execute(connection, name, values);
}

function sendUnnamed(connection: Connection, { text, values }: Statement): void {
  connection.parse({ name: "", text, types: [] }, true);
  execute(connection, "", values);
}

function execute(connection: Connection, name: string, values: Statement["values"]): void {
  // Like `pg`, write nothing to a closed connection; it reports that itself.
  if (connection.stream.writable) connection.stream.write(bindMessage(name, values));
  connection.execute({}, true);
}
