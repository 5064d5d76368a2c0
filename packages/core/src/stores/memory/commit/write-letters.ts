import { LETTER_ERRORS_MAX } from "../../../dead-letters/build-letter.ts";
import { subjectWorkKey } from "../../../dead-letters/envelope-work-key.ts";
import type { ErrorRecord, NewDeadLetter } from "../../../dead-letters/letter.ts";
import { reportsLateAnswer } from "../../../dead-letters/saga-errors.ts";
import { deliveryIdsOf } from "../../../dead-letters/twin.ts";
import { sealedKeyId } from "../../../kernel/seal/seal.ts";
import { answerOfResolution, MANUAL_RESOLUTIONS } from "../../../ports/ledger-entry.ts";
import type { Settlement, StepCommit } from "../../../ports/step-commit.ts";
import { noWork } from "../../../ports/work-counts.ts";
import { addCounts } from "../counts/add-counts.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { LetterRow } from "../rows.ts";
import { keyOf } from "../table.ts";

/** A dead letter's key in its table. */
export function letterKey(letter: Pick<LetterRow, "project" | "consumer" | "workKey">): string {
  return keyOf(letter.project, letter.consumer, letter.workKey);
}

/**
 * Store a dead letter. If the same work was dead-lettered before, the existing dead letter gains an occurrence and is
 * reopened.
 */
export function writeLetter(db: MemoryDatabase, given: NewDeadLetter): void {
  const letter = withWorkKeyOfSubject(db, given);
  const key = letterKey(letter);
  const before = db.letters.get(key);
  const { delivery } = letter;
  const known = before?.deliveryIds ?? [];
  if (delivery?.isFirst === false) {
    if (known.includes(delivery.id)) return;
    addCounts(db, letter.consumer, { ...noWork(), deadLettered: 1 });
  }
  const errors = errorsOf(db, letter);
  const added = deliveryIdsOf(letter);
  const last = errors.at(-1);
  const occurrence = (before?.occurrences ?? 0) + 1;
  const seen = {
    ...(last &&
      reportsLateAnswer(last) && {
        lateReport: { name: last.name, message: last.message, occurrence },
      }),
    ...(added.length > 0 && { deliveryIds: [...added, ...known] }),
    errors,
    lastSeenAtMs: db.nowMs(),
    resolvedAtMs: letter.resolution === undefined ? undefined : db.nowMs(),
    resolution: letter.resolution,
  };
  if (before === undefined) {
    db.letters.put(key, { ...letter, ...seen, capturedAtMs: db.nowMs(), occurrences: 1 });
  } else {
    db.letters.put(key, {
      ...before,
      ...seenAgain(letter),
      ...(letter.id === before.id && messageOf(letter)),
      ...(letter.bodyDigest !== undefined &&
        letter.bodyDigest !== before.edit?.body && { edit: undefined }),
      ...seen,
      earlierAnswers: answersSoFar(before),
      occurrences: before.occurrences + 1,
    });
  }
}

function withWorkKeyOfSubject(db: MemoryDatabase, letter: NewDeadLetter): NewDeadLetter {
  if (letter.source !== "envelope") return letter;
  const own = { ...letter, workKey: subjectWorkKey(letter.workKey, letter.subject) };
  const firstSubject = db.letters.get(letterKey(letter))?.subject ?? letter.subject;
  const isOwn = firstSubject !== letter.subject || db.letters.get(letterKey(own)) !== undefined;
  return isOwn ? own : letter;
}

/**
 * The message fields of a dead letter. A new occurrence replaces them only if its original was sealed for this dead
 * letter's id.
 */
function messageOf({
  envelope,
  redactedPaths,
  sealed,
  sealKeyId,
}: NewDeadLetter): Partial<LetterRow> {
  return { envelope, redactedPaths, sealed, sealKeyId };
}

/** The fields that every new occurrence replaces. */
function seenAgain(letter: NewDeadLetter): Partial<LetterRow> {
  const { reason, chartId, machineVersion, structureHash, revision, states } = letter;
  const { attempts, fingerprint, causeTitle, snapshot } = letter;
  return {
    reason,
    chartId,
    machineVersion,
    structureHash,
    revision,
    states,
    attempts,
    fingerprint,
    causeTitle,
    snapshot,
  };
}

/**
 * The errors to store in a dead letter. For a chart state's dead letter, these are the errors of all the instance's
 * failed service calls, oldest first, with a `forEach` group after its items. The dead letter's own errors come last,
 * unless they duplicate those of a failed call.
 */
