import type { Settlement } from "../../../ports/step-commit.ts";
import type { Statement } from "../statement.ts";

/** A call that waits at a closed gate becomes its probe. */
const MAKE_EFFECTS_DUE = `
  WITH due AS (
  UPDATE sagascope.effect e SET due_at = least(e.due_at, clock_timestamp())
  FROM unnest($1::bigint[], $2::bigint[]) AS s (id, token)
  WHERE e.id = s.id AND e.token = s.token AND e.finished_at IS NULL
  RETURNING e.id, e.project, e.gate, e.gate_part
  )
  UPDATE sagascope.service_gate g SET probe_id = due.id
  FROM due WHERE (g.project, g.target, g.part) = (due.project, due.gate, due.gate_part)`;

const MAKE_TIMERS_DUE = `
  UPDATE sagascope.timer t SET due_at = least(t.due_at, clock_timestamp())
  FROM unnest($1::text[], $2::text[], $3::text[], $4::int[]) AS d (machine_id, subject, ref, revision)
  WHERE t.machine_id = d.machine_id AND t.subject = d.subject AND t.ref = d.ref AND t.revision = d.revision`;

/** The statement for `effect-due` settlements. */
export function makeEffectsDue(
  calls: readonly Extract<Settlement, { readonly kind: "effect-due" }>[],
): readonly Statement[] {
  if (calls.length === 0) return [];
  const values = [calls.map(({ effectId }) => effectId), calls.map(({ token }) => token)];
  return [{ operation: "make service calls due", text: MAKE_EFFECTS_DUE, values }];
}

const TIMER_KEY = ["machineId", "subject", "ref", "revision"] as const;

/** The statement for `timer-due` settlements. */
export function makeTimersDue(
  timers: readonly Record<(typeof TIMER_KEY)[number], string | number>[],
): readonly Statement[] {
  if (timers.length === 0) return [];
  const values = TIMER_KEY.map((field) => timers.map((timer) => timer[field]));
  return [{ operation: "make timers due", text: MAKE_TIMERS_DUE, values }];
}
