import { progressOf } from "../../ledger/entries/saga-progress.ts";
import { standingOf } from "../../ledger/ledger-standing.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { RevisionRecord } from "../../ports/records.ts";
import { findStepCall } from "../../ports/saga-snapshot.ts";
import { findStep } from "../../sagas/saga-model.ts";
import { type Finding, finding } from "../findings.ts";
import type { ActionContext } from "./action-context.ts";

/** What a return to a chosen revision means for a saga's effects. */
interface CheckedReturn {
  readonly findings: readonly Finding[];
  /** The steps that the revision waits for, and that have been undone since. They need new keys. */
  readonly renewed: ReadonlySet<string>;
}

/**
 * Check that a saga which resumes from a chosen revision loses track of no effect. A step or compensation that it has
 * started since would run again under a new key, and a result that it holds there may have been undone.
 */
export function checkReturn({ read }: ActionContext, record: RevisionRecord): CheckedReturn {
  if (read === undefined) return { findings: [], renewed: new Set() };
  const { saga, records, ledger } = read;
  const then = { ...record, status: "active" };
  const isLost = (entry: LedgerEntry): boolean => {
    const step = findStep(saga, entry.step);
    if (step === undefined || entry.isReadOnly) return false;
    const { result, isAtStep, isAtCompensation, hasPassedCompensation } = progressOf(step, then);
    const firstCall = records.calls.find(({ idempotencyKey }) => idempotencyKey === entry.key);
    const isKnown = firstCall
      ? firstCall.revision <= record.revision
      : entry.key === findStepCall(record.snapshot, step.name)?.requestId;
    if (!isKnown) return standingOf(entry) !== "cleared";
    if (isAtCompensation || hasPassedCompensation || !(isAtStep || result !== undefined))
      return false;
    return (
      entry.compensation !== undefined || entry.state === "undone" || entry.answer === "undone"
    );
  };
  const lost = new Set(ledger.filter(isLost).map(({ step }) => step));
  const renewed = new Set(
    [...saga.calls.values()]
      .filter((step) => lost.has(step.name) && progressOf(step, then).isAtStep)
      .map(({ name }) => name)
      .filter((name) => ledger.every((one) => one.step !== name || standingOf(one) === "cleared")),
  );
  const steps = [...lost].filter((step) => !renewed.has(step));
  const why = `since revision ${record.revision}, the saga has run or compensated '${steps.join("', '")}', which a resume from there could repeat or overlook: resume without a revision, restart it, or rewind it if you accept that`;
  return { findings: steps.length === 0 ? [] : [finding("Revision", "refusal", why)], renewed };
}
