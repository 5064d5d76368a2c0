// Reads an order's events, and decides which of them are retries. docs/reference/diagnosis.md states this rule for users.

import { RETRY_NAME } from "../../../brokers/infrastructure-names.ts";
import { escapedJson } from "../escaped-json.ts";
import { sentAtOf } from "../outbox/event-rows.ts";
import type { Sql } from "../sql.ts";

/** A subject with more events, apart from retries, is no order but something long-lived, such as a customer. */
export const EVENTS_MAX = 200;

/** An intake's `source` or `typeFrom` is usually the exchange, routing key or topic. */
const COLUMNS = `seq, recorded_at, id, topic, source, type, machine_id, envelope, ${sentAtOf("e")} AS sent_at,
  has_failed IS TRUE AS has_failed, (source ~* '${RETRY_NAME.source}' OR type ~* '${RETRY_NAME.source}') AS has_retry_name`;

const dataOf = (event: string): string => `${escapedJson(`${event}.envelope`)} ->> 'data'`;
const HAS_SAME_DATA = `${dataOf("e")} = ${dataOf("original")}`;

/** A retry may be stored before its original, because each exchange and topic has its own intake. */
const rankOf = (event: string): string =>
  `(${event}.has_retry_name, ${event}.has_failed, ${event}.sent_at, ${event}.seq)`;

/**
 * No single sign proves a retry: real steps can have equal data, an id can be the order's, and services copy headers. The
 * cases are ordered so that an ordinary event's data is never read.
 */
const IS_RETRY = `e.machine_id IS NULL AND EXISTS (
  SELECT FROM own original WHERE CASE
    WHEN original.topic <> e.topic OR ${rankOf("original")} >= ${rankOf("e")} THEN false
    WHEN e.has_retry_name THEN original.id = e.id OR ${HAS_SAME_DATA}
    WHEN original.id = e.id AND original.type = e.type THEN original.source = e.source OR e.has_failed OR ${HAS_SAME_DATA}
    WHEN e.has_failed AND (original.id = e.id OR original.type = e.type) THEN ${HAS_SAME_DATA} END OFFSET 0)`;

/**
 * A subquery for a subject's events, each with `is_retry`: whether it is another attempt at a message of the same subject.
 * It reads only the start and the end of a long history, so that an order in an endless retry loop still has all its steps.
 *
 * @param condition - selects the events `e`
 */
export function orderEventsOf(subject: string, condition: string): string {
  const events = `SELECT ${COLUMNS} FROM sagascope.event e WHERE e.subject = ${subject} AND (${condition})`;
  return `(
    WITH oldest AS MATERIALIZED (${events} ORDER BY seq LIMIT ${EVENTS_MAX + 1}),
    own AS MATERIALIZED (
      SELECT * FROM oldest UNION ALL
      (${events} AND (SELECT count(*) FROM oldest) > ${EVENTS_MAX} AND seq > (SELECT max(seq) FROM oldest)
       ORDER BY seq DESC LIMIT ${EVENTS_MAX}))
    SELECT e.*, ${IS_RETRY} AS is_retry FROM own e OFFSET 0)`;
}

const EVENTS = `SELECT seq::text, is_retry AS "isRetry" FROM ${orderEventsOf("$1", "e.machine_id IS NULL")} e`;

interface StoredEvent {
  readonly seq?: string;
  readonly subject: string;
  readonly machineId?: string | null;
}

/** Returns a function that says whether an event, which was read earlier, is a retry in this subject. */
export async function readRetryTest(
  sql: Sql,
  subject: string,
): Promise<(event: StoredEvent) => boolean> {
  const rows = await sql.query<{ seq: string; isRetry: boolean }>("find retried events", EVENTS, [
    subject,
  ]);
  const verdicts = new Map(rows.map(({ seq, isRetry }) => [seq, isRetry]));
  const steps = rows.filter(({ isRetry }) => !isRetry).length;
  // Only both ends of a long history were read. If those are mostly retries, assume that the unread events are retries too.
  const isLoop = rows.length > EVENTS_MAX && steps <= EVENTS_MAX;
  return (event) =>
    verdicts.get(event.seq ?? "") ?? (isLoop && event.subject === subject && !event.machineId);
}
