import type { LedgerEntry } from "../ports/ledger-entry.ts";
import {
  DISPOSITIONS,
  dispositionOf,
  leavesOf,
  remainsInEffect,
  standingOf,
} from "./ledger-standing.ts";

/** A step whose effect gives a saga that has rolled back the status Effect remains. */
export interface LeftEffect {
  /** The saga that declares the step, which may be a descendant. */
  readonly machineId: string;
  readonly step: string;
  /** Whether an operator kept the effect or skipped its compensation. Otherwise the step has no compensation. */
  readonly isKept: boolean;
}

/** Whether an entry has taken effect, and its step has no compensation. */
export function lacksCompensation(entry: LedgerEntry): boolean {
  const { state, isIrreversible, isSuperseded, deadLetterId } = entry;
  // A restart keeps the id of a request that it cannot undo, but not its reply.
  const isOfEarlierRun = state === "unknown" && isSuperseded === true && !deadLetterId;
  return isIrreversible === true && (standingOf(entry) === "in-effect" || isOfEarlierRun);
}

/** Whether an entry has taken effect, and its step declares that this needs no compensation. */
export function remainsByDesign(entry: LedgerEntry): boolean {
  return entry.mayRemain === true && lacksCompensation(entry);
}

/**
 * The only place that decides which effects a rollback has left, each step once. A resolution without an answer declares
 * that nothing remains, whereas a skipped compensation without one leaves the effect.
 */
export function leftEffectsOf(
  machineId: string,
  ledger: readonly LedgerEntry[],
): readonly LeftEffect[] {
  const byStep = new Map<string, LeftEffect>();
  for (const { entry, path } of leavesOf(ledger)) {
    const isKept = remainsInEffect(entry) && [...path, entry].some(isLeftByOperator);
    if (!isKept && (!lacksCompensation(entry) || entry.mayRemain)) continue;
    const owner = path.at(-1)?.child?.machineId ?? machineId;
    const name = `${owner}/${entry.step}`;
    if (!byStep.get(name)?.isKept) byStep.set(name, { machineId: owner, step: entry.step, isKept });
  }
  return [...byStep.values()];
}

function isLeftByOperator(entry: LedgerEntry): boolean {
  return "isLeftByOperator" in DISPOSITIONS[dispositionOf(entry)];
}
