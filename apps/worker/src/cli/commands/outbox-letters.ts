import type { OutboxLetterView } from "@sagascope/core/postgres";
import { defineCommand } from "../command.ts";
import { UsageError } from "../errors.ts";
import { withDatabase } from "../open-database.ts";
import { flag, rowLimit, text } from "../options.ts";
import { tableText } from "../table-text.ts";

const LIST_LIMIT = 100;

export const outboxLetters = defineCommand({
  aliases: ["outbox letters"],
  summary: "List the dead letters of table relays and queues, newest first.",
  usage: "[--table NAME [--dead-letter-table NAME]] [--resolved] [--limit N]",
  options: {
    table: text(
      "outbox table with the columns of outboxTableSql (default: sagascope.outbox_message)",
    ),
    "dead-letter-table": text("that table's dead-letter table, if it has a separate one"),
    resolved: flag("include resolved dead letters"),
    limit: rowLimit(LIST_LIMIT),
  },
  run: async ({ options, ...invocation }) => {
    const postgres = await import("@sagascope/core/postgres");
    const { limit, table, "dead-letter-table": deadLetterTable } = options;
    if (table === undefined && deadLetterTable !== undefined) {
      throw new UsageError("--dead-letter-table requires --table");
    }
    const outbox =
      table === undefined
        ? postgres.DEFAULT_OUTBOX_TABLE
        : postgres.defineOutboxTable({ table, deadLetterTable });
    const letters = await withDatabase(invocation, async (sql) => {
      await postgres.requireOutboxTable(sql, outbox);
      return postgres.listDeadLetters(sql, outbox, { limit, withResolved: options.resolved });
    });
    invocation.output.result({ count: letters.length, letters }, rowsText(letters));
  },
});

function rowsText(letters: readonly OutboxLetterView[]): string {
  return tableText(
    ["ID", "TOPIC", "KEY", "ATTEMPTS", "REASON", "WRITTEN AT", "ERROR"],
    letters.map(({ id, topic, key, attempts, reason, createdAt, error }) => [
      id,
      topic,
      key ?? "",
      String(attempts),
      reason ?? "",
      createdAt.toISOString(),
      error ?? "",
    ]),
    "no dead letters",
  );
}
