import type { TransactionalSql } from "../../sql.ts";
import type { Statement } from "../../statement.ts";

/** A row as one JSON string. Database drivers convert other types differently, but all return text unchanged. */
export type JsonRow = { readonly row: string | null };

/**
 * Run statements in one transaction, in one round trip if possible.
 *
 * @returns the last statement's rows, each as a JSON string
 */
export async function runTogether(
  sql: TransactionalSql,
  operation: string,
  statements: readonly Statement[],
): Promise<readonly string[]> {
  if (sql.batch !== undefined) {
    const results = await sql.batch(operation, statements);
    return (results.at(-1) ?? []).flatMap(([text]) => text ?? []);
  }
  return sql.transaction(operation, async (transaction) => {
    let rows: readonly JsonRow[] = [];
    for (const { text, values } of statements) {
      rows = await transaction.query<JsonRow>(operation, text, values);
    }
    return rows.flatMap(({ row }) => row ?? []);
  });
}
