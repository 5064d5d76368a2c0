import { inboxScope } from "../../../inbox/scope.ts";
import type { SealKeyRing } from "../../../kernel/seal/seal-key-ring.ts";
import {
  ERASED_SUBJECTS_MAX,
  type ErasureTarget,
  erasureHash,
  erasureRefused,
} from "../../../operations/erasure/erasure.ts";
import { fieldPattern, mentionPatterns } from "../../../operations/erasure/mentions.ts";
import { addressOf, fieldKeyOf, hasFieldValue } from "../../../projects/searchable-fields.ts";
import type { Sql } from "../sql.ts";
import {
  HISTORY_TO_ERASE_SQL,
  IS_EARLIER,
  IS_EVENT,
  IS_LETTER,
  IS_OUTBOX_MESSAGE,
  IS_RESULT,
  IS_SCHEDULED,
  isKeyedBySubject,
  OF_INSTANCE,
  ofEarlierLife,
  TEXT_OF,
} from "./erased-tables.ts";
import { findDescendants } from "./find-descendants.ts";
import { type ErasureValues, mentions, namedList, namedQuery } from "./named-query.ts";
import { type SealedSearch, searchSealed } from "./search-sealed.ts";

/** One more than the maximum, to detect that there are too many. */
const LIMIT = `LIMIT ${ERASED_SUBJECTS_MAX + 1}`;

const LIST_FIELD_NAMES =
  "SELECT DISTINCT field FROM sagascope.searchable_field WHERE NOT retired ORDER BY field LIMIT 20";

const LIST_FIELDS = `
  SELECT id, machine_id AS "machineId" FROM sagascope.searchable_field WHERE field = $1 AND NOT retired`;

/**
 * Lists the instances that may have a field value. Snapshots are searched as well as the index, which may lag and
 * leaves out masked values. An e-mail address has no key ($2), because keys ignore punctuation.
 */
const LIST_CANDIDATES = `
  SELECT machine_id AS "machineId", subject, NULL AS snapshot FROM sagascope.instance_field
  WHERE field_id = ANY ($1::int[]) AND key = $2 AND whole
  UNION ALL
  SELECT a.machine_id, a.subject, NULL FROM sagascope.searchable_field f
  JOIN sagascope.instance_address a ON a.field_id = f.id AND a.digest = sagascope.address_digest(f.salt, $5)
  WHERE f.id = ANY ($1::int[])
  UNION ALL
  SELECT machine_id, subject, sagascope.whole(snapshot, true)::text FROM sagascope.instance
  WHERE machine_id = ANY ($3::text[]) AND (sagascope.whole(snapshot, true)::text ~* $4 OR (machine_id, subject) IN (
    SELECT machine_id, subject FROM sagascope.instance_field_change ORDER BY no DESC LIMIT 5000))`;

/** A row of `history_result` as it reads in a context, so that a field's path matches it. */
const RESULT_IN_CONTEXT = `'"results":{' || to_json(step)::text || ':' || output::text || '}'`;

const matching = (table: keyof typeof IS_EARLIER, columns: string): string =>
  `SELECT subject, ${IS_EARLIER[table]} AS is_earlier FROM sagascope.${table} x WHERE ${mentions(columns)}`;

/**
 * Subjects without an instance: a failed or pending start, an instance deleted by retention, or another service's
 * message. Also those whose instance is a later one than the customer's.
 */
const LIST_WITHOUT_INSTANCE = `
  SELECT DISTINCT subject, "isReused" FROM (
    ${matching("event", "envelope")}
    UNION ALL SELECT subject, false FROM sagascope.scheduled_event WHERE ${mentions("envelope")}
    UNION ALL ${matching("history", "snapshot")}
    UNION ALL ${matching("history_result", RESULT_IN_CONTEXT)}
    UNION ALL ${matching("dead_letter", "envelope, original, snapshot")}) x,
    LATERAL (SELECT EXISTS (SELECT FROM sagascope.instance i WHERE i.subject = x.subject) AS "isReused") used
  WHERE subject <> '' AND (is_earlier OR NOT "isReused") ${LIMIT}`;

const LIST_MACHINES = "SELECT DISTINCT machine_id AS found FROM sagascope.machine_version";

/** Values unique to this customer, such as a name but not a country. */
const LIST_OWN_VALUES = `
  SELECT DISTINCT value AS found FROM sagascope.instance_field x
  WHERE ${OF_INSTANCE} AND whole AND NOT EXISTS (
    SELECT FROM sagascope.instance_field o WHERE o.field_id = x.field_id AND o.key = x.key AND o.subject <> ALL (:subjects))
  ORDER BY 1 LIMIT 200`;

