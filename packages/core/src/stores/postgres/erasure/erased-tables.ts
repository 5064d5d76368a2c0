import type { ErasedKind } from "../../../operations/erasure/erasure.ts";
import { ERASED } from "../../../operations/erasure/mentions.ts";
import { escapedJson, unescapedJson } from "../escaped-json.ts";
import { hadStartedSql, isInLife, isOwnEvent, isOwnLetter } from "../instances/life-sql.ts";
import { mentions } from "./named-query.ts";

/** The rows `x` of one table that an erasure changes. */
export interface ErasedRows {
  readonly table: string;
  /** The category under which the rows are reported; absent if they are not worth showing. */
  readonly kind?: ErasedKind;
  readonly where: string;
  /** SQL assignments that anonymize the rows. If absent, the rows are deleted instead. */
  readonly set?: string;
}

/** The columns of each table that can contain customer data. */
export const TEXT_OF = {
  instance: "subject, correlation_id, snapshot",
  history: "cause_id, snapshot",
  history_result: "output",
  effect: "call, output, errors, late, progress, last_lookup",
  event: "envelope, unmasked",
  scheduled_event: "key, envelope",
  dead_letter:
    "subject, envelope_id, correlation_id, cause_title, errors, envelope, original, snapshot",
  outbox_message: "key, encode(payload, 'escape'), headers, last_error",
} as const;

const OF_SUBJECT = "x.subject = ANY (:subjects)";
const OF_NARROWED = "x.subject = ANY (:narrowed)";

/** Whether a machine and a subject name an instance of the customer. */
export function isErasedInstance(machineId: string, subject: string): string {
  return `(${subject} = ANY (:subjects) OR (${subject} = ANY (:narrowed) AND concat(${machineId}, '/', ${subject}) = ANY (:keys)))`;
}

export const IS_INSTANCE = isErasedInstance("x.machine_id", "x.subject");
export const OF_INSTANCE = `x.machine_id = ANY (:machines) AND ${IS_INSTANCE}`;

/** The instances that published an event or that it is addressed to, as an array of `machine/subject`. */
export function instancesOf(event: string): string {
  return `ARRAY(
    SELECT ${event}.machine_id || '/' || ${event}.subject WHERE ${event}.machine_id IS NOT NULL
    UNION ALL SELECT substr(${event}.topic, 2) || '/' || ${event}.subject WHERE starts_with(${event}.topic, '@')
    UNION ALL SELECT concat(s.sink, '/', CASE WHEN s.key_from IS NULL THEN ${event}.subject ELSE sagascope.event_key(${event}.envelope, s.key_from) END)
    FROM sagascope.subscription s WHERE s.topic = ${event}.topic AND s.type = ${event}.type AND s.kind = 'queue')`;
}

/** Whether a message that belongs to no instance is the customer's, although its subject is narrowed. */
const isOwnMessage = (subject: string, columns: string): string =>
  `(${subject} = ANY (:undisputed) OR (${subject} = ANY (:narrowed) AND ${mentions(columns, ":ownerPatterns")}))`;

/** Whether event `x` stays with an instance that is kept. */
export const IS_KEPT_EVENT = `(${instancesOf("x")} && :kept AND concat(x.machine_id, '/', x.subject) <> ALL (:keys))`;
/** Whether event `x`, which has a narrowed subject or is keyed by one, is the customer's. */
export const IS_OWN_EVENT = `(NOT ${IS_KEPT_EVENT} AND (${instancesOf("x")} && :keys OR ${isOwnMessage("x.subject", "envelope")}))`;
export const IS_NARROWED_EVENT = `(${OF_NARROWED} OR (cardinality(:narrowed) > 0 AND ${isKeyedBySubject("x", ":narrowed")}))`;

/** Whether row `x` is older than its machine's instance or, without one, than every instance `i` of its subject. */
const precedesInstances = (isOwn: string): string => `coalesce((
  SELECT NOT coalesce(bool_or(${isOwn}) FILTER (WHERE i.machine_id = x.machine_id), bool_or(${isOwn}))
  FROM sagascope.instance i WHERE i.subject = x.subject), true)`;

