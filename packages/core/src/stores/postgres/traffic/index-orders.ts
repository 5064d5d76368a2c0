// Keeps the stored orders and steps in line with `event`, whichever release has stored or deleted the events.

import { createHash } from "node:crypto";
import type { KnownServices } from "../../../projects/senders.ts";
import type { Sql, TransactionalSql } from "../sql.ts";
import { observedTopicsOf, readKnownServices, readOrders } from "./read-orders.ts";
import { renewSoon, renewSummaries } from "./summarize-steps.ts";
import { ALL_UNREAD, readBatch, type UnreadRange, unreadEventsOf } from "./unread-events.ts";
import { writeOrders } from "./write-orders.ts";

const SWEPT_MAX = 2_000;
const SWEEP_MS = 10_000;
/** Half of the shortest wait after which an order is due. */
const LAG_MAX_MS = 30_000;

const HAS_INDEX = "SELECT FROM sagascope.observed_index";
const CREATE = "INSERT INTO sagascope.observed_index DEFAULT VALUES ON CONFLICT DO NOTHING";
const DROP = "DELETE FROM sagascope.observed_index";

const LOCK = `
  SELECT settings, unread, sweep_at <= clock_timestamp() AS "isSweepDue",
         (extract(epoch FROM clock_timestamp()) * 1000)::float8 AS "nowMs"
  FROM sagascope.observed_index FOR UPDATE`;

/** The estimates of these statements grow with the number of partitions, and compiling them would take longer than running them. */
const NO_JIT = "SELECT set_config('jit', 'off', true)";

const DELETE_STEPS = "DELETE FROM sagascope.observed_step";

const ADVANCE = `
  UPDATE sagascope.observed_index SET settings = $1, unread = $2::json, caught_up_at = CASE WHEN $3 THEN clock_timestamp() END`;

/**
 * Deletes the orders whose newest event is gone, and closes those that got an instance without an event of their subject. Their
 * ids are hashes, so any batch notices a purge, and the sweep then goes on without a pause.
 */
const SWEEP = `
  WITH batch AS MATERIALIZED (
    SELECT id, is_open, (SELECT subject FROM sagascope.event WHERE seq = o.last_seq AND recorded_at = o.last_at LIMIT 1)
    FROM sagascope.observed_order o
    WHERE id >= (SELECT coalesce(swept_to, '-9223372036854775808') FROM sagascope.observed_index) ORDER BY id LIMIT ${SWEPT_MAX}
  ), closed AS (
    UPDATE sagascope.observed_order SET is_open = false WHERE id = ANY (ARRAY(
      SELECT id FROM batch b WHERE is_open AND EXISTS (SELECT FROM sagascope.instance i WHERE i.subject = b.subject OFFSET 0)))
  ), deleted AS (
    DELETE FROM sagascope.observed_order WHERE id = ANY (ARRAY(SELECT id FROM batch WHERE subject IS NULL)) RETURNING arrived_at)
  UPDATE sagascope.observed_index
  SET swept_to = (SELECT max(id) FROM batch HAVING count(*) = ${SWEPT_MAX}),
      sweep_at = clock_timestamp() + CASE WHEN EXISTS (SELECT FROM deleted) THEN 0 ELSE ${SWEEP_MS} END * interval '1 millisecond'
  RETURNING (SELECT min(arrived_at) FROM deleted) AS "oldestAt"`;

const DELETE_UNVISITED = `
  DELETE FROM sagascope.observed_step s
  WHERE (SELECT true FROM sagascope.observed_visit v WHERE v.step_id = s.id ORDER BY arrived_at DESC LIMIT 1) IS NULL`;

const IS_CURRENT = `
  SELECT FROM sagascope.observed_index i
  WHERE settings = $1 AND caught_up_at IS NOT NULL
    AND (caught_up_at > clock_timestamp() - interval '${LAG_MAX_MS} milliseconds'
         OR NOT EXISTS (SELECT FROM ${unreadEventsOf("i.unread", 1)}))`;

