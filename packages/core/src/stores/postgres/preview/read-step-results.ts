import { groupBy } from "../../../kernel/group-by.ts";
import type { JsonValue } from "../../../kernel/json.ts";
import type { RecordedStep } from "../../../operations/preview/preview-source.ts";
import { LOOKUP_PREFIX } from "../../../sagas/saga-names.ts";
import { EFFECT_COLUMNS, type EffectRow, toEffect } from "../effects/effect-row.ts";
import type { Sql } from "../sql.ts";

const SEQ_MAX = "9223372036854775807";
const RANGES = "unnest($2::text[], $3::int[], $4::int[]) AS k (subject, first, last)";

/**
 * The calls that the steps made, and those whose results caused the steps. A `forEach` may have any number of items, so
 * only the first 100 are read.
 */
const LIST_CALLS = `
  SELECT ${EFFECT_COLUMNS}, e.output, (e.items -> 'total')::int AS "itemCount" FROM sagascope.effect e
  WHERE e.id = ANY ($5::bigint[] || ARRAY(
    SELECT c.id FROM ${RANGES}, LATERAL (
      SELECT id FROM sagascope.effect
      WHERE machine_id = $1 AND subject = k.subject AND revision BETWEEN k.first AND k.last
        AND (items -> 'isItem' IS NULL OR ref ~ '\\[\\d\\d?\\]$') OFFSET 0) c))
  ORDER BY e.id`;

/**
 * Lists the events that the steps published. A step's events are written after the event that caused it, and well
 * within an hour of its history row. Both bounds keep a page of a long-lived instance from scanning all events of its
 * subject.
 */
const LIST_PUBLISHED = `
  SELECT k.subject, e.revision, e.envelope::text AS text
  FROM unnest($2::text[], $3::int[], $4::int[], $5::timestamptz[], $8::bigint[]) AS k (subject, first, last, since, floor), LATERAL (
    SELECT seq, revision, envelope FROM sagascope.event
    WHERE subject = k.subject AND machine_id = $1 AND revision BETWEEN k.first AND k.last AND direction = 'published'
      AND seq > k.floor AND seq < coalesce(CASE WHEN k.first > 1 THEN (
        SELECT seq FROM sagascope.event
        WHERE subject = k.subject AND seq > k.floor AND recorded_at >= $7::timestamptz + interval '1 hour'
        ORDER BY subject, seq LIMIT 1) END, ${SEQ_MAX})
      AND topic NOT LIKE '%.edited' AND recorded_at >= k.since
      AND recorded_at >= $6::timestamptz AND recorded_at < $7::timestamptz + interval '1 hour' OFFSET 0) e
  ORDER BY e.seq`;

/**
 * Finds the time of each subject's oldest stored event. Retention deletes a subject's events oldest first, so all later
 * events are still stored.
 */
const LIST_OLDEST_EVENTS = `
  SELECT k.subject, (extract(epoch FROM e.recorded_at) * 1000)::float8 AS "atMs"
  FROM unnest($1::text[]) AS k (subject), LATERAL (
    SELECT recorded_at FROM sagascope.event WHERE subject = k.subject ORDER BY subject, seq LIMIT 1) e`;

const LIST_TIMERS = `
  SELECT subject, revision, ref, label, round(extract(epoch FROM due_at - scheduled_at) * 1000)::float8 AS "delayMs"
  FROM sagascope.timer WHERE machine_id = $1 AND subject = ANY ($2::text[])`;

interface Position {
  readonly subject: string;
  readonly revision: number;
}

interface Step extends Position, Pick<RecordedStep, "atMs" | "causeKind" | "causeId"> {
  /** When the step's instance started, in the server's text format. */
  readonly startedAt: string;
  readonly causeSeq: string | null;
  /** The envelope that caused the step, if it is still stored. */
  readonly envelope: string | null;
}

interface CallRow extends EffectRow {
  readonly output: JsonValue;
  readonly itemCount: number | null;
}