/** For each table, whether row `x` is left from an earlier life of its subject. Unfinished work never is. */
export const IS_EARLIER = {
  history: precedesInstances(isInLife("x.at", "i")),
  history_result: precedesInstances(isInLife("x.last_step_at", "i")),
  dead_letter: `x.resolved_at IS NOT NULL AND ${precedesInstances(isOwnLetter("x", "i"))}`,
  event: `${precedesInstances(isOwnEvent("x", "i"))} AND NOT EXISTS (SELECT FROM sagascope.delivery d WHERE d.event_seq = x.seq)
    AND NOT EXISTS (SELECT FROM sagascope.dead_letter l WHERE l.envelope_id = x.id AND l.resolved_at IS NULL)`,
} as const;

export const ofEarlierLife = (table: keyof typeof IS_EARLIER): string =>
  `(x.subject = ANY (:reused) AND ${IS_EARLIER[table]})`;

/** Whether an operator acted on a reused subject before any of its current instances started. */
const isEarlierAction = (subject: string, at: string): string => `(${subject} = ANY (:reused)
  AND NOT EXISTS (SELECT FROM sagascope.instance i WHERE i.subject = ${subject} AND ${hadStartedSql("i", at)}))`;

export const HISTORY_TO_ERASE_SQL = `x.machine_id = ANY (:machines) AND (${IS_INSTANCE} OR ${ofEarlierLife("history")})`;
export const IS_RESULT = `(${IS_INSTANCE} OR ${ofEarlierLife("history_result")})`;
export const IS_EVENT = `(${OF_SUBJECT} OR x.seq = ANY (:eventSeqs) OR (${OF_NARROWED} AND ${IS_OWN_EVENT}))`;
export const IS_LETTER = `(${isErasedInstance("x.consumer", "x.subject")} OR x.id = ANY (:letterIds))`;
/** Whether dead letter `x` of a narrowed subject is the customer's, although none of the customer's instances has it. */
export const IS_OWN_LETTER = `(${OF_NARROWED} AND x.consumer || '/' || x.subject <> ALL (:kept)
  AND ${isOwnMessage("x.subject", TEXT_OF.dead_letter)}
  AND NOT EXISTS (SELECT FROM sagascope.event e WHERE e.id = x.envelope_id AND ${instancesOf("e")} && :kept))`;
export const IS_RECEIPT = `(split_part(x.scope, '/', 3) = ANY (:scopeSubjects)
  OR split_part(x.scope, '/', 2) || '/' || split_part(x.scope, '/', 3) = ANY (:scopeKeys))`;
export const IS_SCHEDULED = `(${OF_SUBJECT} OR ${isKeyedBySubject("x")} OR (${IS_NARROWED_EVENT} AND ${IS_OWN_EVENT})
  OR (x.subject = '' AND ${mentions(TEXT_OF.scheduled_event, ":ownPatterns")}))`;
export const IS_OUTBOX_MESSAGE = `(x.key = ANY (:subjects) OR ${isOwnMessage("x.key", TEXT_OF.outbox_message)}
  OR (x.key IS NULL AND ${mentions(TEXT_OF.outbox_message, ":ownPatterns")}))`;
/**
 * Matches the subjects' deliveries, and other consumers' deliveries of an erased event, which would otherwise stay
 * forever.
 */
export const IS_DELIVERY = `x.id IN (
  SELECT d.id FROM sagascope.delivery d
  WHERE hashtext(d.subject) = ANY (ARRAY(SELECT hashtext(unnest(:subjects || :narrowed)))) AND ${isErasedInstance("d.sink", "d.subject")}
  UNION ALL
  SELECT d.id FROM sagascope.delivery d WHERE d.event_seq = ANY (ARRAY(SELECT x.seq FROM sagascope.event x WHERE ${IS_EVENT})))`;

/**
 * SQL for whether an event that is stored under another key belongs to one of the subjects, through its own `subject`
 * attribute or a route's `keyFrom`.
 */
export function isKeyedBySubject(event: string, subjects = ":subjects"): string {
  const keys = `SELECT topic, key_from FROM sagascope.subscription WHERE key_from IS NOT NULL
    UNION ALL SELECT name, '/subject' FROM sagascope.topic WHERE key_from IS NOT NULL`;
  // The CASE skips the subquery for events of all other topics.
  return `CASE WHEN ${event}.topic = ANY (ARRAY(SELECT topic FROM (${keys}) k)) THEN EXISTS (
    SELECT FROM (${keys}) k
    WHERE k.topic = ${event}.topic AND sagascope.event_key(${event}.envelope, k.key_from) = ANY (${subjects})) ELSE false END`;
}

