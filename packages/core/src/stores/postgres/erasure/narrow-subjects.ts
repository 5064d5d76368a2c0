// Decides which part of each subject is provably the customer's. With serial ids, order 42 and payment 42 have different owners.

import type { ErasureTarget, KeptInstance } from "../../../operations/erasure/erasure.ts";
import { keyPattern } from "../../../operations/erasure/mentions.ts";
import type { Evidence } from "../../../operations/erasure/ownership.ts";
import { isSerial } from "../../../operations/story/namesakes.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { isInLife, isOwnStep } from "../instances/life-sql.ts";
import type { Sql } from "../sql.ts";
import { IS_NARROWED_EVENT, instancesOf, TEXT_OF } from "./erased-tables.ts";
import { contextOf, instanceOf, keyOf, type Matches } from "./find-matches.ts";
import type { OpenCalls } from "./find-open-calls.ts";
import { type ErasureValues, mentions, namedList, namedQuery } from "./named-query.ts";
import { listStoredDocuments, type StoredDocument } from "./stored-documents.ts";

/** The instance that started `i` and passed on its subject. A start by `keyFrom` may have the same number by chance. */
const STARTER = `
  SELECT e.machine_id || '/' || e.subject FROM sagascope.history h JOIN sagascope.event e ON e.seq = h.cause_seq
  WHERE ${isOwnStep("h", "i")} AND h.revision = 1 AND e.subject = i.subject AND EXISTS (
    SELECT FROM sagascope.subscription s
    WHERE s.topic = e.topic AND s.type = e.type AND s.sink = i.machine_id AND s.key_from IS NULL)
    AND NOT EXISTS (SELECT FROM sagascope.instance p
                    WHERE p.machine_id = e.machine_id AND p.subject = e.subject AND NOT ${isInLife("e.recorded_at", "p")})
  LIMIT 1`;

/** A snapshot is read only if it has the name of a field (`:patterns`). */
const LIST_INSTANCES = `
  SELECT machine_id AS "machineId", subject, CASE WHEN ${mentions("whole")} THEN whole END AS snapshot, (${STARTER}) AS starter
  FROM sagascope.instance i, LATERAL (SELECT sagascope.whole(snapshot, true)::text AS whole) w
  WHERE subject = ANY (:subjects) ORDER BY 2, 1`;

/** The dead letters of relays, feeds and other services, which belong to no instance. */
const LIST_CONSUMERS = `
  SELECT consumer || '/' || subject AS found FROM sagascope.dead_letter WHERE subject = ANY (:subjects) AND machine_id IS NULL`;

const isUnclaimed = (table: keyof typeof TEXT_OF, instances: string): string =>
  `NOT ${instances} && :keys AND NOT ${mentions(TEXT_OF[table], ":ownerPatterns")}`;
const unclaimedRows = (table: "history" | "dead_letter", machineId: string): string => `
  SELECT subject AS found FROM sagascope.${table}
  WHERE subject = ANY (:narrowed) AND ${isUnclaimed(table, `ARRAY[${machineId} || '/' || subject]`)}`;
/** An event is listed under its subject and under each of its keys. */
const unclaimedEvents = (table: "event" | "scheduled_event"): string => `
  SELECT unnest(subject || ARRAY(
    SELECT sagascope.event_key(x.envelope, k.key_from) FROM sagascope.subscription k WHERE k.topic = x.topic
    UNION SELECT sagascope.event_key(x.envelope, '/subject')))
  FROM sagascope.${table} x WHERE CASE WHEN ${IS_NARROWED_EVENT} THEN ${isUnclaimed(table, instancesOf("x"))} END`;
const unclaimedOutbox = (table: string): string => `
  SELECT key FROM sagascope.${table} WHERE key = ANY (:narrowed) AND NOT ${mentions(TEXT_OF.outbox_message, ":ownerPatterns")}`;

