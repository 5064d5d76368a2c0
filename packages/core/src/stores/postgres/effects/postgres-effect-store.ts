import { LARGE_QUEUE, WITHDRAWN_QUEUE } from "../../../ports/call-limits.ts";
import type { EffectStore } from "../../../ports/engine-store.ts";
import { queueRangeOf } from "../../../projects/service-limits.ts";
import { escapedJson, unescapedJson } from "../escaped-json.ts";
import { createDueFloor } from "../growth/due-floor.ts";
import { NOW } from "../now.ts";
import type { SqlPool } from "../sql.ts";
import {
  CALL_COLUMNS,
  pauseTimeouts,
  restartTimeoutsSql,
  startTimeouts,
} from "../timers/step-timeouts.ts";
import { postgresAbandonedCalls, withEndingSql } from "./abandoned-call-store.ts";
import { postgresCallLookups } from "./call-lookups.ts";
import { postgresCallProgress } from "./call-progress.ts";
import { createCallRanks } from "./call-ranks.ts";
import {
  callsOfKindSql,
  createDueCallList,
  floorOfKindSql,
  headOfKindSql,
  kindKeyOf,
} from "./due-calls.ts";
import { CLAIMED_COLUMNS, type EffectRow, toEffect } from "./effect-row.ts";
import { findLaterWork } from "./find-later-work.ts";
import {
  CLAIMABLE,
  callsWithin,
  type EffectOwner,
  LEASE,
  REVERT_LEASE_SQL,
} from "./lease-effects.ts";
import { postgresLimitedCalls } from "./limited-calls.ts";
import { findNextActions } from "./next-actions.ts";
import { postgresItemStore } from "./postgres-item-store.ts";

const inOrder = (order: string): string => `
  SELECT id FROM (TABLE unlimited UNION ALL TABLE large UNION ALL TABLE in_turn UNION ALL TABLE stranded) due
  ORDER BY queue <> '${WITHDRAWN_QUEUE}', ${order} LIMIT $5`;

/**
 * Claims calls without a limit, up to $10 large ones, and those in the queue ranges $6 to $7: withdrawn calls, and calls
 * whose limit was removed or changed. $8 is the `DueFloor`. If $11 is not null, it chooses the calls without a limit.
 *
 * @param inTurn - selects and locks those calls
 */
const claimEffectsSql = (inTurn: string, order: string): string => `
  WITH unlimited AS MATERIALIZED (
    SELECT id, queue, due_at FROM sagascope.effect WHERE ${CLAIMABLE} AND queue = '' AND due_at >= $8::timestamptz
      AND shard = ANY ($4::smallint[]) AND $11::text[] IS NULL
    ORDER BY due_at LIMIT $5 FOR UPDATE SKIP LOCKED
  ), large AS MATERIALIZED (
    SELECT id, queue, due_at FROM sagascope.effect WHERE ${CLAIMABLE} AND queue = '${LARGE_QUEUE}' AND shard = ANY ($4::smallint[])
      AND $11::text[] IS NULL
    ORDER BY due_at LIMIT $10 FOR UPDATE SKIP LOCKED
  ), in_turn AS MATERIALIZED (${inTurn}
  ), stranded AS MATERIALIZED (
    SELECT c.* FROM unnest($6::text[], $7::text[]) AS gap (after, before) CROSS JOIN LATERAL (
      SELECT id, queue, due_at FROM sagascope.effect
      WHERE ${CLAIMABLE} AND queue > gap.after AND queue < gap.before AND shard = ANY ($4::smallint[])
      ORDER BY queue, due_at LIMIT $5 FOR UPDATE SKIP LOCKED) c
  ), chosen AS MATERIALIZED (
    SELECT e.id, ${CALL_COLUMNS} FROM sagascope.effect e WHERE e.id = ANY (${callsWithin(inOrder(order), "$9")})
  ), started AS (${startTimeouts("chosen")}
  ) ${LEASE}
  WHERE e.id = ANY (ARRAY(SELECT id FROM chosen))
  RETURNING ${CLAIMED_COLUMNS}`;

/** $11 to $13 are the machines, kinds and counts of the calls without a limit, which are read from the heads $14 on. */
const CLAIM_EFFECTS = claimEffectsSql(
  `
    SELECT c.* FROM unnest($11::text[], $12::text[], $13::int[]) AS k (machine_id, kind, count)
    CROSS JOIN LATERAL (
      ${callsOfKindSql(`due_at >= coalesce(${headOfKindSql("$14")}, ${floorOfKindSql("$8")})`)}
      LIMIT k.count FOR UPDATE SKIP LOCKED) c`,
  "due_at",
);

/** The variant for a project with priorities, in which $11 holds the ids of the calls without a limit, in order. */
const CLAIM_CHOSEN = claimEffectsSql(
  `
    SELECT id, queue, due_at FROM sagascope.effect
    WHERE id = ANY ($11::text[]::bigint[]) AND (${CLAIMABLE} AND queue IN ('', '${LARGE_QUEUE}')) IS TRUE FOR UPDATE SKIP LOCKED`,
  "array_position($11, id::text) NULLS FIRST, due_at",
);