const LETTERS = `SELECT x.id FROM sagascope.dead_letter x WHERE ${IS_LETTER}`;
/** Causes whose title names the customer and that contain no other customer's dead letters. */
const OWN_CAUSES = `
  SELECT fingerprint FROM sagascope.dead_letter x WHERE ${IS_LETTER} AND ${mentions("cause_title")}
    AND NOT EXISTS (SELECT FROM sagascope.dead_letter o
                    WHERE o.fingerprint = x.fingerprint AND o.subject <> ALL (:subjects) AND o.id <> ALL (:letterIds))`;
const IS_OWN_COMMAND = `(${isErasedInstance("x.target ->> 'machineId'", "x.target ->> 'subject'")}
  OR x.target ->> 'letterId' IN (${LETTERS})
  OR ${isEarlierAction("x.target ->> 'subject'", "x.requested_at")})`;
const HAS_SUBJECT_HASH = `x.subject_hash = ANY (ARRAY(SELECT hashtextextended(unnest(:subjects), 0)))`;
/** Anonymizes a job item. No instance has revision 0, so the job skips the item. The job's counts are unchanged. */
const ANONYMOUS_ITEM = `subject = '${ERASED}', revision = 0`;

/** Whether a job item is about an instance of the customer. */
export function isOwnItem(item: string, selectionNo = `${item}.selection_no`): string {
  const machineId = `(SELECT machine_id FROM sagascope.letter_selection WHERE no = ${selectionNo})`;
  return isErasedInstance(machineId, `${item}.subject`);
}

/** A selection's action without its payload, and without the error that its dead letters had in common. */
const ANONYMOUS_ACTION = unescapedJson(
  `jsonb_set(${escapedJson("action")}::jsonb - 'payload', '{work,cause}', '{"fingerprint":"","error":"${ERASED}"}', false)`,
);

/**
 * Whether an operator's record mentions the customer. A record about one instance or dead letter is matched with
 * `idPatterns`, because a name in it may belong to another customer whose name is not searchable or no longer stored.
 */
const recordMentions = (columns: string, hasOwner: string): string =>
  `CASE WHEN ${hasOwner} THEN ${mentions(columns, ":idPatterns")} ELSE ${mentions(columns)} END`;
const commandMentions = (columns: string): string =>
  recordMentions(columns, "coalesce(x.target ->> 'subject', x.target ->> 'letterId') IS NOT NULL");

/** An instance's `HandRecords`, without the reasons that mention the customer. */
const ANONYMOUS_HAND_RECORDS = unescapedJson(`
  SELECT json_object_agg(r.key, CASE WHEN ${mentions(unescapedJson("r.value -> 'reason'"))}
    THEN jsonb_set(r.value::jsonb, '{reason}', '"${ERASED}"')::json ELSE r.value END)
  FROM json_each(${escapedJson("x.undone_by_hand")}) r`);

const AUDITED_SUBJECT = "substring(x.target FROM '^instance [^/]*/(.*)$')";

/**
 * Matches the audit entries about the customer. `detail` is read as text, because JSON operators fail on some escapes.
 */
export const IS_AUDIT_ENTRY = `(
  ${AUDITED_SUBJECT} = ANY (:subjects) OR x.target IN (SELECT 'instance ' || unnest(:keys))
  OR ${isEarlierAction(AUDITED_SUBJECT, "(SELECT a.at FROM sagascope.audit a WHERE a.seq = x.seq)")}
  OR substring(x.detail::text FROM '"subject":("(?:[^"\\\\]|\\\\.)*")') = ANY (:jsonSubjects)
  OR x.target IN (SELECT 'dead letter ' || unnest(:letterIds))
  OR substring(x.detail::text FROM '"selectionId":"([^"]*)"') IN (SELECT id FROM sagascope.letter_selection WHERE no = ANY (:selections))
  OR ${recordMentions("x.target, x.reason, x.detail", "x.target ~ '^(instance|dead letter) '")})`;

/**
 * Records created by operators. These need table scans, so they are erased before locking any row that a worker could
 * wait for.
 */
