import { InvalidConfigError } from "../../../../kernel/errors.ts";
import type { Sql } from "../../sql.ts";
import { type Transaction, toSql } from "../../transactions/transaction.ts";
import { unquoted } from "./identifiers.ts";
import type { OutboxTable } from "./outbox-table.ts";

const COLUMNS = `
  SELECT to_regclass($1) IS NOT NULL AS "isThere",
         ARRAY(SELECT attname::text FROM pg_attribute
               WHERE attrelid = to_regclass($1) AND attnum > 0 AND NOT attisdropped) AS columns`;

interface Found {
  readonly isThere: boolean;
  readonly columns: readonly string[];
}

const LETTER_COLUMNS = ["reason", "died_at", "resolved_at"];

/**
 * Check at startup that an outbox table and its dead-letter table have the required columns. Changes nothing, and
 * ignores extra columns.
 *
 * @throws {InvalidConfigError} naming every missing column, and the migration that adds it
 */
export async function requireOutboxTable(
  target: Sql | Transaction,
  outbox: OutboxTable,
): Promise<void> {
  const sql = toSql(target);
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
  const [found] = await sql.query<Found>("inspect outbox table", COLUMNS, [table]);
  const remedy = "run the migration that outboxTableSql prints";
  if (found?.isThere !== true) {
    throw new InvalidConfigError(setting, `${table} does not exist: ${remedy}`);
  }
  const there = new Set(found.columns);
  const missing = columns.map(unquoted).filter((column) => !there.has(column));
  if (missing.length === 0) return;
  const those =
    missing.length === 1 ? `the column ${missing[0]}` : `the columns ${missing.join(", ")}`;
  throw new InvalidConfigError(
    setting,
    `${table} lacks ${those}: ${remedy}, or add the missing columns`,
  );
}
