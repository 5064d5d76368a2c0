import { readDisplayRedaction } from "../projects/read-redaction.ts";
import type { Sql } from "../sql.ts";

/**
 * Mask fields that hold an error's or an operator's text, using the current redaction rules, which may be stricter than those at
 * capture.
 */
export async function maskTexts<Row extends object>(
  sql: Sql,
  rows: readonly Row[],
  ...fields: readonly (keyof Row)[]
): Promise<Row[]> {
  if (!rows.some((row) => fields.some((field) => typeof row[field] === "string"))) return [...rows];
  const { shared } = await readDisplayRedaction(sql);
  return rows.map((row) => {
    const masked = fields.flatMap((field) => {
      const text = row[field];
      return typeof text === "string" ? [[field, shared.redactText(text)]] : [];
    });
    return { ...row, ...Object.fromEntries(masked) };
  });
}
