import type { OutboxLetterView } from "@sagascope/core/postgres";
import { argumentsOf, limitOf, textOf } from "../arguments.ts";
import type { Command } from "../command.ts";
import { UsageError } from "../errors.ts";
import { tableText } from "../table-text.ts";

const LIST_LIMIT = 100;

/** `sagascope outbox dead-letters` */
export const outboxLetters: Command = {
  aliases: ["outbox letters"],
  summary: "List the dead letters of table relays and queues, newest first.",
  usage: "[--table NAME [--dead-letter-table NAME]] [--resolved] [--limit N]",
  options: {
    table: { type: "string" },
    "dead-letter-table": { type: "string" },
    resolved: { type: "boolean" },
    limit: { type: "string" },
  },
  help: {
    table: "outbox table with the columns of outboxTableSql (default: sagascope.outbox_message)",
    "dead-letter-table": "that table's dead-letter table, if it has a separate one",
    resolved: "include resolved dead letters",
    limit: `maximum number of rows (default: ${LIST_LIMIT})`,
  },
  run: async ({ options, positionals, ...invocation }) => {
    const postgres = await import("@sagascope/core/postgres");
    const { withDatabase } = await import("../open-database.ts");
    argumentsOf(positionals, []);
    const limit = limitOf(options, LIST_LIMIT);
    const table = textOf(options, "table");
    const deadLetterTable = textOf(options, "dead-letter-table");
    if (table === undefined && deadLetterTable !== undefined) {
      throw new UsageError("--dead-letter-table requires --table");
    }
    const outbox =
      table === undefined
        ? postgres.DEFAULT_OUTBOX_TABLE
        : postgres.defineOutboxTable({
            table,
            ...(deadLetterTable === undefined ? {} : { deadLetterTable }),
          });
    const letters = await withDatabase(invocation, async (sql) => {
      await postgres.requireOutboxTable(sql, outbox);
      return postgres.listDeadLetters(sql, outbox, {
        limit,
        withResolved: options.resolved === true,
      });
    });
    invocation.output.result({ count: letters.length, letters }, rowsText(letters));
  },
};

function rowsText(letters: readonly OutboxLetterView[]): string {
  return tableText(
    ["ID", "TOPIC", "KEY", "ATTEMPTS", "REASON", "WRITTEN AT", "ERROR"],
    letters.map(({ id, topic, key, attempts, reason, createdAt, error }) => [
      ...[id, topic, key ?? "", String(attempts), reason ?? "", createdAt.toISOString()],
      error ?? "",
    ]),
    "no dead letters",
  );
}
