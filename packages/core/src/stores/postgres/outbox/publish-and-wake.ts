import type { InstanceKey } from "../../../ports/engine-store.ts";
import { STATE_RELEASE } from "../connections/release-check.ts";
import type { Row } from "../over-rows.ts";
import type { Sql } from "../sql.ts";
import { CHANGE_CHANNEL, FEED_CHANNEL, WORK_CHANNEL } from "../workers/channels.ts";
import { receivedEventsNotification } from "./conversation-notification.ts";
import type { Direction } from "./direction.ts";
import { type OutgoingEvent, storingEvents } from "./event-rows.ts";
import { isKnownSubject } from "./known-subject.ts";

/**
 * Notifies workers, feeds and consoles. The server deduplicates identical notifications within a transaction.
 * `pg_notify` returns void, which is not NULL, so `count` counts every call.
 */
const WAKE = `
  SELECT count(pg_notify('${WORK_CHANNEL}', project))::int AS deliveries,
         (SELECT count(pg_notify('${FEED_CHANNEL}', topic)) FROM fed)::int AS fed,
         CASE WHEN $13::text IS NOT NULL THEN pg_notify('${CHANGE_CHANNEL}', $13) END IS NULL AS silent,
         ${STATE_RELEASE} AS release`;
const publish = storingEvents("publish events", `${WAKE} FROM waiting`);
const publishBackdated = storingEvents(
  "publish events",
  `${WAKE} FROM waiting`,
  "to_timestamp($14::float8 / 1000)",
);
const publishStart = storingEvents(
  "publish events",
  `${WAKE}, ${isKnownSubject("$14::text", "$15::text")} AS known FROM waiting`,
);

/** The number of rows that publishing wrote. An envelope without subscribers adds an event but no deliveries. */
export interface PublishedCounts {
  readonly events: number;
  readonly deliveries: number;
}

/** One caller's request to publish events. */
export interface Publication {
  readonly sql: Sql;
  readonly direction: Direction;
  readonly events: readonly OutgoingEvent[];
  /** `events`, encoded as statement rows. */
  readonly rows: readonly Row[];
  /**
   * An instance whose existence the same statement checks. The check does not see the events that the statement writes.
   */
  readonly lookUp?: InstanceKey | undefined;
  /** See `IntakeStore.receive`. Not with `lookUp`. */
  readonly storedAtMs?: number | undefined;
}

/** The result of a {@link Publication}. */
export interface Published extends PublishedCounts {
  /** Whether the instance existed or its start was pending. Set only if `lookUp` was given. */
  readonly wasKnown?: boolean;
}

/** Publish in one statement, whose commit notifies workers, feeds and consoles. */
export async function publishAndWake({
  sql,
  direction,
  events,
  rows,
  lookUp,
  storedAtMs,
}: Publication): Promise<Published> {
  const notification = receivedEventsNotification(events, direction);
  const { operation, text, values } =
    lookUp !== undefined
      ? publishStart(rows, notification, lookUp.machineId, lookUp.subject)
      : storedAtMs === undefined
        ? publish(rows, notification)
        : publishBackdated(rows, notification, storedAtMs);
  const [row] = await sql.query<{ deliveries: unknown; known?: string }>(operation, text, values);
  // Convert the count, because the application's connection may have its own type parser for integers.
  const counts = { events: events.length, deliveries: Number(row?.deliveries ?? 0) };
  return lookUp === undefined ? counts : { wasKnown: row?.known === "true", ...counts };
}
