import { WAITING_EVENT_SUFFIX } from "../../../dead-letters/envelope-work-key.ts";
import { CANCEL_EVENT, UNDO_EVENT } from "../../../envelope/event-names.ts";
import type { JsonObject } from "../../../kernel/json.ts";
import { readJson } from "../../../kernel/read-json.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import type { Found, KeyNote } from "../../../ports/key-notes.ts";
import { lateFactsOf, lateOutputOf } from "../../../ports/late-output.ts";
import type { PendingState } from "../../../ports/pending-calls.ts";
import type {
  FollowUp,
  KeyCall,
  PastCall,
  PastLetter,
  SagaRecords,
} from "../../../ports/records.ts";
import type { EffectCall } from "../../../ports/step-commit.ts";
import { COMPENSATION_PREFIX, LOOKUP_PREFIX } from "../../../sagas/saga-names.ts";
import { AGE_MS, PENDING_STATE, STARTED_AT_MS } from "../effects/effect-row.ts";
import { childOfCall } from "../instances/family-sql.ts";
import { isOwnEvent, isOwnLetter } from "../instances/life-sql.ts";
import type { Sql } from "../sql.ts";

type Optional = "startedAtMs" | "ageMs" | "found" | "notes" | "pending";

export interface PastCallRow
  extends Omit<PastCall, "stepIdempotencyKey" | "hasSucceededLate" | "child" | Optional> {
  readonly startedAtMs: number | null;
  readonly ageMs: number | null;
  readonly found: Found | null;
  readonly notes: readonly KeyNote[] | null;
  readonly pending: PendingState | null;
  readonly child: InstanceKey | null;
  readonly late: JsonObject | null;
  /** The stored call; set only for a compensation, or if an attempt was interrupted. */
  readonly call: Pick<EffectCall, "stepIdempotencyKey" | "hasLookup" | "replays"> | null;
}

/** The value of {@link SAGA_RECORDS}. */
export interface SagaRecordsRow {
  readonly calls: readonly PastCallRow[];
  readonly letters: readonly PastLetter[];
  readonly followUps?: readonly FollowUp[];
  readonly undoneByHand?: SagaRecords["undoneByHand"] | null;
}

const IS_COMPENSATION = `starts_with(e.ref, '${COMPENSATION_PREFIX}')`;

/** A call is read whole, because a JSON operator fails on a context that holds a NUL. */
export const CALL_COLUMNS = `
  e.id::text, e.revision, e.ref, e.src, e.status, e.idempotency_key AS "idempotencyKey", e.attempts, e.deaths,
  e.errors, e.late, e.items -> 'isSupplied' IS NOT NULL AS "isSupplied", e.items ->> 'answer' AS answer, e.found, e.notes,
  ${STARTED_AT_MS} AS "startedAtMs", ${AGE_MS} AS "ageMs", ${PENDING_STATE} AS pending,
  CASE WHEN ${IS_COMPENSATION} OR e.deaths > 0 OR e.status = 'cancelled' THEN sagascope.whole(e.call) END AS call, ${childOfCall("e")} AS child`;

/** A replayed compensation is stored as an action. */
const CALLS = `
  SELECT ${CALL_COLUMNS} FROM sagascope.effect e
  WHERE e.machine_id = i.machine_id AND e.subject = i.subject AND e.status <> 'waiting' AND (e.kind = 'invoke' OR ${IS_COMPENSATION})
  ORDER BY e.revision, e.id`;

/** The other calls of a row `i` of `sagascope.instance`, except for lookups. */
export const ACTIONS = `
  SELECT ${CALL_COLUMNS} FROM sagascope.effect e
  WHERE e.machine_id = i.machine_id AND e.subject = i.subject AND e.kind = 'action' AND NOT ${IS_COMPENSATION}
    AND NOT starts_with(e.ref, '${LOOKUP_PREFIX}')
  ORDER BY e.id`;

const FIND_KEY_CALLS = `
  SELECT ${CALL_COLUMNS}, CASE WHEN e.status = 'done' THEN e.output::text END AS output
  FROM sagascope.effect e
  WHERE e.machine_id = $1 AND e.subject = $2 AND e.idempotency_key = ANY ($3::text[]) AND NOT starts_with(e.ref, '${LOOKUP_PREFIX}')
  ORDER BY e.id`;

type KeyCallRow = PastCallRow & { readonly output: string | null };

