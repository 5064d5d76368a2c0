// Retention deletes an instance with its calls, but keeps its history, events, commands and resolved dead letters. If the subject is
// used again, these rows of an earlier life have the new instance's key and revisions. Every release has stored their times, so this
// file distinguishes the lives by time. Each function takes table aliases or SQL expressions.

/**
 * Retention deletes an instance at least a day after its last transition. Half of that is allowed for a database clock that
 * goes back, as after a failover, so that an instance does not lose its own transitions.
 */
const MARGIN = "interval '12 hours'";

const firstSteps = (machineId: string, subject: string): string => `
  FROM sagascope.history first_step
  WHERE first_step.machine_id = ${machineId} AND first_step.subject = ${subject} AND first_step.revision = 1`;

const firstStepsOf = (instance: string): string =>
  firstSteps(`${instance}.machine_id`, `${instance}.subject`);

/** See {@link lifeStart}. A second first transition proves an earlier life, so no margin applies then. */
export const lifeStartOf = (instance: string): string => `(
  SELECT CASE WHEN count(*) > 1 THEN ${instance}.started_at ELSE ${instance}.started_at - ${MARGIN} END
  ${firstStepsOf(instance)})`;

/** The time from which a key's transitions are its instance's own. If that was deleted too, they are those of the latest life. */
export function lifeStart(machineId: string, subject: string): string {
  return `coalesce(
    (SELECT ${lifeStartOf("living")} FROM sagascope.instance living WHERE living.machine_id = ${machineId} AND living.subject = ${subject}),
    (SELECT max(first_step.at) ${firstSteps(machineId, subject)}), 'epoch')`;
}

/** Whether a transition with the instance's key, or an event that it published, is the instance's own, given its time. */
export function isInLife(at: string, instance: string): string {
  return `(${at} >= ${instance}.started_at OR ${at} >= ${lifeStartOf(instance)})`;
}

/** A condition that {@link isInLife} implies, and that lets PostgreSQL skip older partitions. */
export function mayBeInLife(at: string, instance: string): string {
  return `${at} >= ${instance}.started_at - ${MARGIN}`;
}

/** Whether history row `step` is one of the instance's own transitions. */
export function isOwnStep(step: string, instance: string): string {
  return `(${step}.machine_id = ${instance}.machine_id AND ${step}.subject = ${instance}.subject AND ${isInLife(`${step}.at`, instance)})`;
}

/** Whether an event with the instance's subject belongs to its life. The start, and events behind it, may have waited for any time. */
export function isOwnEvent(event: string, instance: string): string {
  return `((${isInLife(`${event}.recorded_at`, instance)} OR ${event}.seq >= (
    SELECT max(first_step.cause_seq) ${firstStepsOf(instance)} AND first_step.at >= ${instance}.started_at)) IS TRUE)`;
}

/** Whether an operator who acted at this time meant this instance. Operators can act until the deletion, so no margin applies. */
export function hadStartedSql(instance: string, at: string): string {
  return `${instance}.started_at <= ${at}`;
}

/**
 * Whether a dead letter with the instance's key is its own. An open one is, because it would have prevented the deletion. One
 * without a revision had no instance, and its replay may have created this one.
 */
export function isOwnLetter(letter: string, instance: string): string {
  const resolvedAt = `${letter}.resolved_at + CASE WHEN ${letter}.revision > 0 THEN interval '0' ELSE ${MARGIN} END`;
  return `(${letter}.resolved_at IS NULL OR ${hadStartedSql(instance, resolvedAt)})`;
}

/** Whether a dead letter's key now belongs to a later instance. */
export function isOfEarlierLife(letter: string): string {
  return `(${letter}.resolved_at IS NOT NULL AND EXISTS (
    SELECT FROM sagascope.instance living
    WHERE living.machine_id = ${letter}.machine_id AND living.subject = ${letter}.subject AND NOT ${isOwnLetter(letter, "living")} OFFSET 0))`;
}
