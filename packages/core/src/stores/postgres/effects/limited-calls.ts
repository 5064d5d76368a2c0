import { estimateBytes } from "../../../kernel/estimate-bytes.ts";
import { RANK } from "../../../kernel/priority.ts";
import {
  declaredLimitsOf,
  divideSlots,
  longestWindowMs,
  type ReadyQueue,
} from "../../../ports/call-limits.ts";
import type { EffectStore } from "../../../ports/engine-store.ts";
import {
  type AdmissionPass,
  createPriorityAdmission,
  type PriorityAdmission,
  type WaitingPriorities,
} from "../../../ports/priority-admission.ts";
import type { EffectRecord } from "../../../ports/records.ts";
import { queueRangeOf, type ServiceLimit } from "../../../projects/service-limits.ts";
import { NOW } from "../now.ts";
import type { Sql, SqlPool } from "../sql.ts";
import { callsOfRankSql, GROUP, hasRankSql, waitingPrioritiesSql } from "./call-indexes.ts";
import { CLAIMED_COLUMNS, type EffectRow, toEffect } from "./effect-row.ts";
import {
  CLAIMABLE,
  callsWithin,
  type EffectOwner,
  LEASE,
  REVERT_LEASE_SQL,
} from "./lease-effects.ts";
import { countInFlight, countInWindow, windowStart } from "./permit-counts.ts";

/**
 * Minimum delay before the next claim. It bounds how often a worker claims while a rate window frees one permit after
 * another.
 */
const WAIT_MIN_MS = 10;

const LEASE_END = "clock_timestamp() + $2::double precision * interval '1 millisecond'";
const OF_SERVICE = "p.machine_id = $1 AND p.src = $2";

/**
 * Locks a service's limit in a separate statement, so that the following statements see what the lock's previous holder
 * committed.
 */
const LOCK_LIMIT = `
  INSERT INTO sagascope.service_limit (machine_id, src, declared) VALUES ($1, $2, $3::json)
  ON CONFLICT (machine_id, src) DO UPDATE SET declared = excluded.declared
  RETURNING effect_ids::text[] AS ids, last_queue AS "lastQueue"`;

const untilExpiry = (perMs: string): string => `(
  SELECT extract(epoch FROM min(p.sent_at) - ${windowStart(perMs)}) * 1000
  FROM sagascope.call_permit p WHERE ${OF_SERVICE} AND p.sent_at > ${windowStart(perMs)})`;

/**
 * Deletes a service's expired permits and counts its usage. The leased calls in `effect_ids` are counted too, because
 * running callbacks no longer hold a permit.
 */
const EXPIRE_AND_COUNT = `
  WITH expired AS (
    DELETE FROM sagascope.call_permit p
    WHERE ${OF_SERVICE} AND p.sent_at <= ${windowStart("$4")} AND (p.held_until IS NULL OR p.held_until <= ${NOW})
  ), leased AS MATERIALIZED (
    SELECT id FROM sagascope.effect WHERE id = ANY ($3::bigint[]) AND finished_at IS NULL AND leased_until > ${NOW}
  )
  SELECT ARRAY(SELECT id::text FROM leased) AS "leasedIds",
         (${countInFlight(OF_SERVICE)} + (SELECT count(*) FROM (
           SELECT id FROM leased EXCEPT
           SELECT effect_id FROM sagascope.call_permit p WHERE ${OF_SERVICE} AND p.held_until > ${NOW}) other))::int AS "inFlight",
         ${countInWindow(OF_SERVICE, "$5")}::int AS "inWindow",
         least(${untilExpiry("$5")}, ${untilExpiry("$6")})::double precision AS "nextMs",
         ${waitingPrioritiesSql("$7")}`;

const firstOfAnyQueue = (from: string): string => `(
  SELECT e.queue FROM sagascope.effect e
  WHERE e.project = $3 AND e.status = 'pending' AND e.queue ${from} AND e.queue < $2 ORDER BY e.queue LIMIT 1)`;

const firstQueueOfRank = (from: string): string => `(
  SELECT ${GROUP} FROM sagascope.effect WHERE ${hasRankSql("$8::smallint")} AND ${GROUP} ${from} AND ${GROUP} < $2 ORDER BY 1 LIMIT 1)`;

/**
 * Lists up to $4 queues that may admit a call. It is a skip scan over the index, so each queue costs one probe
 * regardless of its backlog.
 */
const listReadySql = (firstQueue: typeof firstOfAnyQueue, claimable: string): string => `
  WITH RECURSIVE queues (queue) AS (
    SELECT ${firstQueue(">= $1")}
    UNION ALL
    SELECT ${firstQueue("> q.queue")} FROM queues q WHERE q.queue IS NOT NULL
  )
  SELECT queue, allowed::int FROM (
    SELECT q.queue, least($4::int, $5::bigint - ${countInFlight("p.queue = q.queue")},
                          $6::bigint - ${countInWindow("p.queue = q.queue", "$7")}) AS allowed
    FROM queues q WHERE q.queue IS NOT NULL OFFSET 0) q
  WHERE CASE WHEN allowed > 0 THEN (SELECT true FROM (${claimable} LIMIT 1) c) END
  LIMIT $4`;

