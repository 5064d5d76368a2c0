/**
 * SQL conditions that order an instance's timers and events. For the first delivery and the first timer of a lane,
 * `waitsForDelivery` and `waitsForTimer` are complements, so exactly one of the two may run next.
 */
import { NOW } from "../now.ts";
import { consumersOf } from "../outbox/event-rows.ts";

/**
 * Maximum number of due but unpublished scheduled events whose consumers one read looks up. If there are more, timers
 * due after those events wait until that backlog is published.
 */
const UNPUBLISHED_MAX = 1_000;

/** The time from which a delivery counts in the order of its instance's events and timers. */
export const storedAt = (delivery: string): string =>
  `coalesce(${delivery}.scheduled_for, ${delivery}.created_at)`;

/**
 * Selects the lane's deliveries of scheduled events that were due before the timer. They can be anywhere in the lane: a
 * scheduled event joins it when published, possibly behind events stored after it became due.
 */
const scheduledBefore = (timer: string): string => `
  SELECT FROM sagascope.delivery s
  WHERE s.subject = ${timer}.subject AND s.scheduled_for < ${timer}.due_at AND s.sink = ${timer}.machine_id AND s.kind = 'queue'`;

/** Table expressions for {@link waitsForEvent}: scheduled events that are due and not yet published, and their consumers. */
export const UNPUBLISHED = `
  unpublished AS MATERIALIZED (
    SELECT topic, type, subject, envelope, due_at, greatest(due_at, set_at) AS scheduled_for FROM sagascope.scheduled_event
    WHERE due_at <= ${NOW} ORDER BY due_at, seq LIMIT ${UNPUBLISHED_MAX}
  ), unpublished_lanes (project, shard, sink, kind, subject, scheduled_for) AS MATERIALIZED (
    ${consumersOf("unpublished", () => "e.scheduled_for")}
  )`;

/** Whether the instance of a timer has a pending delivery from before the timer was due. Uses `delivery_subject_idx`. */
export const waitsForDelivery = (timer: string): string => `(
  (SELECT ${storedAt("d")} < ${timer}.due_at FROM sagascope.delivery d
   WHERE hashtext(d.subject) = hashtext(${timer}.subject)
     AND (d.subject = ${timer}.subject AND d.sink = ${timer}.machine_id AND d.kind = 'queue') IS TRUE
   ORDER BY -d.id DESC LIMIT 1) IS TRUE
  OR EXISTS (${scheduledBefore(timer)}))`;

/** Like {@link waitsForDelivery}, but includes scheduled events that are not yet published. */
export const waitsForEvent = (timer: string): string => `(
  ${waitsForDelivery(timer)}
  OR EXISTS (
    SELECT FROM unpublished_lanes u
    WHERE u.subject = ${timer}.subject AND u.sink = ${timer}.machine_id AND u.kind = 'queue' AND u.scheduled_for < ${timer}.due_at)
  OR (${timer}.due_at > (SELECT due_at FROM unpublished ORDER BY due_at OFFSET ${UNPUBLISHED_MAX - 1})) IS TRUE)`;

/**
 * True if the instance of a delivery has a timer that was due when the event was stored, otherwise NULL. A timer that waits for a
 * scheduled event further back in the lane cannot also precede this delivery.
 */
export const waitsForTimer = (delivery: string): string => `(
  SELECT true FROM sagascope.timer t
  WHERE ${delivery}.kind = 'queue' AND t.machine_id = ${delivery}.sink AND t.subject = ${delivery}.subject
    AND (t.due_at <= ${storedAt(delivery)}) IS TRUE AND NOT EXISTS (${scheduledBefore("t")} AND s.id > ${delivery}.id OFFSET 0)
  LIMIT 1)`;

/** The label of the first due timer that is waiting for this delivery to be processed, or NULL. */
export const timerWaitingFor = (delivery: string): string => `(
  SELECT t.label FROM sagascope.timer t
  WHERE t.machine_id = ${delivery}.sink AND t.subject = ${delivery}.subject
    AND t.due_at > ${storedAt(delivery)} AND t.due_at <= statement_timestamp()
  ORDER BY t.due_at LIMIT 1)`;
