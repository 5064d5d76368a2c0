import type { ChildLedger, LedgerEntry } from "../../ports/ledger-entry.ts";
import {
  awaitsOperator,
  leavesOf,
  mostSerious,
  remainsInEffect,
  standingOf,
} from "../ledger-standing.ts";
import type { Evidence, Verdict } from "./evidence.ts";

/**
 * The entry of a step that ran a child saga. What the parent's call once reported may be outdated, because the child can
 * be repaired, or learn of a late success, after it has ended.
 *
 * @param own - the entry according to the parent's records alone
 */
export function withChild(
  own: LedgerEntry,
  given: ChildLedger,
  { letter, step }: Evidence,
): LedgerEntry {
  const { state: _state, declared: _declared, answer: _answer, hasSucceeded: _has, ...facts } = own;
  const child = own.answer === undefined ? given : withAnswer(given, verdictIn(own));
  const verdict: Verdict =
    letter?.resolution === null
      ? { state: "unknown" }
      : verdictOfChild(own, child, step.outcome === "skipped");
  return { ...facts, ...verdict, child };
}

/**
 * The entry of a step whose child cannot be read. The parent's records cannot clear it, because a child is also reported as
 * undone if its operator has kept a step.
 */
export function withoutChild(own: LedgerEntry): LedgerEntry {
  if (own.isPending) return own;
  const isUnproved = own.state !== "declared" && !remainsInEffect(own) && !own.deadLetterId;
  return { ...own, ...(isUnproved && { state: "unknown" }), isChildMissing: true };
}

/** @param isSupplied - whether an operator skipped the step, so that its effect need not be the child's */
function verdictOfChild(
  own: LedgerEntry,
  { phase, ledger }: ChildLedger,
  isSupplied: boolean,
): Verdict {
  const isDeclared = own.state === "declared";
  if (phase === "running" || phase === "compensating")
    return own.declared === "applied" ? verdictIn(own) : { state: "unknown" };
  if (phase === "completed") {
    const isUndoing = own.compensation !== undefined && own.isPending;
    const leaves = leavesOf(ledger).map(({ entry }) => entry);
    if (!isUndoing && leaves.some(({ recorded }) => recorded) && !leaves.some(remainsInEffect))
      return { state: "declared", declared: "resolved", answer: "undone" };
    return isDeclared || isUndoing ? verdictIn(own) : { state: "applied" };
  }
  const entries = leavesOf(ledger).map(({ entry }) => entry);
  if (entries.some(awaitsOperator)) return { state: "unknown" };
  if (isSupplied && isDeclared && remainsInEffect(own)) return verdictIn(own);
  const worst = mostSerious(entries);
  if (worst === undefined || standingOf(worst) === "cleared") {
    if (own.state === "refused" || own.state === "undone") return verdictIn(own);
    const wasUndone = entries.some(
      ({ state, answer }) => state === "undone" || answer === "undone",
    );
    return { state: wasUndone ? "undone" : "refused" };
  }
  // A child whose compensation has failed can still be resumed, so no declaration of its parent settles it.
  const isSettledHere = isDeclared && own.answer === undefined && worst.answer === undefined;
  return verdictIn(isSettledHere && (phase !== "failed" || !remainsInEffect(worst)) ? own : worst);
}

/** Apply an answer about a whole child to the entries that it covers. */
function withAnswer(child: ChildLedger, verdict: Verdict): ChildLedger {
  const ledger = child.ledger.map((entry): LedgerEntry => {
    const confirmed = entry.state === "applied" && ({ hasSucceeded: true } as const);
    const answered = isCovered(entry, verdict) ? { ...entry, ...verdict, ...confirmed } : entry;
    return entry.child ? { ...answered, child: withAnswer(entry.child, verdict) } : answered;
  });
  return { ...child, ledger };
}

function isCovered(entry: LedgerEntry, { answer }: Verdict): boolean {
  if (standingOf(entry) === "cleared" || awaitsOperator(entry)) return false;
  // The answer of a skip cannot be corrected in the child, and precedes any answer about the whole child.
  if (entry.answer !== undefined) return answer === "undone" && entry.deadLetterId === undefined;
  // A late success may have followed the answer, so only its own dead letter can clear it.
  return answer === "kept" || !(entry.hasSucceeded && entry.deadLetterId);
}

function verdictIn({ state, declared, answer }: LedgerEntry): Verdict {
  return { state, ...(declared && { declared }), ...(answer && { answer }) };
}
