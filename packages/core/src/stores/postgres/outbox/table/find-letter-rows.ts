import type { Sql } from "../../sql.ts";
import type { OutboxTable } from "./outbox-table.ts";
import { idInHeaders } from "./row-values.ts";

/** The row ids of the dead letters whose consumers received one of `messageIds`. This lookup has no index. */
export async function findLetterRows(
  sql: Sql,
  { table, deadLetterTable, columns: c }: OutboxTable,
  messageIds: readonly string[],
): Promise<readonly string[]> {
  if (messageIds.length === 0) return [];
  const isDead = deadLetterTable === undefined ? `o.${c.status} = 'dead'` : "true";
  const rows = await sql.query<{ readonly id: string }>(
    "find outbox dead letters",
    `SELECT o.${c.id}::text AS id FROM ${deadLetterTable ?? table} o
     WHERE ${isDead} AND coalesce(${idInHeaders(`o.${c.headers}`)}, o.${c.id}::text) = ANY ($1::text[])`,
    [messageIds],
  );
  return rows.map(({ id }) => id);
}
