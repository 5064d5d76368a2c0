import {
  BUDGET_START,
  heldBecause,
  LATE_MS,
  WAITS_OF_INSTANCE,
  workerIsAlive,
} from "@sagascope/core/internal";
import type pg from "pg";

/**
 * The maximum rows of each kind in a digest. At least as many as an instance page lists, but limited so that one very
 * busy subject cannot slow the digest query.
 */
const ROWS_MAX = 500;
const RELATED_MAX = 50;

/** A hash of a query's rows that does not depend on their order. `xmin` changes with every update of a row. */
const digest = (query: string): string =>
  `(SELECT sum(hashtextextended(r::text, 0)) FROM (${query}) r)`;

const NOW = "$2::timestamptz";
const LATE = `(${NOW} - interval '${LATE_MS} milliseconds')`;

/**
 * Queries for the data that every instance page depends on. Workers are listed by id, so that replacing a worker
 * between two checks changes the digest.
 */
const SHARED = [
  "SELECT machine_id, chart_id, topic FROM sagascope.machine",
  "SELECT s FROM sagascope.subscription s",
  "SELECT name, key_from FROM sagascope.topic",
  "SELECT name, topic, types FROM sagascope.observer",
  "SELECT project, machine_id, settings FROM sagascope.redaction_rule",
  `SELECT id FROM sagascope.worker w WHERE ${workerIsAlive("now()")}`,
];

const OF_INSTANCE = "machine_id = i.machine_id AND subject = i.subject";

/**
 * The instance's service calls. The row limit cannot hide progress in a `forEach`: its parent call sorts before its
 * items, and changes whenever an item ends.
 */
const CALLS = `
  SELECT xmin, id, status = 'pending' AND leased_until > ${NOW}, status = 'pending' AND due_at < ${LATE}
  FROM sagascope.effect WHERE ${OF_INSTANCE} ORDER BY revision DESC, ref LIMIT ${ROWS_MAX}`;

const TIMERS = `SELECT ref, due_at, due_at < ${NOW}, due_at < ${LATE} FROM sagascope.timer WHERE ${OF_INSTANCE}`;

/**
 * Every machine's instance of the subject `s`. Includes each time comparison that the page makes, so that the digest
 * changes when something becomes overdue.
 */
const INSTANCES = `
  SELECT i.xmin, i.machine_id, i.revision, ${heldBecause("i")}, ${digest(CALLS)}, ${digest(TIMERS)}, ${WAITS_OF_INSTANCE}::text AS waits,
    (SELECT min(revision) FROM sagascope.history WHERE ${OF_INSTANCE}),
    ${digest(`SELECT id FROM sagascope.instance_note WHERE ${OF_INSTANCE}`)} AS notes,
    (SELECT time_budget_ms < extract(epoch FROM ${LATE} - ${BUDGET_START}) * 1000
     FROM sagascope.machine_version WHERE id = i.chart_id AND i.status = 'active')
  FROM sagascope.instance i WHERE i.subject = s.subject`;

/**
 * Queries for the newest and the oldest matching events. The newest sequence number alone is not enough, because
 * sequence numbers can commit out of order. The oldest changes when retention deletes events.
 */
const eventsWhere = (condition: string): string[] => [
  `SELECT seq FROM sagascope.event WHERE ${condition} ORDER BY seq DESC LIMIT ${ROWS_MAX}`,
  `SELECT min(seq) FROM sagascope.event WHERE ${condition}`,
];

const lettersWhere = (condition: string): string =>
  `SELECT xmin, id FROM sagascope.dead_letter WHERE ${condition}`;

const OF_SUBJECT = [
  INSTANCES,
  ...eventsWhere("subject = s.subject"),
  lettersWhere("subject = s.subject"),
  // The condition and order are written so that PostgreSQL can use the index `delivery_subject_idx`.
  `SELECT id, attempts, due_at, due_at > ${NOW} FROM sagascope.delivery
   WHERE hashtext(subject) = hashtext(s.subject) AND subject = s.subject ORDER BY -id DESC LIMIT ${ROWS_MAX}`,
];

const OF_CONVERSATION = [
  ...eventsWhere("correlation_id = own.correlation_id"),
  lettersWhere("correlation_id = own.correlation_id"),
];

/**
 * The page's subject, plus the related subjects that the page's diagnosis reads when a route takes its key from a field
 * other than the subject.
 */
const SUBJECTS = `
  SELECT page.subject
  UNION
  SELECT related.subject FROM sagascope.instance i CROSS JOIN LATERAL (
    SELECT subject FROM sagascope.instance WHERE correlation_id = i.correlation_id AND subject <> i.subject
    LIMIT ${RELATED_MAX}) related
  WHERE i.subject = page.subject AND i.status = 'active' AND EXISTS (
    SELECT FROM sagascope.subscription route LEFT JOIN sagascope.topic ON topic.name = route.topic
    WHERE coalesce(route.key_from, topic.key_from) IS NOT NULL)`;

const digests = (queries: readonly string[]): string => queries.map(digest).join(", ");

const READ_DIGESTS = `
  SELECT watched.at::int, string_agg(md5(ROW(
    ${digests(SHARED)}, ${digests(OF_CONVERSATION)},
    ${digest(`SELECT ${digests(OF_SUBJECT)} FROM (${SUBJECTS}) s`)})::text), '' ORDER BY m.machine_id) AS digest
  FROM unnest($1::text[]) WITH ORDINALITY AS watched (name, at)
  JOIN sagascope.machine m ON starts_with(watched.name, m.machine_id || '/')
  CROSS JOIN LATERAL (SELECT substr(watched.name, length(m.machine_id) + 2) AS subject) page
  LEFT JOIN LATERAL (
    SELECT correlation_id FROM sagascope.instance WHERE machine_id = m.machine_id AND subject = page.subject LIMIT 1) own ON true
  GROUP BY watched.at`;

/**
 * For each `<machine>/<subject>`, a digest that changes when anything on that instance's page changes: the instance,
 * its history, notes, events, dead letters and diagnosis, or a status that depends on the time. Runs one statement for any
 * number of names. When you add a query to the instance page, cover its data here, or the page will not refresh when
 * that data changes.
 *
 * @param now - the console's clock, which pages use to decide what is overdue
 * @returns the digests in the order of the names
 */
export async function readInstanceDigests(
  pool: pg.Pool,
  names: readonly string[],
  now: Date = new Date(),
): Promise<string[]> {
  const { rows } = await pool.query<{ at: number; digest: string }>(READ_DIGESTS, [names, now]);
  const found = new Map(rows.map(({ at, digest }) => [at, digest]));
  return names.map((_name, at) => found.get(at + 1) ?? "");
}
