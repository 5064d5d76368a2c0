import type { InstanceKey } from "../../../ports/engine-store.ts";
import { STATE_RELEASE } from "../connections/release-check.ts";
import { setSchemaVariableSql } from "../connections/stated-schema.ts";
import { overRows, type Row, type RowsStatement } from "../over-rows.ts";
import { type Sql, schemaParameterOf } from "../sql.ts";
import { CHANGE_CHANNEL, FEED_CHANNEL, WORK_CHANNEL } from "../workers/channels.ts";
import { receivedEventsNotification } from "./conversation-notification.ts";
import type { Direction } from "./direction.ts";
import { arrivalOf, EVENT_COLUMNS, type OutgoingEvent, storingEvents } from "./event-rows.ts";
import { type StartVerdict, verdictInTransaction, verdictsOnPool } from "./start-verdict.ts";

/**
 * Notifies workers, feeds and consoles. The server deduplicates identical notifications within a transaction.
 * `pg_notify` returns void, which is not NULL, so `count` counts every call.
 */
const wake = (notification: string, schemaAt: number): string => `
  SELECT count(pg_notify('${WORK_CHANNEL}', project))::int AS deliveries,
         (SELECT count(pg_notify('${FEED_CHANNEL}', topic)) FROM fed)::int AS fed,
         CASE WHEN ${notification}::text IS NOT NULL THEN pg_notify('${CHANGE_CHANNEL}', ${notification}) END IS NULL AS silent,
         ${STATE_RELEASE} AS release, ${setSchemaVariableSql(schemaAt)} AS schema`;
const publish = storingEvents("publish events", `${wake("$13", 14)} FROM waiting`);
const publishWithTimes = overRows(
  "publish events",
  { ...EVENT_COLUMNS, sent_ms: "double precision", has_failed: "int" },
  (rows) =>
    `WITH ${arrivalOf(`${rows} a`, "to_timestamp($16::float8 / 1000)", { sent_at: "to_timestamp(a.sent_ms / 1000)", has_failed: "a.has_failed = 1" })}${wake("$15", 17)} FROM waiting`,
);
const startDecidedBy = (verdicts: typeof verdictsOnPool): RowsStatement =>
  overRows(
    "publish events",
    EVENT_COLUMNS,
    (rows) => `
    WITH decided (verdicts) AS MATERIALIZED (${verdicts("ARRAY[$14::text]", "ARRAY[$15::text]")}),
    ${arrivalOf(`${rows} a WHERE (SELECT verdicts[1] FROM decided) = 'new'`)}
    ${wake("$13", 16)}, (SELECT verdicts[1] FROM decided) AS verdict FROM waiting`,
  );
const startOnPool = startDecidedBy(verdictsOnPool);
const startInTransaction = startDecidedBy(verdictInTransaction);

/** The number of rows that publishing wrote. An envelope without subscribers adds an event but no deliveries. */
export interface PublishedCounts {
  readonly events: number;
  readonly deliveries: number;
}

/** An attempt to store the start of an instance. */
export interface StartAttempt extends InstanceKey {
  /** Whether an earlier attempt found the subject locked. */
  readonly isRetry: boolean;
}

/** One caller's request to publish events. */
export interface Publication {
  readonly sql: Sql;
  readonly direction: Direction;
  readonly events: readonly OutgoingEvent[];
  /** `events`, encoded as statement rows. */
  readonly rows: readonly Row[];
  /** Set if the only event is a client's start, which is stored only if its subject is new. */
  readonly start?: StartAttempt | undefined;
  /** See `IntakeStore.receive`. Not with `start`. */
  readonly storedAtMs?: number | undefined;
}

/** The result of a {@link Publication}. */
export interface Published extends PublishedCounts {
  /** Set only if `start` was given. */
  readonly verdict?: StartVerdict | undefined;
}

/** Whether a publication has timestamps or `hasFailed` from an intake. Only {@link publishAndWake} stores those. */
export function hasIntakeFields({
  events,
  storedAtMs,
}: Pick<Publication, "events" | "storedAtMs">): boolean {
  return (
    storedAtMs !== undefined || events.some((one) => one.sentAtMs !== undefined || one.hasFailed)
  );
}

/** Publish in one statement, whose commit notifies workers, feeds and consoles. */
export async function publishAndWake({
  sql,
  direction,
  events,
  rows,
  start,
  storedAtMs,
}: Publication): Promise<Published> {
  const notification = receivedEventsNotification(events, direction);
  const schema = schemaParameterOf(sql);
  const publishStart = sql.notifier === undefined ? startInTransaction : startOnPool;
  const { operation, text, values } =
    start !== undefined
      ? publishStart(rows, notification, start.machineId, start.subject, schema)
      : hasIntakeFields({ events, storedAtMs })
        ? publishWithTimes(
            rows.map((row, at) => [
              ...row,
              events[at]?.sentAtMs ?? null,
              events[at]?.hasFailed ? 1 : null,
            ]),
            notification,
            storedAtMs ?? null,
            schema,
          )
        : publish(rows, notification, schema);
  const [row] = await sql.query<{ deliveries: unknown; verdict?: StartVerdict }>(
    operation,
    text,
    values,
  );
  // Convert the count, because the application's connection may have its own type parser for integers.
  const counts = { events: events.length, deliveries: Number(row?.deliveries ?? 0) };
  return start === undefined ? counts : { verdict: row?.verdict, ...counts };
}
