import { newId } from "../../../../kernel/ids.ts";
import type { Sql } from "../../sql.ts";
import { type Transaction, toSql } from "../../transactions/transaction.ts";
import { letterOrder } from "./message-order.ts";
import type { OutboxTable } from "./outbox-table.ts";
import { hasGeneratedIds } from "./publish-messages.ts";

/**
 * Requeue dead letters with a fresh set of attempts, behind the pending messages of their key.
 *
 * @param ids - message ids; any that is not a dead letter is ignored
 * @returns the number requeued
 */
export async function requeueDeadLetters(
  target: Sql | Transaction,
  outbox: OutboxTable,
  ids: readonly string[],
): Promise<number> {
  const sql = toSql(target);
  if (ids.length === 0) return 0;
  const rows = await sql.query(
    "requeue dead letters",
    requeueStatement(outbox),
    hasGeneratedIds(outbox) ? [ids, ids.map(() => newId())] : [ids],
  );
  return rows.length;
}

/**
 * Mark dead letters as resolved. They are kept, but no longer counted.
 *
 * @param ids - message ids; any that is not an open dead letter is ignored
 * @returns the number resolved
 */
export async function resolveDeadLetters(
  target: Sql | Transaction,
  outbox: OutboxTable,
  ids: readonly string[],
): Promise<number> {
  const sql = toSql(target);
  if (ids.length === 0) return 0;
  const { table, deadLetterTable, columns: c, idType } = outbox;
  const text =
    deadLetterTable === undefined
      ? `UPDATE ${table} SET ${c.settledAt} = clock_timestamp()
         WHERE ${c.id} = ANY ($1::${idType}[]) AND ${c.status} = 'dead' AND ${c.settledAt} IS NULL RETURNING 1 AS done`
      : `UPDATE ${deadLetterTable} SET resolved_at = clock_timestamp()
         WHERE ${c.id} = ANY ($1::${idType}[]) AND resolved_at IS NULL RETURNING 1 AS done`;
  return (await sql.query("resolve dead letters", text, [ids])).length;
}

/**
 * The statement that requeues dead letters. Each message gets a new id, because its old id would sort before the
 * messages written since.
 */
function requeueStatement(outbox: OutboxTable): string {
  const { table, deadLetterTable, columns: c, idType } = outbox;
  const order = letterOrder(outbox, "gone");
  const [idColumn, idValue] = hasGeneratedIds(outbox)
    ? [`${c.id}, `, `($2::text[])[(row_number() OVER (ORDER BY ${order}))::int]::${idType}, `]
    : ["", ""];
  const kept = [c.topic, c.key, c.payload, c.headers];
  const from = deadLetterTable ?? table;
  const isDead = deadLetterTable === undefined ? ` AND ${c.status} = 'dead'` : "";
  return `
    WITH gone AS (
      DELETE FROM ${from} WHERE ${c.id} = ANY ($1::${idType}[])${isDead} RETURNING ${c.id}, ${c.createdAt}, ${kept.join(", ")}
    )
    INSERT INTO ${table} (${idColumn}${kept.join(", ")})
    SELECT ${idValue}${kept.join(", ")} FROM gone ORDER BY ${order} RETURNING 1 AS done`;
}
