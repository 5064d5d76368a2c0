import { ms } from "./claim-conditions.ts";
import type { OutboxTable } from "./outbox-table.ts";
import { fittingError, pastTime, payloadOrEmpty } from "./row-values.ts";

/** Matches messages still held under the given tokens. $1: ids, $2: the same as text, $3: one token per id. */
const held = ({ columns: c, idType }: OutboxTable) =>
  `o.${c.id} = ANY ($1::${idType}[]) AND o.${c.status} = 'pending' AND o.${c.id}::text = r.id AND o.${c.token}::text = r.token`;
const RECEIPTS = "unnest($2::text[], $3::text[]) AS r (id, token)";
const clearLease = ({ columns: c }: OutboxTable) => `${c.token} = NULL, ${c.owner} = NULL`;

/** Each statement returns one row per message that it changed. */
export interface Settlements {
  readonly complete: string;
  /** Releases messages without counting the delivery. $4: delay in milliseconds. */
  readonly handBack: string;
  /** Schedules retries. $4: delays, $5: errors, $6: whether each counts as an attempt. */
  readonly retry: string;
  /** Extends leases and returns `id`. $4: lease duration in milliseconds. */
  readonly renew: string;
}

/** The statements that end or extend a claim. */
export function settlementsOf(outbox: OutboxTable): Settlements {
  const { table, columns: c, onDelivered } = outbox;
  const due = (delay: string) => `${c.availableAt} = clock_timestamp() + ${ms(delay)}`;
  return {
    complete:
      onDelivered === "delete"
        ? `DELETE FROM ${table} o USING ${RECEIPTS} WHERE ${held(outbox)} RETURNING 1 AS done`
        : `UPDATE ${table} o SET ${c.status} = 'delivered', ${c.settledAt} = clock_timestamp(), ${clearLease(outbox)}
           FROM ${RECEIPTS} WHERE ${held(outbox)} RETURNING 1 AS done`,
    // A message released with no delay regains its original place in the order. Otherwise a steady stream of newer
    // messages would always come first.
    handBack: `
      UPDATE ${table} o
      SET ${c.availableAt} = CASE WHEN $4::float8 = 0 THEN least(o.${c.createdAt}, clock_timestamp())
                                  ELSE clock_timestamp() + ${ms("$4")} END,
          ${c.deliveries} = o.${c.deliveries} - 1, ${clearLease(outbox)}
      FROM ${RECEIPTS} WHERE ${held(outbox)} RETURNING 1 AS done`,
    retry: `
      UPDATE ${table} o
      SET ${due("r.delay")}, ${c.lastError} = ${fittingError("r.error", table, outbox)}, ${c.attempts} = o.${c.attempts} + r.counts::int,
          ${c.deliveries} = o.${c.deliveries} - (NOT r.counts)::int,
          ${c.firstFailedAt} = coalesce(o.${c.firstFailedAt}, clock_timestamp()), ${clearLease(outbox)}
      FROM unnest($2::text[], $3::text[], $4::float8[], $5::text[], $6::boolean[]) AS r (id, token, delay, error, counts)
      WHERE ${held(outbox)} RETURNING 1 AS done`,
    renew: `
      UPDATE ${table} o SET ${due("$4")}
      FROM ${RECEIPTS} WHERE ${held(outbox)} RETURNING o.${c.id}::text AS id`,
  };
}

/**
 * Dead-letters messages in one statement. $4: reasons, $5: errors, $6: whether the last attempt counts, $7: whether the
 * dead letter starts out resolved.
 */
export function deadLetterStatement(outbox: OutboxTable): string {
  const { table, deadLetterTable, columns: c } = outbox;
  const given = `unnest($2::text[], $3::text[], $4::text[], $5::text[], $6::boolean[], $7::boolean[])
    AS r (id, token, reason, error, counts, resolved)`;
  const resolvedAt = "CASE WHEN r.resolved THEN clock_timestamp() END";
  if (deadLetterTable === undefined) {
    return `
      UPDATE ${table} o
      SET ${c.status} = 'dead', ${c.lastError} = ${fittingError("r.error", table, outbox)}, ${c.attempts} = o.${c.attempts} + r.counts::int,
          ${c.settledAt} = ${resolvedAt}, ${clearLease(outbox)}
      FROM ${given} WHERE ${held(outbox)} RETURNING 1 AS done`;
  }
  const kept = [c.id, c.topic, c.key, c.payload, c.headers, c.deliveries, c.createdAt];
  // The dead-letter table allows no NULL in these columns, although a mapped table may.
  const values = [
    `o.${c.id}`,
    `coalesce(o.${c.topic}, '')`,
    `o.${c.key}`,
    payloadOrEmpty(outbox),
    `coalesce(o.${c.headers}, '{}')`,
    `o.${c.deliveries}`,
    pastTime(`o.${c.createdAt}`),
  ];
  return `
    WITH gone AS (
      DELETE FROM ${table} o USING ${given} WHERE ${held(outbox)}
      RETURNING ${kept.map((column, at) => `${values[at]} AS ${column}`).join(", ")}, o.${c.attempts} + r.counts::int AS tried,
                ${fittingError("r.error", deadLetterTable, outbox)} AS why, r.reason, ${resolvedAt} AS resolved_at
    )
    INSERT INTO ${deadLetterTable} (${kept.join(", ")}, ${c.attempts}, ${c.lastError}, reason, resolved_at)
    SELECT ${kept.join(", ")}, tried, why, reason, resolved_at FROM gone RETURNING 1 AS done`;
}
