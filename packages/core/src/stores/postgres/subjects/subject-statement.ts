import { CANCEL_AFTER_TIMER } from "../../../ports/cancel-after.ts";
import { PENDING_STATE } from "../effects/effect-row.ts";
import { CALL_IS_LIMITED, IN_SHARED_LIMIT } from "../effects/list-limits.ts";
import { IS_OVERTAKEN_ACTION } from "../effects/next-actions.ts";
import { countInFlight, countInWindow } from "../effects/permit-counts.ts";
import { childOfCall } from "../instances/family-sql.ts";
import { isInLife, isOwnEvent, isOwnStep } from "../instances/life-sql.ts";
import { VERSION_COLUMNS } from "../instances/read-charts.ts";
import { STOP_OF_CHILD } from "../instances/stop-sql.ts";
import { CALL_COLUMNS, FOLLOW_UPS, IS_CANCELLATION } from "../operations/find-past.ts";
import { retriesOfInstance } from "../retries/retry-sql.ts";
import { IS_CHART_TIMER, preStartTimersOf } from "../timers/kept-timers.ts";
import { hasHeldTimerSql } from "../timers/timer-holds.ts";
import { timerWaitingFor } from "../timers/timer-order.ts";
import { heldBecause } from "../workers/missing-versions.ts";
import { workerIsAlive } from "../workers/worker-is-alive.ts";

const INSTANCES_MAX = 200;
const ROWS_MAX = 100;
const EVENTS_MAX = 500;
const LAST_STEPS_MAX = 20;

const list = (query: string): string => `(SELECT coalesce(json_agg(r), '[]') FROM (${query}) r)`;

/**
 * The planner expects 10 elements of an array that it cannot see, and a tenth of the rows under a limit that it cannot see.
 * Otherwise its estimate grows with the story, and a session with JIT on spends seconds on compilation.
 */
const hiddenArray = (texts: string): string => `(SELECT ${texts})::text[]`;
const underestimated = (query: string): string => `(${query}) LIMIT (SELECT NULL::int)`;

const OF_SERVICE = "p.machine_id = l.machine_id AND p.src = l.src";
const OF_KEY = "p.queue = e.queue";

const LIMITS = `
  SELECT json_build_object('declared', l.declared, 'used', json_build_object(
           'concurrency', ${countInFlight(OF_SERVICE)}, 'rate', ${countInWindow(OF_SERVICE, "l.declared #>> '{rate,perMs}'")},
           'keyConcurrency', ${countInFlight(OF_KEY)}, 'keyRate', ${countInWindow(OF_KEY, "l.declared #>> '{keyRate,perMs}'")}))
  FROM (SELECT) one LEFT JOIN (
    SELECT machine_id, src, declared FROM sagascope.service_limit shared
    WHERE (machine_id = e.machine_id AND src = e.src) OR ${IN_SHARED_LIMIT} ORDER BY machine_id = e.machine_id LIMIT 1) l ON true`;

const IS_CHILD_READ = `coalesce(${childOfCall("e")} ->> 'subject' = ANY ($3::text[]), false)`;

/** The latest run of each `forEach`, if it succeeded although items failed. */
const TOLERATED = `
  SELECT json_agg(json_build_object('step', ref, 'failed', items -> 'failed', 'total', items -> 'total')) FROM (
    SELECT DISTINCT ON (e.ref) e.ref, e.status, e.items FROM sagascope.effect e
    WHERE i.phase = 'completed' AND e.machine_id = i.machine_id AND e.subject = i.subject AND e.items -> 'total' IS NOT NULL
    ORDER BY e.ref, e.revision DESC) g
  WHERE status = 'done' AND (items -> 'failed')::int > 0`;

