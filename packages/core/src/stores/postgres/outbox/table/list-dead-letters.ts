import { displayRedactorOf } from "../../../../kernel/redaction/personal-data.ts";
import type { Sql } from "../../sql.ts";
import { type Transaction, toSql } from "../../transactions/transaction.ts";
import { letterOrder } from "./message-order.ts";
import type { OutboxTable } from "./outbox-table.ts";
import { idInHeaders, pastTime } from "./row-values.ts";

/** A dead-lettered message, without its body. */
export interface OutboxLetterView {
  /** The row's id, which changes with each replay. */
  readonly id: string;
  /** The id that consumers receive. It differs from `id` if the publisher chose it, or after a replay. */
  readonly messageId?: string;
  readonly topic: string;
  readonly key: string | null;
  readonly attempts: number;
  readonly deliveries: number;
  /**
   * Why the message was dead-lettered. Null without a separate dead-letter table, because the message table has no such
   * column.
   */
  readonly reason: string | null;
  /** The last error, with secrets masked. */
  readonly error: string | null;
  readonly createdAt: Date;
  /** When the message was dead-lettered. Null without a separate dead-letter table. */
  readonly diedAt: Date | null;
  readonly resolvedAt: Date | null;
}

export interface OutboxLetterFilter {
  /** Include resolved dead letters; by default only open ones are listed. */
  readonly withResolved?: boolean;
  /** The maximum number of dead letters to return. */
  readonly limit: number;
}

/** The dead letters of an outbox table, newest first. */
export async function listDeadLetters(
  target: Sql | Transaction,
  outbox: OutboxTable,
  { withResolved = false, limit }: OutboxLetterFilter,
): Promise<readonly OutboxLetterView[]> {
  const sql = toSql(target);
  const { table, deadLetterTable, columns: c } = outbox;
  const isOwn = deadLetterTable !== undefined;
  const resolvedAt = isOwn ? "resolved_at" : c.settledAt;
  const rows = await sql.query<OutboxLetterView>(
    "list dead letters of a table",
    `SELECT ${c.id}::text AS id, coalesce(${idInHeaders(c.headers)}, ${c.id}::text) AS "messageId",
            coalesce(${c.topic}, '') AS topic, ${c.key} AS key, ${c.attempts} AS attempts,
            ${c.deliveries} AS deliveries, ${isOwn ? "reason" : "NULL"} AS reason, ${c.lastError} AS error,
            ${pastTime(c.createdAt)} AS "createdAt", ${isOwn ? "died_at" : "NULL::timestamptz"} AS "diedAt",
            ${resolvedAt} AS "resolvedAt"
     FROM ${deadLetterTable ?? table} o
     WHERE ${isOwn ? "" : `${c.status} = 'dead' AND `}($1::boolean OR ${resolvedAt} IS NULL)
     ORDER BY ${letterOrder(outbox, "o", "DESC")} LIMIT $2`,
    [withResolved, limit],
  );
  const redactor = displayRedactorOf();
  return rows.map((row) => ({
    ...row,
    attempts: Number(row.attempts),
    deliveries: Number(row.deliveries),
    error: row.error === null ? null : redactor.redactText(row.error),
  }));
}
