import type { Sql } from "../../sql.ts";
import { unquoted } from "./identifiers.ts";
import {
  defineOutboxTable,
  LOWEST_ID,
  type OutboxColumns,
  type OutboxTable,
  type OutboxTableOptions,
} from "./outbox-table.ts";
import { requireOutboxColumns } from "./require-outbox-table.ts";
import { readColumns } from "./table-columns.ts";

/**
 * Describe an existing table from the catalog, for a tool that lacks the application's `defineOutboxTable`. A column
 * that `options` does not name is matched regardless of case and underscores. The key may also be the only column
 * whose name ends in `key`.
 *
 * @throws {InvalidConfigError} if the table or one of its columns is missing
 */
export async function discoverOutboxTable(
  sql: Sql,
  options: Pick<OutboxTableOptions, "table" | "deadLetterTable" | "columns">,
): Promise<OutboxTable> {
  const given = defineOutboxTable(options);
  const found = await readColumns(sql, [given.table]);
  const names = found.map(({ name }) => name);
  const discover = (role: keyof OutboxColumns): string => {
    const expected = unquoted(given.columns[role] ?? "");
    if (options.columns?.[role] !== undefined || names.includes(expected)) return expected;
    const alike = names.filter((name) =>
      role === "key" ? /key$/i.test(name) : plain(name) === plain(expected),
    );
    return (alike.length === 1 ? alike[0] : undefined) ?? expected;
  };
  const roles = Object.keys(given.columns) as (keyof OutboxColumns)[];
  const columns = Object.fromEntries(roles.map((role) => [role, discover(role)]));
  const id = found.find(({ name }) => name === columns.id);
  const idTypes = Object.keys(LOWEST_ID) as OutboxTable["idType"][];
  const idType = id?.category === "S" ? "text" : idTypes.find((type) => type === id?.type);
  const outbox = defineOutboxTable({ ...options, columns, idType });
  await requireOutboxColumns(sql, outbox);
  return outbox;
}

function plain(name: string): string {
  return name.replaceAll("_", "").toLowerCase();
}