const callsOfQueue = (queue: string): string =>
  `SELECT id, due_at, priority FROM sagascope.effect WHERE ${CLAIMABLE} AND queue = ${queue} ORDER BY due_at`;

const LIST_READY = listReadySql(firstOfAnyQueue, callsOfQueue("q.queue"));
/** Like `LIST_READY`, for the calls of the rank $8. */
const LIST_READY_OF_RANK = listReadySql(
  firstQueueOfRank,
  callsOfRankSql("$8::smallint", "q.queue"),
);

/** @param isChosen - the condition for the calls of the queue `share.queue` */
const admitSql = (isChosen: string, lastQueue: string): string => `
  WITH allowed AS MATERIALIZED (
    SELECT c.id, c.queue, c.due_at FROM unnest($6::text[], $7::int[]) AS share (queue, allowed) CROSS JOIN LATERAL (
      SELECT id, queue, due_at FROM sagascope.effect WHERE ${isChosen}
      ORDER BY due_at LIMIT share.allowed FOR UPDATE SKIP LOCKED) c
  ), chosen AS MATERIALIZED (
    SELECT id, queue FROM allowed WHERE id = ANY (${callsWithin("SELECT id FROM allowed ORDER BY due_at", "$10")})
  ), permits AS (
    INSERT INTO sagascope.call_permit (machine_id, src, queue, effect_id, worker_id, held_until, sent_at)
    SELECT $4, $5, queue, id, $1, ${LEASE_END}, ${LEASE_END} FROM chosen
    RETURNING id, effect_id
  ), noted AS (
    UPDATE sagascope.service_limit
    SET last_queue = ${lastQueue}, effect_ids = $8::bigint[] || ARRAY(SELECT id FROM chosen WHERE $9::boolean)
    WHERE machine_id = $4 AND src = $5
  ), leased AS (${LEASE}
    WHERE e.id = ANY (ARRAY(SELECT id FROM chosen))
    RETURNING ${CLAIMED_COLUMNS}, e.due_at
  )
  SELECT l.*, p.id AS permit_id FROM leased l JOIN permits p ON p.effect_id = l.id ORDER BY l.due_at, l.id`;

const ADMIT = admitSql(`${CLAIMABLE} AND queue = share.queue`, "$6[cardinality($6)]");

/** Admits only calls of the rank $11. The oldest calls are read too, because a normal one may have no rank; see `CallRanks`. */
const ADMIT_OF_RANK = admitSql(
  `id = ANY (ARRAY(
    SELECT id FROM (
      (${callsOfRankSql("$11::smallint", "share.queue")} LIMIT share.allowed) UNION ALL (${callsOfQueue("share.queue")} LIMIT share.allowed)
    ) c WHERE coalesce(priority, ${RANK.normal}) = $11)) AND (${CLAIMABLE} AND queue = share.queue) IS TRUE`,
  "last_queue",
);

const REPORT_PERMITS = `
  UPDATE sagascope.call_permit p
  SET held_until = CASE WHEN r.state <> 'ended' THEN ${LEASE_END} END,
      sent_at = CASE WHEN r.state = 'held' THEN ${LEASE_END} WHEN r.is_unused THEN 'epoch' ELSE least(p.sent_at, clock_timestamp()) END
  FROM unnest($1::bigint[], $3::text[], $4::boolean[]) AS r (id, state, is_unused)
  WHERE p.id = ANY ($1) AND p.id = r.id`;

/** Returns leased calls to their queues. The trigger `effect_lease_changed` then pauses their timeout timers. */
const QUEUE_CALLS = `
  WITH queued AS (
    UPDATE sagascope.effect e
    SET queue = c.queue, ${REVERT_LEASE_SQL}
    FROM unnest($1::bigint[], $2::bigint[], $3::text[], $4::text[]) AS c (id, token, queue, timer_ref)
    WHERE e.id = ANY ($1) AND e.id = c.id AND e.token = c.token AND e.leased_by = $5 AND e.finished_at IS NULL
    RETURNING e.machine_id, e.subject, e.ref, c.timer_ref
  )
  UPDATE sagascope.timer t
  SET call_ref = q.ref, timeout_ms = extract(epoch FROM t.due_at - t.scheduled_at) * 1000
  FROM queued q
  WHERE t.machine_id = q.machine_id AND t.subject = q.subject AND t.ref = q.timer_ref
    AND t.call_ref IS NULL AND t.due_at > clock_timestamp()`;

interface Usage extends WaitingPriorities {
  readonly leasedIds: readonly string[];
  readonly inFlight: number;
  readonly inWindow: number;
  readonly nextMs: number | null;
}

