import { OperationRefusedError } from "../../../operations/errors.ts";
import { appendAudit } from "../audit/append-audit.ts";
import type { SqlPool } from "../sql.ts";
import { readStoredStalls, STALLED_ORDERS, STALLS_LOCK } from "./judge-stalls.ts";

const LOCK = `SELECT pg_advisory_xact_lock(${STALLS_LOCK})::text`;

const COUNT = `
  SELECT count(*)::int AS count FROM ${STALLED_ORDERS} HAVING bool_or(id = hashtextextended($2, 0))`;

/** An order that has had a new event meanwhile is at another step, and stays open. */
const RESOLVE = `
  WITH ended AS (DELETE FROM sagascope.stall WHERE key = $2)
  UPDATE sagascope.observed_order SET is_open = false, resolved_seq = last_seq
  WHERE id = ANY (ARRAY(SELECT id FROM ${STALLED_ORDERS})) AND $1::json -> step_id::text IS NOT NULL RETURNING id`;

interface ResolveRequest {
  /** One of the incident's orders. */
  readonly subject: string;
  readonly actor: string;
  /** If absent, this is a dry run that only counts the orders. */
  readonly reason?: string | undefined;
  /** The number of orders that the operator has seen. */
  readonly count?: number | undefined;
}

/**
 * Close the orders of an incident that later orders have overtaken, and audit that in the same transaction.
 *
 * @throws {OperationRefusedError} if the subject is in no such incident, or the incident has another `count`
 */
export function resolveOvertakenOrders(
  pool: SqlPool,
  { subject, actor, reason, count }: ResolveRequest,
): Promise<{ readonly count: number; readonly after: string }> {
  return pool.transaction("resolve orders", async (sql) => {
    await sql.query("wait for stalls", LOCK);
    for (const { key, ranges = {}, isOvertaken, after } of await readStoredStalls(sql)) {
      const json = JSON.stringify(ranges);
      const [found] = await sql.query<{ count: number }>("count orders", COUNT, [json, subject]);
      if (found === undefined || !isOvertaken) continue;
      if (count !== undefined && count !== found.count)
        throw new OperationRefusedError(`the incident now has ${found.count} orders, not ${count}`);
      if (reason === undefined) return { ...found, after: after.event };
      const { length } = await sql.query("resolve orders", RESOLVE, [json, key]);
      const entry = { actor, action: "orders.resolve", reason, outcome: "resolved" };
      const detail = { count: length, topic: after.topic };
      await appendAudit(sql, [{ ...entry, target: `orders after ${after.event}`, detail }]);
      return { count: length, after: after.event };
    }
    throw new OperationRefusedError(
      `'${subject}' is in no incident of orders that later ones have overtaken; 'sagascope doctor' lists the incidents`,
    );
  });
}
