// Every read starts from a key and has a limit. `LIMIT` and `OFFSET 0` also keep the planner on the indexes.

import { STORY_LIMITS } from "../../../operations/story/story.ts";
import { childOfCall, parentOfRow } from "../instances/family-sql.ts";
import { isInLife, isOwnEvent, isOwnStep, lifeStart, lifeStartOf } from "../instances/life-sql.ts";
import { VERSION_COLUMNS } from "../instances/read-charts.ts";
import { isDeliveredAs, isEventOfLetter, isOnlyCandidate } from "../outbox/event-identity.ts";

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

const columnsOf = (event: string): string =>
  [
    "seq",
    "recorded_at",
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

/** The event that caused a transition. A replay, and a release before 0.3, has stored only its id. */
const causeOf = (step: string): string => `
  SELECT ${columnsOf("c")} FROM sagascope.event c WHERE c.seq = ${step}.cause_seq
  UNION ALL
  SELECT ${columnsOf("c")} FROM sagascope.event c
  WHERE ${step}.cause_seq IS NULL AND ${step}.cause_kind = 'event' AND c.id = ${step}.cause_id
    AND ${isOnlyCandidate("c", `${step}.subject`, `${step}.at`)}
  LIMIT 1`;

const STEP = "h.subject, h.at, h.event, h.cause_kind, h.cause_id, h.cause_seq";

const FIRST_STEP = `SELECT ${STEP} FROM sagascope.history h WHERE ${isOwnStep("h", "i")} AND h.revision = 1 LIMIT 1`;

/** The events that a subject's machines have yet to handle, or have dead-lettered. */
const unhandledBy = (subject: string): string => `
  (SELECT e.* FROM (
     SELECT event_seq, event_at FROM sagascope.delivery
     WHERE hashtext(subject) = hashtext(${subject}) AND subject = ${subject} AND kind = 'queue' LIMIT ${ENVELOPES}) d
   CROSS JOIN LATERAL (
     SELECT ${columnsOf("e")} FROM sagascope.event e WHERE e.seq = d.event_seq AND e.recorded_at = d.event_at LIMIT 1) e)
  UNION ALL
  (SELECT e.* FROM (
     SELECT * FROM sagascope.dead_letter WHERE subject = ${subject} AND resolved_at IS NULL LIMIT ${ENVELOPES}) l
   CROSS JOIN LATERAL (
     SELECT ${columnsOf("e")} FROM sagascope.event e WHERE e.id = l.envelope_id AND ${isDeliveredAs("e", "l")} LIMIT 1) e)`;

/** $1 the subjects. */
export const LIST_INSTANCES = `
  SELECT i.machine_id AS "machineId", i.subject, i.status = 'active' AS "isActive", i.correlation_id AS "correlationId",
         (extract(epoch FROM i.started_at) * 1000)::float8 AS "startedAtMs", ${parentOfRow("i")} ->> 'subject' AS parent,
         (SELECT to_json(v) FROM (SELECT ${VERSION_COLUMNS} FROM sagascope.machine_version WHERE id = i.chart_id) v) AS version,
         opening.event AS "startEvent",
         CASE WHEN began.seq IS NOT NULL THEN json_build_object('seq', began.seq::text, 'subject', began.subject) END AS start,
         ARRAY(SELECT DISTINCT sent.subject FROM (
                 SELECT ${STEP} FROM sagascope.history h
                 WHERE began.subject <> i.subject AND ${isOwnStep("h", "i")} AND h.revision BETWEEN 2 AND ${STEPS_MAX} OFFSET 0) later
               CROSS JOIN LATERAL (${causeOf("later")}) sent
               WHERE sent.subject NOT IN (i.subject, began.subject)
                 AND (sent.machine_id = began.machine_id OR sent.type = began.type)) AS "otherSenders"
  FROM unnest($1::text[]) AS s (subject)
  CROSS JOIN LATERAL (SELECT * FROM sagascope.instance WHERE subject = s.subject LIMIT ${MACHINES_MAX}) i
  LEFT JOIN LATERAL (${FIRST_STEP}) opening ON true
  LEFT JOIN LATERAL (${causeOf("opening")}) began ON true
  ORDER BY i.started_at, i.machine_id`;

/** $1 the correlation id. */
export const SAMPLE_CONVERSATION = `
  SELECT (SELECT json_build_object('seq', seq::text, 'subject', subject) FROM sagascope.event
          WHERE correlation_id = $1 ORDER BY seq LIMIT 1) AS first,
         ${list(`SELECT machine_id AS "machineId", subject FROM (
           SELECT machine_id, subject, started_at FROM sagascope.instance WHERE correlation_id = $1 LIMIT ${SUBJECTS}) i
           ORDER BY started_at, machine_id`)} AS instances`;

/** $1 the subject. Causes are matched by id alone, because the story of each origin is then read forwards. */
export const LIST_ORIGINS = `
  WITH RECURSIVE chain AS (
    SELECT seq, subject, causation_id, 0 AS depth FROM (
      SELECT began.* FROM (SELECT * FROM sagascope.instance WHERE subject = $1 LIMIT ${MACHINES_MAX}) i
      CROSS JOIN LATERAL (${FIRST_STEP}) opening CROSS JOIN LATERAL (${causeOf("opening")}) began
      UNION ALL
      (SELECT * FROM (${unhandledBy("$1")}) unhandled
       WHERE NOT EXISTS (SELECT FROM sagascope.instance WHERE subject = $1) LIMIT 1)) starts
    UNION
    SELECT cause.*, depth + 1 FROM chain CROSS JOIN LATERAL (
      SELECT * FROM (SELECT seq, subject, causation_id FROM sagascope.event WHERE id = chain.causation_id LIMIT ${SUBJECTS}) named
      WHERE seq < chain.seq ORDER BY subject = chain.subject DESC, seq DESC LIMIT 1) cause
    WHERE depth < ${CAUSES_MAX})
  SELECT subject FROM chain WHERE subject <> $1 GROUP BY subject ORDER BY min(depth), min(seq)`;

/** An event from before a subject's instances may have come too early, so it is left out only if the subject has had an earlier life. */
const OF_SUBJECTS = `
  SELECT e.* FROM unnest($1::text[]) AS s (subject) CROSS JOIN LATERAL (
    SELECT ${columnsOf("e")} FROM sagascope.event e WHERE e.subject = s.subject ORDER BY e.seq DESC LIMIT ${ENVELOPES}) e
  WHERE NOT EXISTS (SELECT FROM members i WHERE i.subject = e.subject AND i.is_reused AND NOT ${isOwnEvent("e", "i")} OFFSET 0)`;

const HANDLED = `
  SELECT e.* FROM members i CROSS JOIN LATERAL (
    SELECT ${STEP} FROM sagascope.history h
    WHERE ${isOwnStep("h", "i")} AND h.cause_kind = 'event' AND h.revision > i.revision - ${ENVELOPES} OFFSET 0) step
  CROSS JOIN LATERAL (${causeOf("step")}) e WHERE e.subject <> i.subject`;

/** Senders choose ids, so an id that several events have counts only if the publisher's history confirms it. */
const CAUSED = `
  SELECT e.* FROM unnest($2::bigint[]) AS k (seq)
  CROSS JOIN LATERAL (SELECT ${columnsOf("c")} FROM sagascope.event c WHERE c.seq = k.seq LIMIT 1) cause
  CROSS JOIN LATERAL (
    SELECT ${columnsOf("e")} FROM sagascope.event e
    WHERE e.causation_id = cause.id AND e.seq <> ALL ($4::bigint[]) LIMIT ${SUBJECTS}) e
  WHERE ${isOnlyCandidate("cause", "e.subject", "e.recorded_at")} OR EXISTS (
    SELECT FROM sagascope.history h
    WHERE h.cause_kind = 'event' AND h.cause_id = cause.id AND h.cause_seq = cause.seq AND h.machine_id = e.machine_id
      AND h.subject = e.subject AND e.correlation_id = cause.correlation_id OFFSET 0)`;

const CORRELATED = `
  SELECT * FROM (
    SELECT ${columnsOf("e")} FROM sagascope.event e WHERE e.correlation_id = $3::text ORDER BY e.seq LIMIT ${ENVELOPES}) e
  WHERE e.machine_id IS NULL AND NOT EXISTS (SELECT FROM sagascope.event c WHERE c.id = e.causation_id OFFSET 0)
    AND NOT EXISTS (SELECT FROM members i WHERE i.is_reused AND NOT ${isInLife("e.recorded_at", "i")} OFFSET 0)`;

const CONSUMERS = `
  (SELECT h.machine_id AS name, true AS "isMachine", h.subject, 'handled' AS outcome, NULL AS "letterId",
          CASE WHEN h.at >= ${lifeStart("h.machine_id", "h.subject")} THEN h.revision END AS revision
   FROM sagascope.history h
   WHERE h.cause_kind = 'event' AND h.cause_id = e.id AND coalesce(h.cause_seq = e.seq, ${isOnlyCandidate("e", "h.subject", "h.at")})
   LIMIT ${MACHINES_MAX})
  UNION ALL
  (SELECT sink, kind = 'queue', subject, 'pending', NULL, NULL FROM sagascope.delivery WHERE event_seq = e.seq LIMIT ${MACHINES_MAX})
  UNION ALL
  (SELECT l.consumer, l.machine_id IS NOT NULL, l.subject, 'failed', l.id, NULL
   FROM (SELECT * FROM sagascope.dead_letter WHERE envelope_id = e.id OFFSET 0) l
   WHERE l.resolved_at IS NULL AND ${isEventOfLetter("e", "l")} LIMIT ${MACHINES_MAX})`;

const CHILDREN = `
  SELECT child.subject FROM members i CROSS JOIN LATERAL (
    SELECT ${childOfCall("e")} ->> 'subject' AS subject FROM sagascope.effect e
    WHERE e.machine_id = i.machine_id AND e.subject = i.subject AND ${childOfCall("e")} IS NOT NULL LIMIT ${ENVELOPES}) child
  GROUP BY 1 LIMIT ${SUBJECTS}`;

/** One round. $1 subjects, $2 the positions of causes, $3 a correlation id, $4 the positions to leave out. */
export const ADVANCE = `
  WITH members AS MATERIALIZED (
    SELECT i.*, EXISTS (
      SELECT FROM sagascope.history h
      WHERE h.machine_id = i.machine_id AND h.subject = i.subject AND h.at < ${lifeStartOf("i")} OFFSET 0) AS is_reused
    FROM unnest($1::text[]) AS s (subject) CROSS JOIN LATERAL (
      SELECT machine_id, subject, revision, started_at FROM sagascope.instance WHERE subject = s.subject LIMIT ${MACHINES_MAX}) i
  ), met AS MATERIALIZED (
    SELECT * FROM (
      (${OF_SUBJECTS}) UNION ALL (${HANDLED}) UNION ALL (${CAUSED}) UNION ALL (${CORRELATED})
      UNION ALL SELECT e.* FROM unnest($1::text[]) AS s (subject) CROSS JOIN LATERAL (${unhandledBy("s.subject")}) e) e
    WHERE seq <> ALL ($4::bigint[]) LIMIT ${ROWS_MAX})
  SELECT ${list(`
    SELECT e.seq::text, e.id, e.type, e.topic, e.source, e.subject, e.machine_id AS "machineId", e.correlation_id AS "correlationId",
           e.causation_id AS "causationId", floor(extract(epoch FROM e.recorded_at) * 1000) AS "atMs", ${list(CONSUMERS)} AS consumers
    FROM (SELECT DISTINCT ON (seq) * FROM met ORDER BY seq DESC LIMIT ${ENVELOPES}) e`)} AS envelopes,
    ARRAY(${CHILDREN}) AS children,
    (SELECT count(*) = ${ROWS_MAX} OR count(DISTINCT seq) >= ${ENVELOPES} FROM met)
      OR EXISTS (SELECT FROM members WHERE revision > ${ENVELOPES})
      OR EXISTS (SELECT FROM sagascope.event WHERE correlation_id = $3::text OFFSET ${ENVELOPES}) AS "isCut"`;
