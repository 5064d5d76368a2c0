import { STATE_VARIANT } from "../../../dead-letters/cause.ts";
import { FOLD_PREFIX } from "../../../dead-letters/folded-causes.ts";

/**
 * The title of a `dead_letter` row. Older rows store it with placeholders such as `<n>`; their last error is shown instead, unless
 * it is a whole stack trace.
 */
export const CAUSE_TITLE = `
  CASE WHEN cause_title ~ '<(n|id|url|mail|time|address|path)>|"…"'
       THEN coalesce(left(substring((errors -> -1 ->> 'name') || ': ' || (errors -> -1 ->> 'message') FROM '^[^\\n]*$'), 160), cause_title)
       ELSE cause_title END`;

/**
 * A fingerprint and its family (the part before the dot), as a list for `IN`. A family's notes and assignee apply to
 * all its variants.
 */
export function withFamily(fingerprint: string): string {
  return `(${fingerprint}, split_part(${fingerprint}, '.', 1))`;
}

/**
 * Joins that sample the dead letters of cause `c.fingerprint` that match `condition`. `latest` failed most recently;
 * `first` and `newest` were captured first and last. Each is one index lookup, so the size of the cause does not
 * matter.
 */
export function joinSamples(condition: string): string {
  const orders = { latest: "last_seen_at DESC", first: "captured_at", newest: "captured_at DESC" };
  const joins = Object.entries(orders).map(
    ([name, order]) => `
    CROSS JOIN LATERAL (
      SELECT ${CAUSE_TITLE} AS title, event_type, consumer, captured_at, last_seen_at FROM sagascope.dead_letter
      WHERE fingerprint = c.fingerprint AND ${condition} ORDER BY ${order} LIMIT 1) ${name}`,
  );
  return joins.join("");
}

/** The `CauseSample` of {@link joinSamples}. */
export const JOINED_SAMPLE = `
  json_build_object('titles', ARRAY[latest.title, first.title, newest.title], 'eventType', latest.event_type, 'consumer', latest.consumer)`;

/** The `CauseSample` of a group of `dead_letter` rows. */
export const GROUPED_SAMPLE = `
  json_build_object('titles', ARRAY[min(${CAUSE_TITLE}), max(${CAUSE_TITLE})], 'eventType', min(event_type), 'consumer', min(consumer))`;

/** The call or state of a dead letter or a tally. Null for a message, because one cause may cover many event types. */
export const LETTER_STEP = "CASE WHEN source IN ('effect', 'state') THEN event_type END";

/** The `Fold.scope` of a dead letter or a tally. */
export const LETTER_SCOPE = `concat(source, ':', ${LETTER_STEP})`;

/** The `Fold.scope` of a row of `saga_failure`. */
export const FAILURE_SCOPE = "reason || ':' || step";

/**
 * A condition on a row's `fingerprint`. The planner reduces it to one branch, so a single cause still uses its index.
 *
 * @param cause - a parameter that holds a fingerprint, the id of a fold, or null for any cause
 */
export function hasCause(cause: string, scope: string = LETTER_SCOPE): string {
  const except = `split_part(${cause}::text, '/', 2)`;
  return `
    CASE WHEN ${cause}::text IS NULL THEN true
         WHEN starts_with(${cause}::text, '${FOLD_PREFIX}')
           THEN ${cause}::text = '${FOLD_PREFIX}' || ${except} || '/' || ${scope} AND fingerprint <> ALL (string_to_array(${except}, ','))
         ELSE ${selectsFingerprintSql(cause)} END`;
}

/** `selectsFingerprint`, as a condition on a row. The range lets an index find the variants, whose digits sort before `z`. */
export function selectsFingerprintSql(cause: string): string {
  const states = `(${cause}::text || '.${STATE_VARIANT}')`;
  return `(fingerprint = ${cause}::text OR (strpos(${cause}::text, '.') = 0
    AND fingerprint > ${states} AND fingerprint < ${states} || 'zz' AND starts_with(fingerprint, ${states})))`;
}
