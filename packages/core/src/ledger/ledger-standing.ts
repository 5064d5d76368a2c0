import type { InstanceKey } from "../ports/engine-store.ts";
import type { Answer, LedgerEntry } from "../ports/ledger-entry.ts";

/**
 * Whether an entry's effect remains, from the most to the least serious.
 *
 * - `in-doubt`: it may be in effect.
 * - `unanswered`: an operator settled it without saying whether it is in effect.
 * - `in-effect`: it is in effect.
 * - `assumed-cleared`: it failed without proof that it had no effect, so its key must be kept.
 * - `cleared`: it had no effect or was undone, so its key must not be used again.
 */
export const STANDINGS = [
  "in-doubt",
  "unanswered",
  "in-effect",
  "assumed-cleared",
  "cleared",
] as const;

/** See {@link STANDINGS}. */
export type Standing = (typeof STANDINGS)[number];

/**
 * Everything that can have become of a step. Statuses, summaries, checks and labels all derive from this table.
 *
 * - `remainder`: the list of a `LedgerSummary` that names the step.
 * - `label`: completes "the step is …".
 * - `isLeftByOperator`: the saga is shown as `effect_remains`, whatever its step declares.
 */
export const DISPOSITIONS = {
  unknown: { standing: "in-doubt", remainder: "unknown", label: "possibly in effect" },
  "child-missing": {
    standing: "in-doubt",
    remainder: "missing",
    label: "in a child saga that cannot be read",
  },
  resolved: { standing: "unanswered", remainder: "resolved", label: "resolved without an answer" },
  "compensation-skipped": {
    standing: "unanswered",
    remainder: "skipped",
    label: "left without its compensation",
    isLeftByOperator: true,
  },
  applied: { standing: "in-effect", remainder: "outstanding", label: "in effect" },
  "step-skipped": { standing: "in-effect", remainder: "outstanding", label: "declared done" },
  kept: { standing: "in-effect", remainder: "kept", label: "kept", isLeftByOperator: true },
  assumed: { standing: "assumed-cleared", remainder: undefined, label: "assumed to have failed" },
  "undone-by-hand": { standing: "cleared", remainder: "undoneByHand", label: "undone by hand" },
  undone: { standing: "cleared", remainder: "compensated", label: "compensated" },
  "no-effect": { standing: "cleared", remainder: undefined, label: "declared to have no effect" },
  refused: { standing: "cleared", remainder: undefined, label: "refused" },
  "read-only": { standing: "cleared", remainder: undefined, label: "read-only" },
} as const satisfies Record<
  string,
  {
    readonly standing: Standing;
    readonly remainder: string | undefined;
    readonly label: string;
    readonly isLeftByOperator?: true;
  }
>;

/** See {@link DISPOSITIONS}. */
export type Disposition = keyof typeof DISPOSITIONS;

const ANSWERED = {
  "no-effect": "no-effect",
  kept: "kept",
  undone: "undone-by-hand",
} as const satisfies Record<Answer, Disposition>;

const UNANSWERED = {
  applied: "step-skipped",
  undone: "compensation-skipped",
  resolved: "resolved",
} as const satisfies Record<NonNullable<LedgerEntry["declared"]>, Disposition>;

type Judged = Pick<
  LedgerEntry,
  "state" | "declared" | "answer" | "isReadOnly" | "isChildMissing" | "deadLetterId"
>;

/** The only place that decides what became of an entry. */
export function dispositionOf(entry: Judged): Disposition {
  const { state, declared = "resolved", answer, isChildMissing, deadLetterId } = entry;
  if (entry.isReadOnly) return "read-only";
  if (state === "declared") return answer === undefined ? UNANSWERED[declared] : ANSWERED[answer];
  return state === "unknown" && isChildMissing && !deadLetterId ? "child-missing" : state;
}

/** Whether an entry is still in effect. */
export function standingOf(entry: Judged): Standing {
  return DISPOSITIONS[dispositionOf(entry)].standing;
}

/** Whether the service has reported that the step took effect, and no compensation is known to have undone that. */
export function isConfirmed({ state, hasSucceeded }: LedgerEntry): boolean {
  return state === "applied" || hasSucceeded === true;
}

/** Whether an `unknown` entry is known to be in effect, so that an operator only has to undo or keep it. */
export function awaitsDecision({ state, hasSucceeded, compensation, error }: LedgerEntry): boolean {
  return state === "unknown" && hasSucceeded === true && !compensation && !error;
}

/**
 * Whether an `unknown` entry is in effect beyond doubt: it awaits a decision, its saga has stopped on its result, or its
 * compensation has not been sent yet.
 */
export function isKnownInEffect(entry: LedgerEntry): boolean {
  const { state, hasSucceeded, isPending, isUnsent, compensation, child } = entry;
  if (state !== "unknown") return false;
  if (child !== undefined) {
    const open = child.ledger.filter((one) => one.state === "unknown");
    return !isPending && open.length > 0 && open.every(isKnownInEffect);
  }
  const isUntouched = compensation === undefined ? isPending : isUnsent;
  return awaitsDecision(entry) || Boolean(hasSucceeded && isUntouched);
}

