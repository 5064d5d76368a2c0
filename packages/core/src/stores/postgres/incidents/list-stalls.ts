import type { ListedStall } from "../../../alerts/engine-facts.ts";
import type { Sql } from "../sql.ts";
import type { StoredStall } from "./judge-stalls.ts";

/** A stall outlasts an outage of the workers, but not workers that no longer judge it, as after a rollback. */
const LIST = `
  SELECT facts, extract(epoch FROM statement_timestamp())::float8 * 1000 AS "nowMs" FROM sagascope.stall
  WHERE judged_at > (SELECT coalesce(max(heartbeat_at), '-infinity') FROM sagascope.worker) - interval '5 minutes'
  ORDER BY key`;

const DESCRIBE = `
  SELECT ARRAY(SELECT DISTINCT project FROM sagascope.observer WHERE topic = $2) AS projects,
         ARRAY(SELECT e.subject FROM sagascope.observed_order o
               JOIN sagascope.event e ON e.seq = o.last_seq AND e.recorded_at = o.last_at
               WHERE o.id = ANY ($1::bigint[]) ORDER BY o.arrived_at) AS subjects`;

/** The stalls that the workers last found, the largest first. `sql` must see every machine. */
export async function listStalls(sql: Sql): Promise<ListedStall[]> {
  const rows = await sql.query<{ facts: StoredStall; nowMs: number }>("list stalls", LIST);
  const stalls: ListedStall[] = [];
  for (const { facts, nowMs } of rows) {
    const { orderIds, steps: _, ranges: _ranges, ...stall } = facts;
    const [described] = await sql.query<Pick<ListedStall, "projects" | "subjects">>(
      "describe stall",
      DESCRIBE,
      [orderIds, stall.after.topic],
    );
    if (described) stalls.push({ ...stall, ...described, ageMs: nowMs - stall.sinceMs });
  }
  return stalls.sort((one, other) => other.count - one.count);
}
