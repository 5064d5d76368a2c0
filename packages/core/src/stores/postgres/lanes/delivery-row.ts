import { RANK } from "../../../kernel/priority.ts";
import type { DeliveryRecord } from "../../../ports/records.ts";
import { DELIVERED_ENVELOPE } from "../outbox/received-envelope.ts";
import { isReferringSql } from "../results/referring-text.ts";
import type { TextRow } from "../statement.ts";
import { waitsForTimer } from "../timers/timer-order.ts";
import { toInstanceRecord } from "./load-work.ts";

/** `scheduled_for` counts only for a client's event, because an intake also uses it to backdate the events of a backlog. */
const ACCEPTED_AT =
  "least(d.created_at, CASE WHEN starts_with(d.topic, '@') THEN d.scheduled_for END)";

/**
 * Columns of a delivery `d` and its event `e`. Values that are usually zero or empty are returned as NULL, because
 * every other value costs the worker a string allocation.
 *
 * @param bytesMax - a parameter with the size above which the envelope is NULL. The stored size is tested first, because
 *   that reads no large value.
 */
export const deliveryColumns = (bytesMax: string): string => `
  d.id, d.shard, d.kind = 'relay', d.sink, d.subject, d.topic,
  CASE WHEN pg_column_size(e.envelope) <= ${bytesMax}::bigint AND octet_length(e.envelope::text) <= ${bytesMax}
    AND (e.unmasked IS NULL OR octet_length(e.unmasked::text) <= ${bytesMax}) THEN ${DELIVERED_ENVELOPE} END,
  CASE WHEN d.kind <> 'relay' THEN (
    SELECT r.event FROM sagascope.subscription r WHERE r.topic = d.topic AND r.type = e.type AND r.sink = d.sink) END,
  nullif(d.deliveries, 0), nullif(d.attempts, 0), nullif(d.errors::text, '[]'),
  CASE WHEN d.due_at > clock_timestamp() THEN date_part('epoch', d.due_at - clock_timestamp()) * 1000 END,
  ${waitsForTimer("d")}, d.event_seq,
  (date_part('epoch', statement_timestamp() - d.created_at) * 1000)::bigint, d.priority,
  (date_part('epoch', ${ACCEPTED_AT}) * 1000)::bigint`;

/**
 * Columns of a delivery's instance `i`, which follow {@link deliveryColumns}. A snapshot that is large or has references is left
 * to the batch, which limits what it loads.
 */
export const INSTANCE_COLUMNS = `
  i.chart_id, i.revision, i.status, i.phase, array_to_json(i.states),
  CASE WHEN octet_length(i.snapshot::text) <= 65536 AND NOT ${isReferringSql("i.snapshot")} THEN i.snapshot END, i.correlation_id`;

/** Column positions. Column 0 holds the read's metadata. */
const AT = {
  id: 1,
  shard: 2,
  isRelay: 3,
  sink: 4,
  subject: 5,
  topic: 6,
  envelope: 7,
  event: 8,
  deliveries: 9,
  attempts: 10,
  errors: 11,
  dueInMs: 12,
  waitsForTimer: 13,
  eventSeq: 14,
  waitedMs: 15,
  priority: 16,
  acceptedAtMs: 17,
  instance: 18,
} as const;

/** Whether a row holds a delivery, as opposed to only the read's metadata. */
export function isDeliveryRow(row: TextRow): boolean {
  return row[AT.id] !== null;
}

/**
 * The delivery in a row, with its instance if the read included instances.
 *
 * @param tokens - the fencing tokens that the read verified, by shard
 */
export function toDeliveryRecord(row: TextRow, tokens: readonly (string | null)[]): DeliveryRecord {
  const shard = Number(row[AT.shard]);
  const errors = row[AT.errors];
  const rank = row[AT.priority];
  return {
    id: row[AT.id] ?? "",
    fence: { shard, token: tokens[shard] ?? "" },
    kind: row[AT.isRelay] === "t" ? "relay" : "queue",
    sink: row[AT.sink] ?? "",
    subject: row[AT.subject] ?? "",
    topic: row[AT.topic] ?? "",
    envelope: row[AT.envelope] ?? "",
    eventSeq: row[AT.eventSeq] ?? undefined,
    event: row[AT.event] ?? undefined,
    ...(rank ? { priority: Number(rank) === RANK.high ? "high" : "low" } : {}),
    deliveries: Number(row[AT.deliveries] ?? 0),
    attempts: Number(row[AT.attempts] ?? 0),
    errors: errors ? JSON.parse(errors) : [],
    dueInMs: Math.max(0, Number(row[AT.dueInMs] ?? 0)),
    waitedMs: Math.max(0, Number(row[AT.waitedMs])),
    acceptedAtMs: Number(row[AT.acceptedAtMs]),
    ...(row[AT.envelope] === null ? { isLarge: true } : {}),
    ...(row[AT.waitsForTimer] === "t" ? { waitsForTimer: true } : {}),
    instance: row.length > AT.instance ? instanceOf(row) : undefined,
  };
}

function instanceOf(row: TextRow): DeliveryRecord["instance"] {
  if (row[AT.instance] === null) return "none";
  return toInstanceRecord([row[AT.sink] ?? "", row[AT.subject] ?? "", ...row.slice(AT.instance)]);
}
