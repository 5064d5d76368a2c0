import { CANCEL_EVENT } from "../../../envelope/event-names.ts";
import type { JsonObject } from "../../../kernel/json.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { lateOutputOf } from "../../../ports/late-output.ts";
import type { PastCall, PastRequestLetter, SagaPast } from "../../../ports/records.ts";
import type { Sql } from "../sql.ts";

/** A row of {@link pastCallsSql}. */
export interface PastCallRow extends Omit<PastCall, "stepIdempotencyKey" | "hasSucceededLate"> {
  readonly late: JsonObject | null;
  /** The stored call; set only for a compensation. */
  readonly call: { readonly stepIdempotencyKey?: string } | null;
}

/**
 * A query for all service calls of the instance whose key is these two SQL expressions. A replayed compensation is
 * stored as an action. The work key is that of `unknownOutcomeWorkKey`.
 */
export const pastCallsSql = (machineId: string, subject: string): string => `
  SELECT e.ref, e.status, e.idempotency_key AS "idempotencyKey", e.deaths, e.errors, e.late,
         CASE WHEN starts_with(e.ref, 'compensate_') THEN e.call END AS call,
         e.status <> 'done' AND EXISTS (
           SELECT FROM sagascope.dead_letter resolved
           WHERE resolved.work_key = 'call:' || e.machine_id || '/' || e.subject || '/' || e.ref || '/' || e.revision
             AND resolved.consumer = e.machine_id AND resolved.resolution = 'resolved') AS "isResolved"
  FROM sagascope.effect e WHERE e.machine_id = ${machineId} AND e.subject = ${subject}
    AND (e.kind = 'invoke' OR starts_with(e.ref, 'compensate_'))
  ORDER BY e.revision, e.id`;

/** A query for the {@link PastRequestLetter}s of the instance whose key is these two SQL expressions. */
export const pastRequestLettersSql = (machineId: string, subject: string): string => `
  SELECT l.work_key AS "workKey", CASE WHEN l.resolved_at IS NOT NULL THEN l.resolution END AS resolution
  FROM sagascope.dead_letter l
  WHERE l.subject = ${subject} AND l.consumer = ${machineId} AND l.reason = 'unknown_outcome' AND starts_with(l.work_key, 'effect:')
  ORDER BY l.last_seen_at, l.id`;

/**
 * Finds a cancellation event. A compensating or failed saga ignores a cancellation, so the event is the only record of
 * it.
 */
const FIND_CANCELLATION = `
  SELECT FROM sagascope.event WHERE subject = $1 AND (type = '${CANCEL_EVENT}' OR type LIKE 'xsm.%.${CANCEL_EVENT}') LIMIT 1`;

export function toPastCall({ late, call, ...row }: PastCallRow): PastCall {
  const { hasSucceededLate = false } = lateOutputOf([late]);
  return { ...row, hasSucceededLate, stepIdempotencyKey: call?.stepIdempotencyKey };
}

/** See {@link SagaPast}. */
export async function findPast(sql: Sql, { machineId, subject }: InstanceKey): Promise<SagaPast> {
  const [calls, requestLetters, cancellations] = await Promise.all([
    sql.query<PastCallRow>("list past calls", pastCallsSql("$1", "$2"), [machineId, subject]),
    sql.query<PastRequestLetter>("list past requests", pastRequestLettersSql("$1", "$2"), [
      machineId,
      subject,
    ]),
    sql.query("find a cancellation", FIND_CANCELLATION, [subject]),
  ]);
  return {
    calls: calls.map(toPastCall),
    requestLetters,
    isCancelRequested: cancellations.length > 0,
  };
}
