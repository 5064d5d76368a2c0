import type { LedgerEntry } from "@sagascope/core";
import {
  dispositionOf,
  isKnownInEffect,
  isNotSent,
  leavesOf,
  remainsInEffect,
} from "@sagascope/core/internal";
import { groupBy } from "@sagascope/core/internal/group-by";
import type { Effect, StepRun } from "./saga-run.ts";

/** Most urgent first. */
const ORDER: Record<Effect, number> = {
  unknown: 0,
  confirmed: 0,
  "child-missing": 1,
  applied: 2,
  pending: 3,
  accepted: 3,
  unsent: 3,
  "step-skipped": 4,
  "compensation-skipped": 5,
  resolved: 6,
  kept: 7,
  "undone-by-hand": 8,
  undone: 9,
  "no-effect": 10,
  assumed: 11,
  refused: 12,
  "read-only": 13,
};

export function effectOf(entry: LedgerEntry): Effect {
  const disposition = dispositionOf(entry);
  const isOpen = entry.isPending && entry.deadLetterId === undefined;
  if (disposition !== "unknown") return disposition;
  if (entry.pending && !entry.followed) return "accepted";
  if (isNotSent(entry)) return "unsent";
  if (isKnownInEffect(entry)) return isOpen ? "applied" : "confirmed";
  return isOpen ? "pending" : disposition;
}

function needsOperator(entry: LedgerEntry): boolean {
  return ["unknown", "confirmed"].includes(effectOf(entry));
}

/** The rank of an entry that has no error, in itself or in its child. */
export const SOUND_RANK = 3;

/** Orders a step's entries: open problems, unknown outcomes, errors, the rest, and then earlier keys. */
export function rankOf(entry: LedgerEntry): number {
  const family = [entry, ...leavesOf([entry]).map((leaf) => leaf.entry)];
  if (family.some((one) => one.deadLetterId !== undefined && needsOperator(one))) return 0;
  if (entry.isSuperseded) return remainsInEffect(entry) ? 1 : SOUND_RANK + 1;
  if (entry.child?.phase === "failed") return 0;
  if (needsOperator(entry)) return 1;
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
  return [...groupBy(counted, effectOf)]
    .map(([effect, { length }]) => ({ effect, count: length }))
    .sort((one, other) => ORDER[one.effect] - ORDER[other.effect]);
}
