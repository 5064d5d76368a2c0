import type { LetterEvidence } from "../../../dead-letters/evidence.ts";
import { subjectPattern } from "../../../dead-letters/subject-pattern.ts";
import { newId } from "../../../kernel/ids.ts";
import { filterJson, requireFilter } from "../../../operations/jobs/job-request.ts";
import type {
  LetterFilter,
  LetterSelection,
  SelectionPurpose,
} from "../../../ports/replay-jobs.ts";
import { hasCause } from "../dead-letters/cause-sql.ts";
import { LETTER_EVIDENCE } from "../dead-letters/evidence-sql.ts";
import type { SqlPool } from "../sql.ts";
import { describeSelection } from "./describe-selection.ts";
import { LONG_STATEMENT } from "./long-statement.ts";
import { wouldSucceedIn } from "./would-succeed.ts";

/**
 * Writes the selection in one statement, so that its count, hash and ids come from one snapshot. `captured_at` is also
 * compared with the cut-off. A dead letter that was captured before this statement but commits later is not included.
 * Imported messages without a subject are unrelated to each other, so each gets its own lane. See `LetterSelection.leftOut`
 * for `undoes`; a filter also names unknown outcomes through an earlier job on them.
 */
const FREEZE = `
  WITH found AS MATERIALIZED (
    SELECT id, subject, source, reason, captured_at, CASE WHEN source = 'external' AND subject = '' THEN id END AS alone,
           CASE WHEN $13::text = 'resolve' THEN ${LETTER_EVIDENCE} END AS evidence
    FROM sagascope.dead_letter
    WHERE project = $2 AND captured_at <= statement_timestamp()
      AND CASE $13::text WHEN 'archive' THEN resolved_at IS NOT NULL AND archived_at IS NULL
                         WHEN 'restore' THEN archived_at IS NOT NULL ELSE resolved_at IS NULL END
      AND ($13 <> 'lookup' OR reason IN ('paused', 'unknown_outcome'))
      AND ($4::text IS NULL OR consumer = $4) AND ($5::text IS NULL OR reason = $5)
      AND ${hasCause("$6")} AND ($7::text IS NULL OR event_type = $7)
      AND ($8::text IS NULL OR subject ~* $8) AND ($17::text IS NULL OR ${LETTER_EVIDENCE} = $17)
      AND ($9::timestamptz IS NULL OR captured_at >= $9) AND ($10::timestamptz IS NULL OR captured_at < $10)
      AND ($11::text[] IS NULL OR id = ANY ($11)) AND ($14::text[] IS NULL OR id <> ALL ($14))
      AND ($15::text IS NULL OR id IN (${wouldSucceedIn("$15")}))
      AND ($16::text IS NULL OR id IN (
        SELECT i.letter_id FROM sagascope.replay_item i
        WHERE i.job_no = (SELECT no FROM sagascope.replay_job WHERE id = $16)
          AND (i.state IN ('failed', 'held') OR i.failed_again_at IS NOT NULL)))
  ), undoes AS MATERIALIZED (
    SELECT NOT EXISTS (SELECT FROM found WHERE source <> 'state' AND reason <> 'unknown_outcome')
      AND (num_nonnulls($5, $6, $11, $17) > 0 OR EXISTS (
        SELECT FROM sagascope.replay_job j JOIN sagascope.letter_selection s ON s.no = j.selection_no
        WHERE j.id IN ($15, $16) AND s.action -> 'evidence' IS NOT NULL)) AS undoes
  ), judged AS (
    SELECT found.*, CASE WHEN $13 <> 'replay' THEN NULL WHEN source = 'state' THEN source
                         WHEN reason = 'unknown_outcome' AND NOT undoes THEN reason END AS left_out
    FROM found, undoes
  ), ranked AS MATERIALIZED (
    SELECT id, reason, evidence, row_number() OVER (ORDER BY captured_at, id)::int AS ordinal,
           dense_rank() OVER (ORDER BY subject, alone)::int AS lane,
           row_number() OVER (PARTITION BY subject, alone ORDER BY captured_at, id)::int AS turn
    FROM judged WHERE left_out IS NULL
  ), made AS (
    INSERT INTO sagascope.letter_selection
      (id, project, filter, created_by, purpose, excluded_ids, cut_off_at, letters, subjects, hash, left_out)
    SELECT $1, $2, $3::json, $12, $13, $14, statement_timestamp(), count(*), coalesce(max(lane), 0),
           encode(sha256(convert_to(coalesce(string_agg(id, E'\\n' ORDER BY ordinal), ''), 'UTF8')), 'hex'),
           (SELECT coalesce(json_object_agg(left_out, n), '{}') FROM
             (SELECT left_out, count(*) AS n FROM judged WHERE left_out IS NOT NULL GROUP BY 1) counted)
    FROM ranked
    RETURNING no, id, project, purpose, letters, subjects, cut_off_at, hash, left_out
  ), items AS (
    INSERT INTO sagascope.letter_selection_item (selection_no, ordinal, letter_id, lane, turn, evidence)
    SELECT made.no, ranked.ordinal, ranked.id, ranked.lane, ranked.turn, ranked.evidence FROM made, ranked
  )
  SELECT id, project, purpose, letters, subjects, cut_off_at AS "cutOffAt", hash, left_out AS "leftOut",
         (SELECT coalesce(json_object_agg(reason, n), '{}') FROM (SELECT reason, count(*) AS n FROM ranked GROUP BY reason) r) AS reasons
  FROM made`;

/**
 * Freeze and summarize the dead letters that match a filter, by default for a replay; see `SelectionPurpose`. Only the
 * selection is written.
 *
 * @throws {ReplayRefusedError} if the filter is invalid
 */
export async function freezeSelection(
  sql: SqlPool,
  request: {
    readonly project: string;
    /**
     * `failedIn` is a job id. It limits the selection to the dead letters that failed or were held back in that job.
     */
    readonly filter: LetterFilter & {
      readonly failedIn?: string;
      readonly evidence?: LetterEvidence;
    };
    readonly actor: string;
    readonly purpose?: SelectionPurpose;
  },
): Promise<LetterSelection> {
  const { project, filter, actor, purpose = "replay" } = request;
  requireFilter(filter);
  const values = [
    newId(),
    project,
    JSON.stringify(filterJson(filter)),
    filter.consumer ?? null,
    filter.reason ?? null,
    filter.cause ?? null,
    filter.eventType ?? null,
    filter.subject === undefined ? null : subjectPattern(filter.subject),
    filter.capturedFrom ?? null,
    filter.capturedBefore ?? null,
    filter.ids ?? null,
    actor,
    purpose,
    filter.exceptIds ?? null,
    filter.succeededIn ?? null,
    filter.failedIn ?? null,
    filter.evidence ?? null,
  ];
  return sql.transaction("freeze selection", async (tx) => {
    await tx.query("allow a long statement", LONG_STATEMENT);
    const [row] = await tx.query<LetterSelection>("freeze selection", FREEZE, values);
    if (row === undefined) throw new Error("a selection was not written"); // unreachable: the INSERT always returns one row
    if (!["replay", "resolve", "lookup"].includes(purpose)) return row;
    const { evidence } = await describeSelection(tx, row);
    return evidence ? { ...row, evidence } : row;
  });
}
