import { LATE_COMPENSATION, LATE_SUCCESS_AFTER_UNDO } from "../../dead-letters/saga-errors.ts";
import type { JsonValue } from "../../kernel/json.ts";
import type { Redactor } from "../../kernel/redaction/redactor.ts";
import { keyOfChild } from "../../kernel/share.ts";
import type { HandRecord } from "../../ports/hand-record.ts";
import { callIdOf } from "../../ports/item-groups.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { PastCall, SagaRecords } from "../../ports/records.ts";
import { skipAnswersOf, stepCallsOf } from "../../ports/saga-snapshot.ts";
import { missedEventOf, requestOfLetter } from "../../ports/saga-work-keys.ts";
import { findStep, type SagaModel } from "../../sagas/saga-model.ts";
import { stepOfCompensation } from "../../sagas/saga-names.ts";
import { reports } from "../outcome-reports.ts";
import { withInferredOutcomes } from "./call-attempts.ts";
import { callEvidence, type StepRecords } from "./call-evidence.ts";
import { withChild, withoutChild } from "./child-entry.ts";
import { type Attempts, type Evidence, verdictOf } from "./evidence.ts";
import { recordNameOf, withRecord } from "./hand-records.ts";
import { missedEvidence, undoesMissedEvent } from "./missed-evidence.ts";
import { markContradiction, markFollowUps } from "./open-statements.ts";
import { requestEvidence } from "./request-evidence.ts";
import { contextOf, progressOf, type SagaPosition } from "./saga-progress.ts";

/** The reports that an entry shows as its error, so that a further reply does not replace them. */
const LATE_REPORTS = [
  { name: LATE_COMPENSATION, message: "its service confirmed a compensation late" },
  { name: LATE_SUCCESS_AFTER_UNDO, message: "it succeeded after it was undone by hand" },
] as const;

/** The error of an entry whose step and compensation were both confirmed late. */
export const UNORDERED_REPORT = {
  name: "UnknownOutcome",
  message: "its service confirmed both the step and a compensation, in an unknown order",
  code: "ORDER_UNKNOWN",
} as const;

/**
 * What a running or finished saga has done: one entry per idempotency key or request id, in step order and then oldest
 * first. It includes earlier runs, and steps that a migration has removed. Errors are not masked for display.
 */
export function ledgerOf(
  saga: SagaModel,
  instance: SagaPosition,
  all: SagaRecords,
): readonly LedgerEntry[] {
  const { calls: stored, letters, children, undoneByHand } = all;
  const handRecords = new Map(Object.entries(undoneByHand ?? {}));
  const withFollowUp = markFollowUps(all);
  const isLegacy = stepCallsOf(instance.snapshot as JsonValue) === undefined;
  const calls = (isLegacy ? stored.map(withInferredOutcomes) : stored).map((call) => ({
    ...call,
    ...ownerOfCall(saga, call),
  }));
  const latest = calls.findLast(({ isCompensation }) => !isCompensation);
  const isErrorOverwritten = saga.steps.some(
    (step) => progressOf(step, instance).compensationFailure !== undefined,
  );
  const answers = new Map(Object.entries(skipAnswersOf(instance.snapshot) ?? {}));
  const names = new Set([
    ...saga.steps.filter(({ kind }) => kind !== "sleep").map(({ name }) => name),
    ...calls.map(({ step }) => step),
    ...letters.flatMap((letter) => (requestOfLetter(letter) ?? missedEventOf(letter))?.step ?? []),
  ]);
  const childSubjects = new Map(
    calls.flatMap(({ child }) => (child ? [[keyOfChild(child.subject), child.subject]] : [])),
  );
  return [...names].flatMap((name) => {
    const step = findStep(saga, name);
    const progress = progressOf(step ?? { name }, instance);
    const own = calls.filter((call) => call.step === name && !undoesMissedEvent(call));
    const records: StepRecords = {
      step,
      progress,
      isReached:
        progress.isAtStep ||
        [progress.result, progress.failure, progress.call].some((one) => one !== undefined) ||
        (isErrorOverwritten && latest?.step === name),
      isActive: instance.status === "active",
      context: contextOf(instance.snapshot),
      calls: own.filter(({ isCompensation }) => !isCompensation),
      compensations: own.filter(({ isCompensation }) => isCompensation),
      letters,
      answers,
      recordedKeys: [...handRecords.keys()],
    };
    const ofCalls = step?.kind === "request" && own.length === 0 ? [] : callEvidence(records);
    const missed = missedEvidence(name, records, calls);
    return [...missed, ...ofCalls, ...requestEvidence(name, records)].map((found) => {
      const record = handRecords.get(
        recordNameOf(instance.snapshot, { step: name, key: found.key }),
      );
      const evidence = record ? withRecord(found, record, calls) : found;
      const entry = markContradiction(
        instance,
        all,
        withFollowUp(entryOf(name, records, evidence, record)),
      );
      const childSubject = childSubjects.get(evidence.key ?? "");
      const child = children?.get(childSubject ?? evidence.key ?? "");
      if (child !== undefined) return withChild(entry, child, evidence);
      return children && childSubject !== undefined ? withoutChild(entry) : entry;
    });
  });
}

