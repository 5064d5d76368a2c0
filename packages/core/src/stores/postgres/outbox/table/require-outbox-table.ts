import { InvalidConfigError } from "../../../../kernel/errors.ts";
import type { Sql } from "../../sql.ts";
import { type Transaction, toSql } from "../../transactions/transaction.ts";
import { unquoted } from "./identifiers.ts";
import { findLayoutWarnings, inspectTable } from "./inspect-layout.ts";
import type { OutboxTable } from "./outbox-table.ts";
import { readColumns } from "./table-columns.ts";

const LETTER_COLUMNS = ["reason", "died_at", "resolved_at"];

/**
 * Check at startup that an outbox table and its dead-letter table have the required columns. A column with an unsuitable
 * type causes a process warning that names the fix. Changes nothing, and ignores extra columns.
 *
 * @throws {InvalidConfigError} naming every missing column, and the migration that adds it; or a default
 *   status that is never delivered
 */
export async function requireOutboxTable(
  target: Sql | Transaction,
  outbox: OutboxTable,
): Promise<void> {
  const sql = toSql(target);
  await requireOutboxColumns(sql, outbox);
  await inspectTable(sql, outbox);
  for (const { found, advice } of await findLayoutWarnings(sql, outbox))
    process.emitWarning(`${found}; ${advice}`);
}

/** Like {@link requireOutboxTable}, for a caller that reports the warnings itself. */
export async function requireOutboxColumns(sql: Sql, outbox: OutboxTable): Promise<void> {
  const { timerId: _forTimersOnly, sequence: _optional, ...c } = outbox.columns;
  await requireColumns(sql, "table", outbox.table, Object.values(c));
  if (outbox.deadLetterTable === undefined) return;
  const copied = [c.id, c.topic, c.key, c.payload, c.headers, c.attempts, c.deliveries];
  const letter = [...copied, c.lastError, c.createdAt].map(unquoted);
  await requireColumns(sql, "deadLetterTable", outbox.deadLetterTable, [
    ...letter,
    ...LETTER_COLUMNS,
  ]);
}

async function requireColumns(
  sql: Sql,
  setting: string,
  table: string,
  columns: readonly string[],
): Promise<void> {
  const found = await readColumns(sql, [table]);
  const remedy = "run the migration that outboxTableSql prints";
  if (found.length === 0) {
    throw new InvalidConfigError(setting, `${table} does not exist: ${remedy}`);
  }
  const there = new Set(found.map(({ name }) => name));
  const missing = columns.map(unquoted).filter((column) => !there.has(column));
  if (missing.length === 0) return;
  const those =
    missing.length === 1 ? `the column ${missing[0]}` : `the columns ${missing.join(", ")}`;
  throw new InvalidConfigError(
    setting,
    `${table} lacks ${those}: ${remedy}, add the missing columns, or map your own names in 'columns'`,
  );
}
