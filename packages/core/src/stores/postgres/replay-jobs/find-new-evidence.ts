import type { LetterEvidence } from "../../../dead-letters/evidence.ts";
import { LETTER_EVIDENCE } from "../dead-letters/evidence-sql.ts";
import type { Sql } from "../sql.ts";

/** A selection from before 0.8 has only the counts of its items' evidence. */
const FIND = `
  SELECT known.evidence
  FROM (SELECT ${LETTER_EVIDENCE} AS evidence, last_seen_at FROM sagascope.dead_letter WHERE id = $2 OFFSET 0) known,
       sagascope.replay_job j JOIN sagascope.letter_selection s ON s.no = j.selection_no
  WHERE j.id = $1 AND (known.last_seen_at > s.cut_off_at OR NOT coalesce(
    known.evidence = (
      SELECT evidence FROM sagascope.letter_selection_item WHERE selection_no = s.no AND ordinal = (
        SELECT ordinal FROM sagascope.replay_item WHERE job_no = j.no AND state = 'open' AND letter_id = $2)),
    (s.action -> 'evidence')::jsonb ? known.evidence))`;

/** See `CommandStore.findNewEvidence`. */
export async function findNewEvidence(
  sql: Sql,
  jobId: string,
  letterId: string,
): Promise<LetterEvidence | undefined> {
  const [row] = await sql.query<{ evidence: LetterEvidence | null }>("find new evidence", FIND, [
    jobId,
    letterId,
  ]);
  return row?.evidence ?? undefined;
}