/**
 * A copy of a ledger whose errors and reasons are masked for display.
 *
 * @param context - values under its secret keys are masked in the errors too
 */
export function maskLedger(
  ledger: readonly LedgerEntry[],
  redactor: Redactor,
  context: unknown,
): readonly LedgerEntry[] {
  // Masking searches the context, and the items of a `forEach` often fail with the same text.
  const masked = new Map<string, string>();
  const mask = (text: string): string => {
    const shown = masked.get(text) ?? redactor.redactErrorText(text, context);
    masked.set(text, shown);
    return shown;
  };
  const shown = (entry: LedgerEntry): LedgerEntry => ({
    ...entry,
    ...shownAttempts(entry, mask),
    ...(entry.compensation && { compensation: shownAttempts(entry.compensation, mask) }),
    ...(entry.recorded && { recorded: { ...entry.recorded, reason: mask(entry.recorded.reason) } }),
    ...(entry.child && { child: { ...entry.child, ledger: entry.child.ledger.map(shown) } }),
  });
  return ledger.map(shown);
}

/** The step of a call. A replayed compensation has the ref `<compensation>#<command>`. */
export function ownerOfCall(
  saga: SagaModel,
  { ref }: Pick<PastCall, "ref">,
): { readonly step: string; readonly isCompensation: boolean } {
  const name = callIdOf(ref);
  const undone = saga.calls.has(name) ? undefined : stepOfCompensation(name);
  return { step: undone ?? name, isCompensation: undone !== undefined };
}

function entryOf(
  name: string,
  records: StepRecords,
  evidence: Evidence,
  record: HandRecord | undefined,
): LedgerEntry {
  const { item, key, step, compensation, letter, blocker, isCurrent } = evidence;
  const ofSaga =
    isCurrent && records.progress.compensationFailure && compensation?.error
      ? records.letters.find(({ source }) => source === "state")
      : undefined;
  const deadLetterId = (letter ?? blocker ?? ofSaga)?.id;
  const verdict = verdictOf(evidence);
  // A read-only step that failed had no effect, whatever became of its call.
  const isHarmless = records.step?.isReadOnly && verdict.state === "unknown" && !step.isPending;
  const wasCompensated = evidence.hasServiceResult && compensation?.outcome === "succeeded";
  const twice = evidence.isUndoneTwice ? LATE_COMPENSATION : undefined;
  const isUnordered = letter?.resolution === null && reports(letter, "undone-unordered");
  const report = isUnordered
    ? UNORDERED_REPORT
    : LATE_REPORTS.find(
        ({ name }) => name === (letter?.resolution === null ? letter.errorName : twice),
      );
  // The error of a call whose result was lost is no doubt about its effect, and its dead letter quotes it.
  const error = report ?? (reports(letter, "result-lost") ? undefined : step.error);
  const pending = step.pending ?? compensation?.pending;
  const isOpen = verdict.state === "unknown" || verdict.state === "declared";
  return {
    step: name,
    ...(item !== undefined && { item }),
    ...(key !== undefined && { key }),
    ...(isHarmless ? { state: "assumed" } : verdict),
    ...(record && { recorded: { by: record.by, at: record.at, reason: record.reason } }),
    ...(isOpen && evidence.isConfirmed && !wasCompensated && { hasSucceeded: true }),
    ...shownAttempts({ ...step, error }),
    ...(compensation && { compensation: shownAttempts(compensation) }),
    ...(deadLetterId !== undefined && { deadLetterId }),
    ...((step.isPending || compensation?.isPending) && { isPending: true }),
    ...(pending && { pending }),
    ...((compensation ?? step).isUnsent && { isUnsent: true }),
    ...(!isCurrent && { isSuperseded: true }),
    ...(evidence.isMissed && { isMissed: true }),
    ...(records.step?.isReadOnly
      ? { isReadOnly: true }
      : records.step?.compensation === undefined && { isIrreversible: true }),
    ...(records.step?.mayRemain && { mayRemain: true }),
  };
}

type Shown = Pick<Attempts, "attempts" | "error" | "source">;

function shownAttempts(
  { attempts, error, source }: Shown,
  mask: (text: string) => string = String,
): Shown {
  const facts = source === undefined ? { attempts } : { source, attempts };
  if (error === undefined) return facts;
  const { name, message, code } = error;
  const shown = { name: mask(name), message: mask(message) };
  return { ...facts, error: code === undefined ? shown : { ...shown, code: mask(String(code)) } };
}
