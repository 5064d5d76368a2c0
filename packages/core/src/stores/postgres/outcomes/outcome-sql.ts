// The only definition of what became of an instance. The report, its tallies, the list's filters, the export and the view use it.
import { OUTCOME_OF_STATUS, SHOWN_STATUSES } from "../../../kernel/display-status.ts";
import { CAUSE_TITLE } from "../dead-letters/cause-sql.ts";
import { escapedJson } from "../escaped-json.ts";
import { isOwnStep, mayBeInLife } from "../instances/life-sql.ts";

/** Only an instance's first transitions are searched for reached states. This bounds the cost of an instance that never ends. */
const TRANSITIONS_MAX = 1_000;

/** When the start of a row `i` of `sagascope.instance` was accepted. Releases before 0.12.0 did not store that. */
export const ACCEPTED_AT = "least(i.accepted_at, i.started_at)";

const OWN_HISTORY = `FROM sagascope.history h WHERE ${mayBeInLife("h.at", "i")} AND ${isOwnStep("h", "i")}`;

const HAS_TURNED_BACK = "i.phase NOT IN ('running', 'completed')";

const OUTCOME = `CASE shown.status ${SHOWN_STATUSES.map((status) => `WHEN '${status}' THEN '${OUTCOME_OF_STATUS[status]}'`).join(" ")} END`;

/** The last transition before the instance failed or was cancelled. If its phase is `completed`, the saga was undone later. */
const LAST_FORWARD = `
  SELECT h.revision, h.at, h.states, h.phase ${OWN_HISTORY} AND ${HAS_TURNED_BACK} AND h.phase IN ('running', 'completed')
  ORDER BY h.revision DESC LIMIT 1`;

/** The failure in a saga's context. The snapshot's references need not be resolved, because only results are stored as references. */
const SAGA_FAILURE = `
  SELECT context -> 'error' ->> 'step' AS step, context -> 'error' ->> 'reason' AS reason,
    context -> 'cancellation' ->> 'wasCompleted' = 'true' AS was_completed FROM (
    SELECT coalesce(body -> 'referring', body) -> 'context' AS context FROM (
      SELECT ${escapedJson("raw.body")} AS body FROM sagascope.instance own, LATERAL (SELECT own.snapshot AS body) raw
      WHERE ${HAS_TURNED_BACK} AND shown.steps IS NOT NULL AND own.machine_id = i.machine_id AND own.subject = i.subject
      OFFSET 0) stored OFFSET 0) saga`;

const stepAt = (states: string): string => `(
  SELECT shown.steps -> 'stepOf' ->> state FROM unnest(${states}) AS state
  WHERE jsonb_exists(shown.steps -> 'stepOf', state) AND strpos(state, '.') > 0 LIMIT 1)`;

const reachedAt = (step: string): string => `(shown.steps -> 'reachedAt' ->> ${step})::int`;

/** A step that `when` has skipped counts as reached, because the saga got past it. */
const REACHED_STEPS = `ARRAY(
  SELECT jsonb_array_elements_text(shown.steps -> 'names')
  LIMIT CASE WHEN i.phase <> 'completed' AND NOT place.is_undone THEN greatest(
    0, ${reachedAt("place.current_step")}, ${reachedAt("place.recorded_step")}, ${reachedAt(stepAt("forward.states"))}) END)`;

/** The states that the instance has entered, with the states that contain them. */
const REACHED_STATES = `ARRAY(
  SELECT DISTINCT array_to_string(keys[1:depth], '.') FROM (
    SELECT unnest(i.states) AS path
    UNION SELECT unnest(h.entered || h.states) ${OWN_HISTORY} AND h.revision <= ${TRANSITIONS_MAX}) visited,
    string_to_array(path, '.') AS keys, generate_subscripts(keys, 1) AS depth
  ORDER BY 1)`;

