import { inboxScope } from "../../../inbox/scope.ts";
import type { SealKeyRing } from "../../../kernel/seal/seal-key-ring.ts";
import {
  ERASED_SUBJECTS_MAX,
  type ErasureTarget,
  erasureHash,
  erasureRefused,
  type KeptInstance,
} from "../../../operations/erasure/erasure.ts";
import {
  fieldPattern,
  isDistinctive,
  mentionPatterns,
} from "../../../operations/erasure/mentions.ts";
import type { Sql } from "../sql.ts";
import {
  HISTORY_TO_ERASE_SQL,
  IS_EVENT,
  IS_KEPT_EVENT,
  IS_LETTER,
  IS_NARROWED_EVENT,
  IS_OUTBOX_MESSAGE,
  IS_OWN_EVENT,
  IS_OWN_LETTER,
  IS_RESULT,
  IS_SCHEDULED,
  isErasedInstance,
  isKeyedBySubject,
  isOwnItem,
  OF_INSTANCE,
  ofEarlierLife,
  TEXT_OF,
} from "./erased-tables.ts";
import { findDescendants } from "./find-descendants.ts";
import { bounded, findMatches, instanceOf, keyOf, LIMIT } from "./find-matches.ts";
import { type ErasureValues, mentions, namedList } from "./named-query.ts";
import { type Customer, listNamesakes, type Narrowing, narrowSubjects } from "./narrow-subjects.ts";
import { type SealedSearch, searchSealed } from "./search-sealed.ts";

const LIST_MACHINES = "SELECT DISTINCT machine_id AS found FROM sagascope.machine_version";

/** Values unique to this customer, such as a name but not a country. */
const LIST_OWN_VALUES = `
  SELECT DISTINCT value AS found FROM sagascope.instance_field x
  WHERE ${OF_INSTANCE} AND whole AND NOT EXISTS (
    SELECT FROM sagascope.instance_field o WHERE o.field_id = x.field_id AND o.key = x.key AND NOT ${isErasedInstance("o.machine_id", "o.subject")})
  ORDER BY 1 LIMIT 200`;

const LIST_EVENTS = `
  SELECT seq::text AS found FROM sagascope.event x
  WHERE subject <> ALL (:subjects) AND (${isKeyedBySubject("x")} OR (subject = '' AND ${mentions(TEXT_OF.event, ":ownPatterns")}))
  UNION SELECT seq::text FROM sagascope.event x WHERE CASE WHEN ${IS_NARROWED_EVENT} THEN ${IS_OWN_EVENT} END
  UNION SELECT event_seq::text FROM sagascope.delivery WHERE ${isErasedInstance("sink", "subject")}
  UNION SELECT seq::text FROM sagascope.event x WHERE ${ofEarlierLife("event")}
  UNION SELECT cause_seq::text FROM sagascope.history x WHERE ${HISTORY_TO_ERASE_SQL} AND cause_seq IS NOT NULL
  EXCEPT SELECT seq::text FROM sagascope.event x WHERE CASE WHEN ${IS_NARROWED_EVENT} THEN ${IS_KEPT_EVENT} END`;

const LIST_LETTERS = `
  SELECT id AS found FROM sagascope.dead_letter x WHERE ${isErasedInstance("consumer", "subject")} OR ${IS_OWN_LETTER}
  UNION SELECT id FROM sagascope.dead_letter WHERE subject = '' AND ${mentions(TEXT_OF.dead_letter, ":ownPatterns")}
  UNION SELECT id FROM sagascope.dead_letter x WHERE ${ofEarlierLife("dead_letter")}
  UNION SELECT l.id FROM sagascope.event e
    JOIN sagascope.dead_letter l ON l.envelope_id = e.id AND l.subject = e.subject AND l.machine_id IS NULL
    WHERE e.seq = ANY (:eventSeqs)`;

const IS_OWN_ITEM = `(${isOwnItem("i")} OR i.letter_id = ANY (:letterIds))`;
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
  /** The instances that have the field's value or the address, as `machine/subject`. */
  readonly matched: ReadonlySet<string>;
  readonly keptInstances: readonly KeptInstance[];
  /** The texts that `patterns` find. */
  readonly terms: readonly string[];
  readonly sealed: SealedSearch;
  /** Those of `subjects` and `keys` that are included only because they mention the customer. */
  readonly mentioning?: readonly string[];
}

