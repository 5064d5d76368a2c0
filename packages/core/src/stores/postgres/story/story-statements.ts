// Every read starts from a key and has a limit. `LIMIT` and `OFFSET 0` also keep the planner on the indexes.
// For a limited role, each mention of `sagascope.event` is expensive to plan, so these statements have as few as possible.

import { STORY_LIMITS } from "../../../operations/story/story.ts";
import { childOfCall, parentOfRow } from "../instances/family-sql.ts";
import { isOwnEvent, lifeStart, lifeStartOf } from "../instances/life-sql.ts";
import { VERSION_COLUMNS } from "../instances/read-charts.ts";
import { isProcessedOriginal, isRepeat } from "../outbox/event-identity.ts";
import { sentAtOf } from "../outbox/event-rows.ts";

const ENVELOPES = STORY_LIMITS.envelopes + 1;
const SUBJECTS = STORY_LIMITS.subjects + 1;
/** A round can find one envelope in several ways. */
const ROWS_MAX = 4 * ENVELOPES;
/** Per subject or envelope. */
const MACHINES_MAX = 200;
/** How many of an instance's first transitions are searched for a second sender. */
const STEPS_MAX = 100;
/** How many causes are followed back from an instance's start. */
const CAUSES_MAX = 8;

const list = (query: string): string => `(SELECT coalesce(json_agg(r), '[]') FROM (${query}) r)`;

/**
 * A limit whose value the planner cannot see, so that it expects a tenth of the rows. With its usual estimate, an
 * application's own pool would spend seconds on JIT compilation.
 */
const hiddenLimit = (rows: number): string => `LIMIT (SELECT ${rows})`;

const onlyIf = (condition: string, query: string): string =>
  `(SELECT * FROM (${query} OFFSET 0) part WHERE ${condition})`;

const columnsOf = (event: string): string =>
  [
    "seq",
    "recorded_at",
    "sent_at",
    "id",
    "type",
    "topic",
    "source",
    "subject",
    "machine_id",
    "correlation_id",
    "causation_id",
  ]
    .map((column) => `${event}.${column}`)
    .join(", ");

/**
 * The event that a row with the columns of `REFERENCE` names. A dead letter, its replay and a release before 0.3 store only
 * an id, which senders choose. It counts if an event with that id has the row's subject, or if all have the same subject.
 */
const eventOf = (row: string): string => `
  SELECT ${columnsOf("c")} FROM (
    SELECT *, min(subject) OVER () = max(subject) OVER () AS is_certain FROM (
      SELECT ${columnsOf("c")} FROM sagascope.event c
      WHERE c.seq = ${row}.cause_seq OR (c.id = CASE WHEN ${row}.cause_seq IS NULL THEN ${row}.cause_id END AND c.recorded_at <= ${row}.at)
      LIMIT ${SUBJECTS}) named) c
  WHERE is_certain OR c.subject = ${row}.subject ORDER BY c.seq DESC LIMIT 1`;

const REFERENCE = "h.subject, h.at, h.cause_id, h.cause_seq";

/** Whether no other event has this one's id. */
const hasUniqueId = (event: string): string =>
  `NOT EXISTS (SELECT FROM sagascope.event rival WHERE rival.id = ${event}.id AND NOT ${isRepeat("rival", event)} OFFSET 0)`;

const instancesOf = (subject: string): string =>
  `SELECT i.*, ${lifeStartOf("i")} AS life_start FROM sagascope.instance i WHERE i.subject = ${subject} LIMIT ${MACHINES_MAX}`;

/** The transitions that events have caused in `i`, a row of `instancesOf`. */
const STEPS = `
  FROM sagascope.history h
  WHERE h.machine_id = i.machine_id AND h.subject = i.subject AND h.at >= i.life_start AND h.cause_kind = 'event'`;

