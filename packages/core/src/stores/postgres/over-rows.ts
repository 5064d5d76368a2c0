import type { Element, Statement, StatementValue } from "./statement.ts";

/** Of a column: `json` is given as JSON text, `text[]` as an array literal. */
type ColumnType = "text" | "int" | "bigint" | "double precision" | "json" | "text[]";

/** A value a column, in the order of the columns. */
export type Row = readonly Element[];

/** The statement for one row or more; `more` are the parameters behind those of the columns. */
export type RowsStatement = (rows: readonly Row[], ...more: readonly StatementValue[]) => Statement;

/** No JSON text holds it (RFC 7464), so nothing is escaped, and the server reads each text once. */
const RECORD_SEPARATOR = 0x1e;

/**
 * A statement that takes any number of rows, in their order, with one parameter a column from `$1` on.
 *
 * It has two texts. Many rows are arrays that are unnested side by side in a select list: in a FROM the server would first copy each
 * into a store of its own. One row is plain values, which spares an idle worker the setting up of all that.
 *
 * @param textOf - the statement around a subquery that gives the rows, and needs an alias
 */
export function overRows(
  operation: string,
  columns: Readonly<Record<string, ColumnType>>,
  textOf: (rows: string) => string,
): RowsStatement {
  const types = Object.values(columns);
  const textWith = (read: (parameter: string, type: ColumnType) => string) => {
    const list = Object.entries(columns).map(
      ([name, type], at) => `${read(`$${at + 1}`, type)} AS ${name}`,
    );
    return textOf(`(SELECT ${list.join(", ")})`);
  };
  const forOne = textWith((parameter, type) => `${parameter}::${type}`);
  const forMany = textWith(unnested);
  return (rows, ...more) => {
    const only = rows.length === 1 ? rows[0] : undefined;
    if (only !== undefined) return { operation, text: forOne, values: [...only, ...more] };
    const arrays = types.map((type, at) => columnOf(rows, at, type));
    return { operation, text: forMany, values: [...arrays, ...more] };
  };
}

function unnested(parameter: string, type: ColumnType): string {
  if (type === "json") {
    return `unnest(string_to_array(${parameter}::text, chr(${RECORD_SEPARATOR})))::json`;
  }
  return type === "text[]"
    ? `unnest(${parameter}::text[])::text[]`
    : `unnest(${parameter}::${type}[])`;
}

function columnOf(rows: readonly Row[], at: number, type: ColumnType): StatementValue {
  const values = rows.map((row) => row[at] ?? null);
  return type === "json" ? values.join(String.fromCharCode(RECORD_SEPARATOR)) : values;
}
