import type { Sql } from "../../sql.ts";
import type { OutboxTable } from "./outbox-table.ts";
import { idInHeaders } from "./row-values.ts";

/** Whether PostgreSQL can convert an id to each type of id column. */
const FITS: Readonly<Record<OutboxTable["idType"], (id: string) => boolean>> = {
  bigint: (id) => isInteger(id, 64),
  integer: (id) => isInteger(id, 32),
  uuid: (id) => /^([\da-f]{4}-?){7}[\da-f]{4}$/i.test(id),
  text: () => true,
};

/**
 * The row ids of the dead letters that `ids` name. An id that is no dead letter's row id is looked up as a message id,
 * which is the only id that a consumer knows. That lookup has no index, so it runs only if needed.
 */
export async function findLetterRows(
  sql: Sql,
  { table, deadLetterTable, columns: c, idType }: OutboxTable,
  ids: readonly string[],
): Promise<readonly string[]> {
  if (ids.length === 0) return [];
  const isDead = deadLetterTable === undefined ? `o.${c.status} = 'dead'` : "true";
  const letters = `SELECT o.${c.id}::text AS id FROM ${deadLetterTable ?? table} o WHERE ${isDead}`;
  const text = `
    WITH by_row AS (${letters} AND o.${c.id} = ANY ($2::text[]::${idType}[])),
    others AS (SELECT unnest($1::text[]) AS id EXCEPT SELECT id FROM by_row)
    SELECT id FROM by_row
    UNION ${letters} AND EXISTS (SELECT 1 FROM others) AND ${idInHeaders(`o.${c.headers}`)} IN (SELECT id FROM others)`;
  const given = ids.map(String);
  const values = [given, given.filter(FITS[idType])];
  const rows = await sql.query<{ readonly id: string }>("find outbox dead letters", text, values);
  return rows.map(({ id }) => id);
}

function isInteger(id: string, bits: number): boolean {
  return /^-?\d+$/.test(id) && BigInt.asIntN(bits, BigInt(id)) === BigInt(id);
}
