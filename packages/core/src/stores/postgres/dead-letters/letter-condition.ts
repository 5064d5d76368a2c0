import { EVIDENCES, type LetterEvidence } from "../../../dead-letters/evidence.ts";
import { subjectPattern } from "../../../dead-letters/subject-pattern.ts";
import { hasCause } from "./cause-sql.ts";
import { LETTER_EVIDENCE } from "./evidence-sql.ts";

/** The statuses that dead letters can be filtered by; `all` excludes archived ones. */
export const LETTER_STATES = ["open", "resolved", "archived", "all"] as const;
export type LetterState = (typeof LETTER_STATES)[number];

/** A search for dead letters; omitted fields match everything. */
export interface LetterSearch {
  readonly state: LetterState;
  readonly consumer?: string;
  readonly reason?: string;
  /** The fingerprint of a cause, or the id of a fold. */
  readonly cause?: string;
  /** Only unknown outcomes of which this is known. Counts then read the dead letters rather than the tallies. */
  readonly evidence?: LetterEvidence;
  readonly eventType?: string;
  /** Captured at or after this time, rounded down to the UTC hour, or to the UTC day if it is several days ago. */
  readonly capturedFrom?: Date;
  /** An exact range, used instead of `capturedFrom`. Counts then read the dead letters in the range rather than the tallies. */
  readonly capturedWithin?: { readonly from?: Date; readonly before?: Date };
  /** A substring of the subject; see {@link subjectPattern}. */
  readonly subject?: string;
}

/** The fields that decide the text of a query. */
type Shape = Pick<LetterSearch, "state" | "capturedWithin" | "evidence">;

/**
 * A subject search scans at most this many dead letters, the newest that match the other filters. No index supports
 * searching further back.
 */
export const SUBJECT_SCAN_MAX = 20_000;

/** The SQL condition for each state. These match the predicates of the partial indexes exactly. */
const STATES = {
  open: "resolved_at IS NULL",
  resolved: "resolved_at IS NOT NULL AND archived_at IS NULL",
  archived: "archived_at IS NOT NULL",
  all: "archived_at IS NULL",
} as const satisfies Record<LetterState, string>;

/** The same states, as conditions on the tallies. */
const TALLIED_STATES = {
  open: "state = 'open'",
  resolved: "state = 'resolved'",
  archived: "state = 'archived'",
  all: "state <> 'archived'",
} as const satisfies Record<LetterState, string>;

const FILTERS = `
  ($1::text IS NULL OR consumer = $1) AND ($2::text IS NULL OR reason = $2)
  AND ${hasCause("$3")} AND ($4::text IS NULL OR event_type = $4)`;

/** Every filter except the subject, as a condition on `dead_letter`. Its parameters come from {@link searchValues}. */
export function letterCondition({ state, capturedWithin, evidence }: Shape): string {
  const captured = capturedWithin
    ? "captured_at >= ($5::timestamptz[])[1] AND captured_at < ($5::timestamptz[])[2]"
    : "($5::timestamptz IS NULL OR captured_at >= $5)";
  const known = EVIDENCES.find((one) => one === evidence);
  const has = known ? ` AND reason = 'unknown_outcome' AND ${LETTER_EVIDENCE} = '${known}'` : "";
  return `${STATES[state]} AND ${FILTERS} AND ${captured}${has}`;
}

/** The values of $1 to $6. */
export function searchValues(search: LetterSearch): readonly unknown[] {
  const {
    consumer,
    reason,
    cause,
    eventType,
    capturedFrom,
    capturedWithin: exact,
    subject,
  } = search;
  const from = capturedFrom === undefined ? undefined : talliedFrom(capturedFrom, new Date());
  const range =
    exact &&
    `{${exact.from?.toISOString() ?? "-infinity"},${exact.before?.toISOString() ?? "infinity"}}`;
  return [
    consumer,
    reason,
    cause,
    eventType,
    range ?? from,
    subject ? subjectPattern(subject) : undefined,
  ].map((value) => value ?? null);
}

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/**
 * Start times up to this old are rounded to the hour, and older ones to the day. Hourly tallies are kept two days
 * longer than this.
 */
const HOURLY_RANGE_MS = 2 * DAY_MS;

/**
 * Round a start time down to the tallies' granularity (hours, or days for older ones), so that counts and lists cover
 * the same range.
 */
export function talliedFrom(from: Date, now: Date): Date {
  const unitMs = now.getTime() - from.getTime() > HOURLY_RANGE_MS ? DAY_MS : HOUR_MS;
  return new Date(Math.floor(from.getTime() / unitMs) * unitMs);
}

/** The dead letters within the scan limit whose subject matches. */
export function matchingLetters(search: Shape): string {
  return `
    SELECT * FROM (
      SELECT fingerprint, consumer, reason, event_type, source, captured_at, last_seen_at, cause_title, errors, occurrences, subject, sagascope.letter_state(resolved_at, archived_at) AS state
      FROM sagascope.dead_letter WHERE ${letterCondition(search)}
      ORDER BY captured_at DESC, id LIMIT ${SUBJECT_SCAN_MAX}
    ) newest WHERE subject ~* $6`;
}

/**
 * The body of a WITH query that counts dead letters by cause, consumer, reason, type, source and state. It reads the
 * tallies or, with a subject filter, counts the matches within the scan limit.
 */
export function letterSums(search: LetterSearch): string {
  const columns = "fingerprint, consumer, reason, event_type, source, state";
  if (search.subject) {
    return `
      SELECT ${columns}, count(*)::int AS letters, (count(*) FILTER (WHERE occurrences > 1))::int AS came_back,
             max(date_trunc('hour', captured_at, 'UTC')) AS last_hour
      FROM (${matchingLetters(search)}) matching GROUP BY ${columns}`;
  }
  return `
    SELECT ${columns}, sum(letters)::int AS letters, sum(came_back)::int AS came_back,
           max(hour) FILTER (WHERE letters > 0) AS last_hour
    FROM (${tallies(search)}) tally GROUP BY ${columns} HAVING sum(letters) > 0`;
}

/** The rows of both tally tables, in one snapshot. For an exact range or an evidence, returns one equivalent row per dead letter. */
export function tallies(search: Shape): string {
  const { state, capturedWithin, evidence } = search;
  if (capturedWithin || evidence) {
    return `
      SELECT fingerprint, consumer, reason, event_type, source, sagascope.letter_state(resolved_at, archived_at) AS state,
             date_trunc('hour', captured_at, 'UTC') AS hour, 1 AS letters, (occurrences > 1)::int AS came_back
      FROM sagascope.dead_letter WHERE ${letterCondition(search)} AND $6::text IS NULL`;
  }
  const of = (table: string) => `
    SELECT fingerprint, consumer, reason, event_type, source, state, hour, letters, came_back
    FROM sagascope.${table}
    WHERE ${TALLIED_STATES[state]} AND ${FILTERS} AND ($5::timestamptz IS NULL OR hour >= $5) AND $6::text IS NULL`;
  return `${of("letter_tally")} UNION ALL ${of("letter_tally_change")}`;
}
