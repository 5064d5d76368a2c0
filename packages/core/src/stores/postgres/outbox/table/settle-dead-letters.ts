import { newId } from "../../../../kernel/ids.ts";
import type { Sql } from "../../sql.ts";
import { type Transaction, toSql } from "../../transactions/transaction.ts";
import { findLetterRows } from "./find-letter-rows.ts";
import { letterOrder } from "./message-order.ts";
import type { OutboxTable } from "./outbox-table.ts";
import { hasGeneratedIds } from "./publish-messages.ts";
import { headersWithId, payloadOrNull } from "./row-values.ts";

/**
 * Requeue dead letters with a fresh set of attempts, behind the pending messages of their key. Each keeps its message id.
 *
 * @param ids - the ids that consumers received, or row ids, the `id` of `listDeadLetters`; any that is not a dead letter is ignored
 * @param options - `by` says which kind `ids` are. With `"messageId"`, each selects every dead letter that has it.
 * @returns the number requeued
 * @throws {InvalidConfigError} without `by`, if an id is a number or fits two dead letters; nothing is then requeued
 */
export async function requeueDeadLetters(
  target: Sql | Transaction,
  outbox: OutboxTable,
  ids: readonly string[],
  options: { readonly by?: "id" | "messageId" } = {},
): Promise<number> {
  const sql = toSql(target);
  const rowIds = await findLetterRows(sql, outbox, ids, options.by);
  if (rowIds.length === 0) return 0;
  const rows = await sql.query(
    "requeue dead letters",
    requeueStatement(outbox),
    hasGeneratedIds(outbox) ? [rowIds, rowIds.map(() => newId())] : [rowIds],
  );
  return rows.length;
}

/**
 * Mark dead letters as resolved. They are kept, but no longer counted.
 *
 * @param ids - the ids that consumers received, or row ids, the `id` of `listDeadLetters`; any that is not an open dead letter is ignored
 * @param options - `by` says which kind `ids` are. With `"messageId"`, each selects every dead letter that has it.
 * @returns the number resolved
 * @throws {InvalidConfigError} without `by`, if an id is a number or fits two dead letters; nothing is then resolved
 */
export async function resolveDeadLetters(
  target: Sql | Transaction,
  outbox: OutboxTable,
  ids: readonly string[],
  options: { readonly by?: "id" | "messageId" } = {},
): Promise<number> {
  const sql = toSql(target);
  const rowIds = await findLetterRows(sql, outbox, ids, options.by);
  return resolveLetterRows(sql, outbox, rowIds);
}

/** Like {@link resolveDeadLetters}, for row ids only. */
export async function resolveLetterRows(
  sql: Sql,
  outbox: OutboxTable,
  ids: readonly string[],
): Promise<number> {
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
 * The statement that requeues dead letters. Each message gets a new row id, because its old one would sort before the
 * messages written since.
 */
function requeueStatement(outbox: OutboxTable): string {
  const { table, deadLetterTable, columns: c, idType } = outbox;
  const order = letterOrder(outbox, "gone");
  const [idColumn, idValue] = hasGeneratedIds(outbox)
    ? [`${c.id}, `, `($2::text[])[(row_number() OVER (ORDER BY ${order}))::int]::${idType}, `]
    : ["", ""];
  const kept = [c.topic, c.key, c.payload];
  const from = deadLetterTable ?? table;
  const isDead = deadLetterTable === undefined ? ` AND ${c.status} = 'dead'` : "";
  return `
    WITH gone AS (
      DELETE FROM ${from} o WHERE ${c.id} = ANY ($1::${idType}[])${isDead}
      RETURNING ${c.id}, ${c.createdAt}, ${c.headers}, ${c.topic}, ${c.key}, ${payloadOrNull(outbox)} AS ${c.payload}
    )
    INSERT INTO ${table} (${idColumn}${kept.join(", ")}, ${c.headers})
    SELECT ${idValue}${kept.join(", ")}, ${headersWithId(c.headers, c.id)}
    FROM gone ORDER BY ${order} RETURNING 1 AS done`;
}