/** The subjects with a row that neither belongs to the customer's instances nor has what the operator gave. */
const LIST_DISPUTED = `
  ${unclaimedRows("history", "machine_id")} AND machine_id = ANY (:machines) UNION ${unclaimedRows("dead_letter", "consumer")}
  UNION ${unclaimedEvents("event")} UNION ${unclaimedEvents("scheduled_event")}
  UNION ${unclaimedOutbox("outbox_message")} UNION ${unclaimedOutbox("outbox_dead_letter")}`;

/** Whom an erasure is about. */
export interface Customer {
  readonly target: ErasureTarget;
  readonly matches: Matches;
  readonly openCalls: OpenCalls;
}

/** An instance of a subject, which may have been deleted or have failed to start. */
interface Namesake extends InstanceKey {
  readonly evidence?: Evidence;
  /** The instance that started it and passed on its subject, as `machine/subject`. */
  readonly starter?: string | null;
}

/** The parts of some subjects. */
export interface Narrowing extends Pick<ErasureValues, "narrowed" | "undisputed" | "keys"> {
  readonly keptInstances: readonly KeptInstance[];
}

type Subjects = Pick<ErasureValues, "subjects" | "machines">;

async function listNamesakes(
  sql: Sql,
  { target, matches }: Pick<Customer, "target" | "matches">,
  values: Subjects,
): Promise<{ instances: Namesake[]; messages: StoredDocument[] }> {
  const { evidenceIn, fields } = matches;
  const search = { ...values, patterns: fields.length === 0 ? [] : [keyPattern(fields)] };
  const rows = await namedQuery<Namesake & { snapshot: string | null }>(
    sql,
    "list instances to erase",
    LIST_INSTANCES,
    search,
  );
  const existing = new Set(rows.map(keyOf));
  const documents = await listStoredDocuments(sql, search);
  const { leaveOut = [], include = [] } = target;
  const consumers = await namedList(sql, "list consumers", LIST_CONSUMERS, values);
  const absent = new Map<string, unknown[]>([
    ...documents.flatMap(({ trace }) => (trace === null ? [] : [[trace, []] as [string, []]])),
    ...[...matches.matched, ...consumers.filter((key) => [...leaveOut, ...include].includes(key))]
      .filter((key) => values.subjects.includes(instanceOf(key).subject))
      .map((key): [string, []] => [key, []]),
  ]);
  for (const { owners, contexts } of documents)
    for (const key of owners) absent.get(key)?.push(...contexts);
  // An instance is erased with all the history of its key, which may include an earlier customer's.
  const reused = new Set(
    documents
      .filter(({ isEarlier, contexts }) => isEarlier && (evidenceIn(contexts) ?? "own") !== "own")
      .map(({ trace }) => trace),
  );
  const instances = [
    ...rows.map(({ snapshot, ...row }): Namesake => {
      const evidence = evidenceIn(snapshot === null ? [] : [contextOf(snapshot)]);
      const isShared = evidence === "own" && reused.has(keyOf(row));
      return { ...row, evidence: isShared ? "severalValues" : evidence };
    }),
    ...[...absent]
      .filter(([key]) => !existing.has(key))
      .map(([key, contexts]) => ({ ...instanceOf(key), evidence: evidenceIn(contexts) })),
  ];
  const messages = documents.filter(({ owners }) => !owners.some((key) => absent.has(key)));
  return { instances, messages: messages.filter(({ isEarlier }) => !isEarlier) };
}

/** The named numbers that several unrelated instances or consumers have. Such a number does not say which is meant. */
export async function findAmbiguousNumbers(
  sql: Sql,
  customer: Pick<Customer, "target" | "matches">,
  machines: readonly string[],
): Promise<string[]> {
  const { subjects = [], leaveOut = [] } = customer.target;
  const decided = leaveOut.map((key) => instanceOf(key).subject);
  const numbers = subjects.filter((subject) => isSerial(subject) && !decided.includes(subject));
  if (numbers.length === 0) return [];
  const values = { subjects: numbers, machines };
  const { instances } = await listNamesakes(sql, customer, values);
  const consumers = await namedList(sql, "list consumers", LIST_CONSUMERS, values);
  const unrelated = [...instances.filter(({ starter }) => !starter), ...consumers.map(instanceOf)];
  return numbers.filter((number) => unrelated.filter((one) => one.subject === number).length > 1);
}

