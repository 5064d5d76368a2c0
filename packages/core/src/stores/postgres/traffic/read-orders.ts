// Reads observed subjects as their event types and times. No statement reads an envelope's data.

import { groupBy } from "../../../kernel/group-by.ts";
import type { Order, OrderEvent } from "../../../operations/diagnosis/usually-next.ts";
import { findSender, isFinalType, type KnownServices } from "../../../projects/senders.ts";
import { listImportedServices } from "../documents/list-services.ts";
import { sentAtOf } from "../outbox/event-rows.ts";
import type { Sql } from "../sql.ts";
import { LIST_OBSERVERS } from "../subjects/subject-statement.ts";

/** A subject with more events is no order, but something long-lived, such as a customer. */
const EVENTS_MAX = 200;
/** How many events are drawn for a sample. Those that begin an order bring it in: 500 orders, if each has five events. */
const DRAWS = 2_500;

const IS_OBSERVED = "topic = ANY ($1::text[]) AND machine_id IS NULL";
/** A backlog is stored topic by topic, so its stored order says nothing. */
const IS_LIVE = `recorded_at < ${sentAtOf("e")} + interval '2 seconds'`;
/** The condition is on `recorded_at`, which prunes partitions. */
const IS_RECENT = "recorded_at >= to_timestamp($3::float8 / 1000) - interval '30 days'";

/** Each type of a subject's events, by the first time that it was sent. NULL if there are none, or too many. */
const typesOf = (subject: string, condition = "true"): string => `(
  SELECT json_agg(t ORDER BY "firstMs", seq) FROM (
    SELECT topic, source, type, min(ms) AS "firstMs", max(ms) AS "lastMs", min(seq) AS seq, count(*),
           CASE WHEN bool_and(is_live) THEN min(seq) END AS "liveSeq" FROM (
      SELECT topic, source, type, seq, ${IS_LIVE} AS is_live, extract(epoch FROM ${sentAtOf("e")}) * 1000 AS ms FROM sagascope.event e
      WHERE subject = ${subject} AND ${IS_OBSERVED} AND ${condition} LIMIT ${EVENTS_MAX + 1}) own
    GROUP BY 1, 2, 3) t
  HAVING sum(count) <= ${EVENTS_MAX})`;

const ORDERS = `SELECT s.subject, ${typesOf("s.subject")} AS types FROM unnest($2::text[]) AS s (subject)`;

/**
 * Without the hash, a stride that is a multiple of an order's length could miss every first event. Taking an order only for
 * its first event keeps longer orders from being drawn more often.
 */
const SAMPLE = `
  WITH span AS MATERIALIZED (
    SELECT min(seq) AS low, ($2::bigint - min(seq)) / ${DRAWS} + 1 AS stride FROM sagascope.event WHERE ${IS_RECENT}
  ), drawn AS MATERIALIZED (
    SELECT seq, subject FROM sagascope.event
    WHERE seq = ANY (ARRAY(SELECT low + i * stride + abs(hashint4(i) % stride) FROM span, generate_series(0, (SELECT ${DRAWS - 1})) i))
      AND seq <= $2::bigint AND ${IS_RECENT} AND ${IS_OBSERVED} AND subject <> ''
  ), begun AS MATERIALIZED (
    SELECT subject FROM drawn d WHERE seq = (
      SELECT seq FROM sagascope.event WHERE subject = d.subject AND ${IS_RECENT} AND ${IS_OBSERVED} ORDER BY seq LIMIT 1))
  SELECT b.subject, ${typesOf("b.subject", IS_RECENT)} AS types FROM begun b`;

interface TypeRow extends Pick<OrderEvent, "firstMs" | "lastMs"> {
  readonly topic: string;
  readonly source: string;
  readonly type: string;
  readonly liveSeq: number | null;
}

/** Orders by their subjects. */
export type Orders = ReadonlyMap<string, Order>;

export async function readKnownServices(sql: Sql): Promise<KnownServices> {
  return {
    observers: await sql.query("list observers", LIST_OBSERVERS),
    services: await listImportedServices(sql),
  };
}

/** The topics on which an observer or a document expects events of external services. */
export function observedTopicsOf({ observers, services = [] }: KnownServices): string[] {
  const all = [...observers, ...services.flatMap(({ passages }) => passages)];
  return [...new Set(all.map(({ topic }) => topic))];
}

/** Those of the subjects that are orders. */
export function readOrders(
  sql: Sql,
  known: KnownServices,
  subjects: readonly string[],
): Promise<Orders> {
  return queryOrders(sql, known, ORDERS, [subjects]);
}

/** An even sample of the orders that began between 30 days before `recordedAtMs` and the event `seq`. */
export function sampleOrders(
  sql: Sql,
  known: KnownServices,
  { seq, recordedAtMs }: { readonly seq: string; readonly recordedAtMs: number },
): Promise<Orders> {
  return queryOrders(sql, known, SAMPLE, [seq, recordedAtMs]);
}

async function queryOrders(
  sql: Sql,
  known: KnownServices,
  text: string,
  values: readonly unknown[],
): Promise<Orders> {
  const rows = await sql.query<{ subject: string; types: readonly TypeRow[] | null }>(
    "read orders",
    text,
    [observedTopicsOf(known), ...values],
  );
  return new Map(
    rows.flatMap(({ subject, types }) => (types ? [[subject, toOrder(known, types)]] : [])),
  );
}

/** Several sources can be one sender, such as the replicas of a service. */
function toOrder(known: KnownServices, rows: readonly TypeRow[]): Order {
  const events = rows.map((row): OrderEvent => {
    const { topic, type, firstMs, lastMs } = row;
    const service = findSender(known, row);
    const key = JSON.stringify([topic, service, type]);
    const kind = { event: type, service, topic };
    const liveSeq = row.liveSeq ?? undefined;
    return { key, kind, firstMs, lastMs, liveSeq, isFinal: isFinalType(known, row) };
  });
  return [...groupBy(events, ({ key }) => key).values()].flatMap((same) =>
    same[0] ? { ...same[0], lastMs: Math.max(...same.map(({ lastMs }) => lastMs)) } : [],
  );
}
