import { awaitedReceivers } from "../../../operations/diagnosis/awaited-receivers.ts";
import {
  type AwaitingStep,
  findStalls,
  receiverKeyOf,
  type Stall,
} from "../../../operations/incidents/find-stalls.ts";
import { readReceiverStates } from "../projects/receiver-readings.ts";
import type { Sql, SqlPool } from "../sql.ts";
import { listObservedSteps } from "../traffic/list-observed-steps.ts";

const NAMED_MAX = 3;

const TRY_LOCK = "SELECT pg_try_advisory_xact_lock(727135) AS locked";
const LIST_STORED = "SELECT facts FROM sagascope.stall";
const HOLD = "UPDATE sagascope.stall SET judged_at = clock_timestamp()";
const STORE = `
  WITH ended AS (DELETE FROM sagascope.stall WHERE key <> ALL ($1::text[]))
  INSERT INTO sagascope.stall (key, facts, judged_at)
  SELECT key, facts::json, clock_timestamp() FROM unnest($1::text[], $2::text[]) AS s (key, facts)
  ON CONFLICT (key) DO UPDATE SET facts = excluded.facts, judged_at = excluded.judged_at`;

/** The newest $4 orders that wait at some steps, arrived after $2 and were stored after $3. */
const COUNT_WAITING = `
  SELECT count(*)::int AS count, coalesce((array_agg(id::text ORDER BY arrived_at))[:${NAMED_MAX}], '{}') AS "orderIds"
  FROM (
    SELECT o.* FROM unnest($1::bigint[]) AS s (id) CROSS JOIN LATERAL (
      SELECT id, arrived_at FROM sagascope.observed_order
      WHERE step_id = s.id AND is_open AND arrived_at >= to_timestamp($2::float8 / 1000) AND last_at > to_timestamp($3::float8 / 1000)
      ORDER BY arrived_at DESC LIMIT $4::bigint) o
    ORDER BY arrived_at DESC LIMIT $4::bigint) waiting`;

/** A stall as it is stored, with the orders that have waited longest. */
export interface StoredStall extends Stall {
  readonly orderIds: readonly string[];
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
    const rows = await sql.query<{ facts: Stall }>("list stalls", LIST_STORED);
    const receivers = observed.steps.length > 0 ? await readReceiverStates(sql) : [];
    const steps = observed.steps.map((step) => ({
      ...step,
      receivers: awaitedReceivers(step, receivers),
    }));
    const before = rows.map(({ facts }) => facts);
    const stalls: StoredStall[] = [];
    for (const stall of findStalls(steps, before, observed.at.getTime()))
      stalls.push(await withOrders(sql, stall, steps));
    if (stalls.length + before.length === 0) return;
    await sql.query("store stalls", STORE, [
      stalls.map(({ key }) => key),
      stalls.map((stall) => JSON.stringify(stall)),
    ]);
  });
}

/** A stuck queue also holds the orders that are not due yet, but none that it had delivered before, such as abandoned ones. */
async function withOrders(
  sql: Sql,
  stall: Stall,
  steps: readonly AwaitingStep[],
): Promise<StoredStall> {
  const { backlog = 0, emptyAtMs = 0, clearedAtMs = 0 } = stall.receiver?.reading ?? {};
  const count = async (ids: readonly string[], ...bounds: readonly (number | null)[]) =>
    (await sql.query<StoredStall>("count stalled orders", COUNT_WAITING, [ids, ...bounds]))[0];
  if (stall.isInQueue) {
    const ids = steps.flatMap(({ id, receivers }) =>
      receivers.some((one) => receiverKeyOf(one) === stall.key) ? id : [],
    );
    const queued = await count(ids, 0, Math.max(emptyAtMs, clearedAtMs), backlog);
    if (queued?.count) return { ...stall, ...queued };
  }
  // Where orders are often abandoned, those from before the stall are not part of it.
  const quiet = steps.filter((step) => step.id in stall.steps && step.quiet > 0);
  const ids = quiet.length > 0 ? quiet.map(({ id }) => id) : Object.keys(stall.steps);
  const fromMs = Math.min(stall.sinceMs, ...quiet.flatMap(({ sinceMs }) => sinceMs ?? []));
  const waiting = await count(ids, fromMs, 0, null);
  return { ...stall, orderIds: waiting?.orderIds ?? [] };
}
