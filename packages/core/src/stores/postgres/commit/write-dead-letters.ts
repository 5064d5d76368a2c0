import { LETTER_ERRORS_MAX } from "../../../dead-letters/build-letter.ts";
import { subjectWorkKey } from "../../../dead-letters/envelope-work-key.ts";
import type { NewDeadLetter } from "../../../dead-letters/letter.ts";
import { deliveryIdsOf } from "../../../dead-letters/twin.ts";
import { sealedKeyId } from "../../../kernel/seal/seal.ts";
import { ANSWER_RESOLUTIONS, MANUAL_RESOLUTIONS } from "../../../ports/ledger-entry.ts";
import type { Settlement, StepCommit } from "../../../ports/step-commit.ts";
import { escapedJson } from "../escaped-json.ts";
import { isOfEarlierLife } from "../instances/life-sql.ts";
import { type Statement, type StatementValue, toArrayLiteral } from "../statement.ts";

/**
 * Maximum entries in a dead letter's `delivery_ids`. The list can be capped because only recent failures are
 * redelivered. One failure takes up to three entries: its id, and two that pair it with its `Twin`.
 */
const DELIVERY_IDS_MAX = 300;

/**
 * Assignments that replace the stored message only if the new occurrence has the existing dead letter's id, because a
 * sealed original is bound to the id it was sealed for.
 */
const REPLACE_MESSAGE = ["envelope", "redacted_paths", "sealed", "seal_key_id"]
  .map((name) => `${name} = CASE WHEN l.id = excluded.id THEN excluded.${name} ELSE l.${name} END`)
  .join(", ");

/** Assignments that drop an edit if a message with another body, `$32`, replaces it: another tool has changed it since. */
const DROP_OUTDATED_EDIT = ["edit", "original", "original_sealed"]
  .map(
    (name) =>
      `${name} = CASE WHEN l.id = excluded.id AND l.edit ->> 'body' <> $32::text THEN NULL ELSE l.${name} END`,
  )
  .join(", ");

/**
 * The work key to store: `$4`, or the subject-specific `$31` if another subject's dead letter has `$4` or `$31` is
 * already in use. `$31` is the `subjectWorkKey` for an envelope's dead letter, and null for other dead letters.
 */
const WORK_KEY = `CASE WHEN $31::text IS NOT NULL AND EXISTS (
    SELECT FROM sagascope.dead_letter
    WHERE work_key IN ($4, $31) AND project = $2 AND consumer = $3 AND (work_key = $31 OR subject <> $8))
  THEN $31 ELSE $4::text END`;
/**
 * Detects that another subject's dead letter took the work key concurrently. The commit then fails like any other
 * conflict, and its retry sees that dead letter.
 */
const IS_SAME_SUBJECT = `CASE WHEN $31 IS NULL THEN true ELSE sagascope.expect_rows('instance', 1, (l.subject = $8)::int) END`;

/**
 * Dead-lettering the same work again adds an occurrence to its dead letter and reopens it. A chart state's dead letter
 * carries the errors of all the instance's failed service calls, oldest first, followed by its own unless they
 * duplicate a call's. A possible redelivery is counted here, because only this statement can determine whether it was
 * new.
 */