/** The part of {@link EffectStore} that enforces the limits of services. */
export function postgresLimitedCalls(
  pool: SqlPool,
  owner: EffectOwner,
): Pick<EffectStore, "claimLimited" | "hasQueuedCalls" | "queueCalls" | "reportPermits"> {
  const admitByPriority = createPriorityAdmission();
  return {
    claimLimited: (service, limit, onNext = () => undefined, bytesMax = Number.MAX_SAFE_INTEGER) =>
      pool.transaction("claim limited service calls", (sql) =>
        admit(sql, owner, admitByPriority, service, limit, onNext, bytesMax),
      ),

    async hasQueuedCalls(service) {
      const { first, end } = queueRangeOf(service);
      const withoutLimits = [first, end, owner.project, 1, null, null, null];
      return (await pool.query("list call queues", LIST_READY, withoutLimits)).length > 0;
    },

    async queueCalls(calls) {
      await pool.query("queue service calls", QUEUE_CALLS, [
        calls.map(({ id }) => id),
        calls.map(({ token }) => token),
        calls.map(({ queue }) => queue),
        calls.map(({ timerRef }) => timerRef ?? null),
        owner.workerId,
      ]);
    },

    async reportPermits(permits) {
      await pool.query("report call permits", REPORT_PERMITS, [
        permits.map(({ id }) => id),
        owner.effectLeaseMs,
        permits.map(({ state }) => state),
        permits.map(({ isUnused }) => isUnused === true),
      ]);
    },
  };
}

async function admit(
  sql: Sql,
  { project, workerId, effectLeaseMs, ranks }: EffectOwner,
  admitByPriority: PriorityAdmission,
  service: ServiceLimit,
  limit: number,
  onNext: (delayMs: number) => void,
  bytesMax: number,
): Promise<readonly EffectRecord[]> {
  const { machineId, src, concurrency, rate, perKey } = service;
  const declared = JSON.stringify(declaredLimitsOf(service));
  const [lock] = await sql.query<{ ids: string[]; lastQueue: string }>(
    "lock a service limit",
    LOCK_LIMIT,
    [machineId, src, declared],
  );
  const [usage] = await sql.query<Usage>("expire call permits", EXPIRE_AND_COUNT, [
    ...[machineId, src, lock?.ids ?? []],
    ...[longestWindowMs(service), rate?.perMs ?? null, perKey?.rate?.perMs ?? null, project],
  ]);
  if (lock === undefined || usage === undefined) throw new Error("the service limit was not read");
  if (usage.nextMs !== null) onNext(Math.max(WAIT_MIN_MS, Math.ceil(usage.nextMs)));
  const room = Math.min(
    limit,
    concurrency - usage.inFlight,
    (rate?.limit ?? Infinity) - usage.inWindow,
  );
  if (usage.hasLow) ranks?.noteLowCall();
  if (room <= 0) return [];

  let { lastQueue } = lock;
  const admitted: EffectRecord[] = [];
  return admitByPriority(service, usage, room, async (pass) => {
    const { slots, only } = pass;
    const bytesLeft = bytesMax - admitted.reduce((sum, { call }) => sum + estimateBytes(call), 0);
    const after = only?.lastQueue ?? lastQueue;
    const ready = bytesLeft > 0 ? await listReady(sql, project, service, after, pass) : [];
    if (ready.length === 0) return { calls: [], lastQueue: undefined };
    const { shares, hasMore } = divideSlots(ready, slots);
    const queues = shares.map(({ queue }) => queue);
    const leasedIds = [
      ...usage.leasedIds,
      ...(Number.isFinite(concurrency) ? admitted.map(({ id }) => id) : []),
    ];
    const rows = await sql.query<EffectRow>(
      "claim limited service calls",
      only ? ADMIT_OF_RANK : ADMIT,
      [
        ...[workerId, effectLeaseMs, project, machineId, src],
        ...[queues, shares.map(({ allowed }) => allowed)],
        ...[leasedIds, Number.isFinite(concurrency), bytesLeft],
        ...(only ? [only.rank] : []),
      ],
    );
    if (hasMore && rows.length > 0) onNext(0);
    if (only === undefined) lastQueue = queues.at(-1) ?? lastQueue;
    const calls = rows.map(toEffect);
    admitted.push(...calls);
    return { calls, lastQueue: queues.at(-1) };
  });
}

/** Up to `slots` queues, beginning after the one that was served last. */
async function listReady(
  sql: Sql,
  project: string,
  service: ServiceLimit,
  lastQueue: string,
  { slots: room, only }: AdmissionPass,
): Promise<readonly ReadyQueue[]> {
  const { first, end } = queueRangeOf(service);
  const { concurrency = null, rate } = service.perKey ?? {};
  const list = (from: string, before: string) =>
    sql.query<ReadyQueue>("list call queues", only ? LIST_READY_OF_RANK : LIST_READY, [
      ...[from, before, project, room],
      ...[concurrency, rate?.limit ?? null, rate?.perMs ?? null],
      ...(only ? [only.rank] : []),
    ]);
  if (service.perKey === undefined || !lastQueue.startsWith(first)) return list(first, end);
  const next = `${lastQueue} `; // the appended space makes this sort between `lastQueue` and the next queue name
  const later = await list(next, end);
  return later.length === room ? later : [...later, ...(await list(first, next))].slice(0, room);
}
