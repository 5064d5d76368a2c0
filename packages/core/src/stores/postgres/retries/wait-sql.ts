import { PAUSE_IS_ACTIVE } from "../services/list-services.ts";

/** A condition on a row of `sagascope.effect`: it is parked at a gate or for a pause. It repeats that of `effect_parked_idx`. */
export const isParkedCall = (row: string): string =>
  `${row}.parked_at IS NOT NULL AND ${row}.status = 'pending'`;

/** A condition on a row `g` of `sagascope.service_gate`. */
export const IS_CLOSED_GATE = "g.state ->> 'closedAtMs' IS NOT NULL";

export const epochMs = (time: string): string =>
  `floor(extract(epoch FROM ${time}) * 1000)::float8`;

/** The `pause` of a `StoredWait`, for a row `p` of `sagascope.service_pause`. */
export const STORED_PAUSE = `json_build_object('pausedBy', p.paused_by, 'reason', p.reason, 'endsAtMs', ${epochMs("p.ends_at")})`;

/**
 * The `StoredWait` of a row `r` of `RETRYING_WORK`, or null. A call that is still in its backoff waits only if its gate is
 * closed or its target is paused.
 */
export const STORED_WAIT = `(
  SELECT json_build_object(
    'target', r.gate, 'pause', CASE WHEN p.target IS NOT NULL THEN ${STORED_PAUSE} END,
    'outage', CASE WHEN g.target IS NOT NULL THEN json_build_object(
      'nextProbeAtMs', greatest((g.state ->> 'nextProbeAtMs')::float8, ${epochMs("r.due_at")})) END)
  FROM (SELECT) one
  LEFT JOIN sagascope.service_pause p ON p.project = r.project AND p.target = r.gate AND ${PAUSE_IS_ACTIVE}
  LEFT JOIN sagascope.service_gate g ON g.project = r.project AND g.target = r.gate AND g.part = r.gate_part AND ${IS_CLOSED_GATE}
  WHERE r.gate IS NOT NULL AND (r.is_parked OR p.target IS NOT NULL OR g.target IS NOT NULL))`;

/** Evaluated once per statement: a JSON object with the end of each relay's latest pause, by project and target. */
const RELAY_PAUSE_ENDS = `(
  SELECT jsonb_object_agg(project || ' ' || target, coalesce(ends_at, 'infinity')) FROM sagascope.service_pause
  WHERE starts_with(target, 'relay:'))`;

/** The time from which a relay's delivery `d` counts as waiting: `dueAt`, or the end of that relay's pause. */
export const dueAfterPauseSql = (dueAt: string): string =>
  `greatest(${dueAt}, CASE WHEN d.kind = 'relay' THEN (${RELAY_PAUSE_ENDS} ->> (d.project || ' relay:' || d.sink))::timestamptz END)`;
