import { gather } from "../../../kernel/gather.ts";
import { groupBy } from "../../../kernel/group-by.ts";
import type { Settlement, StepCommit } from "../../../ports/step-commit.ts";
import { abandonCalls, endReportedCalls } from "../effects/abandoned-call-store.ts";
import { noteCalls } from "../effects/call-lookups.ts";
import { type CallRanks, createCallRanks } from "../effects/call-ranks.ts";
import { writeStepEvents } from "../outbox/write-step-events.ts";
import { referToResults } from "../results/refer-to-results.ts";
import type { Statement } from "../statement.ts";
import { checkConditions } from "./check-conditions.ts";
import { makeEffectsDue, makeTimersDue } from "./end-backoffs.ts";
import {
  concludeCommands,
  finishCommands,
  noteCommandProgress,
  requestResumes,
} from "./finish-commands.ts";
import { parkPendingCalls } from "./park-pending-calls.ts";
import { parkChildCalls, wakeChildCalls } from "./settle-children.ts";
import { endDeliveries, rescheduleDeliveries } from "./settle-deliveries.ts";
import {
  cancelEffects,
  cutEffects,
  endEffects,
  reopenDeadEffects,
  restartDeadEffects,
  withdrawEffects,
} from "./settle-effects.ts";
import { settleItems } from "./settle-items.ts";
import { createSharedTexts } from "./shared-texts.ts";
import { writeAnswers } from "./write-answers.ts";
import { writeCounts } from "./write-counts.ts";
import {
  markLettersSent,
  resolveLetters,
  resolveLettersOfEffects,
  resolveLettersOfStates,
  storeEdits,
  writeDeadLetters,
} from "./write-dead-letters.ts";
import { requestedEffects, writeEffects } from "./write-effects.ts";
import { writeHistory } from "./write-history.ts";
import {
  advanceInstances,
  createInstances,
  holdInstances,
  recordEntries,
  restartTimeBudgets,
} from "./write-instances.ts";
import { writeReceipts } from "./write-receipts.ts";
import { writeStarts } from "./write-starts.ts";
import { cancelTimers, endFiredTimers, writeTimers } from "./write-timers.ts";

/** The committing worker, and its lease duration for the service calls that the commit creates. */
export interface Committer {
  readonly project: string;
  readonly workerId: string;
  readonly effectLeaseMs: number;
  /** Shared with the worker's claims. */
  readonly ranks?: CallRanks;
  /** The `lengthMin` of `referToResults`; undefined before the worker's first heartbeat. */
  readonly referenceLengthMin?: () => number | undefined;
}

/**
 * The statements that write the commits of different lanes: one per kind of row, regardless of the number of commits.
 * The work that caused the commits is settled first and must be unchanged. Calls and timers of exited states are
 * cancelled before new ones are written.
 */
export function planStatements(
  committer: Committer,
  commits: readonly StepCommit[],
  replaceExpired: boolean,
): readonly Statement[] {
  const lengthMin = committer.referenceLengthMin?.();
  const resultIds = new Set(
    lengthMin === undefined ? [] : commits.map((commit) => referToResults(commit, lengthMin)),
  );
  const texts = createSharedTexts();
  return [
    ...checkConditions(committer.project, commits),
    ...settleCauses(committer, commits, resultIds),
    ...writeReceipts(
      gather(commits, ({ receipt, preStartReceipts = [] }) =>
        receipt ? [...preStartReceipts, receipt] : preStartReceipts,
      ),
      replaceExpired,
    ),
    ...writeAnswers(commits),
    ...createInstances(committer.project, texts, commits),
    ...writeStarts(committer, texts, commits),
    ...advanceInstances(texts, commits),
    ...restartTimeBudgets(commits),
    ...writeHistory(committer.workerId, texts, commits),
    // Before the events: if a call is just starting its child saga, the child's cancellation must follow that start.
    ...cancelEffects(cancelledEffectsOf(commits)),
    ...writeStepEvents(gather(commits, ({ events }) => events)),
    ...writeEffectsAndTimers(committer, commits),
    ...settleItems(commits),
    ...writeDeadLetters(gather(commits, (commit) => commit.deadLetters)),
    ...resolveLettersOfStates(commits),
    ...writeCounts(committer.project, commits),
  ];
}

