import { START_EVENT } from "../../../envelope/event-names.ts";
import { DEFAULT_RECEIPT_TTL_MS } from "../../../inbox/receipt.ts";
import type { ErasedKind } from "../../../operations/erasure/erasure.ts";
import type { Sql } from "../sql.ts";
import { ANNOTATIONS, type ErasedRows, IS_RECEIPT, RECORDS, WORK } from "./erased-tables.ts";
import type { ErasureScope } from "./find-scope.ts";
import { namedQuery } from "./named-query.ts";
import { noCounts } from "./plan-erasure.ts";
import { wakeRemainingParents } from "./remaining-parents.ts";

const ENSURE_SALT = `
  INSERT INTO sagascope.setting (key, value) VALUES ('erasure.salt', to_json(gen_random_uuid()::text)) ON CONFLICT DO NOTHING`;

const DEFAULT_WINDOW_END = `clock_timestamp() + interval '${DEFAULT_RECEIPT_TTL_MS} milliseconds'`;

/** The longest deduplication window among the subjects' receipts, counted from now. A lasting one ends with its instance. */
const FIND_WINDOW_END = `
  SELECT greatest(${DEFAULT_WINDOW_END},
                  max(coalesce(clock_timestamp() + (expires_at - recorded_at), 'infinity')))::text AS until
  FROM sagascope.inbox x WHERE ${IS_RECEIPT} AND review_at IS NULL`;

/**
 * A parent's start of its child is never redelivered. Its identity is not kept, because it would also match the start
 * from a new parent with the same subject.
 */
const EVENT_DIGESTS = `
  (CASE WHEN NOT (starts_with(g.topic, '@') AND starts_with(g.source, 'xsm/') AND g.type = '${START_EVENT}')
        THEN sagascope.event_identity(g.topic, g.source, g.subject, g.id, g.type, g.envelope) END, :until),
  (ARRAY['copy', g.subject, g.id], :until)`;

/**
 * The digests that each deleted row `g` leaves in `erased_message`, with their expiry. Triggers defined in that table's
 * migration look them up.
 */
const DIGESTS: Readonly<Record<string, string>> = {
  event: EVENT_DIGESTS,
  scheduled_event: EVENT_DIGESTS,
  inbox: `(ARRAY['receipt', g.scope, g.key],
    CASE WHEN g.review_at IS NULL THEN coalesce(g.expires_at, 'infinity') ELSE ${DEFAULT_WINDOW_END} END)`,
  dead_letter: `
    (CASE WHEN g.source = 'external' THEN ARRAY['import', g.consumer, g.work_key] END, :until),
    (CASE WHEN g.envelope_id IS NOT NULL THEN ARRAY['copy', g.subject, g.envelope_id] END, :until)`,
  // This digest expires after an hour, because only a step that was in flight can still hold the erased snapshot.
  instance:
    "(ARRAY['instance', g.machine_id, g.subject, g.revision::text], clock_timestamp() + interval '1 hour')",
};

/** Counts erased running instances as ended, so that the started and ended counters still balance. */
const COUNT_ENDED = `, ended AS (
  INSERT INTO sagascope.work_entry (project, machine_id, cancelled)
  SELECT project, machine_id, count(*) FROM changed WHERE status = 'active' GROUP BY 1, 2)`;

export interface ErasedTotals {
  readonly counts: Record<ErasedKind, number>;
  /** Instances that were running when they were deleted. */
  readonly running: number;
}

/**
 * Delete a scope's rows, except audit log rows, in the caller's transaction.
 *
 * A statement waits for a committing worker but does not see the rows that the commit adds, so work is deleted
 * repeatedly until none is left. A worker that commits later finds its delivery, call, timer or command gone, and
 * writes nothing.
 */
export async function eraseRows(sql: Sql, scope: ErasureScope): Promise<ErasedTotals> {
  await sql.query("ensure erasure salt", ENSURE_SALT);
  const [window] = await namedQuery<{ until: string }>(
    sql,
    "find deduplication window",
    FIND_WINDOW_END,
    scope,
  );
  const values = { ...scope, until: window?.until };
  const counts = noCounts();
  let running = 0;

  const change = async (steps: readonly ErasedRows[]): Promise<number> => {
    let changed = 0;
    for (const step of steps) {
      const [row] = await namedQuery<{ n: number; running: number }>(
        sql,
        `erase from ${step.table}`,
        statementOf(step),
        values,
      );
      if (step.kind !== undefined) counts[step.kind] += row?.n ?? 0;
      changed += row?.n ?? 0;
      running += row?.running ?? 0;
    }
    return changed;
  };

  await change(ANNOTATIONS);
  let isSettled = false;
  while (!isSettled) {
    while ((await change(WORK)) > 0);
    await change(RECORDS);
    // Delete work once more: an event that arrived meanwhile may have been deleted without its delivery.
    isSettled = (await change(WORK)) === 0;
  }
  await wakeRemainingParents(sql, scope);
  return { counts, running };
}

function statementOf({ table, where, set }: ErasedRows): string {
  const change =
    set === undefined
      ? `DELETE FROM sagascope.${table} x`
      : `UPDATE sagascope.${table} x SET ${set}`;
  const digests = set === undefined ? DIGESTS[table] : undefined;
  // A reused subject keeps its receipts, and a digest could drop an event of its current instance.
  const isWhole = table === "inbox" ? "true" : "(g.subject = ANY (:reused)) IS NOT TRUE";
  const remembered = `, remembered AS (
    INSERT INTO sagascope.erased_message AS m (digest, expires_at)
    SELECT sagascope.erased_digest(VARIADIC d.parts), max(d.until)
    FROM changed g, LATERAL (VALUES ${digests}) d (parts, until) WHERE d.parts IS NOT NULL AND ${isWhole} GROUP BY 1
    ON CONFLICT (digest) DO UPDATE SET expires_at = greatest(m.expires_at, excluded.expires_at))`;
  const deletesInstances = table === "instance" && set === undefined;
  // Delete an erased event's deliveries in the same statement. If the event has just arrived, its deliveries for other
  // consumers can be found only through it.
  const undelivered =
    ", undelivered AS (DELETE FROM sagascope.delivery WHERE event_seq = ANY (ARRAY(SELECT seq FROM changed)))";
  return `
    WITH changed AS (${change} WHERE ${where} RETURNING x.*)
    ${digests === undefined ? "" : remembered} ${deletesInstances ? COUNT_ENDED : ""} ${table === "event" ? undelivered : ""}
    SELECT count(*)::int AS n, ${deletesInstances ? "count(*) FILTER (WHERE status = 'active')::int" : "0"} AS running FROM changed`;
}