const WRITE_LETTER = `
  WITH letter AS (
  INSERT INTO sagascope.dead_letter AS l
    (id, project, consumer, work_key, source, reason, machine_id, subject, chart_id, machine_version, structure_hash,
     revision, states, topic, event_type, envelope_id, correlation_id, effect_id, attempts, errors, fingerprint,
     cause_title, envelope, redacted_paths, snapshot, sealed, seal_key_id, delivery_ids, message_key, failed_consumer)
  VALUES ($1, $2, $3, ${WORK_KEY}, $5, $6, $7, $8, $9, $10, $11, $12, $13::text[], $14, $15, $16, $17, $18, $19,
    CASE WHEN $5 = 'state' THEN coalesce(
      (SELECT json_agg(newest.error ORDER BY newest.is_own, newest.revision, newest.is_group, newest.id, newest.n) FROM (
         SELECT false AS is_own, e.revision, e.items -> 'total' IS NOT NULL AS is_group, e.id, x.n, x.error
         FROM sagascope.effect e, json_array_elements(e.errors) WITH ORDINALITY AS x (error, n)
         WHERE e.machine_id = $7 AND e.subject = $8 AND e.status = 'failed'
         UNION ALL
         SELECT true, NULL, NULL, NULL, x.n, x.error
         FROM json_array_elements($20::json) WITH ORDINALITY AS x (error, n) WHERE NOT starts_with($15, 'error.platform.')
         ORDER BY is_own DESC, revision DESC, is_group DESC, id DESC, n DESC LIMIT ${LETTER_ERRORS_MAX}) newest), $20::json)
    ELSE $20::json END,
    $21, $22, $23::json, $24::json, $25::json, $26, $27, $28::text[], $30, $33)
  ON CONFLICT (work_key, project, consumer) DO UPDATE
    SET reason = excluded.reason, chart_id = excluded.chart_id, machine_version = excluded.machine_version,
        structure_hash = excluded.structure_hash, revision = excluded.revision, states = excluded.states,
        attempts = excluded.attempts, errors = excluded.errors, fingerprint = excluded.fingerprint,
        cause_title = excluded.cause_title, snapshot = excluded.snapshot, last_seen_at = clock_timestamp(),
        failed_consumer = excluded.failed_consumer,
        occurrences = l.occurrences + 1, resolved_at = NULL, resolution = NULL, archived_at = NULL,
        ${REPLACE_MESSAGE}, ${DROP_OUTDATED_EDIT},
        delivery_ids = (excluded.delivery_ids || l.delivery_ids)[1:${DELIVERY_IDS_MAX}]
    WHERE ($29::boolean OR (l.delivery_ids @> excluded.delivery_ids[1:1]) IS NOT TRUE) AND ${IS_SAME_SUBJECT}
  RETURNING id, occurrences, errors),
  counted AS (
    INSERT INTO sagascope.work_entry (project, machine_id, dead_lettered)
    SELECT $2, $3, 1 FROM letter WHERE NOT $29::boolean)
  INSERT INTO sagascope.dead_letter_occurrence (letter_id, number, reason, attempts, errors)
  SELECT id, occurrences, $6, $19::int, errors FROM letter`;

/**
 * A new instance repeats the work keys of an earlier life, and would reopen that life's dead letter, with its envelope and answers.
 * That dead letter therefore gets its id into its key, where `abandonedCallOf` and `requestOfLetter` still parse it.
 */
const FREE_WORK_KEYS = `
  UPDATE sagascope.dead_letter SET work_key = regexp_replace(work_key, ':', ':' || id || '/')
  WHERE id = ANY (ARRAY(
    SELECT l.id FROM unnest($1::text[], $2::text[], $3::text[], $4::text[]) AS k (work_key, machine_id, subject, id)
    CROSS JOIN LATERAL (SELECT * FROM sagascope.dead_letter WHERE work_key = k.work_key OFFSET 0) l
    WHERE l.consumer = k.machine_id AND l.subject = k.subject AND l.id <> k.id AND ${isOfEarlierLife("l")}))`;

const CLOSES = "l.resolved_at IS NULL AND s.occurrences IN (0, l.occurrences)";
const MANUAL = `('${MANUAL_RESOLUTIONS.join("', '")}')`;
/**
 * An operator had resolved the dead letter, and has now given an answer, or forced the replay of its compensation. A step that
 * was repeated by hand is kept, however its dead letter was closed.
 */
const IS_REVISED = `(l.resolution IN ${MANUAL} OR s.resolution = '${ANSWER_RESOLUTIONS.kept}') AND s.resolution <> 'resolved'
  AND (s.resolution = 'compensated' OR s.resolution IN ${MANUAL})`;
const IS_SENT = "l.source = 'external' AND s.resolution IN ('replayed', 'covered')";
const IS_PUT_BACK = "s.resolution = 'put back'";
const onSend = (column: string, value: string): string =>
  `${column} = CASE WHEN ${IS_SENT} THEN ${value} WHEN NOT ${IS_PUT_BACK} THEN l.${column} END`;