/** A `REFERENCE` to each event that a subject's machines have yet to handle, or have dead-lettered. */
const unhandledBy = (subject: string, isMeant = (_machine: string): string => "true"): string => `
  (SELECT subject, event_at, NULL::text, event_seq FROM sagascope.delivery
   WHERE hashtext(subject) = hashtext(${subject}) AND subject = ${subject} AND kind = 'queue' AND ${isMeant("sink")} LIMIT ${ENVELOPES})
  UNION ALL
  (SELECT subject, captured_at, envelope_id, NULL FROM (SELECT * FROM sagascope.dead_letter WHERE subject = ${subject} OFFSET 0) l
   WHERE resolved_at IS NULL AND source = 'envelope' AND ${isMeant("consumer")} LIMIT ${ENVELOPES})`;

/** $1 the subjects. */
export const LIST_INSTANCES = `
  SELECT i.machine_id AS "machineId", i.subject, i.status = 'active' AS "isActive", i.correlation_id AS "correlationId",
         (extract(epoch FROM i.started_at) * 1000)::float8 AS "startedAtMs",
         floor(extract(epoch FROM i.life_start) * 1000)::float8 AS "lifeStartMs", ${parentOfRow("i")} AS parent,
         (SELECT to_json(v) FROM (SELECT ${VERSION_COLUMNS} FROM sagascope.machine_version WHERE id = i.chart_id) v) AS version,
         opening.event AS "startEvent", opening.start, coalesce(opening.senders, '{}') AS "otherSenders"
  FROM unnest($1::text[]) AS s (subject) CROSS JOIN LATERAL (${instancesOf("s.subject")}) i
  LEFT JOIN LATERAL (
    WITH taken AS MATERIALIZED (
      SELECT step.revision, step.event, e.*
      FROM (SELECT ${REFERENCE}, h.revision, h.event ${STEPS} AND h.revision <= ${STEPS_MAX} ORDER BY h.revision OFFSET 0) step
      LEFT JOIN LATERAL (${eventOf("step")}) e ON true)
    SELECT event, CASE WHEN seq IS NOT NULL THEN json_build_object(
             'seq', seq::text, 'subject', subject, 'machineId', machine_id, 'causationId', causation_id) END AS start,
           ARRAY(SELECT DISTINCT sent.subject FROM taken sent
                 WHERE began.subject <> i.subject AND sent.subject NOT IN (i.subject, began.subject)
                   AND (sent.machine_id = began.machine_id OR sent.type = began.type)) AS senders
    FROM taken began WHERE revision = 1 LIMIT 1) opening ON true
  ORDER BY i.started_at, i.machine_id`;

/** $1 the correlation id. */
export const SAMPLE_CONVERSATION = `
  SELECT (SELECT json_build_object('seq', seq::text, 'subject', subject) FROM sagascope.event
          WHERE correlation_id = $1 ORDER BY seq LIMIT 1) AS first,
         ${list(`SELECT machine_id AS "machineId", subject FROM (
           SELECT machine_id, subject, started_at FROM sagascope.instance WHERE correlation_id = $1 LIMIT ${SUBJECTS}) i
           ORDER BY started_at, machine_id`)} AS instances`;

export const LIST_ROUTES = `
  SELECT s.topic, s.type, s.sink AS "machineId", coalesce(s.key_from, t.key_from) AS "keyFrom"
  FROM sagascope.subscription s LEFT JOIN sagascope.topic t ON t.name = s.topic
  WHERE s.kind = 'queue' AND s.type <> '*' ORDER BY s.sink, s.topic, s.type`;

const isMeant = (machine: string): string => `coalesce(${machine} = ANY ($2::text[]), true)`;

/** $1 the subject, $2 its machines or NULL. Causes are matched by id alone, because the story of each origin is then read forwards. */
export const LIST_ORIGINS = `
  WITH RECURSIVE chain AS (
    SELECT e.seq, e.subject, e.machine_id, e.causation_id, 0 AS depth FROM (
      SELECT step.* FROM (${instancesOf("$1")}) i CROSS JOIN LATERAL (SELECT ${REFERENCE} ${STEPS} AND h.revision = 1 LIMIT 1) step
      WHERE ${isMeant("i.machine_id")}
      UNION ALL
      (SELECT * FROM (${unhandledBy("$1", isMeant)}) unhandled
       WHERE NOT EXISTS (SELECT FROM sagascope.instance WHERE subject = $1 AND ${isMeant("machine_id")}) LIMIT 1)) starts
    CROSS JOIN LATERAL (${eventOf("starts")}) e
    UNION
    SELECT cause.*, depth + 1 FROM chain CROSS JOIN LATERAL (
      SELECT * FROM (SELECT seq, subject, machine_id, causation_id FROM sagascope.event WHERE id = chain.causation_id LIMIT ${SUBJECTS}) named
      WHERE seq < chain.seq ORDER BY subject = chain.subject DESC, seq DESC LIMIT 1) cause
    WHERE depth < ${CAUSES_MAX})
  SELECT subject, machine_id AS "machineId" FROM chain GROUP BY 1, 2 ORDER BY min(depth), min(seq)`;

