import type { Sql } from "../../sql.ts";

/** A column, as the catalog describes it. */
export interface TableColumn {
  /** The table's name, as it was given. */
  readonly table: string;
  readonly name: string;
  /** The type without its length or precision, such as `character varying`; for a domain, its base type. */
  readonly type: string;
  /** The type's `typcategory`, such as `S` for strings and `N` for numbers. */
  readonly category: string;
  /** The length of a `varchar(n)`. */
  readonly length: number | null;
  readonly isNullable: boolean;
  /** The default, as an SQL expression. */
  readonly default: string | null;
  readonly isIdentity: boolean;
  /** A view's columns do not show the defaults and constraints of its table. */
  readonly isInView: boolean;
}

const COLUMNS = `
  SELECT given AS "table", a.attname::text AS name, coalesce(nullif(t.typbasetype, 0), t.oid)::regtype::text AS type,
         t.typcategory::text AS category, CASE WHEN t.typcategory = 'S' AND a.atttypmod > 4 THEN a.atttypmod - 4 END AS length,
         NOT (a.attnotnull OR t.typnotnull) AS "isNullable", coalesce(pg_get_expr(d.adbin, d.adrelid), t.typdefault) AS "default",
         a.attidentity <> '' AS "isIdentity", r.relkind = 'v' AS "isInView"
  FROM unnest($1::text[]) AS given
  JOIN pg_class r ON r.oid = to_regclass(given)
  JOIN pg_attribute a ON a.attrelid = r.oid AND a.attnum > 0 AND NOT a.attisdropped
  JOIN pg_type t ON t.oid = a.atttypid
  LEFT JOIN pg_attrdef d ON (d.adrelid, d.adnum) = (a.attrelid, a.attnum)
  ORDER BY a.attnum`;

/** The columns of some tables, whose names are quoted. A table that does not exist has none. */
export function readColumns(
  sql: Sql,
  tables: readonly (string | undefined)[],
): Promise<readonly TableColumn[]> {
  const named = tables.filter((table) => table !== undefined);
  return sql.query<TableColumn>("inspect outbox table", COLUMNS, [named]);
}