function settleCauses(
  { project }: Committer,
  commits: readonly StepCommit[],
  resultIds: ReadonlySet<string | undefined>,
): readonly Statement[] {
  const ofKind = byKind(gather(commits, (commit) => commit.settlements));
  return [
    ...endDeliveries(ofKind("delivery-done")),
    ...rescheduleDeliveries(ofKind("delivery-retry")),
    ...reopenDeadEffects(ofKind("effect-reopened")),
    ...endEffects(
      [...ofKind("effect-done"), ...ofKind("effect-failed"), ...ofKind("effect-dead")],
      resultIds,
    ),
    ...parkChildCalls(ofKind("child-awaited")),
    ...parkPendingCalls(ofKind("effect-parked")),
    ...wakeChildCalls(ofKind("child-ended")),
    ...restartDeadEffects(ofKind("effect-again")),
    ...cutEffects(ofKind("effect-cut")),
    ...endFiredTimers(ofKind("timer-fired").length === 0 ? [] : timersOf(commits, "timer-fired")),
    ...makeEffectsDue(ofKind("effect-due")),
    ...noteCalls(ofKind("effect-noted")),
    ...abandonCalls(project, ofKind("effect-abandoned")),
    ...endReportedCalls(ofKind("effect-reported")),
    ...makeTimersDue(ofKind("timer-due").length === 0 ? [] : timersOf(commits, "timer-due")),
    ...finishCommands(ofKind("command-finished")),
    ...noteCommandProgress([...ofKind("effect-again"), ...ofKind("command-waits")]),
    ...concludeCommands(ofKind("command-concluded")),
    ...requestResumes(project, ofKind("resume-requested")),
    ...(ofKind("letter-resolved").length === 0 ? [] : resolveLetters(commits)),
    ...storeEdits(ofKind("letter-edited")),
    ...markLettersSent(ofKind("letter-sent")),
    ...resolveLettersOfEffects(project, ofKind("letters-of-effect-resolved")),
    // Last, because every commit locks its calls before its instances.
    ...recordEntries(ofKind("entries-recorded")),
    ...holdInstances(ofKind("instance-unchanged")),
  ];
}

function writeEffectsAndTimers(
  committer: Committer,
  commits: readonly StepCommit[],
): readonly Statement[] {
  const { project, workerId, effectLeaseMs: leaseMs, ranks = createCallRanks() } = committer;
  return [
    ...writeEffects({ project, workerId, leaseMs, ranks }, requestedEffects(commits)),
    ...withdrawEffects(commits),
    ...cancelTimers(commits),
    ...writeTimers(project, commits),
  ];
}

/** Groups the settlements once and returns a lookup by kind. */
function byKind(settlements: readonly Settlement[]) {
  const kinds = groupBy(settlements, ({ kind }) => kind);
  return <Kind extends Settlement["kind"]>(kind: Kind) =>
    (kinds.get(kind) ?? []) as Extract<Settlement, { readonly kind: Kind }>[];
}

function timersOf(commits: readonly StepCommit[], kind: "timer-fired" | "timer-due") {
  return gather(commits, ({ machineId, subject, settlements }) =>
    settlements.flatMap((one) => (one.kind === kind ? [{ machineId, subject, ...one }] : [])),
  );
}

function cancelledEffectsOf(commits: readonly StepCommit[]) {
  return gather(commits, ({ machineId, subject, cancelledEffects }) =>
    cancelledEffects.map((ref) => ({ machineId, subject, ref })),
  );
}
