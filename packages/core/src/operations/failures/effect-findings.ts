import { type Remainder, remainderOf } from "../../ledger/entries/ledger-summary.ts";
import {
  awaitsOperator,
  mayStillChange,
  remainsInEffect,
  standingOf,
} from "../../ledger/ledger-standing.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import { findStep, type SagaModel } from "../../sagas/saga-model.ts";
import { type Finding, finding } from "../findings.ts";

/** What remains of a step, as the name of a finding and a predicate for the step. */
const REMAINDERS = {
  outstanding: ["Not compensated", "was not compensated"],
  irreversible: ["Not compensated", "took effect and has no compensation"],
  skipped: [
    "Not compensated",
    "may still be in effect, because an operator skipped its compensation",
  ],
  kept: ["Not compensated", "took effect, and an operator kept it"],
  unconfirmed: ["Unknown outcome", "may still be in effect, because its compensation failed"],
  unknown: ["Unknown outcome", "may have taken effect and was not compensated"],
  resolved: [
    "Unknown outcome",
    "may have taken effect, and its dead letter was resolved without compensation",
  ],
  missing: ["Child", "ran a child saga that was erased"],
} as const satisfies Record<
  Exclude<Remainder, "compensated" | "undoneByHand">,
  readonly [string, string]
>;

/** The remedy for a saga that can never be restarted. */
export const START_ANOTHER = "start a new saga under another subject";

const ADVICE: Partial<Record<Remainder, string>> = {
  outstanding: `: undo it in its service, and ${START_ANOTHER}`,
  resolved: ": resolve that dead letter again with an answer, or force a replay of it",
  skipped: `, and gave no answer: ${START_ANOTHER}`,
};

/**
 * Check that running a saga again can neither double nor hide an effect of its family. A compensable step that an operator
 * settled without an answer has no safe key. If it is still in effect, a new key applies it twice. If it was undone by
 * hand, its old key returns the result that was undone.
 *
 * @param repeat - the saga's steps that may run twice; for a step with a child, this covers the child's steps
 */
export function effectFindings(
  saga: SagaModel,
  ledger: readonly LedgerEntry[],
  repeat: readonly string[],
): readonly Finding[] {
  const found = ledger.flatMap((entry) => {
    const { step } = entry;
    if (findStep(saga, step) !== undefined) return findingsOf(entry, [], repeat.includes(step));
    const [name, predicate] = textsOf(entry) ?? [];
    const fact = `step '${step}' ${predicate}, and is no longer in the saga`;
    return name === undefined ? [] : finding(name, "warning", fact);
  });
  return [...new Map(found.map((one) => [one.detail, one])).values()];
}

/** @param path - the steps whose children lead to the entry */
function findingsOf(
  entry: LedgerEntry,
  path: readonly string[],
  mayRepeat: boolean,
): readonly Finding[] {
  const { child } = entry;
  const steps = [...path, entry.step];
  const label = `step '${steps.join(" › ")}'`;
  if (entry.isReadOnly) return [];
  if (entry.isChildMissing && remainsInEffect(entry) && !awaitsOperator(entry)) {
    const why = `${label} ${REMAINDERS.missing[1]}, so nothing shows what remains of it: ${START_ANOTHER}`;
    return [finding("Child", "refusal", why)];
  }
  if (mayStillChange(entry)) return [followedFinding(entry, label, path.length > 0)];
  if (child === undefined) return ownFindings(entry, label, mayRepeat, path.length > 0);
  const refuse = (why: string): Finding =>
    finding("Child", "refusal", `the child saga of ${label} ${why}`);
  if (child.phase === "failed") return [refuse("has a failed compensation: resume the saga first")];
  if (child.phase === "running" || child.phase === "compensating")
    return [refuse("has not ended: wait for it, or cancel it")];
  const below = child.ledger.flatMap((one) => findingsOf(one, steps, mayRepeat));
  // A completed child does not run again, and gives its results to the new run.
  if (child.phase === "completed" && standingOf(entry) === "in-effect")
    return [
      ...ownFindings(entry, label, mayRepeat, true),
      ...openLetterFindings(child.ledger, steps),
    ];
  if (below.some(({ weight }) => weight === "refusal")) return below;
  const isExplained = child.ledger.some(remainsInEffect);
  if (standingOf(entry) === "in-effect" && !isExplained)
    return [
      refuse(
        `would run again, although the result that an operator supplied is still in effect: ${START_ANOTHER}`,
      ),
    ];
  const isOwn =
    (standingOf(entry) === "unanswered" && !isExplained) ||
    awaitsOperator(entry) ||
    entry.declared === "applied";
  return isOwn ? [...ownFindings(entry, label, mayRepeat, path.length > 0), ...below] : below;
}