/**
 * Resolve a target, in a transaction. This scans the large tables.
 *
 * @throws {OperationRefusedError} if the field is not searchable, there are too many subjects, or an instance to
 *   leave out is not found
 */
export async function findScope(
  sql: Sql,
  target: ErasureTarget,
  keys: SealKeyRing | undefined,
): Promise<ErasureScope> {
  const { value, address } = target;
  // Compiling these statements takes longer than running them, and not every pool has turned that off.
  await sql.query("turn off compilation", "SET LOCAL jit = off");
  const matches = await findMatches(sql, target);
  const customer = { target, matches };
  const machines = await namedList(sql, "list machines", LIST_MACHINES, {});
  const own = bounded([...(target.subjects ?? []), ...matches.subjects]);
  const instances = await listNamesakes(sql, customer, own);
  const values = await namedList(sql, "list own values", LIST_OWN_VALUES, {
    machines,
    subjects: [],
    narrowed: own,
    keys: instances.filter(({ reason }) => reason === undefined).map(keyOf),
  });
  const named = [value, address].filter((term) => term !== undefined);
  const earlier = [...matches.reused, ...(await findDescendants(sql, matches.reused))].sort();

  const ownerPatterns = ownerPatternsOf(target);

  const scopeOf = async (whose: Customer, parents: readonly string[]): Promise<ErasureScope> => {
    const parts = await findFamilies(sql, whose, { subjects: parents, machines, ownerPatterns });
    const { subjects, narrowed } = parts;
    // A narrowed subject is also another instance's name. Children count towards no limit on subjects and need no
    // pattern: a readable child subject contains its parent's.
    const termsOf = (more: readonly string[]) => [
      ...named,
      ...more.filter((term) => !narrowed.includes(term)),
    ];
    const terms = termsOf([...values, ...parents]);
    const patterns = mentionPatterns(terms);
    const ownPatterns = target.includeMentions ? patterns : mentionPatterns(termsOf(parents));
    const reused = earlier.filter(
      (subject) => !subjects.includes(subject) && !narrowed.includes(subject),
    );
    const kept = parts.keptInstances.map(keyOf);
    const known = { ...parts, kept, reused, machines, patterns, ownPatterns, ownerPatterns };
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
      scopeKeys: parts.keys
        .map(instanceOf)
        .map(({ machineId, subject }) => inboxScope("", machineId, subject).slice("/".length)),
      matched: matches.matched,
      terms: [...new Set(terms.filter(isDistinctive))],
    };
  };

  const first = await scopeOf(customer, own);
  const others = target.includeMentions
    ? (await listMentions(sql, first)).filter((subject) => subject !== "")
    : [];
  let scope = first;
  if (others.length > 0) {
    const { subjects, unshared } = await judgeMentions(sql, customer, first, bounded(others));
    const wider = await scopeOf({ ...customer, unshared }, bounded([...own, ...subjects]));
    const mentioning = subjects.flatMap((subject) =>
      wider.subjects.includes(subject)
        ? subject
        : wider.keys.filter((key) => instanceOf(key).subject === subject),
    );
    scope = { ...wider, mentioning };
  }
  await requireLeftOut(sql, target, scope);
  return scope;
}

/**
 * Only what the operator gave proves ownership under a shared subject. The customer's other searchable values do not,
 * because a product that only one order has can be on anyone's invoice.
 */
function ownerPatternsOf(target: ErasureTarget): string[] {
  const { field, value, address, subjects = [], leaveOut = [] } = target;
  // A subject with an instance to leave out is shared itself, and each of its rows would match it.
  const shared = leaveOut.map((key) => instanceOf(key).subject);
  const terms = [value, address, ...subjects.filter((subject) => !shared.includes(subject))];
  return [
    ...mentionPatterns(terms.filter((term) => term !== undefined)),
    ...(field === undefined || value === undefined ? [] : [fieldPattern(field, value)]),
  ];
}

