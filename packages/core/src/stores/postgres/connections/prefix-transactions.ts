import type { Connection } from "pg";

const RESULT_MESSAGES = new Set<unknown>(["rowDescription", "dataRow", "commandComplete"]);

/**
 * Run `statements` at the start of every transaction of an idle connection, explicit or not, and hide their results from the
 * driver. They are sent in the same write as the transaction's first statement, so they cost no round trip. If one fails, that
 * statement fails with its error.
 *
 * This works on protocol messages so that it covers every user of the connection, Prisma included. All statements must be unnamed,
 * so that each round trip begins with Query or Parse.
 */
export function prefixTransactions(connection: Connection, statements: readonly string[]): void {
  const query = connection.query.bind(connection);
  const parse = connection.parse.bind(connection);
  const emit = connection.emit.bind(connection);
  const script = `${statements.join("; ")}; `;
  let isIdle = true;
  let hiddenResults = 0;

  const beginsTransaction = (): boolean => {
    if (!isIdle) return false;
    isIdle = false;
    hiddenResults = statements.length;
    return true;
  };

  connection.query = (text) => query(beginsTransaction() ? script + text : text);
  connection.parse = (statement, more) => {
    for (const text of beginsTransaction() ? statements : []) {
      parse({ name: "", text, types: [] }, true);
      connection.bind({}, true);
      connection.execute({}, true);
    }
    parse(statement, more);
  };
  connection.emit = (event: string | symbol, ...args: unknown[]) => {
    if (event === "readyForQuery") {
      isIdle = (args[0] as { status: string }).status === "I";
      hiddenResults = 0;
    } else if (hiddenResults > 0 && RESULT_MESSAGES.has(event)) {
      if (event === "commandComplete") hiddenResults -= 1;
      return true;
    }
    return emit(event, ...args);
  };
}
