import type { OutboxTable } from "./outbox-table.ts";
import { counter, fittingRows, pastTime, ROW_BYTES_MAX } from "./row-values.ts";

/** SQL for an interval of `parameter` milliseconds. */
export function ms(parameter: string): string {
  return `(${parameter}::float8 * interval '1 ms')`;
}

/**
 * The UPDATE that leases rows and returns each as JSON. It takes the leading rows of the `kept` CTE, which has the
 * columns `id`, `pos` and `bytes`, as far as they fit in one batch.
 */
export function claimKept({ table, columns: c, payload }: OutboxTable, from: ClaimParameters) {
  const ifFits = (value: string) => `CASE WHEN k.bytes <= ${ROW_BYTES_MAX} THEN ${value} END`;
  return `
  UPDATE ${table} o
  SET ${c.token} = ${from.token}::uuid, ${c.owner} = ${from.owner}::text,
      ${c.availableAt} = clock_timestamp() + ${ms(from.leaseMs)},
      ${c.deliveries} = ${counter(`o.${c.deliveries}`)} + 1, ${c.attempts} = ${counter(`o.${c.attempts}`)}
  FROM (${fittingRows("kept", "o.pos")}) k WHERE o.${c.id} = k.id
  RETURNING k.pos, json_build_object(
    'id', o.${c.id}::text, 'topic', o.${c.topic}, 'key', o.${c.key}::text, 'bytes', k.bytes,
    'headers', ${ifFits(`o.${c.headers}`)},
    'payload', ${ifFits(`encode(${payload.read(`o.${c.payload}`)}, 'base64')`)},
    'attempts', o.${c.attempts}, 'deliveries', o.${c.deliveries},
    'createdAtMs', extract(epoch FROM ${pastTime(`o.${c.createdAt}`)}) * 1000,
    'failingForMs', CASE WHEN o.${c.firstFailedAt} IS NULL THEN 0
      ELSE extract(epoch FROM clock_timestamp() - ${pastTime(`o.${c.firstFailedAt}`)}) * 1000 END) AS body`;
}

/** The placeholders, such as `$3`, that hold each value in a claim statement. */
export interface ClaimParameters {
  readonly token: string;
  readonly owner: string;
  readonly leaseMs: string;
}