/** @param isInChild - whether the restart's other checks cannot see the entry's calls and dead letters */
function ownFindings(
  entry: LedgerEntry,
  label: string,
  mayRepeat: boolean,
  isInChild: boolean,
): readonly Finding[] {
  const [name, predicate] = textsOf(entry) ?? [];
  if (isInChild && awaitsOperator(entry)) return [openLetterFinding(label)];
  if (isInChild && entry.isPending)
    return [
      finding(
        "Running call",
        "refusal",
        `${label} of the failed run has not finished: wait for it`,
      ),
    ];
  if (name === undefined) return [];
  const fact = `${label} ${predicate}`;
  if (entry.isIrreversible && entry.child?.phase !== "completed")
    return mayRepeat
      ? [finding(name, "warning", `${fact}, and runs again`)]
      : [finding(name, "refusal", `${fact}: if it is safe to run twice, allow it to repeat`)];
  // The new run would reuse the key, and a key that was recorded as undone by hand is never compensated.
  if (entry.recorded && !entry.isMissed && entry.answer === "kept")
    return [finding(name, "refusal", `${fact} after it was undone by hand: ${START_ANOTHER}`)];
  if (entry.answer === "kept" && entry.isMissed)
    return [finding(name, "warning", `${label} missed an event, whose effect an operator kept`)];
  if (entry.answer === "kept" && entry.key !== undefined)
    return [
      finding(
        name,
        "warning",
        `${fact}: it keeps its key, which its provider applies once while it remembers it`,
      ),
    ];
  if (entry.isIrreversible && standingOf(entry) === "in-effect")
    return [finding(name, "warning", `${fact}: its child saga does not run again`)];
  return [finding(name, "refusal", fact + (ADVICE[remainderOf(entry) ?? "unknown"] ?? ""))];
}

function followedFinding({ followed }: LedgerEntry, label: string, isInChild: boolean): Finding {
  const call = followed === "compensation" ? `the compensation of ${label}` : label;
  const why = `${call} is still pending at its provider: wait until that has decided, or if it never will, terminate ${isInChild ? "that child saga" : "the saga"} to stop following it`;
  return finding("Pending call", "refusal", why);
}

function openLetterFindings(
  ledger: readonly LedgerEntry[],
  path: readonly string[],
): readonly Finding[] {
  return ledger.flatMap((entry) => {
    const steps = [...path, entry.step];
    const label = `step '${steps.join(" › ")}'`;
    const followed = mayStillChange(entry) ? [followedFinding(entry, label, true)] : [];
    const own = awaitsOperator(entry) ? [openLetterFinding(label)] : followed;
    return [...own, ...openLetterFindings(entry.child?.ledger ?? [], steps)];
  });
}

function openLetterFinding(label: string): Finding {
  const why = `${label} may have taken effect: replay its dead letter, or resolve it with an answer`;
  return finding("Dead letter", "refusal", why);
}

function textsOf(entry: LedgerEntry): (typeof REMAINDERS)[keyof typeof REMAINDERS] | undefined {
  const remainder = remainsInEffect(entry) ? remainderOf(entry) : undefined;
  return remainder === undefined || remainder === "compensated" || remainder === "undoneByHand"
    ? undefined
    : REMAINDERS[remainder];
}