const CALLS = `
  SELECT e.id::text, e.ref, e.src, e.status = 'dead' AS "isDead", e.attempts, e.deaths, e.errors, e.items, ${childOfCall("e")} AS child,
         e.cause_event_id AS "causeId",
         ${PENDING_STATE} AS pending, e.attempts + e.deaths = 0 AND e.started_at IS NULL AND e.leased_until IS NULL AS "isUnsent",
         CASE WHEN e.errors::text <> '[]' OR e.last_lookup ? 'error' THEN sagascope.whole(e.call) END AS call, ${STOP_OF_CHILD} AS "childStop",
         CASE WHEN ${CALL_IS_LIMITED} AND e.status = 'pending' AND greatest(e.due_at, e.leased_until) <= clock_timestamp()
           THEN (${LIMITS}) END AS waiting
  FROM sagascope.effect e
  WHERE e.machine_id = i.machine_id AND e.subject = i.subject AND e.kind = 'invoke' AND e.status IN ('pending', 'dead')
  ORDER BY e.revision, e.items -> 'total' IS NULL, e.status <> 'dead', NOT ${IS_CHILD_READ}, e.ref LIMIT ${ROWS_MAX}`;

const FAILED_CALLS = `
  SELECT e.ref, e.errors FROM sagascope.effect e
  WHERE e.machine_id = i.machine_id AND e.subject = i.subject AND e.errors::text <> '[]' ORDER BY e.revision, e.id`;

const STEPS = `FROM sagascope.history h WHERE ${isOwnStep("h", "i")}`;

/** The last transition of an instance that has ended, and some before it if it did not succeed. */
const LAST_STEPS = `
  SELECT h.cause_kind AS kind, h.event, h.revision, h.cause_id AS id, h.cause_seq::text AS seq, h.states ${STEPS}
    AND i.status = 'done' AND h.revision > i.revision - CASE i.phase WHEN 'compensated' THEN ${LAST_STEPS_MAX} ELSE 1 END
  ORDER BY h.revision, h.at`;

/**
 * Reads the subject's instances. A snapshot is returned only if it may hold a cancellation, the end of a sleep, a step's
 * round or the failure of a saga.
 */
const INSTANCES = `
  SELECT i.machine_id AS "machineId", i.subject, i.chart_id AS "chartId", i.status, i.phase, i.states, i.revision,
         i.correlation_id AS "correlationId", i.started_at AS "startedAt", i.updated_at AS "updatedAt",
         ${list(CALLS)} AS calls, ${retriesOfInstance()} AS retries, ${heldBecause("i")} AS "heldBecause", (${TOLERATED}) AS tolerated,
         (i.has_hand_records OR EXISTS (${FOLLOW_UPS})) AS "needsLedger",
         ${list(LAST_STEPS)} AS "lastSteps",
         (SELECT sagascope.whole(s.snapshot) FROM sagascope.instance s
          WHERE i.status = 'active' AND s.machine_id = i.machine_id AND s.subject = i.subject
            AND s.snapshot::text LIKE ANY (ARRAY['%"cancellation"%', '%"wakeAt"%', '%"rounds"%'])) AS snapshot,
         (SELECT json_build_object('snapshot', sagascope.whole(s.snapshot), 'calls', ${list(FAILED_CALLS)})
          FROM sagascope.instance s
          WHERE i.status IN ('done', 'cancelled') AND i.states IN ('{failed}', '{compensationFailed}')
            AND s.machine_id = i.machine_id AND s.subject = i.subject) AS failed,
         ARRAY(SELECT t.label FROM sagascope.timer t WHERE t.machine_id = i.machine_id AND t.subject = i.subject AND ${IS_CHART_TIMER}
               ORDER BY t.due_at LIMIT ${ROWS_MAX}) AS timers,
         (SELECT min(t.due_at) FROM sagascope.timer t WHERE t.machine_id = i.machine_id AND t.subject = i.subject AND ${IS_CHART_TIMER}) AS "timerDueAt",
         (SELECT min(t.due_at) FROM sagascope.timer t WHERE t.machine_id = i.machine_id AND t.subject = i.subject AND t.ref = '${CANCEL_AFTER_TIMER}') AS "cancelAt",
         ${hasHeldTimerSql("i")} AS "hasHeldTimer",
         CASE WHEN i.status = 'active' AND i.revision <= ${EVENTS_MAX} AND EXISTS (SELECT ${STEPS} AND h.revision = 1)
           THEN ARRAY(SELECT coalesce(h.cause_seq || ' ', '') || h.cause_id ${STEPS}
                      AND h.cause_kind = 'event' AND h.transitions::text <> '[]') END AS consumed
  FROM involved i ORDER BY i.started_at, i.machine_id`;

