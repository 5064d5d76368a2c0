import { CANCEL_EVENT } from "../../../envelope/event-names.ts";
import type { JsonObject } from "../../../kernel/json.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { lateOutputOf } from "../../../ports/late-output.ts";
import type { PastCall, PastLetter, SagaRecords } from "../../../ports/records.ts";
import { COMPENSATION_PREFIX } from "../../../sagas/saga-names.ts";
import { childOfCall } from "../instances/family-sql.ts";

interface PastCallRow extends Omit<PastCall, "stepIdempotencyKey" | "hasSucceededLate" | "child"> {
  readonly child: InstanceKey | null;
  readonly late: JsonObject | null;
  /** The stored call; set only for a compensation. */
  readonly call: { readonly stepIdempotencyKey?: string } | null;
}

/** The value of {@link SAGA_RECORDS}. */
export interface SagaRecordsRow {
  readonly calls: readonly PastCallRow[];
  readonly letters: readonly PastLetter[];
}

const IS_COMPENSATION = `starts_with(e.ref, '${COMPENSATION_PREFIX}')`;

/** A replayed compensation is stored as an action. */
const CALLS = `
  SELECT e.id::text, e.revision, e.ref, e.src, e.status, e.idempotency_key AS "idempotencyKey", e.attempts, e.deaths,
         e.errors, e.late, e.items -> 'isSupplied' IS NOT NULL AS "isSupplied", e.items ->> 'answer' AS answer,
         CASE WHEN ${IS_COMPENSATION} THEN e.call END AS call, ${childOfCall("e")} AS child
  FROM sagascope.effect e
  WHERE e.machine_id = i.machine_id AND e.subject = i.subject AND e.status <> 'waiting' AND (e.kind = 'invoke' OR ${IS_COMPENSATION})
  ORDER BY e.revision, e.id`;

/** A dead letter that was resolved before the instance started belongs to an expired instance with the same subject. */
const LETTERS = `
  SELECT l.id, l.work_key AS "workKey", l.source, l.revision, l.effect_id::text AS "effectId",
         CASE WHEN l.source = 'state' OR l.reason = 'unknown_outcome' THEN l.errors -> -1 ->> 'name' END AS "errorName",
         (l.sent_occurrence = l.occurrences) IS TRUE AS "isSent",
         CASE WHEN l.resolved_at IS NOT NULL THEN l.resolution END AS resolution
  FROM sagascope.dead_letter l
  WHERE l.subject = i.subject AND l.consumer = i.machine_id AND (l.resolved_at IS NULL OR l.resolved_at >= i.started_at)
    AND (l.reason = 'unknown_outcome' OR (l.source = 'state' AND l.revision = i.revision)
         OR (l.source = 'effect' AND l.resolved_at IS NULL))
  ORDER BY l.last_seen_at, l.id`;

/** A JSON expression for the {@link SagaRecords} of a row `i` of `sagascope.instance`. */
export const SAGA_RECORDS = `json_build_object(
  'calls', (SELECT coalesce(json_agg(r), '[]') FROM (${CALLS}) r),
  'letters', (SELECT coalesce(json_agg(r), '[]') FROM (${LETTERS}) r))`;

/**
 * Whether event `e` is a cancellation. A compensating or failed saga ignores a cancellation, so the event is the only
 * record of it.
 */
export const IS_CANCELLATION = `(e.type = '${CANCEL_EVENT}' OR e.type LIKE 'xsm.%.${CANCEL_EVENT}')`;

/** The records without the children, which `readSagaRecords` adds. */
export function toSagaRecords({ calls, letters }: SagaRecordsRow): SagaRecords {
  return { calls: calls.map(toPastCall), letters };
}

function toPastCall({ late, call, child, ...row }: PastCallRow): PastCall {
  const { hasSucceededLate = false } = lateOutputOf([late]);
  return {
    ...row,
    hasSucceededLate,
    stepIdempotencyKey: call?.stepIdempotencyKey,
    child: child ?? undefined,
  };
}
