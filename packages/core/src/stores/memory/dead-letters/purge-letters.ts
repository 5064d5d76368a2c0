import { CANCEL_EVENT, START_EVENT } from "../../../envelope/event-names.ts";
import { awaitedChildOf } from "../../../ports/child-calls.ts";
import type { LetterRetention } from "../../../projects/project.ts";
import { UNFINISHED_STATE } from "../../../sagas/saga-state.ts";
import { appendAudit } from "../audit/append-audit.ts";
import { letterKey } from "../commit/write-letters.ts";
import { isUnusedPayment } from "../lanes/read-state.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { LetterRow } from "../rows.ts";
import { keyOf } from "../table.ts";

/**
 * Delete a project's dead letters that are past their retention, except those that a saga depends on.
 *
 * @returns the number deleted
 */
export function purgeLetters(
  db: MemoryDatabase,
  project: string,
  {
    resolvedMs = Number.POSITIVE_INFINITY,
    unresolvedMs = Number.POSITIVE_INFINITY,
  }: LetterRetention,
): number {
  const nowMs = db.nowMs();
  const over = db.letters.rows().filter((letter) => {
    const { resolvedAtMs, lastSeenAtMs } = letter;
    if (letter.project !== project || isEvidence(db, letter) || isAwaited(db, letter)) return false;
    return resolvedAtMs === undefined
      ? lastSeenAtMs < nowMs - unresolvedMs
      : resolvedAtMs < nowMs - Math.min(resolvedMs, unresolvedMs);
  });
  for (const letter of over) db.letters.remove(letterKey(letter));
  if (over.length > 0) {
    const entry = { actor: "sagascope", action: "purge", target: "dead letters" };
    const reason = "the project's retention";
    appendAudit(db, [{ ...entry, reason, outcome: "purged", detail: { deleted: over.length } }]);
  }
  return over.length;
}

/** Whether the ledger, status or diagnosis of an existing saga depends on a dead letter. PostgreSQL has the same rule. */
function isEvidence(db: MemoryDatabase, letter: LetterRow): boolean {
  const { machineId = "", subject, reason, source, revision, resolvedAtMs } = letter;
  const instance = db.instances.get(keyOf(machineId, subject));
  if (instance === undefined) return false;
  if (reason === "unknown_outcome") return true;
  if (resolvedAtMs === undefined && isUnusedPayment(letter)) return true;
  if (instance.status === "cancelled" || !instance.states[0]?.match(UNFINISHED_STATE)) return false;
  return resolvedAtMs === undefined || (source === "state" && revision === instance.revision);
}

/** Whether a dead letter holds a command to a child saga whose parent waits for it. PostgreSQL has the same rule. */
function isAwaited(db: MemoryDatabase, letter: LetterRow): boolean {
  const { consumer, subject, eventType, resolvedAtMs } = letter;
  const isCommand = eventType === START_EVENT || eventType === CANCEL_EVENT;
  if (!isCommand || resolvedAtMs !== undefined) return false;
  return db.openEffects.rows().some(({ status, progress = "null" }) => {
    const child = awaitedChildOf(JSON.parse(progress));
    return status === "pending" && child?.machineId === consumer && child.subject === subject;
  });
}
