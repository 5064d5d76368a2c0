import { RANK } from "../../../kernel/priority.ts";
import { WITHDRAWN_QUEUE } from "../../../ports/call-limits.ts";
import type { GateChange, GateKey, GateStore, StoredGate } from "../../../ports/gates.ts";
import { waitingPrioritiesSql } from "../effects/call-indexes.ts";
import { REVERT_LEASE_SQL } from "../effects/lease-effects.ts";
import type { Sql } from "../sql.ts";
import { CALL_COLUMNS, pauseTimeouts } from "../timers/step-timeouts.ts";

/** The condition of `effect_gate_idx`, for the project $1. */
const IS_WAITING = "project = $1 AND gate IS NOT NULL AND status = 'pending'";

const PAUSED = `
  SELECT target FROM sagascope.service_pause WHERE project = $1 AND (ends_at IS NULL OR ends_at > clock_timestamp())`;

/** The first call of the next gate. Parked calls sort before the others. */
const firstWaitingCall = (condition: string): string => `
  SELECT gate AS target, gate_part AS part, parked_at FROM sagascope.effect WHERE ${IS_WAITING} AND ${condition}
  ORDER BY gate, gate_part, parked_at LIMIT 1`;

/** A skip scan, so that one call is read for each gate. */
const READ = `
  WITH RECURSIVE waiting AS (
    (${firstWaitingCall("true")})
    UNION ALL
    SELECT next.* FROM waiting w CROSS JOIN LATERAL (${firstWaitingCall("(gate, gate_part) > (w.target, w.part)")}) next
  )
  SELECT ARRAY(${PAUSED}) AS paused, (
    SELECT coalesce(json_agg(json_strip_nulls(json_build_object(
      'target', target, 'part', part, 'state', g.state,
      'isProbeUnused', CASE WHEN probe_id IS NOT NULL AND NOT EXISTS (
        SELECT FROM sagascope.effect WHERE id = probe_id AND finished_at IS NULL) THEN true END,
      'backlog', CASE WHEN w.parked_at IS NOT NULL THEN 'ready' WHEN w.target IS NOT NULL THEN 'delayed' ELSE 'none' END))), '[]')
    FROM (SELECT * FROM sagascope.service_gate WHERE project = $1) g FULL JOIN waiting w USING (target, part)) AS gates`;

const IS_GATE = "project = $1 AND target = $2 AND part = $3";

/** The most gates per statement. It bounds how long rows are locked, and the cost of scanning `changes`, which has no index. */
const CHANGES_MAX = 200;

/** The `GateChange`s in $2. */
const CHANGES = `
  SELECT * FROM jsonb_to_recordset($2::jsonb) AS c (target text, part text, before jsonb, state jsonb, releases int)`;

const callsToRelease = (condition: string, order: string): string => `
  SELECT c.target, c.part, e.id FROM changes c CROSS JOIN LATERAL (
    SELECT id FROM sagascope.effect WHERE ${IS_WAITING} AND gate = c.target AND gate_part = c.part AND parked_at IS NOT NULL
    ORDER BY ${order} LIMIT c.releases FOR NO KEY UPDATE SKIP LOCKED) e
  WHERE c.releases > 0 AND ${condition}`;

const IS_BY_PRIORITY = "(NOT c.state ? 'closedAtMs' AND (TABLE has_priorities))";

/**
 * Replaces the states, and releases the calls of each gate for which that succeeded. It uses compare-and-swap instead of a lock,
 * so that a frozen worker blocks no other. All workers write the rows in the same order, which prevents deadlocks.
 *
 * An open gate releases higher priorities first. Probes ignore priority, or a high-priority call that always fails would keep the gate closed.
 */
const REPLACE = `
  WITH changes AS MATERIALIZED (${CHANGES}
  ), has_priorities AS MATERIALIZED (SELECT "hasHigh" OR "hasLow" FROM (SELECT ${waitingPrioritiesSql("$1")}) w
  ), oldest AS MATERIALIZED (${callsToRelease(`NOT ${IS_BY_PRIORITY}`, "parked_at")}
  ), highest AS MATERIALIZED (${callsToRelease(IS_BY_PRIORITY, `coalesce(priority, ${RANK.normal}) DESC, parked_at`)}
  ), chosen AS MATERIALIZED (TABLE oldest UNION ALL TABLE highest
  ), replaced AS (
    INSERT INTO sagascope.service_gate AS g
    SELECT $1, target, part, state,
           (SELECT min(id) FROM chosen e WHERE c.state ? 'closedAtMs' AND (e.target, e.part) = (c.target, c.part))
    FROM changes c ORDER BY target, part
    ON CONFLICT (project, target, part) DO UPDATE
    SET state = excluded.state, probe_id = CASE WHEN excluded.state ? 'closedAtMs' THEN coalesce(excluded.probe_id, g.probe_id) END
    WHERE g.state = (SELECT before FROM changes c WHERE (c.target, c.part) = (g.target, g.part))
    RETURNING target, part
  ), released AS (
    UPDATE sagascope.effect SET gate = NULL, gate_part = NULL, parked_at = NULL, due_at = clock_timestamp()
    WHERE id = ANY (ARRAY(SELECT id FROM chosen WHERE (target, part) IN (TABLE replaced)))
  )
  TABLE replaced`;

