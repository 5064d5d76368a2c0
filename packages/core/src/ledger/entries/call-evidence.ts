import { groupBy } from "../../kernel/group-by.ts";
import type { JsonObject } from "../../kernel/json.ts";
import { itemIndexOf } from "../../ports/item-groups.ts";
import type { PastCall, PastLetter } from "../../ports/records.ts";
import type { RecordedAnswer } from "../../ports/saga-snapshot.ts";
import { firstRevisionOf } from "../../ports/saga-snapshot.ts";
import { abandonedCallOf } from "../../ports/saga-work-keys.ts";
import type { ModelStep } from "../../sagas/saga-model.ts";
import { hasTimedOut } from "../../sagas/saga-model.ts";
import { serviceOfGroup } from "../../sagas/saga-names.ts";
import { hasLostResult, keyOutcomeOf } from "../key-history.ts";
import { hasServiceResult } from "../key-statements.ts";
import { attemptsOfCalls } from "./call-attempts.ts";
import { type Attempts, type Evidence, errorOfFailure, latestAnswer } from "./evidence.ts";
import type { StepProgress } from "./saga-progress.ts";

/** The stored records of one step, from all runs and oldest first. */
export interface StepRecords {
  /** Undefined if a migration has removed the step from the saga's chart. */
  readonly step: ModelStep | undefined;
  readonly progress: StepProgress;
  /** Whether the current run has reached the step. */
  readonly isReached: boolean;
  readonly isActive: boolean;
  readonly context: JsonObject;
  readonly calls: readonly PastCall[];
  readonly compensations: readonly PastCall[];
  /** The dead letters of the whole instance. */
  readonly letters: readonly PastLetter[];
  /** The answers of the whole instance's skipped compensations. */
  readonly answers: ReadonlyMap<string, RecordedAnswer>;
  /** The idempotency keys, across all of the instance's steps, that an operator has recorded as undone by hand. */
  readonly recordedKeys: readonly string[];
}

/** The evidence for each idempotency key of a step or its items, in the order of their last use. */
export function callEvidence(records: StepRecords): readonly Evidence[] {
  const { progress, isActive } = records;
  const made = madeCalls(records.calls);
  const callsByRef = groupBy(made, (call) => call.ref);
  // Releases before 0.3 did not record the key that a compensation undoes: it is that of the step's latest call.
  const compensationsByKey = groupBy(
    madeCalls(records.compensations),
    (call) => call.stepIdempotencyKey ?? keyAt(made, call.revision),
  );
  const lettersByKey = groupBy(records.letters, (letter) =>
    keyOfLetter(callsByRef.get(abandonedCallOf(letter)?.step ?? "") ?? [], letter),
  );
  const lettersByCall = groupBy(records.letters, ({ effectId }) => effectId);
  const current = currentRevisions(records);

  const byLastUse = [...groupBy(made.toReversed(), (call) => call.idempotencyKey)].toReversed();
  const found = byLastUse.map(([key, latestFirst]): Evidence => {
    const calls = latestFirst.toReversed();
    const item = itemIndexOf(calls.at(-1)?.ref ?? "");
    const isCurrent = calls.some(({ revision }) => current.has(revision));
    const isWholeStep = isCurrent && item === undefined;
    const isPassed = isWholeStep && progress.result !== undefined;
    const step = attemptsOfCalls(calls, isPassed);
    const hasResult = step.outcome === "succeeded" || step.outcome === "skipped";
    const letters = lettersByKey.get(key) ?? [];
    const letter = letters.find(({ resolution }) => resolution === null) ?? letters.at(-1);
    const answer = latestAnswer(letter, records.answers.get(key) ?? answerOfItem(calls));
    const reuse = answer && calls.find(({ revision }) => revision > answer.revision);
    const isSince = ({ revision }: PastCall): boolean => revision >= (reuse?.revision ?? 0);
    const undoings = compensationsByKey.get(key) ?? [];
    const compensations = undoings.filter(isSince);
    // The compensation of a `forEach` leaves out the items that failed.
    const isCovered = isWholeStep || (isCurrent && calls.at(-1)?.status === "done");
    const dead = [...calls, ...compensations].find(({ status }) => status === "dead");
    return {
      item,
      key,
      step: {
        ...step,
        // A step's timeout cancels its call, and leaves no error on it.
        error:
          step.error ?? (isWholeStep && !hasResult ? errorOfFailure(progress.failure) : undefined),
        isPending: step.isPending || (isWholeStep && isActive && progress.isAtStep),
      },
      compensation: compensationOf(records, compensations, isCovered),
      letter,
      answer,
      isReused: reuse !== undefined,
      blocker: dead && lettersByCall.get(dead.id)?.[0],
      hasServiceResult: calls.filter(isSince).some(hasServiceResult),
      isConfirmed:
        step.outcome === "succeeded" || (step.outcome !== "refused" && hasLostResult(calls)),
      isOwnedByRun:
        isPassed ||
        (calls.at(-1)?.status === "done" && !calls.at(-1)?.answer) ||
        (isWholeStep && progress.compensationFailure !== undefined),
      // With a dead letter, the step itself may have landed later, so `reportLateSuccess` decides.
      isUndoneLate: letter === undefined && isUndoneSince(undoings, answer),
      isUndoneTwice: isUndoneTwice(undoings),
      isCurrent,
    };
  });
  return found.some(({ isCurrent }) => isCurrent) ? found : [...found, ...withoutCall(records)];
}

