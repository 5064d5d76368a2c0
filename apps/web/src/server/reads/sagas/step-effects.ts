import type { LedgerEntry } from "@sagascope/core";
import { remainsInEffect } from "@sagascope/core/internal";
import { groupBy } from "../../../lib/group-by.ts";
import type { Effect, StepRun } from "./saga-run.ts";

const DECLARED = {
  applied: "declaredApplied",
  undone: "declaredUndone",
  resolved: "resolved",
} as const;

/** Most urgent first. */
const EFFECTS: readonly Effect[] = [
  "unknown",
  "applied",
  "pending",
  "declaredApplied",
  "declaredUndone",
  "resolved",
  "undone",
  "assumed",
  "refused",
  "readOnly",
];

export function effectOf(entry: LedgerEntry): Effect {
  const { state, declared = "resolved", isPending, deadLetterId } = entry;
  if (entry.isReadOnly) return "readOnly";
  if (state === "declared") return DECLARED[declared];
  return state === "unknown" && isPending && deadLetterId === undefined ? "pending" : state;
}

/** Count a step's entries by effect. A superseded key counts only while it may be in effect. */
export function countEffects(entries: readonly LedgerEntry[]): StepRun["effects"] {
  const counted = entries.filter((entry) => !entry.isSuperseded || remainsInEffect(entry));
  const groups = groupBy(counted, effectOf);
  return EFFECTS.map((effect) => ({ effect, count: groups.get(effect)?.length ?? 0 })).filter(
    ({ count }) => count > 0,
  );
}
