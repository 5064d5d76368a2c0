import { LATE_COMPENSATION, LATE_SUCCESS_AFTER_UNDO } from "../../../dead-letters/saga-errors.ts";
import { isOfEarlierLife } from "../instances/life-sql.ts";

const fromEnd = (n: number): string =>
  `reverse(split_part(reverse(dead_letter.work_key), '/', ${n}))`;

/** The calls of the step that the work key names; see `abandonedCallOf`. */
const CALLS = `
  FROM sagascope.effect e
  WHERE e.machine_id = dead_letter.machine_id AND e.subject = dead_letter.subject AND e.ref = ${fromEnd(2)} AND e.kind = 'invoke'`;

/** A lookup before an attempt says nothing about that attempt, so only an operator's lookup after the last one counts as not found. */
const FINDING = `
  SELECT CASE WHEN e.found = 'pending' THEN 'pending'
              WHEN e.found = 'nothing' AND jsonb_path_exists(e.notes, '$[*] ? (@.found == "nothing" && exists(@.commandId) && @.after >= $n)',
                jsonb_build_object('n', json_array_length(e.errors))) THEN 'not_found' END
  ${CALLS} AND e.idempotency_key = (SELECT e.idempotency_key ${CALLS} AND e.revision::text = ${fromEnd(1)})
    AND NOT ${isOfEarlierLife("dead_letter")}
  ORDER BY e.revision DESC LIMIT 1`;

/** The `LetterEvidence` of a row of `sagascope.dead_letter` that has no alias; null unless it is an unknown outcome. */
export const LETTER_EVIDENCE = `
  (CASE WHEN dead_letter.reason = 'unknown_outcome' THEN CASE dead_letter.errors -> -1 ->> 'name'
     WHEN 'UnknownOutcome' THEN coalesce((${FINDING}), CASE WHEN dead_letter.occurrences > 1 THEN 'reopened' ELSE 'not_asked' END)
     WHEN 'LateSuccess' THEN 'applied'
     WHEN '${LATE_COMPENSATION}' THEN 'reopened' WHEN '${LATE_SUCCESS_AFTER_UNDO}' THEN 'reopened'
     ELSE 'undo_failed' END END)`;
