// The stored form of a snapshot or call whose results are references. `sagascope.whole` restores it.

import type { PiecedText } from "../../../kernel/pieced-text.ts";
import { readJson } from "../../../kernel/read-json.ts";
import { UNREADABLE_STATE } from "../../../ports/referring-form.ts";
import type { Sql } from "../sql.ts";

/** `JSON.stringify` writes neither a raw line break nor a raw tab, so no data can imitate this or a reference. */
const HEAD = `{"value":"${UNREADABLE_STATE}",\n"referring":`;

const RESTORE = `
  SELECT sagascope.whole(stored::json, $2::boolean)::text AS text FROM unnest($1::text[]) WITH ORDINALITY AS k (stored, n) ORDER BY n`;

/** What stands for the output of a call. */
export function referenceTo(effectId: string): string {
  return `\t${effectId}\t`;
}

/** The stored form of JSON text that contains references. */
export function referringText(json: string): string {
  return `${HEAD}${json}}`;
}

export function isReferringText(stored: PiecedText): boolean {
  return typeof stored === "string" && stored.startsWith(HEAD);
}

/** {@link isReferringText} as a SQL condition on a `json` column. */
export function isReferringSql(column: string): string {
  return `starts_with(${column}::text, E'${HEAD.replace("\n", "\\n")}')`;
}

/** The parts of a {@link referringText}: JSON text at the even places, and the ids of calls at the odd ones. */
export function splitAtReferences(stored: string): string[] {
  return stored.slice(HEAD.length, -1).split("\t");
}

/**
 * Parse stored snapshots or calls, with their results restored. Each result is read once, however many of them share it.
 * Without references it sends no statement, so it also works before the migration that adds them.
 *
 * @throws {ResultMissingError}
 */
export async function parseWhole<Value>(sql: Sql, stored: readonly string[]): Promise<Value[]> {
  const split = stored.map((text) => (isReferringText(text) ? splitAtReferences(text) : [text]));
  const ids = [...new Set(split.flatMap((parts) => parts.filter((_, at) => at % 2 === 1)))];
  const read = async (texts: readonly string[], isMissingOk: boolean): Promise<string[]> =>
    (await sql.query<{ text: string }>("read results", RESTORE, [texts, isMissingOk])).map(
      ({ text }) => text,
    );
  const found = ids.length === 0 ? [] : await read(ids.map(referenceTo).map(referringText), true);
  // The error names the saga only if the database sees its other references.
  if (found.some(isReferringText)) return (await read(stored, false)).map((text) => readJson(text));
  const outputs = new Map(ids.map((id, at) => [id, found[at]]));
  return split.map((parts) =>
    readJson(parts.map((part, at) => (at % 2 === 1 ? outputs.get(part) : part)).join("")),
  );
}