const LIST_EVENTS = `
  SELECT seq::text AS found FROM sagascope.event x
  WHERE subject <> ALL (:subjects) AND (${isKeyedBySubject("x")} OR (subject = '' AND ${mentions(TEXT_OF.event, ":ownPatterns")}))
  UNION SELECT event_seq::text FROM sagascope.delivery WHERE subject = ANY (:subjects)
  UNION SELECT seq::text FROM sagascope.event x WHERE ${ofEarlierLife("event")}
  UNION SELECT cause_seq::text FROM sagascope.history x WHERE ${HISTORY_TO_ERASE_SQL} AND cause_seq IS NOT NULL`;

const LIST_LETTERS = `
  SELECT id AS found FROM sagascope.dead_letter WHERE subject = ANY (:subjects)
  UNION SELECT id FROM sagascope.dead_letter WHERE subject = '' AND ${mentions(TEXT_OF.dead_letter, ":ownPatterns")}
  UNION SELECT id FROM sagascope.dead_letter x WHERE ${ofEarlierLife("dead_letter")}
  UNION SELECT l.id FROM sagascope.event e
    JOIN sagascope.dead_letter l ON l.envelope_id = e.id AND l.subject = e.subject AND l.machine_id IS NULL
    WHERE e.seq = ANY (:eventSeqs)`;

const IS_OWN_ITEM = "(i.subject = ANY (:subjects) OR i.letter_id = ANY (:letterIds))";
const LIST_SELECTIONS = `
  SELECT no::text AS found FROM sagascope.letter_selection WHERE ${mentions("filter, parameters, action")}
  UNION
  SELECT s.no::text FROM sagascope.letter_selection s
  JOIN (SELECT selection_no, count(*) AS own FROM sagascope.letter_selection_item i WHERE ${IS_OWN_ITEM} GROUP BY 1) o
    ON o.selection_no = s.no AND o.own = s.letters`;

const mentioning = (table: keyof typeof TEXT_OF, isErased: string) =>
  `SELECT subject FROM sagascope.${table} x WHERE NOT (${isErased}) AND ${mentions(TEXT_OF[table])}`;
const mentioningOutbox = (table: string) => `
  SELECT coalesce(key, '') FROM sagascope.${table} x WHERE ${IS_OUTBOX_MESSAGE} IS NOT TRUE AND ${mentions(TEXT_OF.outbox_message)}`;
const LIST_MENTIONS = `
  SELECT DISTINCT subject AS found FROM (
    ${mentioning("instance", OF_INSTANCE)}
    UNION ALL ${mentioning("history", HISTORY_TO_ERASE_SQL)}
    UNION ALL ${mentioning("history_result", IS_RESULT)}
    UNION ALL ${mentioning("effect", OF_INSTANCE)}
    UNION ALL ${mentioning("event", IS_EVENT)}
    UNION ALL ${mentioning("scheduled_event", IS_SCHEDULED)}
    UNION ALL ${mentioning("dead_letter", IS_LETTER)}
    UNION ALL SELECT subject FROM sagascope.dead_letter x WHERE NOT ${IS_LETTER}
      AND id IN (SELECT letter_id FROM sagascope.dead_letter_occurrence WHERE ${mentions("errors")})
    UNION ALL ${mentioningOutbox("outbox_message")}
    UNION ALL ${mentioningOutbox("outbox_dead_letter")}) m
  ORDER BY 1 ${LIMIT}`;

/** The data that an erasure target currently matches. */
export interface ErasureScope extends Omit<ErasureValues, "id" | "afterSeq" | "until"> {
  /** The instances that have the field's value, as `machine/subject`. */
  readonly matched: ReadonlySet<string>;
  readonly sealed: SealedSearch;
}

/**
 * Resolve a target. This scans the large tables.
 *
 * @throws {OperationRefusedError} if the field is not searchable, or there are too many subjects
 */
