import { SAGA_STATES } from "../../../sagas/saga-names.ts";
import { IS_CANCELLATION } from "../operations/find-past.ts";

/**
 * True if event `e` is still needed by a delivery, a running instance, an open dead letter or a pending call. Feeds are
 * not checked here, because they block retention by time range. A cancellation is needed while it prevents the restart
 * of a failed saga.
 */
export const EVENT_IS_NEEDED = `(
    EXISTS (SELECT 1 FROM sagascope.delivery d WHERE d.event_seq = e.seq)
    OR EXISTS (SELECT 1 FROM sagascope.instance i WHERE i.subject = e.subject AND i.status = 'active')
    OR EXISTS (SELECT 1 FROM sagascope.dead_letter l WHERE l.resolved_at IS NULL AND l.subject = e.subject)
    OR EXISTS (SELECT 1 FROM sagascope.dead_letter l WHERE l.resolved_at IS NULL AND l.envelope_id = e.id)
    OR (${IS_CANCELLATION} AND EXISTS (
      SELECT 1 FROM sagascope.instance i WHERE i.subject = e.subject AND i.phase IN ('compensated', 'failed')))
    OR EXISTS (SELECT 1 FROM sagascope.effect c WHERE c.status = 'pending' AND c.cause_event_id = e.id))`;

/**
 * True if history step `e` may still be inspected, rewound to or resumed from. After a failed compensation, only the
 * history records why the saga failed.
 */
export const STEP_IS_NEEDED = `(
    EXISTS (SELECT 1 FROM sagascope.instance i
            WHERE i.machine_id = e.machine_id AND i.subject = e.subject
              AND (i.status = 'active' OR (i.status = 'done' AND i.phase = 'failed' AND i.states = '{${SAGA_STATES.compensationFailed}}')))
    OR EXISTS (SELECT 1 FROM sagascope.dead_letter l
               WHERE l.resolved_at IS NULL AND l.machine_id = e.machine_id AND l.subject = e.subject))`;

/** The time-partitioned tables, with the condition for rows that must be kept. */
export const PARTITIONED = {
  events: { table: "event", at: "recorded_at", isNeeded: EVENT_IS_NEEDED },
  history: { table: "history", at: "at", isNeeded: STEP_IS_NEEDED },
} as const;

export type Partitioned = keyof typeof PARTITIONED;
