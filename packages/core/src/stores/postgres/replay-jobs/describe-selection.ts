import { failurePattern } from "../../../operations/failures/failure-group.ts";
import type { Answer } from "../../../ports/answer.ts";
import { describeLetters, type LetterWork } from "../dead-letters/describe-letters.ts";
import type { Sql } from "../sql.ts";

/** What the dead letters of a selection have in common. */
export interface SelectedWork extends LetterWork {
  /** Set if they also have one cause. The error has no ids or values, so it names no customer. */
  readonly cause?: { readonly fingerprint: string; readonly error: string };
}

/** The stored `action` of a selection of dead letters. */
export interface LetterAction {
  readonly work?: SelectedWork;
  /** For a resolution: what the operator found. */
  readonly answer?: Answer;
}

/** Returns a row only if the dead letters are about the same work. A relay's or a source's may differ in their types. */
const FIND_COMMON = `
  SELECT min(l.id) AS id, CASE WHEN min(l.fingerprint) = max(l.fingerprint) THEN min(l.fingerprint) END AS fingerprint,
         min(l.event_type) = max(l.event_type) AS "isOneType"
  FROM sagascope.letter_selection_item i JOIN sagascope.dead_letter l ON l.id = i.letter_id
  WHERE i.selection_no = (SELECT no FROM sagascope.letter_selection WHERE id = $1)
  HAVING min(l.consumer) = max(l.consumer) AND min(l.source) = max(l.source) AND min(l.reason) = max(l.reason)
     AND (min(l.event_type) = max(l.event_type) OR min(l.source) NOT IN ('effect', 'state'))`;

const WRITE = "UPDATE sagascope.letter_selection SET action = $2::json WHERE id = $1";

/** Store what a new selection is about, because its job resolves the dead letters or changes their errors. */
export async function describeSelection(sql: Sql, selectionId: string): Promise<void> {
  const [common] = await sql.query<{ id: string; fingerprint: string | null; isOneType: boolean }>(
    "find common work of selection",
    FIND_COMMON,
    [selectionId],
  );
  const [letter] = await describeLetters(sql, common ? [common.id] : []);
  if (common === undefined || letter === undefined) return;
  const { error, name, consumer, source, reason, step } = letter;
  const { fingerprint, isOneType } = common;
  const cause = fingerprint && { fingerprint, error: failurePattern({ reason: "error", error }) };
  const action: LetterAction = {
    work: { consumer, source, reason, step, name: isOneType ? name : "", ...(cause && { cause }) },
  };
  await sql.query("describe selection", WRITE, [selectionId, JSON.stringify(action)]);
}
