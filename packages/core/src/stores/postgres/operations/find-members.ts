import type { FamilyMember, InstanceRecord } from "../../../ports/records.ts";
import type { MemberKey } from "../../../ports/step-commit.ts";
import { noteLoaded } from "../results/refer-to-results.ts";
import { isReferringSql } from "../results/referring-text.ts";
import type { Sql } from "../sql.ts";
import {
  ACTIONS,
  IS_CANCEL_REQUESTED,
  type PastCallRow,
  SAGA_RECORDS,
  type SagaRecordsRow,
  toPastCall,
  toSagaRecords,
} from "./find-past.ts";
import { IS_MEANT_CALL, toWork, WORK, type WorkRow } from "./find-work.ts";

/** The rows `k` of the arrays in `$1` to `$3`; see {@link memberKeyValues}. */
export const MEMBER_KEYS =
  "unnest($1::text[], $2::text[], $3::text[]) WITH ORDINALITY AS k (machine_id, subject, call_key, at)";

/** The `FamilyMember.version` of `k`. It is derived from the rows, so it also shows what earlier releases write. */
export const MEMBER_VERSION = `coalesce(md5(nullif(concat(
  (SELECT m.undone_by_hand::text FROM sagascope.instance m WHERE m.machine_id = k.machine_id AND m.subject = k.subject),
  (SELECT string_agg(row(e.id, e.status, e.command_id, e.late, e.found, e.notes, e.items -> 'isSupplied', e.items -> 'answer')::text, '' ORDER BY e.id)
   FROM sagascope.effect e
   WHERE e.machine_id = k.machine_id AND e.subject = k.subject AND ${IS_MEANT_CALL}
     AND (e.status = 'dead' OR num_nonnulls(e.command_id, e.late, e.found, e.notes, e.items -> 'isSupplied', e.items -> 'answer') > 0)),
  (SELECT string_agg(row(l.id, l.occurrences, l.resolution, l.sent_occurrence)::text, '' ORDER BY l.id)
   FROM sagascope.dead_letter l
   WHERE l.subject = k.subject AND (l.consumer = k.machine_id AND l.source IN ('effect', 'state')) IS TRUE)), '')), '')`;

/** One statement, so that the records and their version agree. */
const FIND_MEMBERS = `
  SELECT CASE WHEN i.subject IS NOT NULL THEN json_build_object(
           'machineId', i.machine_id, 'subject', i.subject, 'chartId', i.chart_id, 'revision', i.revision, 'status', i.status,
           'phase', i.phase, 'states', i.states, 'snapshot', sagascope.whole(i.snapshot), 'correlationId', i.correlation_id) END AS instance,
         CASE WHEN ${isReferringSql("i.snapshot")} THEN i.snapshot::text END AS stored,
         ${WORK} AS work, ${MEMBER_VERSION} AS version, CASE WHEN k.call_key IS NULL THEN ${SAGA_RECORDS} END AS records,
         CASE WHEN k.call_key IS NULL THEN (SELECT json_agg(r) FROM (${ACTIONS}) r) END AS actions,
         k.call_key IS NULL AND ${IS_CANCEL_REQUESTED} AS is_cancel_requested,
         (extract(epoch FROM clock_timestamp() - i.finished_at) * 1000)::float8 AS finished_ms_ago
  FROM ${MEMBER_KEYS} LEFT JOIN LATERAL (
    SELECT * FROM sagascope.instance WHERE machine_id = k.machine_id AND subject = k.subject LIMIT 1) i ON true
  ORDER BY k.at`;

interface Row {
  readonly instance: InstanceRecord | null;
  /** The stored snapshot, if it has references. */
  readonly stored: string | null;
  readonly records: SagaRecordsRow | null;
  readonly version: string;
  readonly work: WorkRow;
  readonly actions: readonly PastCallRow[] | null;
  readonly is_cancel_requested: boolean;
  readonly finished_ms_ago: number | null;
}

export function memberKeyValues(keys: readonly MemberKey[]): readonly (string | null)[][] {
  return [
    keys.map(({ machineId }) => machineId),
    keys.map(({ subject }) => subject),
    keys.map(({ callKey }) => callKey ?? null),
  ];
}

/** See `LaneStore.findMembers`. */
export async function findMembers(
  sql: Sql,
  project: string,
  keys: readonly MemberKey[],
): Promise<readonly FamilyMember[]> {
  const values = [...memberKeyValues(keys), project];
  const rows = await sql.query<Row>("read family members", FIND_MEMBERS, values);
  for (const { instance, stored } of rows)
    if (instance && stored) noteLoaded(instance.snapshot, stored);
  return rows.map((row, at) => ({
    ...(keys[at] as MemberKey),
    instance: row.instance ?? undefined,
    work: toWork(row.work),
    finishedMsAgo: row.finished_ms_ago ?? undefined,
    past: row.records
      ? { ...toSagaRecords(row.records), isCancelRequested: row.is_cancel_requested }
      : undefined,
    actions: row.actions?.map(toPastCall) ?? [],
    version: row.version,
  }));
}
