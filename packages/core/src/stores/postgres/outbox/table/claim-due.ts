import type { ClaimRequest } from "../../../../outbox/outbox-storage.ts";
import { NOW } from "../../now.ts";
import type { Statement } from "../../statement.ts";
import { claimKept, ms } from "./claim-conditions.ts";
import { idOrder, type MessageOrder } from "./message-order.ts";
import type { OutboxTable } from "./outbox-table.ts";
import { rowBytes } from "./row-values.ts";

/**
 * Claims in loose order: the messages that have been due longest. Each topic is read by index scan, regardless of other
 * topics' backlogs.
 */
export function claimDue(
  outbox: OutboxTable,
  order: MessageOrder = idOrder(outbox),
): (request: ClaimRequest, topics: readonly string[], token: string) => Statement {
  const { table, columns: c } = outbox;
  const lockWhere = (isDue: string) => `
    SELECT found.*
    FROM unnest($1::text[]) AS t (topic)
    CROSS JOIN LATERAL (
      SELECT o.${c.id} AS id, o.${order.column} AS pos, o.${c.availableAt} AS available_at, ${rowBytes(outbox)} AS bytes
      FROM ${table} o
      WHERE o.${c.status} = 'pending' AND o.${c.topic} = t.topic AND o.${c.availableAt} ${isDue}
        AND ($6::float8 = 0 OR (o.${c.createdAt} <= ${NOW} - ${ms("$6")}) IS NOT FALSE)
      ORDER BY o.${c.availableAt}, o.${order.column} LIMIT $2::int
      FOR UPDATE SKIP LOCKED) found`;
  // A row without a due time is due. It needs its own scan, because an OR would not be read in the index's order.
  const text = `
  WITH due AS MATERIALIZED (${lockWhere(`<= ${NOW}`)}
    UNION ALL ${lockWhere("IS NULL")}
  ), kept AS (
    SELECT id, pos, bytes FROM due ORDER BY available_at NULLS FIRST, pos LIMIT $2::int
  ), claimed AS (${claimKept(outbox, { leaseMs: "$3", owner: "$4", token: "$5" })}
  )
  SELECT json_build_object('rows', coalesce((SELECT json_agg(body ORDER BY pos) FROM claimed), '[]'))::text AS row`;
  return (request, topics, token) => ({
    operation: "claim messages",
    text,
    values: [
      ...[topics, request.limit, request.leaseMs, request.owner, token],
      request.visibilityDelayMs ?? 0,
    ],
  });
}
