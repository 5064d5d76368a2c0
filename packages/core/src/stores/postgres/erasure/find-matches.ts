import {
  ERASED_SUBJECTS_MAX,
  type ErasureTarget,
  erasureRefused,
} from "../../../operations/erasure/erasure.ts";
import { fieldPattern, mentionPatterns } from "../../../operations/erasure/mentions.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { addressOf, fieldKeyOf, hasFieldValue } from "../../../projects/searchable-fields.ts";
import { findInstancesByAddress } from "../search/find-by-address.ts";
import type { Sql } from "../sql.ts";
import { IS_EARLIER } from "./erased-tables.ts";
import { mentions, namedList, namedQuery } from "./named-query.ts";

/** One more than the maximum, to detect that there are too many. */
export const LIMIT = `LIMIT ${ERASED_SUBJECTS_MAX + 1}`;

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

const LIST_ALL_FIELDS =
  "SELECT DISTINCT field AS found FROM sagascope.searchable_field WHERE NOT retired";

/** The instances that may have an address which the index lacks, because it lags or the address is their subject. */
const LIST_WITH_ADDRESS = `
  SELECT machine_id AS "machineId", subject, sagascope.whole(snapshot, true)::text AS snapshot,
         ARRAY(SELECT field FROM sagascope.searchable_field f WHERE f.machine_id = x.machine_id AND NOT retired) AS fields
  FROM sagascope.instance x WHERE ${mentions("subject, sagascope.whole(snapshot, true)")}`;

interface FieldMatches {
  readonly subjects: readonly string[];
  readonly reused: readonly string[];
  /** The instances that have the value, as `machine/subject`. */
  readonly matched: ReadonlySet<string>;
}

/** What a target's field and address find by themselves. */
export interface Matches extends FieldMatches {
  /** Those of `subjects` that the field found. */
  readonly byField: readonly string[];
  /** The fields in which the address was searched for. */
  readonly addressFields: readonly string[];
}

/** @throws {OperationRefusedError} if the field is not searchable, or there are too many subjects */
export async function findMatches(
  sql: Sql,
  { field, value, address }: ErasureTarget,
): Promise<Matches> {
  const {
    subjects = [],
    reused = [],
    matched = [],
  } = field === undefined || value === undefined ? {} : await findByField(sql, field, value);
  const addressed = address === undefined ? [] : await findByAddress(sql, address);
  return {
    subjects: [...subjects, ...addressed.map(({ subject }) => subject)],
    reused,
    matched: new Set([...matched, ...addressed.map(keyOf)]),
    byField: subjects,
    addressFields:
      address === undefined
        ? []
        : await namedList(sql, "list searchable fields", LIST_ALL_FIELDS, {}),
  };
}

async function findByAddress(sql: Sql, address: string): Promise<InstanceKey[]> {
  const candidates = await namedQuery<InstanceKey & { snapshot: string; fields: string[] }>(
    sql,
    "list instances to erase",
    LIST_WITH_ADDRESS,
    { patterns: mentionPatterns([address]) },
  );
  const unindexed = candidates.filter(
    ({ subject, snapshot, fields }) =>
      addressOf(subject) === address ||
      fields.some((field) => hasFieldValue(field, contextOf(snapshot), address)),
  );
  return [...(await findInstancesByAddress(sql, address)), ...unindexed];
}

async function findByField(sql: Sql, field: string, value: string): Promise<FieldMatches> {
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
  const instances = candidates.filter(
    ({ snapshot }) => snapshot === null || hasFieldValue(field, contextOf(snapshot), value),
  );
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
    matched: new Set(instances.map(keyOf)),
  };
}

export function keyOf({ machineId, subject }: InstanceKey): string {
  return `${machineId}/${subject}`;
}

/** The inverse of {@link keyOf}. */
export function instanceOf(key: string): InstanceKey {
  const at = key.indexOf("/");
  return { machineId: key.slice(0, at), subject: key.slice(at + 1) };
}

/** A snapshot with a missing result still has its input. */
export function contextOf(snapshot: string): unknown {
  const parsed = JSON.parse(snapshot);
  return (parsed?.referring ?? parsed)?.context;
}

/** @throws {OperationRefusedError} if there are too many subjects */
export function bounded(subjects: readonly string[]): string[] {
  const distinct = [...new Set(subjects)].sort();
  if (distinct.length <= ERASED_SUBJECTS_MAX) return distinct;
  throw erasureRefused(
    `more than ${ERASED_SUBJECTS_MAX} subjects match; erase them by subject, in parts`,
  );
}
