import type { Position } from "../../../operations/diagnosis/place.ts";
import { isOwnStep } from "../instances/life-sql.ts";
import type { Sql } from "../sql.ts";

const EVENT_EXISTS = `
  AND (h.cause_kind <> 'event' OR h.cause_seq IS NULL OR EXISTS (SELECT FROM sagascope.event e WHERE e.seq = h.cause_seq OFFSET 0))`;

/** Retention keeps everything for at least a day. */
const RETAINED_MS_MIN = 86_400_000;

/**
 * Whether retention has deleted the first transition of one of these instances, or the event that caused it.
 *
 * @param isPartial - whether `sql` can read only some machines, so that a missing event may only be hidden
 */
export async function hasExpired(
  sql: Sql,
  instances: readonly (Position & { readonly startedAt: Date })[],
  isPartial: boolean,
): Promise<boolean> {
  const old = instances.filter((one) => Date.now() - one.startedAt.getTime() > RETAINED_MS_MIN);
  if (old.length === 0) return false;
  const rows = await sql.query(
    "find expired history",
    `SELECT FROM unnest($1::text[], $2::text[]) AS k (machine_id, subject) CROSS JOIN LATERAL (
       SELECT * FROM sagascope.instance WHERE machine_id = k.machine_id AND subject = k.subject LIMIT 1) i
     WHERE i.revision > 0 AND NOT EXISTS (
       SELECT FROM sagascope.history h WHERE ${isOwnStep("h", "i")} AND h.revision = 1 ${isPartial ? "" : EVENT_EXISTS} OFFSET 0)
     LIMIT 1`,
    [old.map(({ machineId }) => machineId), old.map(({ subject }) => subject)],
  );
  return rows.length > 0;
}