interface IndexRow {
  readonly settings: string;
  readonly unread: readonly UnreadRange[];
  readonly isSweepDue: boolean;
  readonly nowMs: number;
}

interface IndexOptions {
  /** Whether to wait while another process indexes, instead of leaving the work to it. */
  readonly waits?: boolean;
  /** Whether to catch up, sweep and renew every summary now, whatever is due. */
  readonly renewsAll?: boolean;
}

/** A hash of all that decides an order's steps, so that a change to it reads the events again. */
function settingsOf({ observers, services = [] }: KnownServices): string {
  const declared = observers.map((one) => [
    ...[one.name, one.topic, one.source ?? null, one.compareBy ?? null],
    ...[one.types ?? [], one.finalTypes ?? []],
  ]);
  const documented = services.map(({ name, passages }) => [name, passages]);
  return createHash("sha256")
    .update(JSON.stringify([declared, documented]))
    .digest("hex");
}

/** Whether the stored orders lack at most the last few seconds. Otherwise an order that went on could look quiet. */
export async function isIndexCurrent(sql: Sql, known: KnownServices): Promise<boolean> {
  return (await sql.query("check the order index", IS_CURRENT, [settingsOf(known)])).length > 0;
}

/**
 * Index the next batch of events. Any process may call this at any time.
 *
 * @returns whether more work is ready
 */
export async function indexOrders(
  pool: TransactionalSql,
  { renewsAll = false, waits = renewsAll }: IndexOptions = {},
): Promise<boolean> {
  const known = await readKnownServices(pool);
  if ((await pool.query("find the order index", HAS_INDEX)).length === 0) {
    if (observedTopicsOf(known).length === 0) return false;
    await pool.query("create the order index", CREATE);
  }
  const hasMore = await pool.transaction("index orders", async (sql) => {
    const lock = waits ? LOCK : `${LOCK} SKIP LOCKED`;
    const [index] = await sql.query<IndexRow>("lock the order index", lock);
    return index !== undefined && indexBatch(sql, known, index, renewsAll);
  });
  return hasMore && renewsAll ? indexOrders(pool, { renewsAll }) : hasMore;
}

async function indexBatch(
  sql: Sql,
  known: KnownServices,
  index: IndexRow,
  renewsAll: boolean,
): Promise<boolean> {
  await sql.query("disable JIT", NO_JIT);
  const [settings, topics] = [settingsOf(known), observedTopicsOf(known)];
  const isRebuild = settings !== index.settings;
  if (isRebuild) await sql.query("delete steps", DELETE_STEPS);
  const batch = await readBatch(sql, topics, isRebuild ? ALL_UNREAD : index.unread, index.nowMs);
  if (batch.subjects.length > 0)
    await renewSoon(sql, await writeOrders(sql, await readOrders(sql, known, batch.subjects)));
  const hasSwept = !batch.isFull && (renewsAll || index.isSweepDue) && (await sweep(sql));
  const isBehind = batch.isFull || (await renewSummaries(sql, index.nowMs, renewsAll));
  await sql.query("advance the order index", ADVANCE, [
    settings,
    JSON.stringify(batch.unread),
    !isBehind,
  ]);
  if (topics.length === 0 && !isBehind && !(await hasOrders(sql)))
    await sql.query("drop the order index", DROP);
  return isBehind || hasSwept;
}

async function hasOrders(sql: Sql): Promise<boolean> {
  const text = "SELECT FROM sagascope.observed_order LIMIT 1";
  return (await sql.query("find an order", text)).length > 0;
}

/** @returns whether an order was deleted */
async function sweep(sql: Sql): Promise<boolean> {
  const [swept] = await sql.query<{ oldestAt: Date | null }>("sweep orders", SWEEP);
  await sql.query("delete unvisited steps", DELETE_UNVISITED);
  if (!swept?.oldestAt) return false;
  await renewSoon(sql, { stepIds: [], oldestAt: swept.oldestAt });
  return true;
}
