import { DEFAULT_TYPES } from "../connections/default-types.ts";
import { translatePgError } from "../pg-errors.ts";
import type { Sql } from "../sql.ts";
import { type StatementValue, toWireText } from "../statement.ts";

type Parameter = string | null;

/** The part of a postgres.js transaction that {@link fromPostgresJs} needs. */
export interface PostgresJs {
  unsafe(text: string, values: Parameter[]): { raw(): PromiseLike<RawRows> };
}

interface RawRows extends ReadonlyArray<readonly (Uint8Array | null)[]> {
  readonly columns: readonly { readonly name: string; readonly type: number }[];
}

/** The part of a Kysely transaction that {@link fromKysely} needs. */
export interface Kysely {
  withoutPlugins(): { executeQuery(compiled: object): Promise<{ readonly rows: object[] }> };
}

/** Bind to postgres.js. Rows are read raw, so the application's parsers and value transforms do not apply. */
export function fromPostgresJs(sql: PostgresJs): Sql {
  return withTextParameters(async (text, values) => {
    const rows = await sql.unsafe(text, values).raw();
    const columns = rows.columns.map(({ name, type }) => ({
      name: originalName(name, text),
      parse: DEFAULT_TYPES.getTypeParser(type),
    }));
    return Array.from(rows, (row) =>
      Object.fromEntries(
        columns.map(({ name, parse }, at) => {
          const bytes = row[at];
          return [name, bytes ? parse(Buffer.from(bytes).toString()) : null];
        }),
      ),
    );
  });
}

/**
 * Bind to Kysely, on any PostgreSQL dialect. Plugins are bypassed, because they would rename columns and parse text
 * that looks like JSON.
 */
export function fromKysely(transaction: Kysely): Sql {
  return withTextParameters(async (sql, parameters) => {
    const query = { kind: "RawNode", sqlFragments: [sql], parameters: [] };
    const compiled = { sql, parameters, query, queryId: { queryId: "sagascope" } };
    return (await transaction.withoutPlugins().executeQuery(compiled)).rows;
  });
}

/** A quoted name or literal, or a parameter that is followed by a cast. */
const CAST_PARAMETER = /"[^"]*"|'[^']*'|(\$\d+)(?=::)/g;

/**
 * postgres.js serializes a parameter by the type that the server infers for it, so JSON text for `$1::json` would be encoded twice.
 * Every parameter therefore travels as text, and the server casts it.
 */
function withTextParameters(run: (text: string, values: Parameter[]) => Promise<object[]>): Sql {
  return {
    async query<Row extends object>(
      operation: string,
      text: string,
      values: readonly unknown[] = [],
    ): Promise<Row[]> {
      const cast = text.replace(CAST_PARAMETER, (match, parameter) =>
        parameter ? `${match}::text` : match,
      );
      try {
        return (await run(
          cast,
          values.map((value) => toWireText((value ?? null) as StatementValue)),
        )) as Row[];
      } catch (error) {
        throw translatePgError(operation, error);
      }
    },
  };
}

/**
 * Restore a column's name after postgres.js's `transform.column` has changed its case. This works because every
 * statement that runs in a caller's transaction names its columns with one lowercase word or with `AS "camelCase"`.
 */
function originalName(name: string, text: string): string {
  const word = name.toLowerCase().replace(/[_-]/g, "");
  const aliases = Array.from(text.matchAll(/ AS "(\w+)"/g), ([, alias]) => alias);
  return aliases.find((alias) => alias?.toLowerCase() === word) ?? word;
}