const LETTERS = `
  SELECT id, machine_id AS "machineId", subject, consumer, source, event_type AS "eventType", effect_id::text AS "effectId",
         failed_consumer AS "failedConsumer", work_key AS "workKey", revision, reason, attempts, occurrences, errors, cause_title AS title, last_seen_at AS "lastSeenAt",
         EXISTS (SELECT FROM sagascope.effect e WHERE e.id = d.effect_id AND e.status = 'pending') AS "isRetrying",
         EXISTS (SELECT FROM sagascope.effect e WHERE e.id = d.effect_id AND ${IS_OVERTAKEN_ACTION}) AS "isOvertaken",
         (SELECT to_json(r) FROM (
            SELECT ${CALL_COLUMNS}, sagascope.whole(e.call) AS "wholeCall" FROM sagascope.effect e
            WHERE e.id = d.effect_id AND e.status = 'dead') r) AS dead
  FROM sagascope.dead_letter d WHERE resolved_at IS NULL AND id = ANY ($6::text[] || ARRAY(
    SELECT l.id FROM (SELECT subject FROM subjects UNION SELECT unnest($5::text[])) s CROSS JOIN LATERAL (
      SELECT id FROM sagascope.dead_letter WHERE subject = s.subject AND resolved_at IS NULL
      ORDER BY captured_at, id LIMIT ${ROWS_MAX}) l))
  ORDER BY captured_at, id`;

/** Reads pending deliveries, using the same expressions as `delivery_subject_idx` so that the index applies, and then the oldest event that waits for each instance's start. */
const DELIVERIES = `
  SELECT d.* FROM subjects s CROSS JOIN LATERAL (
    SELECT d.sink AS "machineId", d.subject, d.attempts, d.errors, ${timerWaitingFor("d")} AS "waitingTimer",
           (SELECT e.type FROM sagascope.event e WHERE e.seq = d.event_seq AND e.recorded_at = d.event_at) AS type,
           NULL::timestamptz AS "keptUntil"
    FROM sagascope.delivery d WHERE hashtext(d.subject) = hashtext(s.subject) AND d.subject = s.subject AND d.kind = 'queue'
    ORDER BY -d.id DESC LIMIT ${ROWS_MAX}) d
  UNION ALL
  SELECT t.machine_id, t.subject, 0, '[]', NULL, (SELECT e.type FROM sagascope.event e WHERE e.id = t.cause_event_id LIMIT 1), t.due_at
  FROM (SELECT m.machine_id, s.subject FROM subjects s, sagascope.machine m) k
  CROSS JOIN LATERAL (SELECT t.* ${preStartTimersOf("k")} ORDER BY t.due_at LIMIT 1) t`;

/**
 * Whether event `e` belongs to an earlier life. An event from before the start may also have come too early, which the diagnosis
 * reports, so it needs a transition of that life at or after its time. A cancellation is judged as a restart judges it.
 */
const IS_EARLIER_EVENT = `(
  SELECT CASE WHEN ${IS_CANCELLATION} THEN NOT bool_or(is_own) ELSE bool_or(NOT is_own AND EXISTS (
    SELECT FROM sagascope.history h
    WHERE h.machine_id = i.machine_id AND h.subject = i.subject AND h.at >= e.recorded_at AND NOT ${isInLife("h.at", "i")})) END
  FROM (SELECT i.*, ${isOwnEvent("e", "i")} AS is_own FROM involved i WHERE i.subject = e.subject OFFSET 0) i)`;