const FAILED_STEP = `CASE
  WHEN i.phase = 'completed' OR (i.phase = 'running' AND ${OUTCOME} = 'in_progress') THEN NULL
  WHEN shown.steps IS NULL THEN (coalesce(forward.states, i.states))[1]
  WHEN place.is_undone AND failure.reason IS DISTINCT FROM 'compensation' THEN NULL
  ELSE coalesce(place.current_step, place.recorded_step) END`;

const REASON = `CASE
  WHEN stop.step IS NULL THEN CASE WHEN place.is_undone THEN 'undone' END
  WHEN i.phase = 'running' OR shown.status = 'terminated' THEN shown.status
  WHEN shown.steps IS NOT NULL THEN coalesce(failure.reason, 'error')
  ELSE coalesce((SELECT h.event ${OWN_HISTORY} AND h.revision = forward.revision + 1 LIMIT 1), 'unknown') END`;

/** The time between a saga's completion and its undo is not part of its duration. */
const ENDED_AT = `CASE WHEN forward.phase = 'completed' THEN forward.at
  WHEN forward.at IS NOT NULL OR NOT place.is_undone THEN i.finished_at END`;

/** The group and masked text of the error: that of a failed saga, or of the dead letter at which an instance has stopped. */
const CAUSE = `
  SELECT f.fingerprint, f.error FROM sagascope.saga_failure f
  WHERE stop.step IS NOT NULL AND i.status = 'done' AND f.machine_id = i.machine_id AND f.subject = i.subject
  UNION ALL (
    SELECT l.fingerprint, ${CAUSE_TITLE} FROM sagascope.dead_letter l
    WHERE i.phase = 'running' AND shown.status IN ('paused', 'stuck')
      AND l.machine_id = i.machine_id AND l.subject = i.subject AND l.resolved_at IS NULL
    ORDER BY l.reason IN ('paused', 'max_attempts') DESC, l.last_seen_at DESC, l.id LIMIT 1)`;

/**
 * A query for one row about a row `i` of `sagascope.instance`. `docs/reference/report-view.md` describes most of its columns.
 * `reached` lists a saga's steps or a chart's states. `reason_key` groups instances whose errors are alike. `has_history` is false
 * if retention has deleted the transitions that these columns are read from.
 *
 * @param traits - a `jsonb` expression for the result of `readOutcomeTraits`
 * @param status - an expression for the instance's `shownStatus`
 */
export const outcomeSql = (traits: string, status: string): string => `
  SELECT shown.status AS shown_status, ${OUTCOME} AS outcome, stop.step AS failed_step, ${REASON} AS reason, cause.error,
    coalesce(cause.fingerprint, ${REASON}) AS reason_key,
    CASE WHEN shown.steps IS NULL THEN ${REACHED_STATES} ELSE ${REACHED_STEPS} END AS reached,
    CASE WHEN shown.steps IS NULL THEN EXISTS (SELECT ${OWN_HISTORY} OFFSET 0)
         WHEN ${HAS_TURNED_BACK} THEN forward.revision IS NOT NULL END AS has_history,
    ${ACCEPTED_AT} AS accepted_at,
    round(extract(epoch FROM ${ENDED_AT} - ${ACCEPTED_AT}) * 1000)::float8 AS duration_ms
  FROM (SELECT ${status} AS status, ${traits} -> 'steps' -> i.chart_id::text AS steps OFFSET 0) shown
  LEFT JOIN LATERAL (${LAST_FORWARD}) forward ON true
  LEFT JOIN LATERAL (${SAGA_FAILURE}) failure ON true
  CROSS JOIN LATERAL (
    SELECT CASE WHEN i.phase <> 'completed' THEN ${stepAt("i.states")} END AS current_step,
      shown.steps -> 'stepOf' ->> failure.step AS recorded_step,
      (failure.was_completed OR forward.phase = 'completed') IS TRUE AS is_undone OFFSET 0) place
  CROSS JOIN LATERAL (SELECT ${FAILED_STEP} AS step OFFSET 0) stop
  LEFT JOIN LATERAL (${CAUSE}) cause ON true`;
