import type { LedgerEntry } from "./ledger-entry.ts";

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

type Judged = Pick<LedgerEntry, "state" | "declared" | "answer" | "isReadOnly">;

/** The only place that decides whether an entry is still in effect. */
export function standingOf({ state, declared, answer, isReadOnly }: Judged): Standing {
  if (isReadOnly) return "cleared";
  switch (state) {
    case "refused":
    case "undone":
      return "cleared";
    case "assumed":
      return "assumed-cleared";
    case "applied":
      return "in-effect";
    case "unknown":
      return "in-doubt";
    case "declared":
      if (answer !== undefined) return answer === "kept" ? "in-effect" : "cleared";
      return declared === "applied" ? "in-effect" : "unanswered";
  }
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