const EVENTS = `
  SELECT e.* FROM subjects s CROSS JOIN LATERAL (
    SELECT seq::text, id, subject, topic, type, source, machine_id AS "machineId", revision FROM (
      SELECT * FROM sagascope.event WHERE subject = s.subject ORDER BY seq DESC LIMIT ${EVENTS_MAX}) e
    WHERE ${IS_EARLIER_EVENT} IS NOT TRUE) e`;

export const LIST_OBSERVERS = `
  SELECT name, topic, source, types, final_types AS "finalTypes", compare_by AS "compareBy"
  FROM sagascope.observer ORDER BY project, name, topic`;

const MACHINES = `
  SELECT m.machine_id AS "machineId", m.chart_id AS "chartId", m.topic, m.keys,
         m.project IN (SELECT project FROM sagascope.worker w WHERE ${workerIsAlive("now()")}) AS "hasWorker"
  FROM sagascope.machine m ORDER BY m.machine_id`;

const VERSIONS = `
  SELECT ${VERSION_COLUMNS} FROM sagascope.machine_version
  WHERE id IN (SELECT chart_id FROM involved UNION SELECT chart_id FROM sagascope.machine)`;

const COLUMNS =
  "machine_id, subject, project, chart_id, status, phase, states, revision, correlation_id, started_at, updated_at, undone_by_hand IS NOT NULL AS has_hand_records";

const INVOLVED = `
  SELECT * FROM own
  UNION
  (SELECT ${COLUMNS} FROM sagascope.instance WHERE subject = $7::text LIMIT ${INSTANCES_MAX})
  UNION
  SELECT other.* FROM unnest(${hiddenArray("$2::text[]")}, ${hiddenArray("$3::text[]")}) AS k (machine_id, subject) CROSS JOIN LATERAL (
    SELECT ${COLUMNS} FROM sagascope.instance WHERE machine_id = k.machine_id AND subject = k.subject LIMIT 1) other`;

const SUBJECTS = `
  SELECT $1::text AS subject UNION SELECT subject FROM involved UNION SELECT unnest(${hiddenArray("$3::text[] || $4::text[]")})`;

/**
 * Reads everything about subject $1, and about the instances with machines $2 and subjects $3, in one statement and
 * therefore from one snapshot. Otherwise an event that is processed between two reads would look lost.
 * $4 to $7 are the `subjects`, `mainSubjects`, `letterIds` and `startedBy` of a `StoryScope`.
 */
export const READ_SUBJECT = `
  WITH routes AS MATERIALIZED (
    SELECT s.topic, s.type, s.sink AS "machineId", s.event, coalesce(s.key_from, t.key_from) IS NOT NULL AS "isKeyed",
           s.key_from AS "keyFrom", t.key_from AS "topicKeyFrom"
    FROM sagascope.subscription s LEFT JOIN sagascope.topic t ON t.name = s.topic
    WHERE s.kind = 'queue' AND s.type <> '*' ORDER BY s.type, s.topic
  ), own AS MATERIALIZED (
    SELECT ${COLUMNS} FROM sagascope.instance WHERE subject = $1 LIMIT ${INSTANCES_MAX}
  ), involved AS MATERIALIZED (${underestimated(INVOLVED)}
  ), subjects AS MATERIALIZED (${underestimated(SUBJECTS)})
  SELECT ${list(INSTANCES)} AS instances, ${list(LETTERS)} AS letters, ${list(DELIVERIES)} AS deliveries,
         ${list(EVENTS)} AS events, ${list("SELECT * FROM routes")} AS routes, ${list(MACHINES)} AS machines,
         ${list(LIST_OBSERVERS)} AS observers, ${list(VERSIONS)} AS versions`;
