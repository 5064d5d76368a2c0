import type { LedgerEntry } from "@sagascope/core";
import { leavesOf, remainsInEffect, standingOf } from "@sagascope/core/internal";
import { groupBy } from "../../../lib/group-by.ts";
import type { Effect, StepRun } from "./saga-run.ts";

const ANSWERED = { kept: "kept", undone: "undoneByHand", "no-effect": "declaredNone" } as const;

/** Most urgent first. */
const EFFECTS: readonly Effect[] = [
  "unknown",
  "applied",
  "pending",
  "declaredApplied",
  "declaredUndone",
  "resolved",
  "kept",
  "undoneByHand",
  "undone",
  "declaredNone",
  "assumed",
  "refused",
  "readOnly",
];

export function effectOf(entry: LedgerEntry): Effect {
  const { state, declared, answer, isPending, deadLetterId, isReadOnly } = entry;
  if (isReadOnly) return "readOnly";
  if (state === "declared" && answer !== undefined) return ANSWERED[answer];
  switch (standingOf(entry)) {
    case "in-doubt":
      return isPending && deadLetterId === undefined ? "pending" : "unknown";
    case "unanswered":
      return declared === "undone" ? "declaredUndone" : "resolved";
    case "in-effect":
      return state === "declared" ? "declaredApplied" : "applied";
    case "assumed-cleared":
      return "assumed";
    case "cleared":
      return state === "undone" ? "undone" : "refused";
  }
}

/** The rank of an entry that has no error, in itself or in its child. */
export const SOUND_RANK = 3;

/** Orders a step's entries: open problems, unknown outcomes, errors, the rest, and then earlier keys. */
export function rankOf(entry: LedgerEntry): number {
  const family = [entry, ...leavesOf([entry]).map((leaf) => leaf.entry)];
  if (family.some((one) => one.deadLetterId !== undefined && effectOf(one) === "unknown")) return 0;
  if (entry.isSuperseded) return remainsInEffect(entry) ? 1 : SOUND_RANK + 1;
  if (entry.child?.phase === "failed") return 0;
  if (effectOf(entry) === "unknown") return 1;
  return family.some(({ error, compensation }) => error || compensation?.error) ? 2 : SOUND_RANK;
}

/** A step's entries by {@link rankOf}. */
export function problemsFirst(entries: readonly LedgerEntry[]): readonly LedgerEntry[] {
  return entries
    .map((entry) => ({ entry, rank: rankOf(entry) }))
    .sort((one, other) => one.rank - other.rank)
    .map(({ entry }) => entry);
}

/** Count a step's entries by effect. A superseded key counts only while it may be in effect. */
export function countEffects(entries: readonly LedgerEntry[]): StepRun["effects"] {
  const counted = entries.filter((entry) => !entry.isSuperseded || remainsInEffect(entry));
  const groups = groupBy(counted, effectOf);
  return EFFECTS.map((effect) => ({ effect, count: groups.get(effect)?.length ?? 0 })).filter(
    ({ count }) => count > 0,
  );
}
