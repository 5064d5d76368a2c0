import { createHash } from "node:crypto";
import { selectsFingerprint } from "../../../dead-letters/cause.ts";
import { subjectPattern } from "../../../dead-letters/subject-pattern.ts";
import { newId } from "../../../kernel/ids.ts";
import { requireFilter } from "../../../operations/jobs/job-request.ts";
import type {
  LetterFilter,
  LetterSelection,
  SelectionPurpose,
} from "../../../ports/replay-jobs.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { LetterRow, SelectionItem } from "../rows.ts";
import { evidenceOf } from "./find-new-evidence.ts";

/**
 * Freeze and summarize the dead letters that match a filter. The default purpose is a replay.
 *
 * @throws {ReplayRefusedError} if the filter is invalid
 */
export function freezeSelection(
  db: MemoryDatabase,
  request: {
    readonly project: string;
    readonly filter: LetterFilter;
    readonly purpose?: SelectionPurpose;
  },
): LetterSelection {
  const { project, filter, purpose = "replay" } = request;
  requireFilter(filter);
  const found = db.letters
    .rows()
    .filter((row) => row.project === project && isFor(purpose, row))
    .filter((row) => isMeant(filter, row))
    .sort((one, other) => one.capturedAtMs - other.capturedAtMs || (one.id < other.id ? -1 : 1));
  const undoes =
    (filter.reason ?? filter.cause ?? filter.ids) !== undefined &&
    found.every(({ source, reason }) => source === "state" || reason === "unknown_outcome");
  const leftOutAs = ({ source, reason }: LetterRow): string | undefined => {
    if (purpose !== "replay") return undefined;
    if (source === "state") return source;
    return reason === "unknown_outcome" && !undoes ? reason : undefined;
  };
  const selected = found.filter((row) => leftOutAs(row) === undefined);
  const items = itemsOf(db, selected);
  const hash = createHash("sha256").update(items.map(({ letterId }) => letterId).join("\n"));
  const selection = {
    id: newId(),
    project,
    purpose,
    letters: items.length,
    subjects: new Set(items.map(({ subject }) => subject)).size,
    cutOffAt: db.clock.now(),
    hash: hash.digest("hex"),
    leftOut: countsOf(found.flatMap((row) => leftOutAs(row) ?? [])),
    reasons: countsOf(selected.map(({ reason }) => reason)),
  };
  db.transaction(() => db.selections.put(selection.id, { ...selection, items }));
  return selection;
}

/**
 * Whether a dead letter qualifies for a selection with this purpose. None qualifies for `restore`, because the
 * in-memory store has no archive.
 */
function isFor(purpose: SelectionPurpose, { resolvedAtMs }: LetterRow): boolean {
  if (purpose === "restore") return false;
  return (resolvedAtMs !== undefined) === (purpose === "archive");
}

function itemsOf(db: MemoryDatabase, letters: readonly LetterRow[]): readonly SelectionItem[] {
  const turns = new Map<string, number>();
  return letters.map((letter, index) => {
    const { id, subject, source, occurrences } = letter;
    const isAlone = source === "external" && subject === "";
    const turn = isAlone ? 1 : (turns.get(subject) ?? 0) + 1;
    if (!isAlone) turns.set(subject, turn);
    return {
      ordinal: index + 1,
      letterId: id,
      subject,
      turn,
      occurrences,
      evidence: evidenceOf(db, letter),
    };
  });
}

function countsOf(values: readonly string[]): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const value of values) counts[value] = (counts[value] ?? 0) + 1;
  return counts;
}

/** Whether a dead letter matches a filter. */
export function isMeant(filter: LetterFilter, row: LetterRow): boolean {
  const { consumer, reason, cause, eventType, subject, capturedFrom, capturedBefore, ids } = filter;
  return (
    (consumer === undefined || row.consumer === consumer) &&
    (reason === undefined || row.reason === reason) &&
    (cause === undefined || selectsFingerprint(cause, row.fingerprint)) &&
    (eventType === undefined || row.eventType === eventType) &&
    (subject === undefined || new RegExp(subjectPattern(subject), "i").test(row.subject)) &&
    (capturedFrom === undefined || row.capturedAtMs >= capturedFrom.getTime()) &&
    (capturedBefore === undefined || row.capturedAtMs < capturedBefore.getTime()) &&
    (ids === undefined || ids.includes(row.id)) &&
    !filter.exceptIds?.includes(row.id)
  );
}
