import { concatTexts, type PiecedText, type Pieces } from "../../kernel/pieced-text.ts";
import { type Element, isPieces, type Statement, type StatementValue } from "./statement.ts";

/**
 * A `json` value is passed as JSON text, and a `text[]` value as an array literal. `json text` is a `text` that holds JSON
 * or is null, so it needs no escaping either.
 */
type ColumnType = "text" | "int" | "bigint" | "double precision" | "json" | "json text" | "text[]";

/** One value per column, in column order. Only JSON may be in pieces. */
export type Row = readonly (Element | Pieces)[];

/** Builds the statement for one or more rows. `more` are the parameters that follow the columns. */
export type RowsStatement = (rows: readonly Row[], ...more: readonly StatementValue[]) => Statement;

/**
 * Separates JSON values within one parameter. JSON text never contains this character (RFC 7464), so nothing needs
 * escaping and the server parses each text once.
 */
const RECORD_SEPARATOR = 0x1e;
const PARAMETER_LENGTH_MAX = 100_000;

/**
 * Build a statement that takes any number of rows, in order, with one parameter per column starting at `$1`.
 *
 * The statement has two forms. Many rows are passed as arrays and unnested in parallel in a select list, because in
 * FROM the server would first copy each array into a tuplestore. A single row is passed as plain values, which saves an
 * idle worker the cost of unnesting.
 *
 * @param buildSql - builds the statement around the rows subquery, which needs an alias
 */
export function overRows(
  operation: string,
  columns: Readonly<Record<string, ColumnType>>,
  buildSql: (rows: string) => string,
): RowsStatement {
  const types = Object.values(columns);
  const textWith = (read: (parameter: string, type: ColumnType) => string) => {
    const list = Object.entries(columns).map(
      ([name, type], at) => `${read(`$${at + 1}`, type)} AS ${name}`,
    );
    return buildSql(`(SELECT ${list.join(", ")})`);
  };
  const forOne = textWith(
    (parameter, type) => `${parameter}::${type === "json text" ? "text" : type}`,
  );
  const forMany = textWith(unnested);
  return (rows, ...more) => {
    const only = rows.length === 1 ? rows[0] : undefined;
    if (only !== undefined) return { operation, text: forOne, values: [...only, ...more] };
    const arrays = types.map((type, at) => columnOf(rows, at, type));
    return { operation, text: forMany, values: [...arrays, ...more] };
  };
}

/**
 * Split rows into groups for separate statements, in order. The worker and the server both copy a parameter several
 * times, and each copy above 128 kB needs fresh memory pages, which costs more than another statement.
 */
export function splitLargeRows(rows: readonly Row[]): readonly (readonly Row[])[] {
  const groups: Row[][] = [];
  let groupLength = Number.POSITIVE_INFINITY;
  for (const row of rows) {
    const length = row.reduce(longestText, 0);
    if (groupLength + length > PARAMETER_LENGTH_MAX) {
      groups.push([]);
      groupLength = 0;
    }
    groups.at(-1)?.push(row);
    groupLength += length;
  }
  return groups;
}

function longestText(longest: number, value: Row[number]): number {
  return typeof value === "string" || isPieces(value) ? Math.max(longest, value.length) : longest;
}

function unnested(parameter: string, type: ColumnType): string {
  if (type === "json text") {
    return `unnest(string_to_array(${parameter}::text, chr(${RECORD_SEPARATOR}), ''))`;
  }
  if (type === "json") {
    return `unnest(string_to_array(${parameter}::text, chr(${RECORD_SEPARATOR})))::json`;
  }
  return type === "text[]"
    ? `unnest(${parameter}::text[])::text[]`
    : `unnest(${parameter}::${type}[])`;
}

function columnOf(rows: readonly Row[], at: number, type: ColumnType): StatementValue {
  const values = rows.map((row) => row[at] ?? null);
  if (type !== "json" && type !== "json text") return values as Element[];
  const separator = String.fromCharCode(RECORD_SEPARATOR);
  if (!values.some(isPieces)) return values.join(separator);
  const texts: PiecedText[] = [];
  for (const value of values)
    texts.push(texts.length > 0 ? separator : "", (value ?? "") as PiecedText);
  return concatTexts(texts);
}
