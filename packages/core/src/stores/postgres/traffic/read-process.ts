// Samples observed orders with all their events, including repeats but not retries. No envelope's data leaves the database.

import { type Process, processOf, type Sequence } from "../../../choreography/process.ts";
import { groupBy } from "../../../kernel/group-by.ts";
import { tieBreakerOf } from "../../../operations/diagnosis/tied-events.ts";
import { findSender, type KnownServices } from "../../../projects/senders.ts";
import type { Sql } from "../sql.ts";
import { EVENTS_MAX, orderEventsOf } from "./order-events.ts";

/** Between half this many events and this many are drawn. The sampled orders have about as many together. */
const DRAWS_MAX = 16_000;

const IS_OBSERVED = "topic = ANY ($1::text[]) AND machine_id IS NULL";
/** The condition is on `recorded_at`, which prunes partitions. */
const IS_RECENT = "recorded_at >= statement_timestamp() - interval '30 days'";

const SPAN = `SELECT min(seq)::text AS low, max(seq)::text AS high FROM sagascope.event WHERE ${IS_RECENT}`;

/**
 * Draws one event of every $4, and takes an order if that is its first, so that every order has the same chance. The hash
 * keeps the stride from matching an order's length. The same events are drawn again, so the drawing does not flicker.
 */
const SAMPLE = `
  WITH drawn AS MATERIALIZED (
    SELECT seq, subject FROM sagascope.event
    WHERE seq = ANY (ARRAY(SELECT i * $4 + abs(hashint8(i) % $4) FROM generate_series($2::bigint / $4::bigint, $3::bigint / $4) i))
      AND ${IS_RECENT} AND ${IS_OBSERVED} AND subject <> ''
  ), begun AS MATERIALIZED (
    SELECT subject FROM drawn d
    WHERE seq = (SELECT seq FROM sagascope.event WHERE subject = d.subject AND ${IS_OBSERVED} ORDER BY seq LIMIT 1))
  SELECT (SELECT json_agg(json_build_array(topic, source, type, ms, live_seq) ORDER BY seq) FROM (
    SELECT seq, topic, source, type, extract(epoch FROM sent_at) * 1000 AS ms,
           CASE WHEN recorded_at < sent_at + interval '2 seconds' THEN seq END AS live_seq
    FROM ${orderEventsOf("b.subject", IS_OBSERVED)} e WHERE NOT is_retry) own
    HAVING count(*) <= ${EVENTS_MAX}) AS events
  FROM begun b`;

type EventRow = readonly [
  topic: string,
  source: string,
  type: string,
  atMs: number,
  liveSeq: number | null,
];

/** A process, with counts of the sampled orders. */
export interface SampledProcess extends Process {
  readonly sampled: number;
  /** Each sampled order represents this many; 1 if all were read. */
  readonly scale: number;
  /** When the oldest sampled order began. */
  readonly since: Date | undefined;
}

/** The process of the orders on these topics that were first stored in the last 30 days. Its cost does not grow with them. */
export async function readProcess(
  sql: Sql,
  known: KnownServices,
  topics: readonly string[],
): Promise<SampledProcess> {
  const [span] = await sql.query<{ low: string | null; high: string | null }>("read span", SPAN);
  const [low, high] = [span?.low ?? "0", span?.high ?? "0"];
  const stored = Number(high) - Number(low) + 1;
  const scale = 2 ** Math.max(0, Math.ceil(Math.log2(stored / DRAWS_MAX)));
  const rows = await sql.query<{ events: readonly EventRow[] | null }>("sample orders", SAMPLE, [
    topics,
    low,
    high,
    scale,
  ]);
  const sequences = sequencesOf(
    known,
    rows.flatMap(({ events }) => (events ? [events] : [])),
  );
  const sinceMs = Math.min(...sequences.flatMap(([first]) => first?.atMs ?? []));
  const since = sequences.length === 0 ? undefined : new Date(sinceMs);
  return { ...processOf(sequences), sampled: sequences.length, scale, since };
}

function sequencesOf(known: KnownServices, orders: readonly (readonly EventRow[])[]): Sequence[] {
  const timed = orders.map((rows) => eventsOf(known, rows));
  const firsts = timed.map((events) =>
    [...groupBy(events, ({ key }) => key).values()].flatMap(([first]) =>
      first ? { ...first, firstMs: first.atMs, lastMs: first.atMs, isFinal: false } : [],
    ),
  );
  const breakTies = tieBreakerOf(firsts);
  return timed.map((events, at) => {
    const keys = breakTies(firsts[at] ?? []).map(({ key }) => key);
    return events.sort(
      (one, other) => one.atMs - other.atMs || keys.indexOf(one.key) - keys.indexOf(other.key),
    );
  });
}

/** By time. */
function eventsOf(known: KnownServices, rows: readonly EventRow[]) {
  return rows
    .map(([topic, source, type, atMs, liveSeq]) => {
      const service = findSender(known, { topic, source, type });
      const key = JSON.stringify([topic, service, type]);
      return { key, kind: { event: type, service, topic }, atMs, liveSeq: liveSeq ?? undefined };
    })
    .sort((one, other) => one.atMs - other.atMs);
}