const LETTERS = `
  SELECT l.id, l.work_key AS "workKey", l.source, l.revision, l.effect_id::text AS "effectId",
         CASE WHEN l.source = 'state' OR l.reason = 'unknown_outcome' THEN l.errors -> -1 ->> 'name' END AS "errorName",
         CASE WHEN l.reason = 'unknown_outcome' THEN l.errors -> -1 ->> 'report' END AS report,
         (l.sent_occurrence = l.occurrences) IS TRUE AS "isSent", l.sent_occurrence AS "sentOccurrence", l.earlier_answers AS "earlierAnswers",
         CASE WHEN l.resolved_at IS NOT NULL THEN l.resolution END AS resolution
  FROM sagascope.dead_letter l
  WHERE l.subject = i.subject AND l.consumer = i.machine_id AND ${isOwnLetter("l", "i")}
    AND (l.reason IN ('unknown_outcome', 'unused_event') OR (l.source = 'state' AND l.revision = i.revision)
         OR (l.source = 'effect' AND l.resolved_at IS NULL) OR l.work_key LIKE '%${WAITING_EVENT_SUFFIX}')
  ORDER BY l.last_seen_at, l.id`;

/** The follow-ups of a row `i` of `sagascope.instance`. An operator's lookup has a command. */
export const FOLLOW_UPS = `
  SELECT e.idempotency_key AS key, ${PENDING_STATE} AS pending FROM sagascope.effect e
  WHERE e.machine_id = i.machine_id AND e.subject = i.subject AND e.status = 'pending' AND starts_with(e.ref, '${LOOKUP_PREFIX}')
    AND e.command_id IS NULL`;

const FIND_LETTERS = `
  SELECT past.* FROM sagascope.instance i CROSS JOIN LATERAL (${LETTERS}) past WHERE i.machine_id = $1 AND i.subject = $2`;

/** A JSON expression for the {@link SagaRecords} of a row `i` of `sagascope.instance`. */
export const SAGA_RECORDS = `json_build_object(
  'calls', (SELECT coalesce(json_agg(r), '[]') FROM (${CALLS}) r),
  'followUps', (SELECT coalesce(json_agg(r), '[]') FROM (${FOLLOW_UPS}) r),
  'undoneByHand', i.undone_by_hand,
  'letters', (SELECT coalesce(json_agg(r), '[]') FROM (${LETTERS}) r))`;

/** In two parts, because the console takes any name after `sagascope.` for a table when it restricts a statement to a role. */
const typeSql = (type: string): string => `('${type.replace(".", "' || '.")}')`;
const CANCEL_TYPE = typeSql(CANCEL_EVENT);

/**
 * Whether event `e` is a cancellation or an undo. A compensating or failed saga ignores a cancellation, so the event is the only
 * record of it.
 */
export const IS_CANCELLATION = `(e.type IN (${CANCEL_TYPE}, ${typeSql(UNDO_EVENT)}) OR e.type LIKE 'xsm.%.' || ${CANCEL_TYPE})`;

/** Whether a row `i` of `sagascope.instance` was asked to cancel. */
export const IS_CANCEL_REQUESTED = `EXISTS (
  SELECT FROM sagascope.event e WHERE e.subject = i.subject AND ${IS_CANCELLATION} AND ${isOwnEvent("e", "i")} OFFSET 0)`;

/** The records without the children, which `readSagaRecords` adds. */
export function toSagaRecords(row: SagaRecordsRow): SagaRecords {
  const { calls, letters, followUps = [], undoneByHand } = row;
  return {
    calls: calls.map(toPastCall),
    followUps,
    letters,
    ...(undoneByHand && { undoneByHand }),
  };
}

/** See `LaneStore.findPastLetters`. */
export function findPastLetters(
  sql: Sql,
  { machineId, subject }: InstanceKey,
): Promise<readonly PastLetter[]> {
  return sql.query<PastLetter>("list past dead letters", FIND_LETTERS, [machineId, subject]);
}

/** See `LaneStore.findKeyCalls`. */
export async function findKeyCalls(
  sql: Sql,
  { machineId, subject }: InstanceKey,
  keys: readonly string[],
): Promise<readonly KeyCall[]> {
  const values = [machineId, subject, keys];
  const rows = await sql.query<KeyCallRow>("find calls of keys", FIND_KEY_CALLS, values);
  return rows.map(toKeyCall);
}

function toKeyCall({ output, ...row }: KeyCallRow): KeyCall {
  return {
    ...toPastCall(row),
    output: output === null ? lateOutputOf([row.late]).lateOutput : readJson(output),
  };
}

export function toPastCall(stored: PastCallRow): PastCall {
  const { late, call, child, startedAtMs, ageMs, found, notes, pending, ...row } = stored;
  return {
    ...row,
    ...(startedAtMs !== null && ageMs !== null && { startedAtMs, ageMs }),
    ...(found && { found }),
    ...(notes && { notes }),
    ...(pending && { pending }),
    ...(call?.hasLookup && { hasLookup: true }),
    ...(call?.replays && { replays: call.replays }),
    ...lateFactsOf(late),
    stepIdempotencyKey: call?.stepIdempotencyKey,
    child: child ?? undefined,
  };
}
