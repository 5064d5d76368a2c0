import { RANK } from "../../../kernel/priority.ts";
import { WITHDRAWN_QUEUE } from "../../../ports/call-limits.ts";
import type { GateStore, StoredGate } from "../../../ports/gates.ts";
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

const parkedCalls = (condition: string, order: string): string => `
  SELECT id FROM sagascope.effect WHERE ${IS_WAITING} AND gate = $2 AND gate_part = $3 AND parked_at IS NOT NULL AND ${condition}
  ORDER BY ${order} LIMIT $6 FOR NO KEY UPDATE SKIP LOCKED`;

/**
 * Replaces the state $4 with $5, and releases $6 calls if that succeeded. It uses compare-and-swap instead of a lock, so that
 * a frozen worker blocks no other.
 *
 * An open gate releases higher priorities first. Probes ignore priority, or a high-priority call that always fails would keep the gate closed.
 */
const REPLACE = `
  WITH ordering AS MATERIALIZED (
    SELECT NOT $5::jsonb ? 'closedAtMs' AND ("hasHigh" OR "hasLow") AS is_by_priority FROM (SELECT ${waitingPrioritiesSql("$1")}) w
  ), oldest AS MATERIALIZED (${parkedCalls("NOT (TABLE ordering)", "parked_at")}
  ), highest AS MATERIALIZED (${parkedCalls("(TABLE ordering)", `coalesce(priority, ${RANK.normal}) DESC, parked_at`)}
  ), chosen AS MATERIALIZED (TABLE oldest UNION ALL TABLE highest
  ), replaced AS (
    INSERT INTO sagascope.service_gate AS g VALUES ($1, $2, $3, $5::jsonb, (SELECT min(id) FROM chosen WHERE $5::jsonb ? 'closedAtMs'))
    ON CONFLICT (project, target, part) DO UPDATE
    SET state = excluded.state, probe_id = CASE WHEN excluded.state ? 'closedAtMs' THEN coalesce(excluded.probe_id, g.probe_id) END
    WHERE g.state = $4::jsonb
    RETURNING 1
  ), released AS (
    UPDATE sagascope.effect SET gate = NULL, gate_part = NULL, parked_at = NULL, due_at = clock_timestamp()
    WHERE id = ANY (ARRAY(SELECT id FROM chosen)) AND EXISTS (TABLE replaced)
  )
  TABLE replaced`;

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

    async update({ target, part }, decide) {
      const key = [project, target, part];
      for (;;) {
        const find = `SELECT state FROM sagascope.service_gate WHERE ${IS_GATE}`;
        const [row] = await sql.query<Pick<StoredGate, "state">>("read a gate", find, key);
        const step = decide(row?.state);
        const before = JSON.stringify(row?.state ?? null);
        if (step.state === undefined) {
          const remove = `DELETE FROM sagascope.service_gate WHERE ${IS_GATE} AND state = $4::jsonb`;
          await sql.query("delete a gate", remove, [...key, before]);
          return step;
        }
        const values = [...key, before, JSON.stringify(step.state), step.releases];
        if ((await sql.query("update a gate", REPLACE, values)).length > 0) return step;
      }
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
