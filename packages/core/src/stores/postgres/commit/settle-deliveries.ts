import type { Settlement } from "../../../ports/step-commit.ts";
import { checked } from "../checked.ts";
import type { Statement } from "../statement.ts";
import { tokensByShard } from "../tokens-by-shard.ts";

/**
 * The fencing token is checked in the statement that settles the delivery, so a worker that lost its shard settles
 * nothing. Tokens are passed as an array indexed by shard and compared in a subquery, not a join, so that rows are
 * looked up by id regardless of statistics.
 */
const TOKEN_IS_CURRENT = (tokens: number) => `
  ($${tokens}::bigint[])[d.shard + 1] =
    (SELECT l.token FROM sagascope.lane_shard l WHERE l.project = d.project AND l.shard = d.shard)`;

const DELETE_DELIVERIES = checked(
  "delivery",
  `DELETE FROM sagascope.delivery d WHERE d.id = ANY ($1::bigint[]) AND ${TOKEN_IS_CURRENT(2)}`,
  3,
);

/** Reschedules deliveries. The delay is measured by the database's clock. */
const RETRY_DELIVERIES = checked(
  "delivery",
  `
  UPDATE sagascope.delivery d
  SET attempts = s.attempts, deliveries = s.attempts, errors = s.errors::json,
      due_at = clock_timestamp() + s.delay_ms * interval '1 millisecond'
  FROM unnest($1::bigint[], $3::int[], $4::double precision[], $5::text[]) AS s (id, attempts, delay_ms, errors)
  WHERE d.id = s.id AND ${TOKEN_IS_CURRENT(2)}`,
  6,
);

/**
 * Deletes the events of deliveries that were found to be erased, with their other deliveries. An event is kept if it
 * also has a delivery for another subject.
 */
const DELETE_ERASED_EVENTS = `
  WITH erased AS (
    DELETE FROM sagascope.event e USING sagascope.delivery d
    WHERE d.id = ANY ($1::bigint[]) AND e.seq = d.event_seq AND e.recorded_at = d.event_at
      AND NOT EXISTS (SELECT FROM sagascope.delivery o WHERE o.event_seq = d.event_seq AND o.subject <> d.subject)
    RETURNING e.seq
  )
  DELETE FROM sagascope.delivery WHERE event_seq = ANY (ARRAY(SELECT seq FROM erased)) AND id <> ALL ($2::bigint[])`;

type SettlementOf<Kind> = Extract<Settlement, { readonly kind: Kind }>;

/** The statements that delete finished deliveries. They fail if a delivery is gone or its shard has a new owner. */
export function endDeliveries(
  done: readonly SettlementOf<"delivery-done">[],
): readonly Statement[] {
  if (done.length === 0) return [];
  const ids = done.map((settlement) => settlement.deliveryId);
  const tokens = tokensByShard(done.map((settlement) => settlement.fence));
  const erased = done.filter(({ isErased }) => isErased).map(({ deliveryId }) => deliveryId);
  return [
    ...(erased.length === 0
      ? []
      : [{ operation: "delete erased events", text: DELETE_ERASED_EVENTS, values: [erased, ids] }]),
    { operation: "end deliveries", text: DELETE_DELIVERIES, values: [ids, tokens, done.length] },
  ];
}

/**
 * The statement that reschedules deliveries for a retry. It fails if a delivery is gone or its shard has a new owner.
 */
export function rescheduleDeliveries(
  retries: readonly SettlementOf<"delivery-retry">[],
): readonly Statement[] {
  if (retries.length === 0) return [];
  const values = [
    retries.map((settlement) => settlement.deliveryId),
    tokensByShard(retries.map((settlement) => settlement.fence)),
    retries.map((settlement) => settlement.attempts),
    retries.map((settlement) => settlement.delayMs),
    retries.map((settlement) => JSON.stringify(settlement.errors)),
    retries.length,
  ];
  return [{ operation: "reschedule deliveries", text: RETRY_DELIVERIES, values }];
}
