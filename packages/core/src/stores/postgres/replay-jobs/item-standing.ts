// SQL for what has become of an item's dead letter or instance.

import { REPAIR_RESOLUTIONS } from "../../../operations/jobs/review-items.ts";
import { isBulkAction, type JobKind } from "../../../ports/replay-jobs.ts";
import { escapedJson } from "../escaped-json.ts";
import { descendantsOf } from "../instances/family-sql.ts";
import { hadStartedSql, isOwnStep } from "../instances/life-sql.ts";

/**
 * A FROM list with the items `i` of job `$1` that match a condition, in order, and each one's selection `s`, command `c`,
 * and dead letter `l` or instance `n`. `OFFSET 0` forces index lookups, so a limit also limits the cost.
 */
export const itemsWhere = (condition: string): string => `
  (SELECT * FROM sagascope.replay_item WHERE job_no = $1 AND ${condition} ORDER BY ordinal OFFSET 0) i
  CROSS JOIN LATERAL (
    SELECT * FROM sagascope.letter_selection WHERE no = (SELECT selection_no FROM sagascope.replay_job WHERE no = i.job_no) OFFSET 0) s
  LEFT JOIN LATERAL (SELECT * FROM sagascope.operator_command WHERE id = i.command_id OFFSET 0) c ON true
  LEFT JOIN LATERAL (SELECT * FROM sagascope.dead_letter WHERE id = i.letter_id OFFSET 0) l ON true
  LEFT JOIN LATERAL (
    SELECT machine_id, subject, revision, started_at FROM sagascope.instance selected
    WHERE machine_id = s.machine_id AND subject = i.subject AND ${hadStartedSql("selected", "s.created_at")} OFFSET 0) n ON true`;

/** Whether the item's instance, or a descendant, has such a row `r`. A repair may be passed on to a child saga. */
const inFamily = (table: "effect" | "dead_letter", condition: string): string => `EXISTS (
  SELECT FROM (SELECT coalesce(n.machine_id, l.machine_id) AS machine_id, coalesce(n.subject, l.subject) AS subject) own,
    LATERAL (SELECT own.machine_id, own.subject UNION ALL SELECT machine_id, subject FROM (${descendantsOf("own")}) d) member,
    LATERAL (SELECT * FROM sagascope.${table} WHERE machine_id = member.machine_id AND subject = member.subject OFFSET 0) r
  WHERE ${condition})`;

/** Whether there is such a real command `o` on the item's dead letter. */
const onLetter = (condition: string): string => `EXISTS (
  SELECT FROM (SELECT * FROM sagascope.operator_command WHERE target ->> 'letterId' = i.letter_id OFFSET 0) o
  WHERE NOT o.dry_run AND ${condition})`;

/** Whether someone else's command `o` has moved the instance. A follow-up belongs to the repair of a child. */
const movedBy = (condition: string): string => `EXISTS (
  SELECT FROM sagascope.history h
  LEFT JOIN LATERAL (SELECT * FROM sagascope.operator_command WHERE id = h.cause_id OFFSET 0) o ON true
  WHERE ${isOwnStep("h", "n")} AND h.revision > i.revision AND h.cause_kind = 'command'
    AND h.cause_id IS DISTINCT FROM i.command_id AND ${escapedJson("o.parameters")} ->> 'afterChild' IS NULL AND ${condition})`;

/** The outcomes of a call after which its instance has moved on, for example to compensate. */
const HAS_MOVED_ON =
  "i.outcome IN ('failed', 'cancelled', 'became_unknown', 'compensation_failed')";
const SINCE =
  "CASE WHEN i.state = 'failed' AND c.status = 'done' THEN c.finished_at ELSE s.created_at END";

const isRepaired = (letter: string): string =>
  `${letter}.resolution IN ('${REPAIR_RESOLUTIONS.join("', '")}')`;

