import type { Row } from "../over-rows.ts";
import type { Sql } from "../sql.ts";
import { CHANGE_CHANNEL, FEED_CHANNEL, WORK_CHANNEL } from "../workers/channels.ts";
import type { Direction } from "./direction.ts";
import { type OutgoingEvent, storingEvents } from "./event-rows.ts";
import { hintOf } from "./hint-at.ts";

/** The server sends equal notifications of a transaction once. `pg_notify` answers with nothing, which is not NULL, and so is counted. */
const publish = storingEvents(
  "publish events",
  `
  SELECT count(pg_notify('${WORK_CHANNEL}', project))::int AS deliveries,
         (SELECT count(pg_notify('${FEED_CHANNEL}', topic)) FROM fed)::int AS fed,
         CASE WHEN $13::text IS NOT NULL THEN pg_notify('${CHANGE_CHANNEL}', $13) END IS NULL AS silent
  FROM waiting`,
);

/** The rows that publishing wrote. An envelope without subscribers is an event without deliveries. */
export interface PublishedCounts {
  readonly events: number;
  readonly deliveries: number;
}

/** What one caller publishes. */
export interface Publication {
  readonly sql: Sql;
  readonly direction: Direction;
  readonly events: readonly OutgoingEvent[];
  /** Of the events. */
  readonly rows: readonly Row[];
}

/** Publish in one statement, whose transaction wakes workers, feeds and screens as it commits. */
export async function publishAndWake({
  sql,
  direction,
  events,
  rows,
}: Publication): Promise<PublishedCounts> {
  const { operation, text, values } = publish(rows, hintOf(events, direction));
  const [row] = await sql.query<Pick<PublishedCounts, "deliveries">>(operation, text, values);
  // The application's connection may parse integers as something else.
  return { events: events.length, deliveries: Number(row?.deliveries ?? 0) };
}
