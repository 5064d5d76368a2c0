import { entryLabel, leavesOf, remainsInEffect } from "../../ledger/ledger-standing.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { InstanceFacts } from "./subject-facts.ts";

const NAMED_MAX = 10;

/** Whether an operator has recorded a step of this saga or of a descendant as undone by hand. */
export function hasRecordedSteps(ledger: readonly LedgerEntry[]): boolean {
  return leavesOf(ledger).some(({ entry }) => isRecorded(entry));
}

/** What steps that were undone by hand mean for a running or completed saga. The text of a failure lists them itself. */
export function recordedStepsText(instance: InstanceFacts | undefined): string | undefined {
  if (instance?.ledger === undefined || !hasRecordedSteps(instance.ledger)) return undefined;
  const { ledger, phase, isCancelling } = instance;
  const recorded = `Recorded as undone by hand: ${nameSteps(ledger, isRecorded)}.`;
  if (phase === "running" && !isCancelling)
    return `${recorded} The saga will start no further step.`;
  if (phase !== "completed") return undefined;
  const remaining = nameSteps(ledger, remainsInEffect);
  return `${recorded} ${remaining ? `Still in effect: ${remaining}.` : "No other step is in effect."}`;
}

function isRecorded({ recorded, answer, isSuperseded }: LedgerEntry): boolean {
  return recorded !== undefined && answer === "undone" && !isSuperseded;
}

function nameSteps(
  ledger: readonly LedgerEntry[],
  matches: (entry: LedgerEntry) => boolean,
): string {
  const names = leavesOf(ledger)
    .filter(({ entry }) => matches(entry))
    .map(({ entry, path }) => [...path, entry].map(entryLabel).join(" › "));
  const more = names.length > NAMED_MAX ? ` and ${names.length - NAMED_MAX} more` : "";
  return names.slice(0, NAMED_MAX).join(", ") + more;
}
