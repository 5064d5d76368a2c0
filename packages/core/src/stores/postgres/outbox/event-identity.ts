// SQL conditions that relate a row to an event. Senders choose ids, so an id alone identifies nothing: two sources may use the
// same one, and clients reuse theirs across machines and instances. Each function takes table aliases or SQL expressions.
import { lifeStart } from "../instances/life-sql.ts";

/** Whether two rows with the same id are one event that its sender sent twice. */
export function isRepeat(one: string, other: string): string {
  const columns = (event: string) =>
    `(${event}.source, ${event}.topic, ${event}.type, ${event}.subject)`;
  return `${columns(one)} = ${columns(other)}`;
}

/**
 * Whether `event` is the only event that its id can refer to for `subject` at time `at`. If `event` has that subject,
 * only events with the same subject compete with it. Otherwise, as with a route that sets `keyFrom`, every event with
 * the same id does.
 */
export function isOnlyCandidate(event: string, subject: string, at: string): string {
  const rivals = `SELECT FROM sagascope.event rival
    WHERE rival.id = ${event}.id AND rival.recorded_at <= ${at} AND NOT ${isRepeat("rival", event)}`;
  return `(${event}.recorded_at <= ${at} AND CASE WHEN ${event}.subject = ${subject}
    THEN NOT EXISTS (${rivals} AND rival.subject = ${event}.subject) ELSE NOT EXISTS (${rivals}) END)`;
}

/** Whether `event` caused the history row `step`. */
export function isCauseOfStep(event: string, step: string): string {
  return `(${step}.cause_kind = 'event' AND ${step}.cause_id = ${event}.id AND CASE
    WHEN ${step}.cause_seq IS NULL THEN ${isOnlyCandidate(event, `${step}.subject`, `${step}.at`)}
    WHEN ${step}.cause_seq = ${event}.seq THEN true
    ELSE EXISTS (SELECT FROM sagascope.event taken WHERE taken.seq = ${step}.cause_seq AND ${isRepeat("taken", event)}) END)`;
}

/** Whether the dead letter `letter` is a failed delivery of `event`. The work key is that of `envelopeWorkKey` or `subjectWorkKey`. */
export function isDeliveredAs(event: string, letter: string): string {
  const digest = (text: string): string =>
    `left(encode(sha256(convert_to(${text}, 'UTF8')), 'hex'), 16)`;
  const key = `'envelope:' || ${event}.id || '@' || ${digest(`${event}.source`)}`;
  return `(${letter}.work_key IN (${key}, ${key} || '/' || ${digest(`coalesce(${event}.subject, '')`)})
    AND ${letter}.topic = ${event}.topic AND ${letter}.event_type = ${event}.type
    AND (${letter}.subject = ${event}.subject OR NOT starts_with(${event}.topic, '@')))`;
}

/** Whether `letter` is that of a later event with the same id and other data, and its machine has processed `event` itself. */
export function isProcessedOriginal(event: string, letter: string): string {
  return `CASE WHEN ${letter}.reason = 'idempotency_mismatch' THEN EXISTS (
    SELECT FROM sagascope.history taken
    WHERE taken.machine_id = ${letter}.machine_id AND taken.subject = ${letter}.subject AND taken.cause_seq = ${event}.seq) ELSE false END`;
}

/** Whether the dead letter `letter` belongs to `event` itself, or to a call, timer or state that the event caused. */
export function isEventOfLetter(event: string, letter: string): string {
  return `(${letter}.envelope_id = ${event}.id AND NOT ${isProcessedOriginal(event, letter)} AND (${isDeliveredAs(event, letter)}
    OR (${letter}.source <> 'envelope' AND EXISTS (
      SELECT FROM sagascope.history own
      WHERE own.machine_id = ${letter}.machine_id AND own.subject = ${letter}.subject AND ${isCauseOfStep(event, "own")}))
    OR ${isOnlyCandidate(event, `${letter}.subject`, `${letter}.captured_at`)}))`;
}

/**
 * SQL for the `cause_seq` of an instance's latest step, up to `revision`, that was caused by an event with this id;
 * null if none is recorded.
 *
 * @param at - a time in that instance's life, if a later instance may have its subject
 */
export function causeSeqOf(
  id: string,
  machineId: string,
  subject: string,
  revision: string,
  at = "timestamptz 'infinity'",
): string {
  const start = lifeStart(machineId, subject);
  return `(SELECT step.cause_seq FROM sagascope.history step
    WHERE step.machine_id = ${machineId} AND step.subject = ${subject} AND step.revision <= ${revision}
      AND step.cause_kind = 'event' AND step.cause_id = ${id} AND (step.at >= ${start}) = (${at} >= ${start})
    ORDER BY step.revision DESC LIMIT 1)`;
}
