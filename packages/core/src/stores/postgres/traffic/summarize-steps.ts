// Summarizes a step from a sample of the stored orders. An order's id is a hash, so the lowest ids are an even sample.

import { type Order, peersOf } from "../../../operations/diagnosis/observed-order.ts";
import {
  hasEnoughPeers,
  lifetimeOf,
  type StepSummary,
  summaryOf,
  typeKeyOf,
} from "../../../operations/diagnosis/step-summary.ts";
import { tieBreakerOf } from "../../../operations/diagnosis/tied-events.ts";
import { HISTORY_MS, PEERS_MAX } from "../../../operations/diagnosis/usual-step.ts";
import type { TopicEvent } from "../../../operations/diagnosis/usually.ts";
import type { Sql } from "../sql.ts";
import type { OrderChanges } from "./write-orders.ts";

/** Enough to show in which orders the types come. */
const SEQUENCES_MAX = 300;
const STEPS_PER_RUN = 20;
/** After a change, a summary is kept this long for each order that was read for it. That bounds the work. */
const REST_MS_PER_ORDER = 15;

const SINCE = `to_timestamp($1::float8 / 1000) - interval '${HISTORY_MS} milliseconds'`;

/** The rows of `orders`, in one list for each step. */
const byStep = (orders: string): string => `
  SELECT s.types, o.rows FROM (
    SELECT step_id, json_agg(json_build_array(times, live_seqs)) AS rows FROM (${orders}) o GROUP BY 1) o
  JOIN sagascope.observed_step s ON s.id = o.step_id`;

const VISITORS = byStep(`
  SELECT * FROM sagascope.observed_order WHERE id = ANY (ARRAY(
    SELECT order_id FROM sagascope.observed_visit WHERE step_id = $2 AND arrived_at > ${SINCE} ORDER BY order_id LIMIT ${PEERS_MAX}))`);

const AT_STEPS = byStep(`
  SELECT * FROM sagascope.observed_order WHERE step_id = ANY ($2::bigint[]) AND arrived_at > ${SINCE} ORDER BY id LIMIT $3`);

const STEPS_WITH = `
  SELECT id::text FROM sagascope.observed_step WHERE kind = coalesce($1, kind) AND types::jsonb @> $2::jsonb`;

/** For the step `s`. With EXISTS, the planner would expect an early match, and scan the table for a step that has none. */
export const HAS_OPEN_ORDER = `(
  SELECT true FROM sagascope.observed_order o WHERE o.step_id = s.id AND o.is_open ORDER BY arrived_at DESC LIMIT 1)`;

const OUTDATED = `
  SELECT id::text, kind, types, summary IS NULL AS "isNew" FROM sagascope.observed_step s
  WHERE ($1 OR renew_at <= clock_timestamp()) AND ${HAS_OPEN_ORDER} ORDER BY renew_at LIMIT $2`;

const STORE = `
  UPDATE sagascope.observed_step SET summary = $2::json, sampled = $3, summarized_at = clock_timestamp(),
    renew_at = clock_timestamp() + $4 * interval '1 millisecond' WHERE id = $1`;

const RESTED_AT = `summarized_at + sampled * interval '${REST_MS_PER_ORDER} milliseconds'`;

/** Every order counts in a small sample. An event from before a summary, as in Kafka's history, may change any step. */
const RENEW_SOON = `
  UPDATE sagascope.observed_step SET renew_at = ${RESTED_AT} WHERE renew_at > ${RESTED_AT}
    AND ((id = ANY ($1::bigint[]) AND sampled < ${PEERS_MAX}) OR $2::timestamptz < summarized_at - interval '1 minute')`;

export interface StoredStep {
  readonly id: string;
  readonly kind: string;
  readonly types: readonly TopicEvent[];
}

async function sampleOrders(sql: Sql, text: string, values: readonly unknown[]): Promise<Order[]> {
  const steps = await sql.query<{
    types: readonly TopicEvent[];
    rows: readonly (readonly [times: number[], liveSeqs: number[]])[];
  }>("sample orders", text, values);
  return steps.flatMap(({ types, rows }) => {
    const keyed = types.map((kind) => ({ key: typeKeyOf(kind), kind, isFinal: false }));
    return rows.map(([times, liveSeqs]) =>
      keyed
        .map((type, at) => {
          const firstMs = times[at] ?? 0;
          return { ...type, firstMs, lastMs: firstMs, liveSeq: liveSeqs[at] || undefined };
        })
        .sort((one, other) => one.firstMs - other.firstMs),
    );
  });
}

/** Orders that have had these types, in whichever order and with whichever others. */
async function sampleHaving(
  sql: Sql,
  { kind, types }: Partial<StoredStep>,
  nowMs: number,
  max: number,
): Promise<Order[]> {
  const values = [kind, JSON.stringify(types ?? [])];
  const steps = await sql.query<{ id: string }>("list further steps", STEPS_WITH, values);
  return sampleOrders(sql, AT_STEPS, [nowMs, steps.map(({ id }) => id), max]);
}

/** Any recent orders, as evidence for the order of events that have the same time. */
export function sampleSequences(sql: Sql, nowMs: number): Promise<Order[]> {
  return sampleHaving(sql, {}, nowMs, SEQUENCES_MAX);
}

export async function readSummary(
  sql: Sql,
  step: StoredStep,
  nowMs: number,
): Promise<{ readonly summary: StepSummary; readonly sampled: number }> {
  const keys = new Set(step.types.map(typeKeyOf));
  const visitors = await sampleOrders(sql, VISITORS, [nowMs, step.id]);
  const isEnough = hasEnoughPeers(peersOf(keys, visitors));
  const further = await sampleHaving(sql, step, nowMs, isEnough ? SEQUENCES_MAX : PEERS_MAX);
  const few = peersOf(keys, further);
  // A rare step can be missing from a sample of all that have its types.
  const orders = isEnough || few.length < visitors.length ? visitors : further;
  const hasTies = orders.some((one) => new Set(one.map((e) => e.firstMs)).size < one.length);
  const sorted = hasTies
    ? orders.map(tieBreakerOf([...orders, ...(await sampleSequences(sql, nowMs))]))
    : orders;
  const sampled = Math.max(visitors.length, further.length);
  return { summary: summaryOf(keys, sorted, nowMs, further), sampled };
}

/** Bring forward the renewal of the summaries that changes may have outdated. */
export async function renewSoon(sql: Sql, { stepIds, oldestAt }: OrderChanges): Promise<void> {
  await sql.query("outdate summaries", RENEW_SOON, [stepIds, oldestAt]);
}

/**
 * Renew the outdated summaries of some steps at which an order waits, or with `renewsAll` those of all such steps.
 *
 * @returns whether another such step still has none
 */
export async function renewSummaries(sql: Sql, nowMs: number, renewsAll = false): Promise<boolean> {
  const steps = await sql.query<StoredStep & { isNew: boolean }>("list steps", OUTDATED, [
    renewsAll,
    renewsAll ? null : STEPS_PER_RUN + 1,
  ]);
  for (const step of renewsAll ? steps : steps.slice(0, STEPS_PER_RUN)) {
    const { summary, sampled } = await readSummary(sql, step, nowMs);
    const values = [step.id, JSON.stringify(summary), sampled, lifetimeOf(summary, nowMs)];
    await sql.query("store summary", STORE, values);
  }
  return !renewsAll && steps[STEPS_PER_RUN]?.isNew === true;
}
