import { SAGA_STATES } from "../../../sagas/saga-names.ts";
import { IS_CANCELLATION } from "../operations/find-past.ts";
import { RECEIPT_IS_IN_USE } from "../workers/forget-receipts.ts";

/** Numbers of rows, by what needs them. */
export type KeptFor = Readonly<Record<string, number>>;

export function totalOf(keptFor: KeptFor): number {
  return Object.values(keptFor).reduce((sum, rows) => sum + rows, 0);
}

/**
 * What needs event `e`, or NULL. Feeds are not checked here, because they block retention by time range. A cancellation
 * is needed while it prevents the restart of a failed saga. A dead letter without a subject needs only its own event.
 */
const eventKeptFor = (remains: string): string => `CASE
    WHEN EXISTS (SELECT 1 FROM sagascope.instance i WHERE i.subject = e.subject AND i.status = 'active') THEN 'running instances'
    WHEN EXISTS (SELECT 1 FROM sagascope.delivery d WHERE d.event_seq = e.seq) THEN 'pending deliveries'
    WHEN EXISTS (SELECT 1 FROM sagascope.dead_letter l WHERE l.resolved_at IS NULL AND l.subject = e.subject AND l.subject <> '')
      OR EXISTS (SELECT 1 FROM sagascope.dead_letter l WHERE l.resolved_at IS NULL AND l.envelope_id = e.id) THEN 'open dead letters'
    WHEN ${IS_CANCELLATION} AND EXISTS (
      SELECT 1 FROM sagascope.instance i WHERE i.subject = e.subject AND i.phase IN ('compensated', 'failed') AND ${remains})
      THEN 'failed sagas'
    WHEN called.cause_event_id IS NOT NULL THEN 'pending calls' END`;

/**
 * Calls have no index by cause. As a subquery, they would be scanned once per event as soon as they outgrow the
 * server's working memory.
 */
const PENDING_CALLS = `
  LEFT JOIN (SELECT DISTINCT cause_event_id FROM sagascope.effect WHERE status = 'pending') called ON called.cause_event_id = e.id`;

/**
 * What may still inspect, rewind to or resume from history step `e`, or NULL. After a failed compensation, only the
 * history records why the saga failed.
 */
const stepKeptFor = (remains: string): string => `coalesce(
    (SELECT CASE WHEN i.status = 'active' THEN 'running instances'
                 WHEN i.status = 'done' AND i.phase = 'failed' AND i.states = '{${SAGA_STATES.compensationFailed}}' AND ${remains}
                   THEN 'failed sagas' END
     FROM sagascope.instance i WHERE i.machine_id = e.machine_id AND i.subject = e.subject),
    CASE WHEN EXISTS (SELECT 1 FROM sagascope.dead_letter l
                      WHERE l.resolved_at IS NULL AND l.machine_id = e.machine_id AND l.subject = e.subject) THEN 'open dead letters' END)`;

const receiptKeptFor = (): string =>
  `CASE WHEN e.review_at IS NOT NULL AND ${RECEIPT_IS_IN_USE} THEN 'running instances' END`;

/** The time-partitioned tables. */
export const PARTITIONED = {
  events: { table: "event", at: "recorded_at" },
  history: { table: "history", at: "at" },
} as const;

export type Partitioned = keyof typeof PARTITIONED;

const JUDGED = {
  events: { keptFor: eventKeptFor, joined: PENDING_CALLS },
  history: { keptFor: stepKeptFor, joined: "" },
  receipts: { keptFor: receiptKeptFor, joined: "" },
} as const;

export type Judged = keyof typeof JUDGED;

/**
 * A query for `columns` of a table's rows `e`, and for `kept_for`: what still needs the row, or NULL.
 *
 * @param remains - a condition that a finished instance `i` must meet to need anything
 */
export function judgedRows(
  what: Judged,
  table: string,
  columns: string,
  where = "true",
  remains = "true",
): string {
  const { keptFor, joined } = JUDGED[what];
  return `SELECT ${columns}, ${keptFor(remains)} AS kept_for FROM sagascope.${table} e ${joined} WHERE ${where} OFFSET 0`;
}