function errorsOf(db: MemoryDatabase, letter: NewDeadLetter): readonly ErrorRecord[] {
  if (letter.source !== "state") return letter.errors;
  const failed = db.effects
    .rows()
    .filter(
      (effect) =>
        effect.machineId === letter.machineId &&
        effect.subject === letter.subject &&
        effect.status === "failed",
    )
    .sort(
      (first, second) =>
        first.revision - second.revision ||
        Number(first.items?.total !== undefined) - Number(second.items?.total !== undefined) ||
        first.id - second.id,
    );
  if (failed.length === 0) return letter.errors;
  const own = letter.eventType.startsWith("error.platform.") ? [] : letter.errors;
  return [...failed.flatMap((effect) => effect.errors), ...own].slice(-LETTER_ERRORS_MAX);
}

/** Resolve a dead letter that was replayed successfully, or that an operator handled. */
export function resolveLetter(
  db: MemoryDatabase,
  resolved: {
    readonly letterId: string;
    readonly resolution: string;
    readonly occurrences?: number;
  },
): void {
  resolveOpen(
    db,
    resolved.resolution,
    ({ id, occurrences }) =>
      id === resolved.letterId && occurrences === (resolved.occurrences ?? occurrences),
  );
  const { resolution } = resolved;
  if (resolution !== "compensated" && answerOfResolution(resolution) === undefined) return;
  // An operator had resolved the dead letter, and has now given an answer, or forced the replay of its compensation.
  const row = db.letters.rows().find(({ id }) => id === resolved.letterId);
  // A step that was repeated by hand is kept, however its dead letter was closed.
  const isKept = answerOfResolution(resolution) === "kept" && row?.resolution !== undefined;
  const isRevised = isKept || MANUAL_RESOLUTIONS.includes(row?.resolution ?? "");
  if (row && isRevised && row.resolution !== resolution)
    db.letters.put(letterKey(row), { ...row, resolution, earlierAnswers: answersSoFar(row) });
}

/** The `earlierAnswers` of a dead letter whose resolution is being replaced. */
function answersSoFar({ earlierAnswers, resolution = "" }: LetterRow): LetterRow["earlierAnswers"] {
  return answerOfResolution(resolution) ? [...(earlierAnswers ?? []), resolution] : earlierAnswers;
}

/** Store the version that a replay has sent. */
export function storeEdit(
  db: MemoryDatabase,
  { letterId, message, edit }: Extract<Settlement, { readonly kind: "letter-edited" }>,
): void {
  const row = db.letters.rows().find(({ id }) => id === letterId);
  if (row === undefined) return;
  const { redactedEnvelope: envelope, redactedPaths, sealed } = message;
  const stored = { envelope, redactedPaths, sealed, sealKeyId: sealed && sealedKeyId(sealed) };
  db.letters.put(letterKey(row), { ...row, ...stored, edit, editedAtMs: db.nowMs() });
}

/** Record that a replay has published a compensating command. */
export function markLetterSent(
  db: MemoryDatabase,
  { letterId, occurrence }: { readonly letterId: string; readonly occurrence: number },
): void {
  const row = db.letters.rows().find(({ id }) => id === letterId);
  if (row) db.letters.put(letterKey(row), { ...row, sentOccurrence: occurrence });
}

/** Resolve the dead letter of a service call that succeeded on retry, or that an operator cancelled. */
export function resolveLettersOfEffect(
  db: MemoryDatabase,
  project: string,
  settlement: Extract<Settlement, { readonly kind: "letters-of-effect-resolved" }>,
): void {
  const { effectId, workKey = `effect:${effectId}`, resolution } = settlement;
  resolveOpen(db, resolution, (row) => row.workKey === workKey && row.project === project);
}

export function resolveLettersOfStates(
  db: MemoryDatabase,
  { machineId, subject }: Pick<StepCommit, "machineId" | "subject">,
  settlement: Extract<Settlement, { readonly kind: "letters-of-states-resolved" }>,
): void {
  const { left, kept, revision, resolution } = settlement;
  resolveOpen(
    db,
    resolution,
    (row) =>
      row.machineId === machineId &&
      row.subject === subject &&
      row.reason === "dead_letter_state" &&
      row.eventType.startsWith("after.") &&
      (row.revision ?? revision) < revision &&
      row.states.some((state) => left.includes(state)) &&
      !row.states.some((state) => kept.includes(state)),
  );
}

function resolveOpen(
  db: MemoryDatabase,
  resolution: string,
  isMeant: (row: LetterRow) => boolean,
): void {
  for (const row of db.letters.rows()) {
    if (row.resolvedAtMs !== undefined || !isMeant(row)) continue;
    db.letters.put(letterKey(row), {
      ...row,
      resolvedAtMs: db.nowMs(),
      resolution,
    });
  }
}
