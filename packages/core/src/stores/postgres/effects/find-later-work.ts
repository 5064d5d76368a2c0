import { LATER_CALLS_MAX, type LaterWork } from "../../../ports/later-work.ts";
import type { Sql } from "../sql.ts";

const FIND_LATER_WORK = `
  SELECT own.status, own.errors, own.deaths,
         (SELECT coalesce(json_agg(later), '[]') FROM (
            SELECT e.ref, e.src, e.status, e.cause_event_id AS "causeEventId",
                   CASE WHEN e.src = own.src THEN sagascope.whole(e.call) END AS call
            FROM sagascope.effect e WHERE e.machine_id = own.machine_id AND e.subject = own.subject AND e.revision > own.revision
            ORDER BY e.revision LIMIT ${LATER_CALLS_MAX}) later) AS calls,
         EXISTS (SELECT FROM sagascope.timer t WHERE t.machine_id = own.machine_id AND t.subject = own.subject
                   AND t.due_at <= clock_timestamp() + $2::float8 * interval '1 ms') AS "hasTimer"
  FROM sagascope.effect own WHERE own.id = $1`;

/** See `EffectStore.findLaterWork`. */
export async function findLaterWork(
  sql: Sql,
  effectId: string,
  withinMs: number,
): Promise<LaterWork | undefined> {
  return (await sql.query<LaterWork>("find later work", FIND_LATER_WORK, [effectId, withinMs]))[0];
}
