import type { Connection } from "pg";

const RESULT_MESSAGES = new Set<unknown>([
  "parseComplete",
  "rowDescription",
  "dataRow",
  "commandComplete",
]);

/** A statement that runs at the start of each transaction. */
export interface Prefix {
  readonly text: string;
  /** The name under which the session has prepared the statement, if it has. */
  readonly name?: string | undefined;
}

const sendersOf = new WeakMap<Connection, () => void>();

/** Call this before writing a Bind message directly to the connection's stream. */
export function sendPrefix(connection: Connection): void {
  sendersOf.get(connection)?.();
}

/**
 * Run `statements` at the start of every transaction of an idle connection, explicit or not, and hide their results from the
 * driver. They are sent in the same write as the transaction's first statement, so they cost no round trip. If one fails, that
 * statement fails with its error.
 *
 * This works on protocol messages so that it covers every user of the connection, Prisma included. The statements of an
 * earlier call on the same connection run first.
 *
 * @param goesFirst - matches the statements that must not follow the prefix; it is sent with the next one instead
 */
export function prefixTransactions(
  connection: Connection,
  statements: readonly Prefix[],
  goesFirst?: RegExp,
): void {
  const query = connection.query.bind(connection);
  const parse = connection.parse.bind(connection);
  const bind = connection.bind.bind(connection);
  const emit = connection.emit.bind(connection);
  const script = statements.map(({ text }) => `${text}; `).join("");
  /** `postponed` lasts until the end of the round trip. */
  let state: "due" | "postponed" | "sent" = "due";
  let hiddenResults = 0;

  const takesPrefix = (text = ""): boolean => {
    if (state !== "due") return false;
    state = goesFirst?.test(text) ? "postponed" : "sent";
    if (state === "sent") hiddenResults = statements.length;
    return state === "sent";
  };
  const sendBefore = (next?: string): void => {
    if (!takesPrefix(next)) return;
    for (const { text, name } of statements) {
      if (name === undefined) parse({ name: "", text, types: [] }, true);
      bind({ statement: name }, true);
      connection.execute({}, true);
    }
  };

  sendersOf.set(connection, sendBefore);
  connection.query = (text) => query(takesPrefix(text) ? script + text : text);
  connection.parse = (statement, more) => {
    sendBefore(statement.text);
    parse(statement, more);
  };
  connection.bind = (config, more) => {
    sendBefore(); // a statement that is already prepared begins with Bind
    bind(config, more);
  };
  connection.emit = (event: string | symbol, ...args: unknown[]) => {
    if (event === "readyForQuery") {
      if (state === "postponed" || (args[0] as { status: string }).status === "I") state = "due";
      hiddenResults = 0;
    } else if (hiddenResults > 0 && RESULT_MESSAGES.has(event)) {
      if (event === "commandComplete") hiddenResults -= 1;
      return true;
    }
    return emit(event, ...args);
  };
}
