import type { ErrorRecord } from "../../../dead-letters/letter.ts";
import { readJson } from "../../../kernel/read-json.ts";
import type { PendingState } from "../../../ports/pending-calls.ts";
import type { EffectRecord } from "../../../ports/records.ts";
import type { EffectCall, ReplayOrigin } from "../../../ports/step-commit.ts";

const FIRST_STARTED_AT =
  "CASE WHEN e.started_at IS NOT NULL THEN coalesce(e.first_started_at, e.created_at) END";

/** A time or an interval, in whole milliseconds. */
export const inMs = (time: string): string =>
  `floor(extract(epoch FROM ${time}) * 1000)::double precision`;

/** When the first attempt of call `e` began, and how long ago that was. Null until then. */
export const STARTED_AT_MS = inMs(FIRST_STARTED_AT);
export const AGE_MS = inMs(`clock_timestamp() - ${FIRST_STARTED_AT}`);

/** Whether the provider of call `e` has accepted it, and has yet to finish it. */
export const IS_PENDING = "e.status = 'pending' AND e.accepted_at IS NOT NULL";

/** The `PendingState` of call `e`; null unless it is pending. */
export const PENDING_STATE = `CASE WHEN ${IS_PENDING} THEN json_build_object(
  'sinceMs', ${inMs("e.accepted_at")}, 'untilMs', ${inMs("e.pending_until")}, 'ageMs', ${inMs("clock_timestamp() - e.accepted_at")},
  'quietMs', ${inMs("clock_timestamp() - greatest(e.accepted_at, e.woken_at)")}, 'lastLookup', e.last_lookup) END`;

const effectColumns = (call: string): string => `
  e.id, e.token, e.machine_id, e.subject, e.revision, e.ref, e.kind, e.src, ${call} AS call, e.idempotency_key, e.cause_event_id,
  e.cause_depth, e.attempts, e.deaths, e.errors, e.command_id, e.replay, e.status, e.queue, e.progress::text,
  ${STARTED_AT_MS} AS started_at_ms, ${PENDING_STATE} AS pending,
  (SELECT i.chart_id FROM sagascope.instance i WHERE i.machine_id = e.machine_id AND i.subject = e.subject) AS chart_id`;

/** Columns of `sagascope.effect e`. */
export const EFFECT_COLUMNS: string = effectColumns("sagascope.whole(e.call)");
/** The same for a claim, in which a call with a missing result is left as stored, so that the others can run. */
export const CLAIMED_COLUMNS: string = effectColumns("sagascope.whole(e.call, true)");

export interface EffectRow {
  readonly id: string;
  readonly token: string;
  readonly machine_id: string;
  readonly subject: string;
  readonly revision: number;
  readonly ref: string;
  readonly kind: EffectRecord["kind"];
  readonly src: string;
  readonly call: EffectCall;
  readonly idempotency_key: string;
  readonly cause_event_id: string;
  readonly cause_depth: number;
  readonly attempts: number;
  readonly deaths: number;
  readonly errors: readonly ErrorRecord[];
  readonly command_id: string | null;
  readonly replay: ReplayOrigin | null;
  readonly status: string;
  readonly queue: string;
  readonly progress: string | null;
  readonly started_at_ms: number | null;
  readonly pending: PendingState | null;
  readonly chart_id: number | null;
  /** The id of the call's permit; set only when the call is leased under its service's limits. */
  readonly permit_id?: string | null;
}

export function toEffect(row: EffectRow): EffectRecord {
  return {
    id: row.id,
    token: row.token,
    machineId: row.machine_id,
    subject: row.subject,
    revision: row.revision,
    ref: row.ref,
    kind: row.kind,
    src: row.src,
    call: row.progress === null ? row.call : { ...row.call, progress: readJson(row.progress) },
    idempotencyKey: row.idempotency_key,
    causeEventId: row.cause_event_id,
    causeDepth: row.cause_depth,
    attempts: row.attempts,
    deaths: row.deaths,
    errors: row.errors,
    ...(row.started_at_ms === null ? {} : { startedAtMs: row.started_at_ms }),
    ...(row.chart_id === null ? {} : { chartId: row.chart_id }),
    ...(row.command_id === null ? {} : { commandId: row.command_id }),
    ...(row.replay === null ? {} : { replay: row.replay }),
    ...(row.queue === "" ? {} : { queue: row.queue }),
    ...(row.pending ? { pending: row.pending } : {}),
    ...(row.permit_id ? { permitId: row.permit_id } : {}),
  };
}
