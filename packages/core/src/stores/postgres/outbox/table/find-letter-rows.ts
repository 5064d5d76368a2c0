import { InvalidConfigError } from "../../../../kernel/errors.ts";
import { groupBy } from "../../../../kernel/group-by.ts";
import type { Sql } from "../../sql.ts";
import type { OutboxTable } from "./outbox-table.ts";
import { idInHeaders } from "./row-values.ts";

interface LetterIds {
  readonly id: string;
  /** The id that its consumers received. */
  readonly messageId: string;
  readonly isOpen: boolean;
}

/**
 * The row ids of the dead letters that `ids` select. Only `by: "id"` avoids a scan of the dead letters.
 *
 * @throws {InvalidConfigError} if `by` is invalid, or is missing and an id is a number or fits two dead letters
 */
export async function findLetterRows(
  sql: Sql,
  { table, deadLetterTable, columns: c, idType }: OutboxTable,
  ids: readonly string[],
  by: string | undefined,
): Promise<readonly string[]> {
  if (by !== undefined && by !== "id" && by !== "messageId")
    throw new InvalidConfigError("by", `must be 'id' or 'messageId', got '${by}'`);
  if (by === "id" || ids.length === 0) return ids;
  const given = ids.map(String);
  const number = by === undefined && given.find((id) => /^\d+$/.test(id));
  if (number) {
    const problem = `must be 'id' or 'messageId', because the number '${number}' can be one message's row and another's id`;
    throw new InvalidConfigError("by", problem);
  }
  const asRowId = (id: string): string => (idType === "uuid" ? id.toLowerCase() : id);
  const isDead = deadLetterTable === undefined ? `o.${c.status} = 'dead'` : "true";
  const resolvedAt = deadLetterTable === undefined ? c.settledAt : "resolved_at";
  const letters = await sql.query<LetterIds>(
    "find outbox dead letters",
    `SELECT * FROM (
       SELECT o.${c.id}::text AS id, coalesce(${idInHeaders(`o.${c.headers}`)}, o.${c.id}::text) AS "messageId",
              o.${resolvedAt} IS NULL AS "isOpen"
       FROM ${deadLetterTable ?? table} o WHERE ${isDead}) l
     WHERE "messageId" = ANY ($1::text[]) OR id = ANY ($2::text[])`,
    [given, by === undefined ? given.map(asRowId) : []],
  );
  return (by === undefined ? selectByEitherId(given, letters, asRowId) : letters).map(
    ({ id }) => id,
  );
}

/** One dead letter for each id that fits any. A row's id can be the id that another message's publisher chose. */
function selectByEitherId(
  ids: readonly string[],
  letters: readonly LetterIds[],
  asRowId: (id: string) => string,
): readonly LetterIds[] {
  const byRow = groupBy(letters, ({ id }) => id);
  const byMessage = groupBy(letters, ({ messageId }) => messageId);
  const readings = ids
    .map((id) => ({ id, rows: byRow.get(asRowId(id)) ?? [], messages: byMessage.get(id) ?? [] }))
    .filter(({ rows, messages }) => rows.length + messages.length > 0);
  const rows = new Set(readings.flatMap((reading) => reading.rows));
  // The row ids of a listing are not ambiguous if reading them as message ids would select no further dead letter.
  if (readings.every((reading) => reading.rows.length > 0) && rows.size === letters.length)
    return letters;
  return readings.flatMap(({ id, rows, messages }) => {
    const fitting = [...new Set([...rows, ...messages])];
    // A message that was replayed and failed again can have left a resolved dead letter too.
    const open = new Set(fitting.filter(({ isOpen }) => isOpen).map(({ messageId }) => messageId));
    const current = fitting.filter(({ isOpen, messageId }) => isOpen || !open.has(messageId));
    if (current.length === 1) return current;
    const rowIds = current.map((letter) => letter.id).join(", ");
    const problem = `must be 'id' or 'messageId', because '${id}' fits the dead letters in rows ${rowIds}`;
    throw new InvalidConfigError("by", problem);
  });
}
