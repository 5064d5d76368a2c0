import { InvalidConfigError } from "../../../../kernel/errors.ts";
import type { OutboxWarning } from "../../../../outbox/outbox-storage.ts";
import type { Sql } from "../../sql.ts";
import { findTypeWarnings } from "./column-warnings.ts";
import { unquoted } from "./identifiers.ts";
import { idOrder, type MessageOrder, sequenceOrder } from "./message-order.ts";
import type { OutboxTable } from "./outbox-table.ts";
import { readColumns, type TableColumn } from "./table-columns.ts";

/** A constant default, as PostgreSQL prints it: `'pending'::text`. */
const CONSTANT = /^'([^']*)'::[^']*$/;

/** The order that a table's columns allow. */
interface TableOrder {
  readonly order: MessageOrder;
  /** Set if that is not the order of the inserts. */
  readonly strictOrderError?: InvalidConfigError;
}

/**
 * Check that a table's new rows can be delivered, and find their order.
 *
 * @returns undefined if the table does not exist
 * @throws {InvalidConfigError} if new rows get another status than `pending`
 */
export async function inspectTable(sql: Sql, outbox: OutboxTable): Promise<TableOrder | undefined> {
  const columns = await readColumns(sql, [outbox.table]);
  if (columns.length === 0) return undefined;
  const stranding = findWrongDefault(outbox, columns);
  if (stranding !== undefined) throw refusalOf("table", stranding);
  const unordered = findMissingSequence(outbox, columns);
  return unordered === undefined
    ? { order: sequenceOrder(outbox) ?? idOrder(outbox) }
    : { order: idOrder(outbox), strictOrderError: refusalOf("order", unordered) };
}

function refusalOf(setting: string, { found, advice }: OutboxWarning): InvalidConfigError {
  return new InvalidConfigError(setting, `cannot be used: ${found}; ${advice}`);
}

/** Find the columns of a table that can reorder, delay or hide messages, or fail the statements on them. */
export async function findLayoutWarnings(
  sql: Sql,
  outbox: OutboxTable,
): Promise<readonly OutboxWarning[]> {
  const { table, deadLetterTable } = outbox;
  const all = await readColumns(sql, [table, deadLetterTable]);
  const columns = all.filter((column) => column.table === table);
  if (columns.length === 0) return [];
  return [
    findMissingSequence(outbox, columns),
    findWrongDefault(outbox, columns) ?? findLooseStatus(outbox, columns),
    ...findTypeWarnings(outbox, all),
  ].filter((warning) => warning !== undefined);
}

function findMissingSequence(
  outbox: OutboxTable,
  columns: readonly TableColumn[],
): OutboxWarning | undefined {
  if (sequenceOrder(outbox) === undefined || hasSequence(outbox, columns)) return undefined;
  const { name, idType, columns: c } = outbox;
  return {
    found: `table ${name} is ordered by its ${idType} ids, so a key's order depends on the writers' clocks, or is random`,
    advice: `add the identity column ${c.sequence} and its indexes as the outbox guide shows, name an existing one in columns.sequence, or set order: 'loose'`,
  };
}

/** A column counts as a sequence number only if the database fills it, because an application may use the name itself. */
function hasSequence(outbox: OutboxTable, columns: readonly TableColumn[]): boolean {
  const column = columns.find(({ name }) => name === unquoted(outbox.columns.sequence ?? ""));
  if (column === undefined || column.isNullable) return false;
  const isFilled = column.isIdentity || column.default?.startsWith("nextval(") === true;
  return isFilled && ["bigint", "integer"].includes(column.type);
}

function statusOf(outbox: OutboxTable, columns: readonly TableColumn[]): TableColumn | undefined {
  return columns.find(
    ({ name, isInView }) => name === unquoted(outbox.columns.status) && !isInView,
  );
}

/** `publishMessages` leaves the status to the column's default, and only `pending` rows are claimed. */
function findWrongDefault(
  outbox: OutboxTable,
  columns: readonly TableColumn[],
): OutboxWarning | undefined {
  const status = statusOf(outbox, columns);
  if (status === undefined) return undefined;
  const initial = status.default === null ? null : CONSTANT.exec(status.default)?.[1];
  // An insert that would leave a required status empty fails, so it strands no row.
  if (initial === undefined || initial === "pending" || (initial === null && !status.isNullable))
    return undefined;
  const { table, columns: c } = outbox;
  const isInitial = initial === null ? `${c.status} IS NULL` : `${c.status}::text = '${initial}'`;
  const has = initial === null ? "no default" : `the default '${initial}'`;
  return {
    found: `column ${c.status} of table ${table} has ${has}, and only rows with the status 'pending' are delivered`,
    advice: `run ALTER TABLE ${table} ALTER ${c.status} SET DEFAULT 'pending'; UPDATE ${table} SET ${c.status} = 'pending' WHERE ${isInitial}`,
  };
}

function findLooseStatus(
  outbox: OutboxTable,
  columns: readonly TableColumn[],
): OutboxWarning | undefined {
  const status = statusOf(outbox, columns);
  if (status === undefined || (status.default !== null && !status.isNullable)) return undefined;
  const { table, columns: c } = outbox;
  const problem = status.isNullable
    ? "allows NULL, and such a row is never delivered or counted"
    : "has no default, so publishMessages fails";
  return {
    found: `column ${c.status} of table ${table} ${problem}`,
    advice: `run ALTER TABLE ${table} ALTER ${c.status} SET DEFAULT 'pending', ALTER ${c.status} SET NOT NULL`,
  };
}