/**
 * Resolves dead letters, and records when an imported message was sent. The send is recorded even if the message has
 * already failed again. A put-back leaves the send columns unchanged, because importing that message again is not a new
 * failure.
 */
const RESOLVE_LETTERS = `
  UPDATE sagascope.dead_letter l
  SET resolved_at = CASE WHEN ${CLOSES} THEN clock_timestamp() ELSE l.resolved_at END,
      resolution = CASE WHEN ${CLOSES} OR ${IS_REVISED} THEN s.resolution ELSE l.resolution END,
      ${onSend("sent_at", "clock_timestamp()")},
      ${onSend("sent_occurrence", "coalesce(nullif(s.occurrences, 0), l.occurrences)")},
      ${onSend("sent_command_id", "s.command_id")},
      ${onSend("sent_job_id", `(SELECT ${escapedJson("c.parameters")} ->> 'jobId' FROM sagascope.operator_command c WHERE c.id = s.command_id)`)}
  FROM unnest($1::text[], $2::text[], $3::int[], $4::text[]) AS s (id, resolution, occurrences, command_id)
  WHERE l.id = s.id AND (${CLOSES} OR ${IS_REVISED} OR ${IS_SENT} OR ${IS_PUT_BACK})`;

const RESOLVE_BY_WORK_KEY = `
  UPDATE sagascope.dead_letter l SET resolved_at = clock_timestamp(), resolution = s.resolution
  FROM unnest($1::text[], $2::text[]) AS s (work_key, resolution)
  WHERE l.work_key = s.work_key AND l.project = $3 AND l.resolved_at IS NULL`;

const RESOLVE_BY_STATES = `
  UPDATE sagascope.dead_letter SET resolved_at = clock_timestamp(), resolution = $6
  WHERE machine_id = $1 AND subject = $2 AND resolved_at IS NULL AND reason = 'dead_letter_state' AND revision < $5
    AND starts_with(event_type, 'after.') AND states && $3::text[] AND NOT states && $4::text[]`;

/** Leaves `sent_at` empty, because that marks the replay of an imported message. */
const MARK_SENT = "UPDATE sagascope.dead_letter SET sent_occurrence = $2 WHERE id = $1";

const STORE_EDIT = `
  UPDATE sagascope.dead_letter
  SET envelope = $2::json, redacted_paths = $3::json, sealed = $4, seal_key_id = $5, seal_key_lost = NULL,
      edit = $6::json, original = $7::json, original_sealed = $8, edited_at = clock_timestamp()
  WHERE id = $1`;

const json = (value: unknown): string | null =>
  value === undefined ? null : JSON.stringify(value);

/** The statements that write dead letters, one each, because dead letters are rare compared with steps. */
export function writeDeadLetters(letters: readonly NewDeadLetter[]): readonly Statement[] {
  const writes = letters.flatMap((letter) => {
    const { workKey, resolution, project } = letter;
    const written = {
      operation: "write dead letter",
      text: WRITE_LETTER,
      values: valuesOf(letter),
    };
    if (resolution === undefined) return written;
    const values = [[workKey], [resolution], project];
    return [written, { operation: "resolve dead letters", text: RESOLVE_BY_WORK_KEY, values }];
  });
  return [...freeWorkKeys(letters), ...writes];
}

function freeWorkKeys(letters: readonly NewDeadLetter[]): readonly Statement[] {
  const keys = letters.flatMap(({ id, machineId, subject, source, workKey }) => {
    if (machineId === undefined) return [];
    const forms = source === "envelope" ? [workKey, subjectWorkKey(workKey, subject)] : [workKey];
    return forms.map((key) => ({ key, machineId, subject, id }));
  });
  if (keys.length === 0) return [];
  const fields = ["key", "machineId", "subject", "id"] as const;
  const values = fields.map((field) => keys.map((one) => one[field]));
  return [{ operation: "free work keys", text: FREE_WORK_KEYS, values }];
}

