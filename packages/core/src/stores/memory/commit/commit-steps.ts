import type { CommittedSteps } from "../../../ports/engine-store.ts";
import type { EffectRecord } from "../../../ports/records.ts";
import type { Settlement, StepCommit } from "../../../ports/step-commit.ts";
import { countWork } from "../../../ports/work-counts.ts";
import { appendAudit } from "../audit/append-audit.ts";
import { addCounts } from "../counts/add-counts.ts";
import { endReportedCall, noteEnding } from "../effects/abandoned-call-store.ts";
import { noteCall } from "../effects/memory-effect-store.ts";
import { parkPendingCall } from "../effects/pending-calls.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { MemoryWorker } from "../memory-worker.ts";
import { insertStepEvents } from "../outbox/publish-events.ts";
import { checkConditions } from "./check-conditions.ts";
import { endBackoffs } from "./end-backoffs.ts";
import {
  concludeCommand,
  finishCommand,
  noteCommandProgress,
  requestResume,
} from "./finish-commands.ts";
import { requireAll } from "./require-all.ts";
import { endDelivery, putDeliveryBack } from "./settle-deliveries.ts";
import {
  cancelEffects,
  cutEffect,
  endEffect,
  parkChildCall,
  reopenEffect,
  startEffectAgain,
  wakeChildCall,
  withdrawEffects,
} from "./settle-effects.ts";
import { settleItems } from "./settle-items.ts";
import { writeAnswer } from "./write-answer.ts";
import { writeEffects } from "./write-effects.ts";
import { isUnchanged, recordEntries, writeHistory, writeInstance } from "./write-instance.ts";
import {
  markLetterSent,
  resolveLetter,
  resolveLettersOfEffect,
  resolveLettersOfStates,
  storeEdit,
  writeLetter,
} from "./write-letters.ts";
import { writeReceipt } from "./write-receipt.ts";
import { endFiredTimer, writeTimers } from "./write-timers.ts";

/**
 * Write commits of different lanes in one transaction. The work that caused them is settled first, and must be
 * unchanged since it was read.
 *
 * @throws {CommitConflictError} if any part of a commit conflicts; nothing is written in that case
 */
export function commitSteps(
  db: MemoryDatabase,
  worker: MemoryWorker,
  commits: readonly StepCommit[],
): CommittedSteps {
  return db.transaction(() => {
    checkConditions(db, worker.project, commits);
    for (const commit of commits) endCauses(db, worker, commit);
    const written = commits.map((commit) => writeStep(db, worker, commit));
    for (const [machineId, counts] of countWork(commits)) addCounts(db, machineId, counts);
    return {
      effects: written.flatMap(({ effects }) => effects),
      hasDeliveries: written.some(({ projects }) => projects.includes(worker.project)),
    };
  });
}

function endCauses(db: MemoryDatabase, { project }: MemoryWorker, commit: StepCommit): void {
  const all = commit.settlements;
  requireAll("instance", ofKind(all, "instance-unchanged"), (read) => isUnchanged(db, read));
  requireAll("delivery", ofKind(all, "delivery-done"), (done) => endDelivery(db, done));
  requireAll("delivery", ofKind(all, "delivery-retry"), (retry) => putDeliveryBack(db, retry));
  requireAll("service call", ofKind(all, "effect-reopened"), (one) => reopenEffect(db, one));
  const ended = [
    ...ofKind(all, "effect-done"),
    ...ofKind(all, "effect-failed"),
    ...ofKind(all, "effect-dead"),
  ];
  requireAll("service call", ended, (settlement) => endEffect(db, settlement));
  requireAll("service call", ofKind(all, "child-awaited"), (one) => parkChildCall(db, one));
  requireAll("service call", ofKind(all, "effect-parked"), (one) => parkPendingCall(db, one));
  for (const one of ofKind(all, "child-ended")) wakeChildCall(db, one);
  const again = ofKind(all, "effect-again");
  requireAll("service call", again, (settlement) => startEffectAgain(db, settlement));
  requireAll("service call", ofKind(all, "effect-cut"), (cut) => cutEffect(db, cut));
  requireAll("timer", ofKind(all, "timer-fired"), (timer) => endFiredTimer(db, commit, timer));
  endBackoffs(db, commit);
  for (const one of ofKind(all, "entries-recorded")) recordEntries(db, one);
  for (const one of ofKind(all, "effect-noted")) noteCall(db, one.effectId, one.note);
  for (const one of ofKind(all, "effect-abandoned")) noteEnding(db, one.effectId, "timed-out", 0);
  for (const one of ofKind(all, "effect-reported")) endReportedCall(db, one.effectId, one.ending);
  const finished = ofKind(all, "command-finished");
  requireAll("operator command", finished, (command) => finishCommand(db, command));
  const waiting = [...again, ...ofKind(all, "command-waits")];
  requireAll("operator command", waiting, (command) => noteCommandProgress(db, command));
  for (const concluded of ofKind(all, "command-concluded")) concludeCommand(db, concluded);
  for (const one of ofKind(all, "resume-requested")) requestResume(db, project, one);
  for (const letter of ofKind(all, "letter-resolved")) resolveLetter(db, letter);
  for (const edit of ofKind(all, "letter-edited")) storeEdit(db, edit);
  for (const sent of ofKind(all, "letter-sent")) markLetterSent(db, sent);
  for (const resolved of ofKind(all, "letters-of-effect-resolved")) {
    resolveLettersOfEffect(db, project, resolved);
  }
}

function writeStep(
  db: MemoryDatabase,
  worker: MemoryWorker,
  commit: StepCommit,
): { readonly effects: readonly EffectRecord[]; readonly projects: readonly string[] } {
  writeReceipt(db, commit);
  for (const receipt of commit.preStartReceipts ?? []) writeReceipt(db, { ...commit, receipt });
  writeAnswer(db, commit);
  writeInstance(db, worker, commit);
  writeHistory(db, worker, commit);
  const projects = insertStepEvents(db, commit.events);
  cancelEffects(db, commit, commit.cancelledEffects);
  const effects = writeEffects(db, worker, commit);
  withdrawEffects(db, commit);
  settleItems(db, commit);
  writeTimers(db, worker, commit);
  for (const letter of commit.deadLetters) writeLetter(db, letter);
  for (const left of ofKind(commit.settlements, "letters-of-states-resolved"))
    resolveLettersOfStates(db, commit, left);
  appendAudit(db, commit.audit);
  return { effects, projects };
}

function ofKind<Kind extends Settlement["kind"]>(
  settlements: readonly Settlement[],
  kind: Kind,
): readonly Extract<Settlement, { readonly kind: Kind }>[] {
  return settlements.filter(
    (settlement): settlement is Extract<Settlement, { readonly kind: Kind }> =>
      settlement.kind === kind,
  );
}