/** Whether an `unknown` entry has had no effect so far, because its step has never been sent. */
export function isNotSent({ state, isUnsent, compensation, child }: LedgerEntry): boolean {
  return state === "unknown" && isUnsent === true && !compensation && !child;
}

/** Whether an entry is, or may be, in effect. */
export function remainsInEffect(entry: Judged): boolean {
  const standing = standingOf(entry);
  return standing !== "cleared" && standing !== "assumed-cleared";
}

/** Whether an entry's `unknown_outcome` dead letter is open, or its call has stopped with a dead letter. */
export function awaitsOperator({ state, deadLetterId }: LedgerEntry): boolean {
  return state === "unknown" && deadLetterId !== undefined;
}

/** Whether a provider may still finish a call of the entry that a restart would not wait for. */
export function mayStillChange(entry: LedgerEntry): boolean {
  const isReused = standingOf(entry) !== "cleared" && !entry.isSuperseded;
  return entry.followed === "compensation" || (entry.followed === "step" && !isReused);
}

/** An entry's step, with the index of its item: `charge` or `pay[2]`. */
export function entryLabel({ step, item }: Pick<LedgerEntry, "step" | "item">): string {
  return item === undefined ? step : `${step}[${item}]`;
}

/** An entry of a saga or of one of its descendants. */
export interface Leaf {
  readonly entry: LedgerEntry;
  /** The entries whose children lead to it, outermost first. Empty for an entry of the saga itself. */
  readonly path: readonly LedgerEntry[];
}

/**
 * A family's entries, with each child's entries in place of the entry that ran the child. That entry stays only if it
 * remains in effect although none of the child's does, as when an operator has skipped it.
 */
export function leavesOf(
  ledger: readonly LedgerEntry[],
  path: readonly LedgerEntry[] = [],
): readonly Leaf[] {
  return ledger.flatMap((entry) => {
    if (entry.child === undefined || entry.isReadOnly) return { entry, path };
    const below = leavesOf(entry.child.ledger, [...path, entry]);
    const isExplained =
      !remainsInEffect(entry) ||
      below.some((one) => remainsInEffect(one.entry)) ||
      hasOnlyRead(entry, below);
    return isExplained ? below : [...below, { entry, path }];
  });
}

/** The first step that keeps a running saga from starting another, in itself or in a child that it has completed. */
export function findContradicted(ledger: readonly LedgerEntry[]): Leaf | undefined {
  for (const entry of ledger) {
    const { isContradicted, isSuperseded, child } = entry;
    if (isContradicted) return { entry, path: [] };
    const below = !isSuperseded && child?.phase === "completed" && findContradicted(child.ledger);
    if (below) return { entry: below.entry, path: [entry, ...below.path] };
  }
  return undefined;
}

/** Whether an entry's child completed with read-only steps alone, and nothing has tried to compensate it. */
function hasOnlyRead({ state, compensation }: LedgerEntry, below: readonly Leaf[]): boolean {
  const isUntouched = state === "applied" && compensation === undefined;
  return isUntouched && below.length > 0 && below.every(({ entry }) => entry.isReadOnly);
}

/** The most serious of these entries; the first of equals. */
export function mostSerious<Entry extends Judged>(entries: readonly Entry[]): Entry | undefined {
  // An effect that an operator has accepted is less serious than one that nobody has looked at.
  const rank = (entry: Entry): number =>
    2 * STANDINGS.indexOf(standingOf(entry)) + Number(entry.state === "declared");
  return entries.toSorted((one, other) => rank(one) - rank(other))[0];
}

/**
 * A ledger for users, in which an entry that waits for the repair of its child has the dead letter of the cause. The
 * engine does not use this form, because it takes `deadLetterId` for the entry's own.
 */
export function withLettersOfCauses(ledger: readonly LedgerEntry[]): readonly LedgerEntry[] {
  return ledger.map((entry) => {
    if (entry.child === undefined) return entry;
    const below = withLettersOfCauses(entry.child.ledger);
    const cause = mostSerious(below.filter((one) => one.deadLetterId && remainsInEffect(one)));
    const deadLetterId = entry.deadLetterId ?? cause?.deadLetterId;
    const child = { ...entry.child, ledger: below };
    return { ...entry, ...(deadLetterId && { deadLetterId }), child };
  });
}

/** The child sagas in a ledger, at any depth. */
export function childKeysIn(ledger: readonly LedgerEntry[]): readonly InstanceKey[] {
  return ledger.flatMap(({ child }) =>
    child
      ? [{ machineId: child.machineId, subject: child.subject }, ...childKeysIn(child.ledger)]
      : [],
  );
}
