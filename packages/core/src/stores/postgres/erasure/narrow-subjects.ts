// Decides which part of each subject is the customer's. With serial ids, order 42 and payment 42 have different owners.

import type { ErasureTarget, KeptInstance } from "../../../operations/erasure/erasure.ts";
import { keyPattern } from "../../../operations/erasure/mentions.ts";
import { isSerial } from "../../../operations/story/namesakes.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import {
  fieldAddressesOf,
  fieldEntriesOf,
  hasFieldValue,
} from "../../../projects/searchable-fields.ts";
import type { Sql } from "../sql.ts";
import { IS_NARROWED_EVENT, instancesOf, TEXT_OF } from "./erased-tables.ts";
import { contextOf, instanceOf, keyOf, type Matches } from "./find-matches.ts";
import { type ErasureValues, mentions, namedList, namedQuery } from "./named-query.ts";

/** A snapshot is read only if it has the name of a field (`:patterns`). */
const LIST_INSTANCES = `
  SELECT machine_id AS "machineId", subject, CASE WHEN ${mentions("whole")} THEN whole END AS snapshot
  FROM sagascope.instance, LATERAL (SELECT sagascope.whole(snapshot, true)::text AS whole) w
  WHERE subject = ANY (:subjects) ORDER BY 2, 1`;

const mentioning = (table: keyof typeof TEXT_OF, key = "machine_id || '/' || subject"): string => `
  SELECT ${key} AS found FROM sagascope.${table} x
  WHERE subject = ANY (:narrowed) AND (subject = ANY (:undisputed) OR ${mentions(TEXT_OF[table], ":ownerPatterns")})`;

/** The instances whose data mentions the customer, including those that were deleted or never started. */
const LIST_MENTIONING = `
  SELECT found FROM (
    ${mentioning("instance")}
    UNION ${mentioning("history")} AND machine_id = ANY (:machines)
    UNION ${mentioning("history_result")}
    UNION ${mentioning("effect")} AND machine_id = ANY (:machines)
    UNION ${mentioning("dead_letter")}
    UNION ${mentioning("event", `unnest(${instancesOf("x")})`)}) m
  WHERE substring(found FROM '/(.*)$') = ANY (:narrowed)`;

/** Those of `:kept` that have left something, although they were deleted or never started. */
const LIST_TRACED = `
  SELECT found FROM (
    SELECT machine_id || '/' || subject AS found FROM sagascope.history
    WHERE machine_id = ANY (:machines) AND subject = ANY (:subjects)
    UNION SELECT consumer || '/' || subject FROM sagascope.dead_letter WHERE subject = ANY (:subjects)
    UNION SELECT unnest(${instancesOf("x")}) FROM sagascope.event x WHERE subject = ANY (:subjects)) m
  WHERE found = ANY (:kept) ORDER BY 1`;

const isUnclaimed = (table: keyof typeof TEXT_OF, instances: string): string =>
  `NOT ${instances} && :keys AND NOT ${mentions(TEXT_OF[table], ":ownerPatterns")}`;
const unclaimedRows = (table: "history" | "dead_letter"): string => `
  SELECT subject AS found FROM sagascope.${table}
  WHERE subject = ANY (:narrowed) AND ${isUnclaimed(table, "ARRAY[machine_id || '/' || subject]")}`;
/** An event is listed under its subject and under each of its keys. */
const unclaimedEvents = (table: "event" | "scheduled_event"): string => `
  SELECT unnest(subject || ARRAY(
    SELECT sagascope.event_key(x.envelope, k.key_from) FROM sagascope.subscription k WHERE k.topic = x.topic
    UNION SELECT sagascope.event_key(x.envelope, '/subject')))
  FROM sagascope.${table} x WHERE CASE WHEN ${IS_NARROWED_EVENT} THEN ${isUnclaimed(table, instancesOf("x"))} END`;
const unclaimedOutbox = (table: string): string => `
  SELECT key FROM sagascope.${table} WHERE key = ANY (:narrowed) AND NOT ${mentions(TEXT_OF.outbox_message, ":ownerPatterns")}`;

/** The subjects with a row that neither belongs to the customer's instances nor mentions the customer. */
const LIST_DISPUTED = `
  ${unclaimedRows("history")} AND machine_id = ANY (:machines) UNION ${unclaimedRows("dead_letter")}
  UNION ${unclaimedEvents("event")} UNION ${unclaimedEvents("scheduled_event")}
  UNION ${unclaimedOutbox("outbox_message")} UNION ${unclaimedOutbox("outbox_dead_letter")}`;

/** Whom an erasure is about. */
export interface Customer {
  readonly target: ErasureTarget;
  readonly matches: Matches;
  /** Subjects that mention the customer and have nothing of another. They are erased as if they were named. */
  readonly unshared?: readonly string[];
}

/** An instance of a subject to erase, with the reason to keep it if there is one. */
type Namesake = InstanceKey & Partial<Pick<KeptInstance, "reason">>;

