import type { SetupWarning } from "../../../../kernel/setup-warning.ts";
import type { Sql } from "../../sql.ts";
import { unquoted } from "./identifiers.ts";
import { idOrder, type MessageOrder, sequenceOrder } from "./message-order.ts";
import type { OutboxTable } from "./outbox-table.ts";

/** A column counts as a sequence number only if the database fills it, because an application may use the name itself. */
const LAYOUT = `
  SELECT to_regclass($1) IS NOT NULL AS "isThere",
         EXISTS (SELECT 1 FROM pg_attribute a LEFT JOIN pg_attrdef d ON (d.adrelid, d.adnum) = (a.attrelid, a.attnum)
                 WHERE a.attrelid = to_regclass($1) AND a.attname = $2::text AND a.attnotnull
                   AND a.atttypid IN ('bigint'::regtype, 'integer'::regtype)
                   AND (a.attidentity <> '' OR pg_get_expr(d.adbin, d.adrelid) LIKE 'nextval(%')) AS "hasSequence",
         EXISTS (SELECT 1 FROM pg_attribute
                 WHERE attrelid = to_regclass($1) AND attname = $3::text AND NOT attnotnull) AS "isStatusNullable"`;

interface Layout {
  readonly isThere: boolean;
  readonly hasSequence: boolean;
  readonly isStatusNullable: boolean;
}

async function readLayout(sql: Sql, { table, columns }: OutboxTable): Promise<Layout | undefined> {
  const values = [table, unquoted(columns.sequence ?? ""), unquoted(columns.status)];
  const [layout] = await sql.query<Layout>("inspect outbox table", LAYOUT, values);
  return layout?.isThere ? layout : undefined;
}

/** The order that a table's columns allow; undefined if that cannot be known, because the table does not exist. */
export async function findOrder(sql: Sql, outbox: OutboxTable): Promise<MessageOrder | undefined> {
  const bySequence = sequenceOrder(outbox);
  if (bySequence === undefined) return idOrder(outbox);
  const layout = await readLayout(sql, outbox);
  return layout && (layout.hasSequence ? bySequence : idOrder(outbox));
}

/** Find the columns of a table that can reorder or hide messages without an error. */
export async function findLayoutWarnings(
  sql: Sql,
  outbox: OutboxTable,
): Promise<readonly SetupWarning[]> {
  const layout = await readLayout(sql, outbox);
  const { name, idType, columns } = outbox;
  const warnings: SetupWarning[] = [];
  if (layout?.hasSequence === false && sequenceOrder(outbox) !== undefined) {
    warnings.push({
      found: `table ${name} is ordered by its ${idType} ids, so a key's order depends on the writers' clocks, or is random`,
      advice: `add the identity column ${columns.sequence} and its indexes as the outbox guide shows, or name an existing one in columns.sequence`,
    });
  }
  if (layout?.isStatusNullable) {
    warnings.push({
      found: `table ${name} allows NULL in ${columns.status}, and such a row is never delivered or counted`,
      advice: "make the column NOT NULL DEFAULT 'pending'",
    });
  }
  return warnings;
}
