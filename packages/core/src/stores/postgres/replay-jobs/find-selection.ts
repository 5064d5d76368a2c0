import type { JsonObject } from "../../../kernel/json.ts";
import type { LetterSelection } from "../../../ports/replay-jobs.ts";
import { GROUPED_SAMPLE } from "../dead-letters/cause-sql.ts";
import { type CauseSample, titleCauses } from "../dead-letters/title-causes.ts";
import type { Sql } from "../sql.ts";
import type { LetterAction } from "./describe-selection.ts";

/** The largest selection that is broken down by kind. Scanning a larger one would make its preview too slow. */
const DESCRIBED_MAX = 100_000;
const KINDS_MAX = 50;
const SAMPLE_MAX = 5;
const EXCLUDED_MAX = 50;

/** The dead letters of an SQL array of ids, as a JSON list of {@link NamedLetter}. */
const named = (ids: string): string => `(
  SELECT coalesce(json_agg(json_build_object('id', l.id, 'subject', l.subject, 'eventType', l.event_type)
                           ORDER BY l.captured_at, l.id), '[]')
  FROM sagascope.dead_letter l WHERE l.id = ANY (${ids}))`;

const FIND_SELECTION = `
  SELECT no, id, project, purpose, letters, subjects, cut_off_at AS "cutOffAt", hash, left_out AS "leftOut", filter, action, created_by AS "createdBy", coalesce(cardinality(excluded_ids), 0) AS "excludedCount",
         ${named(`ARRAY(SELECT letter_id FROM sagascope.letter_selection_item WHERE selection_no = s.no AND ordinal <= ${SAMPLE_MAX})`)} AS sample,
         ${named(`s.excluded_ids[1:${EXCLUDED_MAX}]`)} AS excluded
  FROM sagascope.letter_selection s WHERE id = $1 AND machine_id IS NULL`;

/**
 * Groups a selection's dead letters by cause, consumer and source. Dead letters deleted since the selection was frozen
 * are not counted.
 */
const LIST_KINDS = `
  SELECT l.fingerprint, ${GROUPED_SAMPLE} AS sample, l.consumer,
         l.source, count(*)::int AS letters
  FROM sagascope.letter_selection_item i JOIN sagascope.dead_letter l ON l.id = i.letter_id
  WHERE i.selection_no = $1
  GROUP BY l.fingerprint, l.consumer, l.source ORDER BY count(*) DESC, l.fingerprint, l.consumer LIMIT ${KINDS_MAX + 1}`;

const COUNT_REASONS = `
  SELECT l.reason, count(*)::int AS letters
  FROM sagascope.letter_selection_item i JOIN sagascope.dead_letter l ON l.id = i.letter_id
  WHERE i.selection_no = $1 GROUP BY l.reason`;

/** Dead letters with the same cause, consumer and source. */
export interface SelectionKind {
  readonly fingerprint: string;
  readonly causeTitle: string;
  readonly consumer: string;
  readonly source: string;
  readonly letters: number;
}

/** The fields by which an operator recognises a dead letter. */
export interface NamedLetter {
  readonly id: string;
  readonly subject: string;
  readonly eventType: string;
}

/** A selection with a summary of its contents. */
export interface SelectionView extends LetterSelection {
  /** The filter that selected the dead letters. */
  readonly filter: JsonObject;
  readonly createdBy: string;
  readonly action?: LetterAction | null;
  /** The selection's oldest dead letters. */
  readonly sample: readonly NamedLetter[];
  /** The first `EXCLUDED_MAX` dead letters that were excluded by id. */
  readonly excluded: readonly NamedLetter[];
  readonly excludedCount: number;
  /** The selection's dead letters by kind, most frequent first; undefined if the selection is too large to scan. */
  readonly kinds: readonly SelectionKind[] | undefined;
  /** Whether there are more kinds than `kinds` lists. */
  readonly moreKinds: boolean;
}

/** A frozen selection of dead letters, as it was created. */
export async function findSelection(sql: Sql, id: string): Promise<SelectionView | undefined> {
  const [row] = await sql.query<SelectionView & { readonly no: number }>(
    "find selection",
    FIND_SELECTION,
    [id],
  );
  if (row === undefined) return undefined;
  const { no, ...selection } = row;
  if (selection.letters > DESCRIBED_MAX)
    return { ...selection, kinds: undefined, moreKinds: false };
  const kinds = await sql.query<
    Omit<SelectionKind, "causeTitle"> & { readonly sample: CauseSample }
  >("describe selection", LIST_KINDS, [no]);
  const reasons = await sql.query<{ readonly reason: string; readonly letters: number }>(
    "count reasons of selection",
    COUNT_REASONS,
    [no],
  );
  return {
    ...selection,
    reasons: Object.fromEntries(reasons.map(({ reason, letters }) => [reason, letters])),
    kinds: (await titleCauses(sql, kinds.slice(0, KINDS_MAX))).map(({ title, ...kind }) => ({
      ...kind,
      causeTitle: title,
    })),
    moreKinds: kinds.length > KINDS_MAX,
  };
}