/** Why an instance is kept; undefined if it is erased. `isOwn` says that its subject or its starter is the customer's. */
function reasonToKeep(
  { target, matches, openCalls }: Customer,
  instance: Namesake,
  isOwn: boolean,
): KeptInstance["reason"] | undefined {
  const { subject, evidence } = instance;
  const key = keyOf(instance);
  if (target.leaveOut?.includes(key)) return "leftOut";
  if (target.include?.includes(key) || target.subjects?.includes(subject)) return undefined;
  if (evidence === "severalValues" || evidence === "similarValue" || evidence === "otherValue")
    return evidence;
  if (evidence !== "own" && !matches.matched.has(key)) {
    // A customer may have several addresses, so the field decides for the subjects that it found.
    if (evidence === "otherAddress" && !(isOwn && matches.byField.includes(subject)))
      return "otherValue";
    if (!isOwn) return "sameNumber";
  }
  const isHeld = openCalls.keys.includes(key) || openCalls.subjects.includes(subject);
  return isHeld ? "openCall" : undefined;
}

/**
 * Find the subjects of which only a part is the customer's, and the instances on each side.
 *
 * @param found - those of the subjects that are the customer's, unless they are numbers or hold another's value
 */
export async function narrowSubjects(
  sql: Sql,
  customer: Customer,
  values: Subjects & Pick<ErasureValues, "ownerPatterns">,
  found: readonly string[],
): Promise<Narrowing> {
  const { target, matches, openCalls } = customer;
  const { instances, messages } = await listNamesakes(sql, customer, values);
  const isForeign = ({ subject, evidence }: Pick<Namesake, "subject" | "evidence">) =>
    evidence === "otherAddress"
      ? !matches.byField.includes(subject)
      : (evidence ?? "own") !== "own";
  const shared = new Set(
    [
      ...instances,
      ...messages.map((one) => ({ ...one, evidence: matches.evidenceIn(one.contexts) })),
    ]
      .filter(isForeign)
      .map(({ subject }) => subject),
  );
  const isNamed = (subject: string) => target.subjects?.includes(subject) === true;
  const own = new Set([
    ...values.subjects.filter(isNamed),
    ...found.filter((subject) => !isSerial(subject) && !shared.has(subject)),
  ]);

  const byKey = new Map(instances.map((one) => [keyOf(one), one]));
  const reasonOf = (instance: Namesake, depth = 0): KeptInstance["reason"] | undefined => {
    // A subject that was used again can make two instances look like each other's starter.
    const starter = depth < values.machines.length ? byKey.get(instance.starter ?? "") : undefined;
    const isStarted = starter !== undefined && reasonOf(starter, depth + 1) === undefined;
    return reasonToKeep(customer, instance, own.has(instance.subject) || isStarted);
  };
  const keptInstances = instances.flatMap((one): KeptInstance[] => {
    const reason = reasonOf(one);
    return reason ? [{ machineId: one.machineId, subject: one.subject, reason }] : [];
  });
  const kept = new Set(keptInstances.map(keyOf));
  const keys = [...byKey.keys()].filter((key) => !kept.has(key));
  const doubted = new Set(keptInstances.map(({ subject }) => subject));
  const unproven = values.subjects.filter((subject) => !own.has(subject));
  const disputed =
    unproven.length === 0
      ? []
      : await namedList(sql, "list subjects of other customers", LIST_DISPUTED, {
          ...values,
          narrowed: unproven,
          keys,
        });
  const losing = new Set(keys.map((key) => instanceOf(key).subject));
  return {
    narrowed: [...new Set([...doubted, ...unproven.filter((one) => disputed.includes(one))])],
    undisputed: [...doubted].filter(
      (subject) =>
        own.has(subject) &&
        !isSerial(subject) &&
        (isNamed(subject) || losing.has(subject)) &&
        !openCalls.subjects.includes(subject),
    ),
    keys,
    keptInstances,
  };
}
