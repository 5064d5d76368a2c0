import type { JsonObject } from "../../../kernel/json.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { lateOutputsOf } from "../../../ports/late-output.ts";
import type { EarlierCall, InstanceWork, OpenCall } from "../../../ports/records.ts";
import { PAUSED_DUE_AT } from "../../paused-due-at.ts";
import { type LetterRow, toLetter, UNSEALED_COLUMNS } from "../dead-letters/find-letter.ts";
import { EFFECT_COLUMNS, type EffectRow, toEffect } from "../effects/effect-row.ts";
import { lifeStart } from "../instances/life-sql.ts";
import type { Sql } from "../sql.ts";
import { TIMER_COLUMNS, type TimerRow, toTimer } from "../timers/due-timers.ts";

const rowsOf = (query: string): string => `(SELECT coalesce(json_agg(r), '[]') FROM (${query}) r)`;

/** Whether call `e` is among those that the `MemberKey` in row `k` asks for. */
export const IS_MEANT_CALL = "(k.call_key IS NULL OR e.idempotency_key = k.call_key)";

const IS_OWN = "machine_id = k.machine_id AND subject = k.subject";

/** A JSON expression for the {@link WorkRow} of the `MemberKey` in row `k`, in the project `$4`. */
export const WORK = `json_build_object(
  'calls', ${rowsOf(`
    SELECT ${EFFECT_COLUMNS},
           status = 'pending' AND leased_by IS NULL AND due_at > clock_timestamp() AND due_at < '${PAUSED_DUE_AT}' AS is_delayed,
           CASE WHEN status = 'pending' AND gate IS NOT NULL THEN coalesce((
             SELECT 'pause' FROM sagascope.service_pause p
             WHERE p.project = e.project AND p.target = e.gate AND (p.ends_at > clock_timestamp()) IS NOT FALSE), 'outage') END AS waits_for
    FROM sagascope.effect e WHERE ${IS_OWN} AND status IN ('pending', 'dead') AND ${IS_MEANT_CALL} ORDER BY e.id`)},
  'timers', ${rowsOf(`
    SELECT ${TIMER_COLUMNS} FROM sagascope.timer WHERE ${IS_OWN} AND k.call_key IS NULL ORDER BY due_at, ref`)},
  'letters', ${rowsOf(`
    SELECT ${UNSEALED_COLUMNS}, encode(sealed, 'hex') AS sealed FROM sagascope.dead_letter
    WHERE subject = k.subject AND k.call_key IS NULL AND (consumer = k.machine_id AND project = $4 AND resolved_at IS NULL) IS TRUE
    ORDER BY captured_at, id`)},
  'cause', (
    SELECT cause_id FROM sagascope.history
    WHERE ${IS_OWN} AND k.call_key IS NULL AND cause_kind = 'event' AND at >= ${lifeStart("k.machine_id", "k.subject")}
    ORDER BY revision DESC LIMIT 1))`;

const FIND_WORK = `SELECT ${WORK} AS work FROM (VALUES ($1::text, $2::text, $3::text)) AS k (machine_id, subject, call_key)`;

/** In JSON, a `bigint` is a number. */
export interface WorkRow {
  readonly calls: readonly (EffectRow & {
    readonly is_delayed: boolean;
    readonly waits_for: OpenCall["waitsFor"] | null;
  })[];
  readonly timers: readonly TimerRow[];
  readonly letters: readonly (Omit<LetterRow, "sealed"> & { readonly sealed: string | null })[];
  readonly cause: string | null;
}

/**
 * Finds the last call of each ref up to revision $4. A call counts as ended if the history has a step caused by its
 * result or failure, including a result supplied by an operator.
 */
const EARLIER_CALLS = `
  SELECT e.*, EXISTS (
    SELECT 1 FROM sagascope.history h
    WHERE h.machine_id = e.machine_id AND h.subject = e.subject AND h.revision > e.revision AND h.revision <= $4
      AND h.at >= ${lifeStart("$1", "$2")} AND h.event IN ('done.invoke.' || e.ref, 'error.platform.' || e.ref)) AS was_over,
    (SELECT coalesce(json_agg(same.late ORDER BY same.revision), '[]') FROM sagascope.effect same
     WHERE same.machine_id = e.machine_id AND same.subject = e.subject AND same.ref = e.ref
       AND same.idempotency_key = e.idempotency_key AND same.late IS NOT NULL) AS late
  FROM (
    SELECT DISTINCT ON (ref) ${EFFECT_COLUMNS} FROM sagascope.effect e
    WHERE machine_id = $1 AND subject = $2 AND kind = 'invoke' AND ref = ANY ($3::text[]) AND revision <= $4
    ORDER BY ref, revision DESC) e`;

interface EarlierRow extends EffectRow {
  readonly was_over: boolean;
  readonly late: readonly JsonObject[];
}

/** An instance's open service calls, timers and dead letters. */
export async function findWork(sql: Sql, project: string, key: InstanceKey): Promise<InstanceWork> {
  const values = [key.machineId, key.subject, null, project];
  const rows = await sql.query<{ work: WorkRow }>("list open work", FIND_WORK, values);
  return rows.map(({ work }) => toWork(work))[0] as InstanceWork;
}

export function toWork({ calls, timers, letters, cause }: WorkRow): InstanceWork {
  return {
    calls: calls.map((row) => ({
      ...toEffect({ ...row, id: String(row.id), token: String(row.token) }),
      status: row.status as OpenCall["status"],
      ...(row.is_delayed && (row.errors.length > 0 || row.pending) && { isInBackoff: true }),
      ...(row.waits_for && { waitsFor: row.waits_for }),
    })),
    timers: timers.map(toTimer),
    letters: letters.map(({ sealed, effect_id, ...row }) =>
      toLetter({
        ...row,
        effect_id: effect_id === null ? null : String(effect_id),
        sealed: sealed === null ? null : Buffer.from(sealed, "hex"),
      }),
    ),
    ...(cause === null ? {} : { causeEventId: cause }),
  };
}

/** For each ref, the last service call requested up to a revision, and whether it had ended by then. */
export async function findCalls(
  sql: Sql,
  { machineId, subject }: InstanceKey,
  refs: readonly string[],
  upToRevision: number,
): Promise<readonly EarlierCall[]> {
  if (refs.length === 0) return [];
  const values = [machineId, subject, refs, upToRevision];
  const rows = await sql.query<EarlierRow>("find service calls", EARLIER_CALLS, values);
  return rows.map((row) => ({
    ...toEffect(row),
    wasOver: row.was_over,
    ...lateOutputsOf(row.late),
  }));
}