/** An event from before a subject's instances may have come too early, so it is left out only if the subject has had an earlier life. */
const OF_SUBJECTS = `
  SELECT e.* FROM unnest($1::text[]) AS s (subject) CROSS JOIN LATERAL (
    SELECT ${columnsOf("e")} FROM sagascope.event e WHERE e.subject = s.subject ORDER BY e.seq DESC LIMIT ${ENVELOPES}) e
  WHERE NOT EXISTS (SELECT FROM members i WHERE i.subject = e.subject AND i.is_reused AND NOT ${isOwnEvent("e", "i")} OFFSET 0)`;

const RECEIVED = `
  SELECT e.* FROM (
    SELECT step.* FROM members i CROSS JOIN LATERAL (SELECT ${REFERENCE} ${STEPS} AND h.revision > i.revision - ${ENVELOPES} OFFSET 0) step
    UNION ALL
    SELECT unhandled.* FROM unnest($1::text[]) AS s (subject) CROSS JOIN LATERAL (${unhandledBy("s.subject")}) unhandled) received
  CROSS JOIN LATERAL (${eventOf("received")}) e`;

/** An id that several events have counts as the cause only if the publisher's history confirms it. */
const CAUSED = `
  SELECT ${columnsOf("e")} FROM (
    SELECT * FROM json_to_recordset($2::text::json) AS given (seq bigint, id text, source text, topic text, type text, subject text)
    ${hiddenLimit(ENVELOPES)}) cause
  CROSS JOIN LATERAL (
    SELECT ${columnsOf("e")}, e.revision FROM sagascope.event e
    WHERE e.causation_id = cause.id AND e.seq <> ALL ($4::bigint[]) LIMIT ${SUBJECTS}) e
  WHERE ${hasUniqueId("cause")} OR cause.seq = (
    SELECT h.cause_seq FROM sagascope.history h
    WHERE h.machine_id = e.machine_id AND h.subject = e.subject AND h.revision <= e.revision AND h.cause_id = cause.id
    ORDER BY h.at DESC LIMIT 1)`;

const CORRELATED = `
  SELECT * FROM conversation e
  WHERE e.machine_id IS NULL AND NOT EXISTS (SELECT FROM sagascope.event c WHERE c.id = e.causation_id OFFSET 0)
    AND NOT EXISTS (SELECT FROM members i WHERE i.is_reused AND e.recorded_at < i.life_start OFFSET 0)`;

const CONSUMERS = `
  (SELECT h.machine_id AS name, true AS "isMachine", h.subject, 'handled' AS outcome, NULL AS "letterId",
          CASE WHEN h.at >= ${lifeStart("h.machine_id", "h.subject")} THEN h.revision END AS revision
   FROM sagascope.history h
   WHERE h.cause_kind = 'event' AND h.cause_id = e.id AND coalesce(h.cause_seq = e.seq, e.is_unique OR h.subject = e.subject)
   LIMIT ${MACHINES_MAX})
  UNION ALL
  (SELECT sink, kind = 'queue', subject, 'pending', NULL, NULL FROM sagascope.delivery WHERE event_seq = e.seq LIMIT ${MACHINES_MAX})
  UNION ALL
  (SELECT l.consumer, l.machine_id IS NOT NULL, l.subject, 'failed', l.id, NULL
   FROM (SELECT * FROM sagascope.dead_letter WHERE envelope_id = e.id OFFSET 0) l
   WHERE l.resolved_at IS NULL AND (e.is_unique OR l.subject = e.subject) AND NOT ${isProcessedOriginal("e", "l")}
   LIMIT ${MACHINES_MAX})`;

