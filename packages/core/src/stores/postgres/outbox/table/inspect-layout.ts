import type { OutboxWarning } from "../../../../outbox/outbox-storage.ts";
import type { Sql } from "../../sql.ts";
import { findTypeWarnings } from "./column-warnings.ts";
import { unquoted } from "./identifiers.ts";
import { idOrder, type MessageOrder, sequenceOrder } from "./message-order.ts";
import type { OutboxTable } from "./outbox-table.ts";
import { readColumns, type TableColumn } from "./table-columns.ts";

/** A constant default, as PostgreSQL prints it: `'pending'::text`. */
const CONSTANT = /^'([^']*)'::[^']*$/;

/** The order that a table's columns allow; undefined if that cannot be known, because the table does not exist. */
export async function findOrder(sql: Sql, outbox: OutboxTable): Promise<MessageOrder | undefined> {
  const bySequence = sequenceOrder(outbox);
  if (bySequence === undefined) return idOrder(outbox);
  const columns = await readColumns(sql, [outbox.table]);
  if (columns.length === 0) return undefined;
  return hasSequence(outbox, columns) ? bySequence : idOrder(outbox);
}

/** Find the columns of a table that can reorder, delay or hide messages, or fail the statements on them. */
export async function findLayoutWarnings(
  sql: Sql,
  outbox: OutboxTable,
): Promise<readonly OutboxWarning[]> {
  const { name, table, deadLetterTable, idType, columns: c } = outbox;
  const all = await readColumns(sql, [table, deadLetterTable]);
  const columns = all.filter((column) => column.table === table);
  if (columns.length === 0) return [];
  const warnings: OutboxWarning[] = [];
  if (sequenceOrder(outbox) !== undefined && !hasSequence(outbox, columns)) {
    warnings.push({
      found: `table ${name} is ordered by its ${idType} ids, so a key's order depends on the writers' clocks, or is random`,
      advice: `add the identity column ${c.sequence} and its indexes as the outbox guide shows, or name an existing one in columns.sequence`,
    });
  }
  const status = columns.find((column) => column.name === unquoted(c.status));
  if (status !== undefined && !status.isInView)
    warnings.push(...(await findStatusWarnings(sql, outbox, status)));
  return [...warnings, ...findTypeWarnings(outbox, all)];
}

/** A column counts as a sequence number only if the database fills it, because an application may use the name itself. */
function hasSequence(outbox: OutboxTable, columns: readonly TableColumn[]): boolean {
  const column = columns.find(({ name }) => name === unquoted(outbox.columns.sequence ?? ""));
  if (column === undefined || column.isNullable) return false;
  const isFilled = column.isIdentity || column.default?.startsWith("nextval(") === true;
  return isFilled && ["bigint", "integer"].includes(column.type);
}

/** `publishMessages` leaves the status to the column's default, and only `pending` rows are claimed. */
async function findStatusWarnings(
  sql: Sql,
  { name, table, columns: c }: OutboxTable,
  status: TableColumn,
): Promise<readonly OutboxWarning[]> {
  const warnings: OutboxWarning[] = [];
  if (status.isNullable) {
    warnings.push({
      found: `table ${name} allows NULL in ${c.status}, and such a row is never delivered or counted`,
      advice: "make the column NOT NULL DEFAULT 'pending'",
    });
  }
  const initial = status.default === null ? null : CONSTANT.exec(status.default)?.[1];
  if (initial === undefined || initial === "pending") return warnings;
  const isInitial = initial === null ? `${c.status} IS NULL` : `${c.status}::text = '${initial}'`;
  const stranded = await sql.query(
    "find undeliverable messages",
    `SELECT 1 AS found FROM ${table} WHERE ${isInitial} LIMIT 1`,
  );
  const has = initial === null ? "no default" : `the default '${initial}'`;
  warnings.push({
    found: `column ${c.status} of table ${table} has ${has}, and only rows with the status 'pending' are delivered`,
    advice: `run ALTER TABLE ${table} ALTER ${c.status} SET DEFAULT 'pending'; UPDATE ${table} SET ${c.status} = 'pending' WHERE ${isInitial}`,
    stopsDelivery: stranded.length > 0,
  });
  return warnings;
}
