import { drainedAtOf, findCulprit } from "../../../operations/diagnosis/culprit.ts";
import { isExpectedToGoOn, type TimeRange } from "../../../operations/diagnosis/usual-step.ts";
import {
  type AwaitingStep,
  findStalls,
  type Stall,
} from "../../../operations/incidents/find-stalls.ts";
import { receiverKeyOf } from "../../../receivers/receiver-state.ts";
import { readReceiverStates } from "../projects/receiver-readings.ts";
import type { Sql, SqlPool } from "../sql.ts";
import { listObservedSteps } from "../traffic/list-observed-steps.ts";
import { readQuietGaps } from "../traffic/read-waits.ts";

const NAMED_MAX = 3;

/** Held while the stored stalls change. */
export const STALLS_LOCK = 727135;

const TRY_LOCK = `SELECT pg_try_advisory_xact_lock(${STALLS_LOCK}) AS locked`;
const LIST_STORED = "SELECT facts FROM sagascope.stall";
const HOLD = "UPDATE sagascope.stall SET judged_at = clock_timestamp()";
const STORE = `
  WITH ended AS (DELETE FROM sagascope.stall WHERE key <> ALL ($1::text[]))
  INSERT INTO sagascope.stall (key, facts, judged_at)
  SELECT key, facts::json, clock_timestamp() FROM unnest($1::text[], $2::text[]) AS s (key, facts)
  ON CONFLICT (key) DO UPDATE SET facts = excluded.facts, judged_at = excluded.judged_at`;

/** For each step in $1, the earliest arrival among the newest $3 open orders whose last event was stored after $2. */
const FIRST_QUEUED = `
  SELECT id::text, extract(epoch FROM min(arrived_at))::float8 * 1000 AS "atMs" FROM (
    SELECT s.id, o.arrived_at FROM unnest($1::bigint[]) AS s (id) CROSS JOIN LATERAL (
      SELECT arrived_at FROM sagascope.observed_order WHERE step_id = s.id AND is_open AND last_at > to_timestamp($2::float8 / 1000)
      ORDER BY arrived_at DESC LIMIT $3::bigint) o
    ORDER BY arrived_at DESC LIMIT $3::bigint) queued
  GROUP BY id`;

/** The orders `o` of a stall whose `ranges` are $1. */
export const STALLED_ORDERS = `
  json_each($1::json) r CROSS JOIN LATERAL (
    SELECT id, arrived_at FROM sagascope.observed_order WHERE step_id = r.key::bigint AND is_open
      AND arrived_at > to_timestamp((r.value ->> 0)::float8 / 1000) AND arrived_at <= to_timestamp((r.value ->> 1)::float8 / 1000)
    OFFSET 0) o`;

const COUNT_WAITING = `
  SELECT count(*)::int AS count, coalesce((array_agg(id::text ORDER BY arrived_at))[:${NAMED_MAX}], '{}') AS "orderIds"
  FROM ${STALLED_ORDERS}`;

/** A stall as it is stored. */
export interface StoredStall extends Stall {
  /**
   * By step, the time range in which the stall's orders arrived. The list of quiet orders uses the same ranges. Absent if a 0.11
   * worker stored the stall.
   */
  readonly ranges?: Readonly<Record<string, TimeRange>>;
  readonly count: number;
  /** The orders that have waited longest. */
  readonly orderIds: readonly string[];
}

export async function readStoredStalls(sql: Sql): Promise<StoredStall[]> {
  const rows = await sql.query<{ facts: StoredStall }>("list stalls", LIST_STORED);
  return rows.map(({ facts }) => facts);
}

/** Find the stalls of all observed orders, and store them for the incident list. One worker does so at a time. */
export function judgeStalls(pool: SqlPool): Promise<void> {
  return pool.transaction("judge stalls", async (sql) => {
    const [lock] = await sql.query<{ locked: boolean }>("lock stalls", TRY_LOCK);
    if (!lock?.locked) return;
    const observed = await listObservedSteps(sql, { oldestMax: 0 });
    // The orders' next events may not have been read yet, so no stall begins or ends.
    if (observed.intakeBehind !== undefined || observed.isIndexing)
      return void (await sql.query("hold stalls", HOLD));
    const nowMs = observed.at.getTime();
    const before = await readStoredStalls(sql);
    const receivers = observed.steps.length > 0 ? await readReceiverStates(sql) : [];
    const steps: AwaitingStep[] = [];
    for (const step of observed.steps) {
      const quietGaps = await readQuietGaps(sql, step, nowMs);
      steps.push({ ...step, quietGaps, culprit: findCulprit(step, receivers) });
    }
    const stalls: StoredStall[] = [];
    for (const stall of findStalls(steps, before, nowMs))
      stalls.push(await withOrders(sql, stall, steps, nowMs));
    if (stalls.length + before.length === 0) return;
    await sql.query("store stalls", STORE, [
      stalls.map(({ key }) => key),
      stalls.map((stall) => JSON.stringify(stall)),
    ]);
  });
}

async function withOrders(
  sql: Sql,
  stall: Stall,
  steps: readonly AwaitingStep[],
  nowMs: number,
): Promise<StoredStall> {
  const queued = await findQueued(sql, stall, steps);
  // At a step from which nearly all orders advance, include the orders that a consumer received just before it stopped.
  const firstOf = (id: string): number => {
    const step = steps.find((one) => one.id === id && isExpectedToGoOn(one.summary.usual));
    return step?.firstWaiting[0]?.atMs ?? Infinity;
  };
  const ranges = Object.fromEntries<TimeRange>(
    queued.length > 0
      ? queued.map(({ id, atMs }) => [id, [Math.min(atMs, firstOf(id)) - 1, nowMs]])
      : Object.entries(stall.steps).map(([id, { range }]) => [id, range]),
  );
  const values = [JSON.stringify(ranges)];
  const [orders] = await sql.query<StoredStall>("count stalled orders", COUNT_WAITING, values);
  return { ...stall, ranges, count: 0, orderIds: [], ...orders };
}

/**
 * For each step, the earliest arrival of an order whose message is in the stall's stuck queue. That includes orders that are not
 * due yet, and excludes those whose messages were delivered before the queue got stuck, such as abandoned ones.
 */
async function findQueued(
  sql: Sql,
  { key, receiver, isInQueue }: Stall,
  steps: readonly AwaitingStep[],
): Promise<readonly { readonly id: string; readonly atMs: number }[]> {
  if (!isInQueue || receiver?.reading === undefined) return [];
  const own = steps.filter(
    ({ culprit: { receivers, stuck } }) =>
      receivers.length === 1 && stuck.some((one) => receiverKeyOf(one) === key),
  );
  // A step that no order has ever left, such as a cancellation, counts only if no other step waits for the receiver.
  const continued = own.filter(({ next }) => next.length > 0);
  const ids = (continued.length > 0 ? continued : own).map(({ id }) => id);
  // The backlog reading is a few seconds old, so it limits the number of orders only if the queue was never seen empty.
  const drainedAtMs = drainedAtOf(receiver);
  const values = [ids, drainedAtMs, drainedAtMs > 0 ? null : receiver.reading.backlog];
  return sql.query("find queued orders", FIRST_QUEUED, values);
}