function answerOfItem(calls: readonly PastCall[]): RecordedAnswer | undefined {
  const { answer, revision = 0 } = calls.findLast((call) => call.answer) ?? {};
  return answer ? { answer, revision, isStepSkipped: true } : undefined;
}

function isUndoneSince(undoings: readonly PastCall[], skip: RecordedAnswer | undefined): boolean {
  return succeededOf(undoings).some(
    (call) => call.hasSucceededLate && call.revision < (skip?.revision ?? 0),
  );
}

function isUndoneTwice(undoings: readonly PastCall[]): boolean {
  const succeeded = succeededOf(undoings);
  const keys = new Set(succeeded.map(({ idempotencyKey }) => idempotencyKey));
  return keys.size > 1 && succeeded.some(({ hasSucceededLate }) => hasSucceededLate);
}

/** The calls whose keys have succeeded. */
function succeededOf(calls: readonly PastCall[]): readonly PastCall[] {
  const byKey = groupBy(calls, (call) => call.idempotencyKey);
  return [...byKey.values()].filter((own) => keyOutcomeOf(own).hasSucceeded).flat();
}

/** The key of the call whose unknown outcome a dead letter reports; undefined for any other dead letter. */
export function keyOfLetter(
  calls: readonly PastCall[],
  letter: Pick<PastLetter, "workKey">,
): string | undefined {
  const abandoned = abandonedCallOf(letter);
  return (
    abandoned &&
    keyAt(
      calls.filter(({ ref }) => ref === abandoned.step),
      abandoned.revision,
    )
  );
}

function keyAt(calls: readonly PastCall[], revision: number): string | undefined {
  return calls.findLast((call) => call.revision <= revision)?.idempotencyKey;
}

/** @param isCovered - whether the saga's own compensation of the step applies to this key */
function compensationOf(
  { progress, compensations: ofStep }: StepRecords,
  calls: readonly PastCall[],
  isCovered: boolean,
): Attempts | undefined {
  const isPassed = isCovered && progress.hasPassedCompensation;
  if (calls.length > 0) return attemptsOfCalls(calls, isPassed);
  if (!isPassed) return undefined;
  const isGroupSkipped = ofStep.findLast(isGroup)?.status === "cancelled";
  return { outcome: isGroupSkipped ? "skipped" : "unknown", attempts: 0 };
}

/** The evidence for a step that only the snapshot records: a `waitFor`, or a step whose calls are not stored. */
function withoutCall(records: StepRecords): readonly Evidence[] {
  const { step, progress, compensations, calls } = records;
  const { result, failure, isAtStep } = progress;
  const hasResult = result !== undefined;
  const isListed =
    step?.kind === "wait"
      ? hasResult && step.compensation !== undefined && !hasTimedOut(step, result)
      : calls.some(isGroup)
        ? Array.isArray(result) && result.length > 0
        : hasResult || isAtStep || failure !== undefined;
  if (step === undefined || !isListed) return [];
  // Without a key to match, only the snapshot shows whether the latest compensation belongs to this run.
  const isCompensating =
    progress.isAtCompensation || progress.hasPassedCompensation || progress.compensationFailure;
  const key = isCompensating ? compensations.at(-1)?.idempotencyKey : undefined;
  const own = madeCalls(compensations).filter(({ idempotencyKey }) => idempotencyKey === key);
  const compensation = compensationOf(records, own, true);
  const ofSkip = compensation?.outcome === "skipped" ? records.answers.get(step.name) : undefined;
  const isConfirmed = hasResult && calls.length === 0;
  // Without a key, an answer is about the run in which it was given.
  const isOfRun = ofSkip !== undefined && own.every(({ revision }) => revision < ofSkip.revision);
  return [
    {
      step: hasResult
        ? { outcome: isConfirmed ? "succeeded" : "skipped", attempts: 0 }
        : { outcome: "unknown", attempts: 0, error: errorOfFailure(failure) },
      compensation,
      answer: isOfRun ? latestAnswer(undefined, ofSkip) : undefined,
      hasServiceResult: hasResult,
      isConfirmed,
      isCurrent: true,
    },
  ];
}

/** The revisions of the calls with the step's current key. Items have the revision of their group. */
function currentRevisions({ calls, progress, isReached }: StepRecords): ReadonlySet<number> {
  const whole = isReached ? calls.filter(({ ref }) => itemIndexOf(ref) === undefined) : [];
  // After a rewind, the latest call need not be the one whose result the saga holds.
  const first = firstRevisionOf(progress.call);
  const key = (whole.find(({ revision }) => revision === first) ?? whole.at(-1))?.idempotencyKey;
  return new Set(whole.filter((call) => call.idempotencyKey === key).map((call) => call.revision));
}

/**
 * Omit the calls that reach no service: `forEach` groups, and items that never started. An item whose group had
 * stopped is stored as cancelled, like the items in flight of a group that an operator cancelled.
 */
function madeCalls(calls: readonly PastCall[]): readonly PastCall[] {
  const uncancelled = new Set(
    calls.filter((call) => isGroup(call) && call.status !== "cancelled").map((one) => one.revision),
  );
  const isUnstarted = (call: PastCall): boolean =>
    call.status === "waiting" ||
    (call.status === "cancelled" &&
      call.deaths + call.errors.length === 0 &&
      !call.hasSucceededLate &&
      uncancelled.has(call.revision));
  return calls.filter((call) => !isGroup(call) && !isUnstarted(call));
}

function isGroup({ src, ref }: PastCall): boolean {
  return serviceOfGroup(src) === ref;
}