/** The data is read only for an event from outside that has a number as its subject, and has started another subject. */
const SUBJECT_PATHS = `
  CASE WHEN e.machine_id IS NULL AND e.subject ~ '^[0-9][0-9./-]*$' AND EXISTS (
    SELECT FROM sagascope.history h
    WHERE h.cause_kind = 'event' AND h.cause_id = e.id AND h.revision = 1 AND h.subject <> e.subject OFFSET 0)
  THEN ARRAY(
    SELECT key_from FROM (SELECT DISTINCT key_from FROM sagascope.subscription WHERE key_from ~* 'id$') k,
      (SELECT envelope FROM sagascope.event WHERE seq = e.seq AND recorded_at = e.recorded_at LIMIT 1) whole
    WHERE sagascope.event_key(whole.envelope, key_from) = e.subject) ELSE '{}' END`;

const CHILDREN = `
  SELECT child.subject, json_build_object('machineId', i.machine_id, 'subject', i.subject) AS parent FROM members i CROSS JOIN LATERAL (
    SELECT ${childOfCall("e")} ->> 'subject' AS subject FROM sagascope.effect e
    WHERE e.machine_id = i.machine_id AND e.subject = i.subject AND ${childOfCall("e")} IS NOT NULL LIMIT ${ENVELOPES}) child
  GROUP BY 1, i.machine_id, i.subject LIMIT ${SUBJECTS}`;

/**
 * One round. $1 subjects, $2 causes as JSON, $3 a correlation id, $4 the positions to leave out. Planning takes longer than
 * running, so each part has a constant condition by which the planner skips it if it has no input.
 */
export const ADVANCE = `
  WITH members AS MATERIALIZED (
    SELECT i.machine_id, i.subject, i.revision, i.started_at, i.life_start, EXISTS (
      SELECT FROM sagascope.history h
      WHERE h.machine_id = i.machine_id AND h.subject = i.subject AND h.at < i.life_start OFFSET 0) AS is_reused
    FROM unnest($1::text[]) AS s (subject) CROSS JOIN LATERAL (${instancesOf("s.subject")}) i
  ), conversation AS MATERIALIZED (
    SELECT ${columnsOf("e")} FROM sagascope.event e WHERE e.correlation_id = $3::text ORDER BY e.seq LIMIT ${ENVELOPES}
  ), met AS MATERIALIZED (
    SELECT * FROM (
      ${onlyIf("cardinality($1::text[]) > 0", `(${OF_SUBJECTS}) UNION ALL (${RECEIVED})`)}
      UNION ALL ${onlyIf("$2::text IS NOT NULL", CAUSED)}
      UNION ALL ${onlyIf("$3::text IS NOT NULL", CORRELATED)}) e
    WHERE seq <> ALL ($4::bigint[]) ${hiddenLimit(ROWS_MAX)})
  SELECT ${list(`
    SELECT e.seq::text, e.id, e.type, e.topic, e.source, e.subject, e.machine_id AS "machineId", e.correlation_id AS "correlationId",
           e.causation_id AS "causationId", floor(extract(epoch FROM e.recorded_at) * 1000) AS "atMs",
           floor(extract(epoch FROM ${sentAtOf("e")}) * 1000) AS "sentAtMs", ${list(CONSUMERS)} AS consumers,
           ${SUBJECT_PATHS} AS "subjectPaths"
    FROM (SELECT *, ${hasUniqueId("e")} AS is_unique
          FROM (SELECT DISTINCT ON (seq) * FROM met ORDER BY seq DESC LIMIT ${ENVELOPES}) e OFFSET 0) e`)} AS envelopes,
    ${list(CHILDREN)} AS children,
    (SELECT count(*) = ${ROWS_MAX} OR count(DISTINCT seq) >= ${ENVELOPES} FROM met)
      OR EXISTS (SELECT FROM members WHERE revision > ${ENVELOPES})
      OR (SELECT count(*) FROM conversation) = ${ENVELOPES} AS "isCut"`;
