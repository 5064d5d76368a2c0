import { checkIndexable } from "../../../envelope/check-indexable.ts";
import type { Envelope } from "../../../envelope/envelope.ts";
import type { Sql } from "../sql.ts";
import { type Transaction, toSql } from "../transactions/transaction.ts";
import { type Direction, requireDirection } from "./direction.ts";
import { eventRows, type OutgoingEvent } from "./event-rows.ts";
import {
  hasIntakeFields,
  type Published,
  type PublishedCounts,
  publishAndWake,
  type StartAttempt,
} from "./publish-and-wake.ts";
import { publishOnPool } from "./publish-on-pool.ts";

/**
 * Store envelopes and their deliveries in one statement, in the caller's transaction. Workers are notified when it commits.
 *
 * On a pool, concurrent calls share a transaction; each gets its own result and is not affected by another's failure.
 *
 * @param direction - `received` from outside, or `published` by a machine or application
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export function publishEvents(
  target: Sql | Transaction,
  publication: {
    readonly topic: string;
    readonly envelopes: readonly Envelope[];
    readonly direction: Direction;
  },
): Promise<PublishedCounts> {
  const { topic, envelopes, direction } = publication;
  return insertEvents(
    target,
    envelopes.map((envelope) => ({ topic, envelope })),
    direction,
  );
}

/** {@link publishEvents} for envelopes that go to different topics. */
export async function insertEvents(
  target: Sql | Transaction,
  events: readonly OutgoingEvent[],
  direction: Direction,
): Promise<PublishedCounts> {
  return lookUpAndInsert(toSql(target), events, direction, undefined);
}

/** Like {@link insertEvents}, but stores a client's `start` only if its subject is new. */
export async function lookUpAndInsert(
  sql: Sql,
  events: readonly OutgoingEvent[],
  direction: Direction,
  start: StartAttempt | undefined,
  storedAtMs?: number,
): Promise<Published> {
  if (events.length === 0) return { events: 0, deliveries: 0 };
  requireDirection(direction);
  for (const { envelope } of events) checkIndexable(envelope);
  const rows = eventRows(events, direction); // encoded here, so that an oversized envelope fails only its own publisher
  const publication = { sql, direction, events, rows, start, storedAtMs };
  return sql.notifier === undefined || hasIntakeFields(publication)
    ? publishAndWake(publication)
    : publishOnPool(sql.notifier, publication);
}
