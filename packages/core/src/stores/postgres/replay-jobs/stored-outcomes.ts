type Counts = Readonly<Record<string, number>>;

/**
 * A key in the `outcomes` column that is not an outcome. The count is stored there so that reading a job never scans
 * its items.
 */
const WITHOUT_CONSUMER_KEY = "sent_without_consumer";

/** A job's `outcomes` column, split into the outcomes and the number of messages sent to a destination without a consumer. */
export function fromStoredOutcomes(stored: Counts): {
  readonly outcomes: Counts;
  readonly withoutConsumer: number;
} {
  const { [WITHOUT_CONSUMER_KEY]: withoutConsumer = 0, ...outcomes } = stored;
  return { outcomes, withoutConsumer };
}

/** The inverse of {@link fromStoredOutcomes}. */
export function toStoredOutcomes(outcomes: Counts, withoutConsumer = 0): Counts {
  return withoutConsumer === 0
    ? outcomes
    : { ...outcomes, [WITHOUT_CONSUMER_KEY]: withoutConsumer };
}