export async function findScope(
  sql: Sql,
  target: ErasureTarget,
  keys: SealKeyRing | undefined,
): Promise<ErasureScope> {
  const { field, value } = target;
  const byField =
    field === undefined || value === undefined
      ? { subjects: [], reused: [], matched: new Set<string>() }
      : await findByField(sql, field, value);
  const machines = await namedList(sql, "list machines", LIST_MACHINES, {});
  const own = bounded([...(target.subjects ?? []), ...byField.subjects]);
  const values = await namedList(sql, "list own values", LIST_OWN_VALUES, {
    machines,
    subjects: own,
  });
  const named = value === undefined ? [] : [value];
  const earlier = [...byField.reused, ...(await findDescendants(sql, byField.reused))].sort();

  const scopeOf = async (parents: readonly string[]): Promise<ErasureScope> => {
    // Children count towards no limit on subjects and need no pattern: a readable child subject contains its parent's.
    const subjects = [...parents, ...(await findDescendants(sql, parents))].sort();
    const patterns = mentionPatterns([...named, ...parents, ...values]);
    const ownPatterns = target.includeMentions ? patterns : mentionPatterns([...named, ...parents]);
    const reused = earlier.filter((subject) => !subjects.includes(subject));
    const known = { subjects, reused, machines, patterns, ownPatterns };
    const eventSeqs = await namedList(sql, "list events to erase", LIST_EVENTS, known);
    const readableIds = await namedList(sql, "list dead letters to erase", LIST_LETTERS, {
      ...known,
      eventSeqs,
    });
    const sealed = await searchSealed(sql, keys, known);
    const letterIds = [...new Set([...readableIds, ...sealed.ownIds])];
    return {
      ...known,
      sealed,
      eventSeqs,
      letterIds,
      selections: await namedList(sql, "list selections to erase", LIST_SELECTIONS, {
        ...known,
        letterIds,
      }),
      jsonSubjects: subjects.map((subject) => JSON.stringify(subject)),
      scopeSubjects: subjects.map((subject) => inboxScope("", "", subject).slice("//".length)),
      matched: byField.matched,
    };
  };

  const scope = await scopeOf(own);
  if (!target.includeMentions) return scope;
  const others = (await listMentions(sql, scope)).filter((subject) => subject !== "");
  return others.length === 0 ? scope : scopeOf(bounded([...own, ...others]));
}

/** Every subject that loses data. */
export function subjectsOf({ subjects, reused }: ErasureScope): string[] {
  return [...subjects, ...reused];
}

/** See `Erasure.hash`. An empty subject separates those that are erased whole from the reused ones. */
export function hashOf(
  salt: string,
  target: ErasureTarget,
  { subjects, reused }: ErasureScope,
): string {
  return erasureHash(salt, target, reused.length === 0 ? subjects : [...subjects, "", ...reused]);
}

/** The subjects outside a scope whose data mentions the customer. */
export async function listMentions(sql: Sql, scope: ErasureScope): Promise<string[]> {
  const readable = await namedList(sql, "list mentions", LIST_MENTIONS, scope);
  const erased = new Set(scope.letterIds);
  const sealed = scope.sealed.mentions.filter(({ id }) => !erased.has(id));
  return [...new Set([...readable, ...sealed.map(({ subject }) => subject)])].slice(
    0,
    ERASED_SUBJECTS_MAX + 1,
  );
}

/** The dead letters outside a scope whose sealed originals could not be searched. */
export function listUnsearched({ letterIds, sealed }: ErasureScope): string[] {
  const erased = new Set(letterIds);
  return sealed.unsearchedIds.filter((id) => !erased.has(id));
}

async function findByField(
  sql: Sql,
  field: string,
  value: string,
): Promise<Pick<ErasureScope, "subjects" | "reused" | "matched">> {
  const fields = await sql.query<{ id: number; machineId: string }>(
    "list searchable fields",
    LIST_FIELDS,
    [field],
  );
  if (fields.length === 0) {
    // The error does not echo the given field name, in case it is the customer's name typed into the wrong field.
    const known = await sql.query<{ field: string }>("list searchable fields", LIST_FIELD_NAMES);
    const names = known.map((row) => row.field).join(", ") || "none";
    throw erasureRefused(`no machine declares this field searchable; searchable fields: ${names}`);
  }
  const key = addressOf(value) === undefined ? fieldKeyOf(value) : null;
  const pattern = fieldPattern(field, value);
  const candidates = await sql.query<{
    machineId: string;
    subject: string;
    snapshot: string | null;
  }>("list instances to erase", LIST_CANDIDATES, [
    fields.map(({ id }) => id),
    key,
    fields.map(({ machineId }) => machineId),
    pattern,
    addressOf(value) ?? null,
  ]);
  const instances = candidates.filter(({ snapshot }) => {
    if (snapshot === null) return true;
    const parsed = JSON.parse(snapshot);
    // A snapshot with a missing result still has its input.
    const { context } = parsed?.referring ?? parsed ?? {};
    return hasFieldValue(field, context, value);
  });
  const others = await namedQuery<{ subject: string; isReused: boolean }>(
    sql,
    "list subjects to erase",
    LIST_WITHOUT_INSTANCE,
    {
      patterns: [pattern],
    },
  );
  const unused = others.filter(({ isReused }) => !isReused);
  const subjects = [...instances, ...unused].map(({ subject }) => subject);
  const all = bounded([...subjects, ...others.map(({ subject }) => subject)]);
  return {
    subjects,
    reused: all.filter((subject) => !subjects.includes(subject)),
    matched: new Set(instances.map(({ machineId, subject }) => `${machineId}/${subject}`)),
  };
}

function bounded(subjects: readonly string[]): string[] {
  const distinct = [...new Set(subjects)].sort();
  if (distinct.length <= ERASED_SUBJECTS_MAX) return distinct;
  throw erasureRefused(
    `more than ${ERASED_SUBJECTS_MAX} subjects match; erase them by subject, in parts`,
  );
}
