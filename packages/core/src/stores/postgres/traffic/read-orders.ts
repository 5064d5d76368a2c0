// Reads observed subjects from their events. Of an envelope's data, only a hash of a `compareBy` value leaves the database.

import { groupBy } from "../../../kernel/group-by.ts";
import type { Order, OrderEvent } from "../../../operations/diagnosis/observed-order.ts";
import { typeKeyOf } from "../../../operations/diagnosis/step-summary.ts";
import { findSender, isFinalType, type KnownServices } from "../../../projects/senders.ts";
import { listImportedServices } from "../documents/list-services.ts";
import { escapedJson } from "../escaped-json.ts";
import type { Sql } from "../sql.ts";
import { LIST_OBSERVERS } from "../subjects/subject-statement.ts";
import { EVENTS_MAX, orderEventsOf } from "./order-events.ts";

/** For the event `e`, with the observed topics as $1. */
export const IS_OBSERVED = "e.topic = ANY ($1::text[]) AND e.machine_id IS NULL";
/** A backlog is stored topic by topic, so its stored order says nothing. */
const IS_LIVE = "recorded_at < sent_at + interval '2 seconds'";

const COMPARED = `CASE WHEN e.topic = ANY ($3::text[]) THEN (
  SELECT json_object_agg(path, hashtext(value)) FROM unnest($3::text[], $4::text[]) AS c (topic, path),
    LATERAL (SELECT ${escapedJson("e.envelope")} #>> string_to_array('data.' || path, '.') AS value OFFSET 0) v
  WHERE c.topic = e.topic AND value IS NOT NULL) END`;

/** Whether a machine has an instance of the subject, or is about to get one of its events. */
const IS_FOLLOWED = `(
  EXISTS (SELECT FROM sagascope.instance i WHERE i.subject = s.subject OFFSET 0)
  OR EXISTS (SELECT FROM sagascope.delivery d
             WHERE hashtext(d.subject) = hashtext(s.subject) AND d.subject = s.subject AND d.kind = 'queue' OFFSET 0))`;

/** Each type of a subject's events, by the first time that it was sent. A retry adds no type. `types` is null if there are none, or too many. */
const ORDERS = `
  SELECT hashtextextended(s.subject, 0)::text AS id, o.types, o.newest[1] AS "lastSeq", o.newest[2] AS "lastAt",
         o.has_published OR ${IS_FOLLOWED} AS "isFollowed"
  FROM unnest($2::text[]) AS s (subject) LEFT JOIN LATERAL (
    SELECT json_agg(json_build_object('topic', topic, 'source', source, 'type', type, 'firstMs', first_ms, 'lastMs', last_ms,
                                      'liveSeq', live_seq, 'compared', compared) ORDER BY first_ms, seq)
             FILTER (WHERE is_observed AND count > 0) AS types,
           string_to_array((array_agg(newest ORDER BY last_seq DESC) FILTER (WHERE is_observed))[1], '|') AS newest,
           bool_or(NOT is_observed) AS has_published
    FROM (
      SELECT topic, source, type, is_observed, min(ms) FILTER (WHERE NOT is_retry) AS first_ms, max(ms) AS last_ms,
             min(seq) AS seq, max(seq) AS last_seq, count(*) FILTER (WHERE NOT is_retry),
             CASE WHEN bool_and(is_live) THEN min(seq) END AS live_seq,
             (array_agg(compared ORDER BY ms, seq) FILTER (WHERE compared IS NOT NULL))[1] AS compared,
             (array_agg(seq || '|' || (to_json(recorded_at) #>> '{}') ORDER BY seq DESC))[1] AS newest
      FROM (
        SELECT topic, source, type, seq, recorded_at, is_retry, machine_id IS NULL AS is_observed, ${IS_LIVE} AS is_live,
               extract(epoch FROM sent_at) * 1000 AS ms, ${COMPARED} AS compared
        FROM ${orderEventsOf("s.subject", `${IS_OBSERVED} OR machine_id IS NOT NULL`)} e OFFSET 0) own
      GROUP BY 1, 2, 3, 4) t
    HAVING sum(count) <= ${EVENTS_MAX}) o ON true`;

interface TypeRow extends Pick<OrderEvent, "firstMs" | "lastMs"> {
  readonly topic: string;
  readonly source: string;
  readonly type: string;
  readonly liveSeq: number | null;
  readonly compared: Readonly<Record<string, number>> | null;
}

/** A subject's observed events. */
export interface ReadOrder {
  readonly id: string;
  /** Empty if the subject is no order. */
  readonly events: Order;
  readonly isFollowed: boolean;
  /** The key of its newest event. */
  readonly lastSeq: string;
  readonly lastAt: string;
}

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

export async function readOrders(
  sql: Sql,
  known: KnownServices,
  subjects: readonly string[],
): Promise<readonly ReadOrder[]> {
  const comparing = known.observers.filter(({ compareBy }) => compareBy);
  const rows = await sql.query<Omit<ReadOrder, "events"> & { types: readonly TypeRow[] | null }>(
    "read orders",
    ORDERS,
    [
      observedTopicsOf(known),
      subjects,
      comparing.map(({ topic }) => topic),
      comparing.map(({ compareBy }) => compareBy),
    ],
  );
  return rows.map(({ types, ...order }) => ({ ...order, events: toOrder(known, types ?? []) }));
}

/** Several sources can be one sender, such as the replicas of a service. */
function toOrder(known: KnownServices, rows: readonly TypeRow[]): Order {
  const events = rows.map((row): OrderEvent => {
    const { topic, type, firstMs, lastMs } = row;
    const kind = { event: type, service: findSender(known, row), topic };
    const [liveSeq, compared] = [row.liveSeq ?? undefined, row.compared ?? undefined];
    const isFinal = isFinalType(known, row);
    return { key: typeKeyOf(kind), kind, firstMs, lastMs, liveSeq, compared, isFinal };
  });
  return [...groupBy(events, ({ key }) => key).values()].flatMap((same) =>
    same[0] ? { ...same[0], lastMs: Math.max(...same.map(({ lastMs }) => lastMs)) } : [],
  );
}