/** It skips the gates that another worker is writing, so that it cannot deadlock with `REPLACE`. */
const DELETE = `
  DELETE FROM sagascope.service_gate WHERE ctid = ANY (ARRAY(
    SELECT g.ctid FROM (${CHANGES}) c CROSS JOIN LATERAL (
      SELECT ctid FROM sagascope.service_gate WHERE project = $1 AND target = c.target AND part = c.part AND state = c.before
      FOR UPDATE SKIP LOCKED) g))
  RETURNING target, part`;

const IS_CANCELLED = `(e.queue = '${WITHDRAWN_QUEUE}' AND NOT $7::boolean)`;

/** A call that is parked just as its gate opens is not lost, because `READ` finds gates by their calls too. */
const PARK = `
  WITH obstacle AS MATERIALIZED (
    SELECT target, '' AS part FROM (${PAUSED}) p WHERE target = ANY ($4::text[])
    UNION ALL
    SELECT target, part FROM sagascope.service_gate WHERE ${IS_GATE} AND state ? 'closedAtMs' AND probe_id IS DISTINCT FROM $5::bigint
    LIMIT 1
  ), parked AS (
    UPDATE sagascope.effect e
    SET ${REVERT_LEASE_SQL}, errors = $9::json, gate = o.target, gate_part = o.part, parked_at = clock_timestamp(), was_parked = true,
        due_at = clock_timestamp() + CASE WHEN ${IS_CANCELLED} THEN 0 ELSE $8::double precision END * interval '1 millisecond'
    FROM obstacle o WHERE e.id = $5 AND e.token = $6 AND e.finished_at IS NULL
    RETURNING ${CALL_COLUMNS}
  ), probed AS (
    UPDATE sagascope.service_gate SET probe_id = NULL WHERE ${IS_GATE} AND probe_id = $5
  ), timeouts AS (${pauseTimeouts("parked", "true")})
  SELECT (SELECT pg_notify('sagascope_change', json_build_object('i', ARRAY[machine_id || '/' || subject])::text) FROM parked)
  FROM obstacle`;

const PAUSE = `
  INSERT INTO sagascope.service_pause (project, target, reason, paused_by, ends_at)
  VALUES ($1, $2, $3, $4, to_timestamp($5::double precision / 1000))
  ON CONFLICT (project, target) DO UPDATE
  SET reason = excluded.reason, paused_by = excluded.paused_by, paused_at = excluded.paused_at, ends_at = excluded.ends_at`;

/** The row stays, because alerts measure an outage and a relay's backlog from the end of the last pause. */
const RESUME = `
  UPDATE sagascope.service_pause SET ends_at = least(ends_at, clock_timestamp()) WHERE project = $1 AND target = $2`;

/** {@link GateStore} on PostgreSQL. */
export function postgresGateStore(sql: Sql, project: string): GateStore {
  return {
    async read() {
      type Row = { readonly gates: readonly StoredGate[]; readonly paused: readonly string[] };
      const [row] = await sql.query<Row>("read gates", READ, [project]);
      return row as Row;
    },

    async update(changes) {
      const stored: GateKey[] = [];
      for (const batch of batchesOf(changes.filter(({ state }) => state !== undefined)))
        stored.push(...(await sql.query<GateKey>("update gates", REPLACE, [project, batch])));
      for (const batch of batchesOf(changes.filter(({ state }) => state === undefined)))
        stored.push(...(await sql.query<GateKey>("delete gates", DELETE, [project, batch])));
      return stored;
    },

    async park({ id, token, isWithdrawn, gate, targets, deadlineInMs, errors }) {
      const obstacles = [project, gate?.target ?? null, gate?.part ?? null, targets];
      const values = [...obstacles, id, token, isWithdrawn, deadlineInMs, JSON.stringify(errors)];
      return (await sql.query("park a service call", PARK, values)).length > 0;
    },

    async pause({ target, reason, pausedBy, endsAtMs = null }) {
      await sql.query("pause a service", PAUSE, [project, target, reason, pausedBy, endsAtMs]);
    },

    async resume(target) {
      await sql.query("resume a service", RESUME, [project, target]);
    },
  };
}

/** The JSON of each batch of up to `CHANGES_MAX` changes. */
function batchesOf(changes: readonly GateChange[]): readonly string[] {
  return Array.from({ length: Math.ceil(changes.length / CHANGES_MAX) }, (_, at) =>
    JSON.stringify(changes.slice(at * CHANGES_MAX, (at + 1) * CHANGES_MAX)),
  );
}