/** The parts of some subjects. */
export interface Narrowing extends Pick<ErasureValues, "narrowed" | "undisputed" | "keys"> {
  readonly keptInstances: readonly KeptInstance[];
}

/** Judge each instance of these subjects by its own fields. */
export async function listNamesakes(
  sql: Sql,
  customer: Customer,
  subjects: readonly string[],
): Promise<Namesake[]> {
  const rows = await namedQuery<InstanceKey & { snapshot: string | null }>(
    sql,
    "list instances to erase",
    LIST_INSTANCES,
    {
      subjects,
      patterns: fieldPatternsOf(customer),
    },
  );
  return rows.map(({ snapshot, ...key }) => ({
    ...key,
    reason: reasonToKeep(customer, key, snapshot === null ? undefined : contextOf(snapshot)),
  }));
}

/** The failed starts and deleted instances that the operator leaves out. */
async function listAbsentLeftOut(
  sql: Sql,
  { leaveOut = [] }: ErasureTarget,
  values: Pick<ErasureValues, "subjects" | "machines">,
  existing: readonly InstanceKey[],
): Promise<KeptInstance[]> {
  const kept = leaveOut.filter(
    (key) =>
      values.subjects.includes(instanceOf(key).subject) &&
      !existing.some((one) => keyOf(one) === key),
  );
  if (kept.length === 0) return [];
  const keys = await namedList(sql, "list instances to leave out", LIST_TRACED, {
    ...values,
    kept,
  });
  return keys.map((key) => ({ ...instanceOf(key), reason: "leftOut" }));
}

function isNamed({ target, unshared }: Customer, subject: string): boolean {
  return target.subjects?.includes(subject) === true || unshared?.includes(subject) === true;
}

function reasonToKeep(customer: Customer, key: InstanceKey, context: unknown): Namesake["reason"] {
  const { target, matches } = customer;
  const { field, value = "", address = "" } = target;
  if (target.leaveOut?.includes(keyOf(key))) return "leftOut";
  if (isNamed(customer, key.subject) || matches.matched.has(keyOf(key))) return undefined;
  if (field !== undefined && hasFieldValue(field, context, value)) return undefined;
  const addresses = matches.addressFields.flatMap((name) => fieldAddressesOf(name, context));
  if (addresses.includes(address)) return undefined;
  if (field !== undefined && fieldEntriesOf(field, context, context).length > 0)
    return "otherValue";
  // A customer may have several addresses, so the field decides for the subjects that it found.
  if (matches.byField.includes(key.subject)) return undefined;
  if (addresses.length > 0) return "otherValue";
  return isSerial(key.subject) ? "sameNumber" : undefined;
}

/** Find the subjects of which only a part is the customer's, and the instances on each side. */
export async function narrowSubjects(
  sql: Sql,
  customer: Customer,
  values: Pick<ErasureValues, "subjects" | "machines" | "ownerPatterns">,
): Promise<Narrowing> {
  const { target, matches } = customer;
  const { subjects } = values;
  const existing = await listNamesakes(sql, customer, subjects);
  const instances = [...existing, ...(await listAbsentLeftOut(sql, target, values, existing))];
  const doubted = new Set(instances.filter(({ reason }) => reason).map(({ subject }) => subject));
  const numbers = subjects.filter((subject) => isSerial(subject) && !isNamed(customer, subject));
  const undisputed = [...doubted].filter((subject) => {
    const own = instances.filter((one) => one.subject === subject);
    const isFound =
      isNamed(customer, subject) ||
      own.some((one) => !one.reason && matches.matched.has(keyOf(one)));
    return isFound && !isSerial(subject) && own.every(({ reason }) => reason !== "otherValue");
  });
  const search = { ...values, undisputed, narrowed: [...doubted, ...numbers] };
  const list = async (operation: string, text: string, more?: Partial<ErasureValues>) =>
    new Set(
      search.narrowed.length === 0
        ? []
        : await namedList(sql, operation, text, { ...search, ...more }),
    );

  const mentioned = await list("list instances that mention the customer", LIST_MENTIONING);
  const keptInstances = instances.filter((one): one is KeptInstance => {
    const isOverruled =
      one.reason === "sameNumber" || (one.reason === "otherValue" && target.includeMentions);
    return one.reason !== undefined && !(isOverruled && mentioned.has(keyOf(one)));
  });
  const kept = new Set(keptInstances.map(keyOf));
  const keys = [...new Set([...instances.map(keyOf), ...mentioned])].filter(
    (key) => !kept.has(key),
  );
  const disputed = await list("list subjects of other customers", LIST_DISPUTED, {
    keys,
  });
  const narrowed = [
    ...keptInstances.map(({ subject }) => subject),
    ...numbers.filter((one) => disputed.has(one)),
  ];
  return { narrowed: [...new Set(narrowed)], undisputed, keys, keptInstances };
}

function fieldPatternsOf({ target, matches }: Customer): string[] {
  const fields = [...(target.field === undefined ? [] : [target.field]), ...matches.addressFields];
  return fields.length === 0 ? [] : [keyPattern(fields)];
}
