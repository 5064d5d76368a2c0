import { CommitConflictError } from "../../../ports/errors.ts";
import type { Settlement, StepCommit } from "../../../ports/step-commit.ts";
import { findPreStartEvents } from "../lanes/load-work.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { MemoryWorker } from "../memory-worker.ts";
import { keyOf } from "../table.ts";

/**
 * Compare-and-set on the instance's revision.
 *
 * @throws {CommitConflictError} if the instance was changed or created concurrently, or is new and has
 *   events that the commit has not received
 */
export function writeInstance(
  db: MemoryDatabase,
  { project }: MemoryWorker,
  { machineId, subject, instance }: StepCommit,
): void {
  if (instance === undefined) return;
  const key = keyOf(machineId, subject);
  const before = db.instances.get(key);
  if ((before?.revision ?? 0) !== instance.expectedRevision) {
    throw new CommitConflictError("instance", 1, 0);
  }
  if (before === undefined && findPreStartEvents(db, { machineId, subject }).length > 0)
    throw new CommitConflictError("pre-start event", 0, 1);
  const { expectedRevision: _expected, snapshot, ...fields } = instance;
  const nowMs = db.nowMs();
  db.instances.put(key, {
    ...fields,
    machineId,
    subject,
    project: before?.project ?? project,
    snapshot: JSON.stringify(snapshot),
    correlationId: before?.correlationId ?? instance.correlationId,
    startedAtMs: before?.startedAtMs ?? nowMs,
    updatedAtMs: nowMs,
    finishedAtMs: instance.status === "active" ? undefined : nowMs,
    undoneByHand: before?.undoneByHand,
  });
}

/** Apply an `entries-recorded` settlement. */
export function recordEntries(
  db: MemoryDatabase,
  { machineId, subject, undoneByHand }: Extract<Settlement, { readonly kind: "entries-recorded" }>,
): void {
  const key = keyOf(machineId, subject);
  const row = db.instances.get(key);
  if (row !== undefined) db.instances.put(key, { ...row, undoneByHand });
}

/** Whether an instance still exists with this revision. */
export function isUnchanged(
  db: MemoryDatabase,
  { machineId, subject, revision }: Extract<Settlement, { readonly kind: "instance-unchanged" }>,
): boolean {
  return db.instances.get(keyOf(machineId, subject))?.revision === revision;
}

/** Write the step's history row. */
export function writeHistory(
  db: MemoryDatabase,
  { workerId }: MemoryWorker,
  { machineId, subject, history }: StepCommit,
): void {
  if (history === undefined) return;
  db.history.put(keyOf(machineId, subject, history.revision), {
    ...history,
    machineId,
    subject,
    snapshot: JSON.stringify(history.snapshot),
    atMs: db.nowMs(),
    workerId,
  });
}
