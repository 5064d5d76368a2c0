import type { Sql } from "../sql.ts";
import { HAS_OPEN_ORDER } from "./summarize-steps.ts";

const STEPS_MAX = 500;

const HAS_OPEN = `SELECT 1 AS one FROM sagascope.observed_step s WHERE ${HAS_OPEN_ORDER} LIMIT 1`;

/**
 * Whether the step `s` ends a side branch, such as a cancellation: no order has left it, and another step has at least as many
 * event types.
 */
const IS_SIDE_END = `json_array_length(summary -> 'next') = 0 AND EXISTS (
  SELECT FROM sagascope.observed_step other
  WHERE other.id <> s.id AND other.kind = s.kind AND json_array_length(other.types) >= json_array_length(s.types))`;

/** Without `finalTypes` every order is open, so the steps at which orders end are left out. */
const IN_PROGRESS = `
  SELECT e.subject, o.arrived_at AS at FROM (
    SELECT o.* FROM (
      SELECT id FROM sagascope.observed_step s WHERE (summary ->> 'isEnd')::boolean IS NOT TRUE AND ${HAS_OPEN_ORDER}
        AND (${IS_SIDE_END}) IS NOT TRUE
      ORDER BY sampled DESC, id LIMIT ${STEPS_MAX}) s
    CROSS JOIN LATERAL (
      SELECT * FROM sagascope.observed_order WHERE step_id = s.id AND is_open ORDER BY arrived_at DESC LIMIT $1) o
    ORDER BY o.arrived_at DESC LIMIT $1) o
  CROSS JOIN LATERAL (SELECT subject FROM sagascope.event WHERE seq = o.last_seq AND recorded_at = o.last_at LIMIT 1) e
  ORDER BY o.arrived_at DESC`;

/** Whether an observed order has no final event, and no machine follows it. */
export async function hasOpenOrders(sql: Sql): Promise<boolean> {
  return (await sql.query("check for open orders", HAS_OPEN)).length > 0;
}

/** The observed orders that have most recently reached a step that is no end. */
export function listOrdersInProgress(
  sql: Sql,
  limit: number,
): Promise<readonly { readonly subject: string; readonly at: Date }[]> {
  return sql.query("list orders in progress", IN_PROGRESS, [limit]);
}
