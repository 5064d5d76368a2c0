import type { OutboxLetterView } from "@sagascope/core/postgres";
import { defineCommand } from "../command.ts";
import { UsageError } from "../errors.ts";
import { withDatabase } from "../open-database.ts";
import { commaList, flag, rowLimit, text } from "../options.ts";
import { tableText } from "../table-text.ts";

const LIST_LIMIT = 100;

export const outboxLetters = defineCommand({
  summary: "List the dead letters of table relays and queues, newest first.",
  usage: "[--table NAME [--dead-letter-table NAME] [--columns LIST]] [--resolved] [--limit N]",
  options: {
    table: text("the outbox table (default: sagascope.outbox_message)"),
    "dead-letter-table": text("that table's dead-letter table, if it has a separate one"),
    columns: commaList("that table's own column names, such as key=customer,status=state"),
    resolved: flag("include resolved dead letters"),
    limit: rowLimit(LIST_LIMIT),
  },
  run: async ({ options, ...invocation }) => {
    const postgres = await import("@sagascope/core/postgres");
    const { limit, table, "dead-letter-table": deadLetterTable } = options;
    if (table === undefined && deadLetterTable !== undefined) {
      throw new UsageError("--dead-letter-table requires --table");
    }
    if (table === undefined && options.columns !== undefined) {
      throw new UsageError("--columns requires --table");
    }
    const { discoverOutboxTable } = await import("@sagascope/core/internal");
    const builtIn = postgres.DEFAULT_OUTBOX_TABLE;
    const columns = columnsOf(options.columns ?? [], Object.keys(builtIn.columns));
    const letters = await withDatabase(invocation, async (sql) => {
      if (table === undefined) await postgres.requireOutboxTable(sql, builtIn);
      const outbox =
        table === undefined
          ? builtIn
          : await discoverOutboxTable(sql, { table, deadLetterTable, columns });
      return postgres.listDeadLetters(sql, outbox, { limit, withResolved: options.resolved });
    });
    const read =
      deadLetterTable ?? table ?? (builtIn.deadLetterTable ?? builtIn.table).replaceAll('"', "");
    const none = `no ${options.resolved ? "" : "open "}dead letters in ${read}`;
    const advice =
      "Use --table for another outbox table, and --dead-letter-table if it has a separate dead-letter table.";
    const empty = deadLetterTable === undefined ? `${none}\n${advice}` : none;
    invocation.output.result({ count: letters.length, letters }, rowsText(letters, empty));
  },
});

/** @throws {UsageError} unless each pair is `ROLE=COLUMN` */
function columnsOf(pairs: readonly string[], roles: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    pairs.map((pair) => {
      const [, role = "", name = ""] = /^(\w+)=(.+)$/.exec(pair.trim()) ?? [];
      if (roles.includes(role)) return [role, name];
      const rule = `must list NAME=COLUMN, where NAME is one of ${roles.join(", ")}`;
      throw new UsageError(`--columns ${rule}, got '${pair}'`);
    }),
  );
}

function rowsText(letters: readonly OutboxLetterView[], empty: string): string {
  return tableText(
    ["ID", "TOPIC", "KEY", "ATTEMPTS", "REASON", "WRITTEN AT", "MESSAGE ID", "ERROR"],
    letters.map(({ id, messageId = id, topic, key, attempts, reason, createdAt, error }) => [
      id,
      topic,
      key ?? "",
      String(attempts),
      reason ?? "",
      createdAt.toISOString(),
      messageId,
      error ?? "",
    ]),
    empty,
  );
}
