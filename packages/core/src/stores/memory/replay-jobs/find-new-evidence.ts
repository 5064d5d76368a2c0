import type { LetterEvidence } from "../../../dead-letters/evidence.ts";
import { LATE_COMPENSATION, LATE_SUCCESS_AFTER_UNDO } from "../../../dead-letters/saga-errors.ts";
import { abandonedCallOf } from "../../../ports/saga-work-keys.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { LetterRow } from "../rows.ts";

/** See `CommandStore.findNewEvidence`. */
export function findNewEvidence(
  db: MemoryDatabase,
  jobId: string,
  letterId: string,
): LetterEvidence | undefined {
  const selection = db.selections.get(db.jobs.get(jobId)?.selectionId ?? "");
  const selected = selection?.items.find((item) => item.letterId === letterId);
  const letter = db.letters.rows().find(({ id }) => id === letterId);
  if (selected === undefined || letter === undefined) return undefined;
  const evidence = evidenceOf(db, letter);
  const isNew = letter.occurrences > selected.occurrences || evidence !== selected.evidence;
  return isNew ? evidence : undefined;
}

/** Undefined unless the dead letter is an unknown outcome. Follows `LETTER_EVIDENCE`. */
export function evidenceOf(db: MemoryDatabase, letter: LetterRow): LetterEvidence | undefined {
  if (letter.reason !== "unknown_outcome") return undefined;
  const name = letter.errors.at(-1)?.name;
  if (name === "UnknownOutcome")
    return findingOf(db, letter) ?? (letter.occurrences > 1 ? "reopened" : "not_asked");
  if (name === "LateSuccess") return "applied";
  return name === LATE_COMPENSATION || name === LATE_SUCCESS_AFTER_UNDO
    ? "reopened"
    : "undo_failed";
}

/** What a lookup has found about the last call with the dead letter's idempotency key. */
function findingOf(db: MemoryDatabase, letter: LetterRow): "pending" | "not_found" | undefined {
  const { step, revision } = abandonedCallOf(letter) ?? {};
  const calls = db.effects
    .rows()
    .filter((row) => row.machineId === letter.machineId && row.subject === letter.subject)
    .filter((row) => row.kind === "invoke" && row.ref === step)
    .sort((first, second) => second.revision - first.revision);
  const key = calls.find((row) => row.revision === revision)?.idempotencyKey;
  const { found, notes = [], errors = [] } = calls.find((row) => row.idempotencyKey === key) ?? {};
  if (found === "pending") return "pending";
  const wasAskedLast = notes.some(
    (note) =>
      note.kind === "lookup" &&
      note.found === "nothing" &&
      note.commandId !== undefined &&
      note.after >= errors.length,
  );
  return found === "nothing" && wasAskedLast ? "not_found" : undefined;
}