const DEFER_CALLS = `
  WITH deferred AS (
    UPDATE sagascope.effect e
    SET queue = CASE WHEN c.is_large AND e.queue = '' THEN '${LARGE_QUEUE}' ELSE e.queue END, ${REVERT_LEASE_SQL}
    FROM unnest($1::bigint[], $2::bigint[], $3::boolean[]) AS c (id, token, is_large)
    WHERE e.id = ANY ($1) AND e.id = c.id AND e.token = c.token AND e.leased_by = $4 AND e.finished_at IS NULL
    RETURNING ${CALL_COLUMNS}
  ) ${pauseTimeouts("deferred")}`;

const FIND_OUTSIDE =
  "SELECT id FROM sagascope.effect WHERE id = ANY ($1::bigint[]) AND shard <> ALL ($2::smallint[])";

const RECLAIM_EFFECTS = `
  WITH reclaimed AS (
  UPDATE sagascope.effect e
  SET token = e.token + 1, started_at = clock_timestamp(),
      leased_until = clock_timestamp() + $2::double precision * interval '1 millisecond'
  WHERE project = $3 AND status = 'pending' AND leased_by = $1 AND id <> ALL ($6::bigint[])
    AND ((machine_id, subject) IN (SELECT * FROM unnest($4::text[], $5::text[]))) = $7::boolean
  RETURNING ${CLAIMED_COLUMNS}, (
    SELECT max(p.id) FROM sagascope.call_permit p
    WHERE p.machine_id = e.machine_id AND p.src = e.src AND p.effect_id = e.id AND p.worker_id = $1
      AND p.held_until > ${NOW}) AS permit_id
  ), restarted AS (${restartTimeoutsSql("reclaimed")})
  SELECT * FROM reclaimed`;

const MARK_ALONE = `
  UPDATE sagascope.effect SET alone = $1, started_at = CASE WHEN $1 THEN clock_timestamp() ELSE started_at END
  WHERE id = $2 AND leased_by = $3 AND status = 'pending'
  RETURNING id`;

/**
 * Selects the calls that this worker holds. Like `RELEASE_EFFECTS`, it tests `finished_at` instead of `status`;
 * otherwise the planner would scan the index of all pending calls.
 */
const HELD = `
  SELECT id FROM sagascope.effect WHERE id = ANY ($2::bigint[]) AND leased_by = $3 AND finished_at IS NULL`;

/**
 * Renews call leases, skipping locked rows: a locked call is being ended by a commit, and waiting could deadlock with
 * it. A skipped call counts as held until the next renewal.
 */
const RENEW_EFFECTS = `
  WITH renewed AS (
    UPDATE sagascope.effect
    SET leased_until = clock_timestamp() + $1::double precision * interval '1 millisecond'
    WHERE id = ANY (ARRAY (${HELD} FOR NO KEY UPDATE SKIP LOCKED))
  ), abandoned AS (
    UPDATE sagascope.abandoned_call SET due_at = clock_timestamp() + $1::double precision * interval '1 millisecond'
    WHERE effect_id = ANY ($2::bigint[]) AND ending = 'running'
  ) ${HELD}`;

/** Reschedules a call for a retry, and counts the retry in `work_entry`. */
const RESCHEDULE_EFFECT = `
  WITH again AS (
  UPDATE sagascope.effect
  SET due_at = clock_timestamp() + CASE WHEN queue = '${WITHDRAWN_QUEUE}' THEN 0 ELSE $1::double precision END * interval '1 millisecond',
      errors = $2::json, gate = $5, gate_part = $6, leased_by = NULL, leased_until = NULL, alone = false
  WHERE id = $3 AND token = $4 AND status = 'pending'
  RETURNING project, machine_id, subject
  ), counted AS (
    INSERT INTO sagascope.work_entry (project, machine_id, calls_retried) SELECT project, machine_id, 1 FROM again
  )
  SELECT machine_id, subject FROM again`;

const RECORD_LATE = withEndingSql(
  `
  UPDATE sagascope.effect SET late = $1::json WHERE id = $2 AND status IN ('cancelled', 'failed', 'dead') AND late IS NULL`,
  "$3::text",
);

const LATE = `${escapedJson("late")}::jsonb`;
const WITH_FURTHER_ANSWER = `${LATE} || jsonb_build_object('more', coalesce(${LATE} -> 'more', '[]') || ${escapedJson("$1::json")}::jsonb)`;

const RECORD_LATE_ANSWER = withEndingSql(
  `
  UPDATE sagascope.effect
  SET late = CASE WHEN late IS NULL THEN $1::json ELSE ${unescapedJson(WITH_FURTHER_ANSWER)} END
  WHERE id = $2`,
  "$3::text",
);