/** A lookup's finding, an accepted call and a compensating command can all leave the dead letter open. */
const OF_LETTER = `CASE
  WHEN ${HAS_MOVED_ON} AND s.purpose = 'replay' AND l.source = 'effect' AND l.reason <> 'unknown_outcome'
    AND l.resolved_at IS NOT NULL THEN 'final'
  WHEN l.id IS NULL OR l.resolution = 'covered' THEN 'changed'
  WHEN l.resolved_at IS NOT NULL AND NOT ${isRepaired("l")} THEN 'resolved'
  WHEN l.resolved_at IS NOT NULL OR ${onLetter(`o.kind = s.purpose AND o.finished_at > s.created_at
    AND (o.result ->> 'outcome' = 'found_applied'
      OR o.result ->> 'outcome' IN ('pending', 'requested') AND o.finished_at > l.last_seen_at)`)} THEN 'repaired'
  ELSE 'due' END`;

/** Retrying or resuming a call takes no transition of its own, so the history does not name its command. */
const CALL_REPAIRS: Readonly<Partial<Record<JobKind, string>>> = {
  retry: `n.revision <> i.revision AND ${inFamily("effect", `r.kind = 'invoke' AND r.status = 'done' AND r.finished_at > ${SINCE}`)}`,
  resume: `${inFamily("dead_letter", `r.resolved_at > ${SINCE} AND ${isRepaired("r")} AND ((c.result -> 'resolves')::jsonb ? r.id) IS NOT TRUE`)}
    AND (n.revision <> i.revision OR NOT ${inFamily("dead_letter", "r.resolved_at IS NULL")})`,
};

/** An expression for `ReviewedItem.standing`. An instance that failed again has also moved by the job's own command. */
export function standingOf(kind: JobKind): string {
  if (!isBulkAction(kind)) return OF_LETTER;
  return `CASE
    WHEN n.subject IS NULL THEN 'changed'
    WHEN ${HAS_MOVED_ON} AND n.revision <> i.revision THEN 'final'
    WHEN ${movedBy(`o.kind = s.purpose AND ${escapedJson("o.parameters")} ->> 'event' IS NOT DISTINCT FROM ${escapedJson("s.parameters")} ->> 'event'`)}
      OR ${CALL_REPAIRS[kind] ?? "false"} THEN 'repaired'
    WHEN n.revision = i.revision OR i.outcome = 'failed_again' AND NOT ${movedBy("true")} THEN 'due'
    ELSE 'changed' END`;
}

/** Whether another command waits for a call that may repair the item. */
export const IS_CONTESTED: string = `(${onLetter("o.status = 'running' AND o.result IS NOT NULL")} OR ${inFamily(
  "effect",
  `r.status = 'pending' AND (s.purpose = 'resume' OR r.id = l.effect_id)
    AND (SELECT status FROM sagascope.operator_command WHERE id = r.command_id) = 'running'`,
)})`;

const IS_NEW = "r.resolved_at IS NULL AND r.last_seen_at > c.requested_at";

/** Whether the call that the item would repeat has failed since its command was issued. */
export const HAS_FAILED_SINCE: string = inFamily(
  "dead_letter",
  `${IS_NEW} AND (s.purpose = 'resume' OR s.purpose = 'replay' AND r.id = l.id)`,
);

export const HAS_BECOME_UNKNOWN: string = inFamily(
  "dead_letter",
  `${IS_NEW} AND r.reason = 'unknown_outcome' AND l.reason IS DISTINCT FROM r.reason`,
);

/**
 * Whether another attempt could deliver a message twice, run a compensation in place of a retry, or overtake a message of
 * its subject that has failed again. Anyone's unconfirmed send counts.
 */
export const IS_UNSAFE = `(i.outcome IN ('unknown', 'lost', 'became_unknown') OR s.purpose = 'replay' AND (
  (SELECT outcome FROM (SELECT seq, outcome FROM sagascope.audit WHERE target = 'dead letter ' || i.letter_id OFFSET 0) a
   WHERE outcome IN ('unknown', 'processed') ORDER BY seq DESC LIMIT 1) = 'unknown'
  OR l.reason = 'unknown_outcome' AND l.reason <> (
    SELECT reason FROM sagascope.dead_letter_occurrence WHERE letter_id = l.id AND at <= s.cut_off_at ORDER BY number DESC LIMIT 1)
  OR i.lane IN (SELECT lane FROM sagascope.replay_item WHERE job_no = $1 AND failed_again_at IS NOT NULL))) IS TRUE`;