export const ANNOTATIONS: readonly ErasedRows[] = [
  {
    table: "letter_selection",
    kind: "bulkJobs",
    where: "x.no = ANY (:selections)",
    // Clear the hash, so that the selection cannot be started again.
    set: `hash = '', filter = '{"value":"${ERASED}"}', parameters = CASE WHEN machine_id IS NOT NULL THEN '{}'::json END,
          action = ${ANONYMOUS_ACTION}`,
  },
  { table: "letter_selection_item", kind: "bulkJobs", where: isOwnItem("x"), set: ANONYMOUS_ITEM },
  {
    table: "replay_item",
    kind: "bulkJobs",
    where: isOwnItem("x", "(SELECT selection_no FROM sagascope.replay_job WHERE no = x.job_no)"),
    set: ANONYMOUS_ITEM,
  },
  { table: "approval", where: mentions("reason") },
  { table: "replay_job", kind: "bulkJobs", where: mentions("reason"), set: `reason = '${ERASED}'` },
  {
    table: "operator_command",
    kind: "commands",
    where: `${IS_OWN_COMMAND} IS NOT TRUE AND finished_at IS NOT NULL AND ${commandMentions("target, parameters, result")}`,
  },
  { table: "operator_command", where: commandMentions("reason"), set: `reason = '${ERASED}'` },
  { table: "service_pause", where: mentions("reason"), set: `reason = '${ERASED}'` },
  {
    table: "letter_note",
    kind: "notes",
    where: `${mentions("note")} OR fingerprint IN (${OWN_CAUSES})`,
  },
  { table: "instance_note", kind: "notes", where: `(${OF_INSTANCE}) OR ${mentions("note")}` },
  {
    table: "instance",
    where: `undone_by_hand IS NOT NULL AND NOT (${OF_INSTANCE}) AND ${mentions("undone_by_hand")}`,
    set: `undone_by_hand = ${ANONYMOUS_HAND_RECORDS}`,
  },
  { table: "letter_group", where: `fingerprint IN (${OWN_CAUSES})` },
  { table: "saved_view", kind: "notes", where: mentions("name, query") },
  {
    table: "remembered_place",
    kind: "notes",
    where: `substring(place FROM '^[^/]*/(.*)$') = ANY (:subjects) OR place = ANY (:subjects) OR place = ANY (:letterIds)
            OR place = ANY (:keys) OR ${mentions("place")}`,
  },
  // Keep only the shard bits of the subject's hash, which are all that a feed needs. A feed skips a position whose
  // event is gone.
  { table: "feed_pending", where: HAS_SUBJECT_HASH, set: "subject_hash = subject_hash & 63" },
  { table: "feed_position", where: HAS_SUBJECT_HASH, set: "subject_hash = subject_hash & 63" },
  // Keep the permit, which still counts against its service's limits, but clear its queue name, which contains the
  // digest of a key.
  {
    table: "call_permit",
    where: `effect_id IN (SELECT x.id FROM sagascope.effect x WHERE ${OF_INSTANCE})`,
    set: "queue = ''",
  },
  // An incident's cause is an error's text. The next evaluation rewrites an alert that is still open.
  {
    table: "alert",
    where: `incident IS NOT NULL AND ${mentions("summary, incident")}`,
    set: `summary = '${ERASED}', incident = jsonb_set(incident::jsonb, '{cause}', '"${ERASED}"')::json`,
  },
  {
    table: "alert_notice",
    where: `CASE WHEN ${mentions("message")} THEN message -> 'incident' IS NOT NULL END`,
    set: `message = (jsonb_set(message::jsonb, '{incident,cause}', '"${ERASED}"') || '{"summary":"${ERASED}"}')::json`,
  },
  { table: "feed_cursor", where: mentions("last_error"), set: "last_error = NULL" },
  { table: "worker", where: mentions("inputs"), set: "inputs = NULL" },
  {
    table: "searchable_field",
    where: "backfill_from = ANY (:subjects)",
    set: "backfill_from = ''",
  },
  { table: "outbox_message", kind: "outboxMessages", where: IS_OUTBOX_MESSAGE },
  { table: "outbox_dead_letter", kind: "outboxMessages", where: IS_OUTBOX_MESSAGE },
  { table: "scheduled_event", kind: "scheduledEvents", where: IS_SCHEDULED },
];

/**
 * Every worker commit settles one of these rows and fails if it is gone, so deleting them first stops all work on the
 * subjects.
 */
export const WORK: readonly ErasedRows[] = [
  { table: "delivery", kind: "deliveries", where: IS_DELIVERY },
  { table: "effect", kind: "calls", where: OF_INSTANCE },
  { table: "timer", kind: "timers", where: OF_INSTANCE },
  { table: "operator_command", kind: "commands", where: IS_OWN_COMMAND },
];