const RELEASE_EFFECTS = `
  UPDATE sagascope.effect
  SET leased_by = NULL, leased_until = NULL, alone = false, attempts = greatest(0, attempts - 1),
      errors = CASE WHEN $4::jsonb IS NULL THEN errors ELSE (errors::jsonb || $4::jsonb)::json END,
      due_at = clock_timestamp() + $3::double precision * interval '1 millisecond'
  WHERE id = ANY ($1::bigint[]) AND leased_by = $2 AND finished_at IS NULL`;

/** {@link EffectStore} for one worker, on PostgreSQL. */
export function postgresEffectStore(
  sql: SqlPool,
  owner: EffectOwner,
  floor = createDueFloor(sql, "effect", owner.project),
): EffectStore {
  const due = createDueCallList(sql, owner.project, floor, owner.ranks ?? createCallRanks());
  return {
    ...postgresItemStore(sql),

    ...postgresLimitedCalls(sql, owner),
    ...postgresCallProgress(sql, owner),
    ...postgresCallLookups(sql),
    ...postgresAbandonedCalls(sql, owner),

    claimEffects: async (
      shards,
      limit,
      except = [],
      bytesMax = Number.MAX_SAFE_INTEGER,
      largeLimit = limit,
      only,
    ) => {
      const ranges = [...except.map(queueRangeOf), { first: LARGE_QUEUE, end: LARGE_QUEUE }];
      const ids = only && due.choose(only);
      const choice = ids
        ? [ids]
        : [
            only?.map(({ machineId }) => machineId) ?? null,
            only?.map(kindKeyOf) ?? null,
            only?.map(({ count }) => count) ?? null,
            due.heads(),
          ];
      const text = ids ? CLAIM_CHOSEN : CLAIM_EFFECTS;
      const rows = await sql.query<EffectRow>("claim service calls", text, [
        owner.workerId,
        owner.effectLeaseMs,
        owner.project,
        shards,
        limit,
        ["", ...ranges.map(({ end }) => end).sort()],
        [...ranges.map(({ first }) => first).sort(), "~"],
        floor.current(),
        bytesMax,
        largeLimit,
        ...choice,
      ]);
      return rows.map(toEffect);
    },

    listDueCalls: due.list,

    deferCalls: async (calls) => {
      await sql.query("defer service calls", DEFER_CALLS, [
        calls.map(({ id }) => id),
        calls.map(({ token }) => token),
        calls.map(({ isLarge }) => isLarge),
        owner.workerId,
      ]);
    },

    findNextActions: (instances) => findNextActions(sql, instances),

    findOutside: async (ids, shards) => {
      const rows = await sql.query<{ id: string }>("find calls of other shards", FIND_OUTSIDE, [
        ids,
        shards,
      ]);
      return rows.map(({ id }) => id);
    },

    reclaimEffects: async ({ lanes: { kind, names }, exceptIds }) => {
      const rows = await sql.query<EffectRow>("reclaim service calls", RECLAIM_EFFECTS, [
        owner.workerId,
        owner.effectLeaseMs,
        owner.project,
        names.map(({ machineId }) => machineId),
        names.map(({ subject }) => subject),
        exceptIds,
        kind === "only",
      ]);
      return rows.map(toEffect);
    },

    markAlone: async (effectId, alone) => {
      const values = [alone, effectId, owner.workerId];
      return (await sql.query("mark a service call as isolated", MARK_ALONE, values)).length > 0;
    },

    renewEffects: async (ids) => {
      const rows = await sql.query<{ id: string }>("renew service calls", RENEW_EFFECTS, [
        owner.effectLeaseMs,
        ids,
        owner.workerId,
      ]);
      return rows.map((row) => row.id);
    },

    rescheduleEffect: async (effect, delayMs, errors, gate) => {
      const [row] = await sql.query<{ machine_id: string; subject: string }>(
        "reschedule service call",
        RESCHEDULE_EFFECT,
        [
          delayMs,
          JSON.stringify(errors),
          effect.id,
          effect.token,
          gate?.target ?? null,
          gate?.part ?? null,
        ],
      );
      if (row === undefined) return;
      const notification = JSON.stringify({ i: [`${row.machine_id}/${row.subject}`] });
      await sql.query("notify of changes", "SELECT pg_notify('sagascope_change', $1)", [
        notification,
      ]);
    },

    findLaterWork: (effectId, withinMs) => findLaterWork(sql, effectId, withinMs),

    recordLateResult: async (effectId, result, ending) => {
      const values = [JSON.stringify(result), effectId, ending ?? null];
      await sql.query("record late result", RECORD_LATE, values);
    },

    recordLateAnswer: async (effectId, answer, ending) => {
      const values = [JSON.stringify(answer), effectId, ending ?? null];
      await sql.query("record late answer", RECORD_LATE_ANSWER, values);
    },

    releaseEffects: async (ids, delayMs = 0, interruption = undefined) => {
      const added = interruption === undefined ? null : JSON.stringify([interruption]);
      await sql.query("release service calls", RELEASE_EFFECTS, [
        ids,
        owner.workerId,
        delayMs,
        added,
      ]);
    },
  };
}