function valuesOf(letter: NewDeadLetter): readonly StatementValue[] {
  const deliveryIds = deliveryIdsOf(letter);
  return [
    letter.id,
    letter.project,
    letter.consumer,
    letter.workKey,
    letter.source,
    letter.reason,
    letter.machineId ?? null,
    letter.subject,
    letter.chartId ?? null,
    letter.machineVersion ?? null,
    letter.structureHash ?? null,
    letter.revision ?? null,
    toArrayLiteral(letter.states),
    letter.topic ?? null,
    letter.eventType,
    letter.envelopeId ?? null,
    letter.correlationId ?? null,
    letter.effectId ?? null,
    letter.attempts,
    JSON.stringify(letter.errors),
    letter.fingerprint,
    letter.causeTitle,
    json(letter.envelope),
    JSON.stringify(letter.redactedPaths),
    json(letter.snapshot),
    letter.sealed ?? null,
    letter.sealKeyId ?? null,
    deliveryIds.length === 0 ? null : toArrayLiteral(deliveryIds),
    letter.delivery?.isFirst ?? true,
    letter.messageKey ?? null,
    letter.source === "envelope" ? subjectWorkKey(letter.workKey, letter.subject) : null,
    letter.bodyDigest ?? null,
    letter.failedConsumer ?? null,
  ];
}

type SettlementOf<Kind> = Extract<Settlement, { readonly kind: Kind }>;

/** Resolve dead letters whose replay succeeded. */
export function resolveLetters(commits: readonly StepCommit[]): readonly Statement[] {
  const resolved = commits.flatMap(({ settlements }) => {
    const commandId = settlements.find((one) => one.kind === "command-finished")?.commandId ?? "";
    return settlements.flatMap((one) =>
      one.kind === "letter-resolved" ? [{ ...one, commandId }] : [],
    );
  });
  const values = [
    resolved.map((settlement) => settlement.letterId),
    resolved.map((settlement) => settlement.resolution),
    resolved.map((settlement) => settlement.occurrences ?? 0),
    resolved.map((settlement) => settlement.commandId),
  ];
  return [{ operation: "resolve dead letters", text: RESOLVE_LETTERS, values }];
}

/** Store the versions that replays have sent. */
export function storeEdits(edits: readonly SettlementOf<"letter-edited">[]): readonly Statement[] {
  return edits.map(({ letterId, message, edit }) => {
    const { redactedEnvelope = null, redactedPaths = [], sealed = null } = edit?.original ?? {};
    return {
      operation: "store the edit of a dead letter",
      text: STORE_EDIT,
      values: [
        letterId,
        json(message.redactedEnvelope),
        json(message.redactedPaths),
        message.sealed ?? null,
        message.sealed ? sealedKeyId(message.sealed) : null,
        json(edit && { ...edit, original: undefined }),
        json(edit && { envelope: redactedEnvelope, redactedPaths }),
        sealed,
      ],
    };
  });
}

/** Record the replays that have published a compensating command. */
export function markLettersSent(
  sent: readonly SettlementOf<"letter-sent">[],
): readonly Statement[] {
  return sent.map(({ letterId, occurrence }) => ({
    operation: "mark a dead letter as sent",
    text: MARK_SENT,
    values: [letterId, occurrence],
  }));
}

/** Resolve the dead letters of service calls that have since succeeded or been ended by an operator. */
export function resolveLettersOfEffects(
  project: string,
  effects: readonly SettlementOf<"letters-of-effect-resolved">[],
): readonly Statement[] {
  if (effects.length === 0) return [];
  const values = [
    effects.map(({ effectId, workKey }) => workKey ?? `effect:${effectId}`),
    effects.map((settlement) => settlement.resolution),
    project,
  ];
  return [
    {
      operation: "resolve dead letters of service calls",
      text: RESOLVE_BY_WORK_KEY,
      values,
    },
  ];
}

/** Resolve the dead letters of states that instances have left. It must follow `writeDeadLetters`, because a commit may also enter them. */
export function resolveLettersOfStates(commits: readonly StepCommit[]): readonly Statement[] {
  return commits.flatMap(({ machineId, subject, settlements }) =>
    settlements
      .filter((settlement) => settlement.kind === "letters-of-states-resolved")
      .map(({ left, kept, revision, resolution }) => ({
        operation: "resolve dead letters of states",
        text: RESOLVE_BY_STATES,
        values: [machineId, subject, left, kept, revision, resolution],
      })),
  );
}