/** For each observed order of which only some events are erased, the newest other one as a range of `seq`. */
const REMAINING_EVENTS = `
  SELECT max(seq) AS "from", max(seq) AS "to" FROM sagascope.event x
  WHERE subject = ANY (ARRAY(
      SELECT subject FROM sagascope.event e WHERE seq = ANY (:eventSeqs)
        AND EXISTS (SELECT FROM sagascope.observed_order o WHERE o.id = hashtextextended(e.subject, 0))))
    AND ${IS_EVENT} IS NOT TRUE GROUP BY subject`;

/**
 * Records that work produces. Triggers keep the dead-letter tallies correct, and occurrences are deleted with their
 * dead letters.
 */
export const RECORDS: readonly ErasedRows[] = [
  { table: "instance_field", kind: "searchFields", where: OF_INSTANCE },
  { table: "instance_address", kind: "searchFields", where: OF_INSTANCE },
  { table: "instance", kind: "instances", where: IS_INSTANCE },
  { table: "instance_field_change", where: OF_INSTANCE },
  { table: "history", kind: "history", where: HISTORY_TO_ERASE_SQL },
  { table: "history_result", where: IS_RESULT },
  { table: "dead_letter", kind: "deadLetters", where: IS_LETTER },
  // An order that loses only some of its events is indexed again from the rest.
  {
    table: "observed_index",
    where: `EXISTS (${REMAINING_EVENTS})`,
    set: `unread = ((SELECT jsonb_agg(r) FROM (${REMAINING_EVENTS}) r) || unread::jsonb)::json`,
  },
  {
    table: "observed_order",
    where: `x.id = ANY (ARRAY(SELECT hashtextextended(x.subject, 0) FROM sagascope.event x WHERE ${IS_EVENT}))`,
  },
  { table: "event", kind: "events", where: IS_EVENT },
  { table: "inbox", kind: "receipts", where: IS_RECEIPT },
];

const STAFF = "console users and their access";
const DECLARED = "what projects declare";
const NUMBERS = "counts and times by machine, queue or cause";

/** Why each remaining table needs no statement above. A test fails for any table listed in neither place. */
export const OTHER_TABLES: Readonly<Record<string, string>> = {
  audit: "the chain is permanent; customer data is in audit_value",
  audit_value: "cleared last, together with the erasure's own entry",
  dead_letter_occurrence: "deleted with its dead letter",
  letter_field: "deleted with its dead letter",
  order_field: "deleted by a trigger with any event of its order",
  saga_failure: "deleted with its instance",
  left_effect: "deleted with its instance",
  left_effect_change: "deleted with its instance",
  observed_visit: "deleted with its order",
  observed_step: "event types and usual times; deleted once no order has passed it",
  erasure: "plans that name the customer are cleared last",
  erased_message: "salted digests that expire",
  deleted_instance: "salted digests that expire",
  start_lock: "no row is ever committed",
  alert_channel: "configuration",
  alert_rule: "configuration",
  abandoned_call: "only the id of a call",
  alert_watch: "a lease",
  asyncapi_document:
    "declared or imported documents; examples from traffic are read from `event` when a page is shown",
  delivery_claim: "ids of deliveries",
  service_gate: "times and digests, which are deleted once a service has recovered",
  service_limit: "ids of calls, which count only while the call exists",
  lane_shard: "a lease",
  revision_lease: "a lease",
  setting: "configuration",
  share: "configuration",
  share_topic: "configuration",
  account: STAFF,
  api_token: STAFF,
  rate_limit: STAFF,
  role: STAFF,
  session: STAFF,
  two_factor: STAFF,
  user: STAFF,
  verification: STAFF,
  broker_survey: DECLARED,
  feed: DECLARED,
  feed_stream: DECLARED,
  letter_source: DECLARED,
  machine: DECLARED,
  machine_version: DECLARED,
  observer: DECLARED,
  project_revision: DECLARED,
  redaction_rule: DECLARED,
  schedule: DECLARED,
  subscription: DECLARED,
  topic: DECLARED,
  letter_tally: NUMBERS,
  letter_tally_change: NUMBERS,
  outcome_change: NUMBERS,
  outcome_progress: NUMBERS,
  outcome_tally: NUMBERS,
  pipe_sample: NUMBERS,
  receiver_reading: NUMBERS,
  stall: NUMBERS,
  work_count: NUMBERS,
  work_entry: NUMBERS,
};