type Results = Pick<RecordedStep, "effect" | "calls" | "items" | "published" | "timers">;

/**
 * Read the calls, published events and pending timers of a machine's steps.
 *
 * @param steps - sorted by subject and revision
 * @returns the results of each of those steps
 */
export async function readStepResults(
  sql: Sql,
  machineId: string,
  steps: readonly Step[],
): Promise<(step: Step) => Results> {
  const lasts = new Map(steps.map((step) => [step.subject, step.revision]));
  const firsts = steps.filter((step, at) => steps[at - 1]?.subject !== step.subject);
  const subjects = firsts.map(({ subject }) => subject);
  const ranges = [machineId, subjects, firsts.map(({ revision }) => revision), [...lasts.values()]];
  const times = steps.map(({ atMs }) => atMs);
  const causeIds = steps.flatMap(({ causeKind, causeId }) =>
    causeKind === "effect" ? [causeId] : [],
  );

  const callRows = await sql.query<CallRow>("list calls of steps", LIST_CALLS, [
    ...ranges,
    causeIds,
  ]);
  const eventRows = await sql.query<Position & { readonly text: string }>(
    "list events of steps",
    LIST_PUBLISHED,
    [
      ...ranges,
      firsts.map(({ startedAt }) => startedAt),
      new Date(Math.min(...times) - 1),
      new Date(Math.max(...times)),
      firsts.map(({ causeSeq }) => causeSeq ?? 0),
    ],
  );
  const timerRows = await sql.query<Position & Results["timers"][number]>(
    "list timers of steps",
    LIST_TIMERS,
    [machineId, subjects],
  );
  const keptSince = await readKeptSince(sql, steps, firsts);

  const effects = callRows.map((row) =>
    Object.assign(toEffect(row), { output: row.output, itemCount: row.itemCount }),
  );
  const causes = new Map(effects.map((effect) => [effect.id, effect]));
  // Exclude the compensations and lookups that an operator started. They are recorded under the instance's latest step,
  // which did not make them.
  const own = effects.filter(
    ({ call, ref }) => call.replays === undefined && !ref.startsWith(LOOKUP_PREFIX),
  );
  const calls = groupBy(
    own.filter(({ call }) => call.forEach === undefined),
    keyOf,
  );
  const items = groupBy(
    own.filter(({ call }) => call.forEach !== undefined),
    keyOf,
  );
  const [events, timers] = [groupBy(eventRows, keyOf), groupBy(timerRows, keyOf)];
  return (step) => {
    const key = keyOf(step);
    const published = events.get(key)?.map(({ text }) => JSON.parse(text));
    const isKept = step.atMs >= (keptSince.get(step.subject) ?? Number.POSITIVE_INFINITY);
    return {
      effect: step.causeKind === "effect" ? causes.get(step.causeId) : undefined,
      calls: calls.get(key) ?? [],
      items: items.get(key) ?? [],
      published: published ?? (isKept ? [] : undefined),
      timers: timers.get(key) ?? [],
    };
  };
}

/** For each subject, the time since which all its events are known to be stored. */
async function readKeptSince(
  sql: Sql,
  steps: readonly Step[],
  firsts: readonly Step[],
): Promise<ReadonlyMap<string, number>> {
  const unknown = firsts.filter(({ envelope }) => envelope === null).map(({ subject }) => subject);
  const oldest =
    unknown.length === 0
      ? []
      : await sql.query<Pick<Step, "subject" | "atMs">>("list oldest events", LIST_OLDEST_EVENTS, [
          unknown,
        ]);
  const since = new Map<string, number>();
  for (const { subject, atMs } of [...oldest, ...steps.filter(({ envelope }) => envelope !== null)])
    since.set(subject, Math.min(atMs, since.get(subject) ?? atMs));
  return since;
}

/** Identifies a step among those of one machine. */
export function keyOf({ subject, revision }: Position): string {
  return `${revision} ${subject}`;
}