/**
 * Choose which of the subjects that mention the customer to include. Any mention suffices for a subject that has
 * nothing of another customer (`unshared`). The others, and the child sagas of their kept instances, need proof.
 */
async function judgeMentions(
  sql: Sql,
  customer: Customer,
  first: ErasureScope,
  mentioning: readonly string[],
): Promise<{ subjects: string[]; unshared: string[] }> {
  const { machines, ownerPatterns } = first;
  const others = mentioning.filter((subject) => !first.narrowed.includes(subject));
  const terms = first.terms.filter((term) => !others.includes(term));
  const { narrowed } = await narrowSubjects(sql, customer, {
    subjects: others,
    machines,
    ownerPatterns: [...ownerPatterns, ...mentionPatterns(terms)],
  });
  const shared = await narrowSubjects(sql, customer, {
    subjects: [...first.narrowed, ...narrowed],
    machines,
    ownerPatterns,
  });
  const children = await findDescendants(
    sql,
    shared.narrowed,
    async () => (machineId, subject) => !shared.keys.includes(keyOf({ machineId, subject })),
  );
  const proven = others.some((subject) => children.includes(subject))
    ? await namedList(sql, "list mentions", LIST_MENTIONS, { ...first, patterns: ownerPatterns })
    : [];
  const subjects = others.filter((one) => !children.includes(one) || proven.includes(one));
  return { subjects, unshared: subjects.filter((subject) => !narrowed.includes(subject)) };
}

/** Narrow some subjects, and those of the customer's child sagas. */
async function findFamilies(
  sql: Sql,
  customer: Customer,
  values: Pick<ErasureValues, "subjects" | "machines" | "ownerPatterns">,
): Promise<Narrowing & Pick<ErasureValues, "subjects">> {
  const parts: Narrowing[] = [];
  const descendants = await findDescendants(sql, values.subjects, async (subjects) => {
    const part = await narrowSubjects(sql, customer, { ...values, subjects });
    parts.push(part);
    return (machineId, subject) =>
      !part.narrowed.includes(subject) || part.keys.includes(keyOf({ machineId, subject }));
  });
  const narrowed = parts.flatMap((part) => part.narrowed).sort();
  return {
    subjects: [...values.subjects, ...descendants].filter((one) => !narrowed.includes(one)).sort(),
    narrowed,
    undisputed: parts.flatMap((part) => part.undisputed),
    keys: parts.flatMap((part) => part.keys).sort(),
    keptInstances: parts.flatMap((part) => part.keptInstances),
  };
}

/** A mistyped name must not let the erasure take the instance that was meant. */
async function requireLeftOut(
  sql: Sql,
  { leaveOut = [] }: ErasureTarget,
  scope: ErasureScope,
): Promise<void> {
  const missing = leaveOut.filter((key) => !scope.kept.includes(key));
  const children = missing.length === 0 ? [] : await findDescendants(sql, scope.narrowed);
  const erased = subjectsOf(scope);
  const keptChildren = children.filter((subject) => !erased.includes(subject));
  if (missing.every((key) => keptChildren.includes(instanceOf(key).subject))) return;
  throw erasureRefused(
    "an instance to leave out is not among those that the dry run finds; name it as MACHINE/SUBJECT",
  );
}

/** Every subject that may lose data. */
export function subjectsOf({ subjects, narrowed, reused }: ErasureScope): string[] {
  return [...[...subjects, ...narrowed].sort(), ...reused];
}

/**
 * See `Erasure.hash`. An empty subject separates those that are erased whole from the reused ones. Releases before
 * 0.10.0 never hash two empty subjects in a row, so they refuse what they would misread.
 */
export function hashOf(salt: string, target: ErasureTarget, scope: ErasureScope): string {
  const { subjects, reused, narrowed, keys, kept } = scope;
  const whole = reused.length === 0 ? subjects : [...subjects, "", ...reused];
  if (narrowed.length === 0 && target.address === undefined)
    return erasureHash(salt, target, whole);
  return erasureHash(salt, target, [...whole, "", "", ...narrowed, "", ...keys, "", ...kept]);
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
