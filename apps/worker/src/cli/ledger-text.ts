import type { Answer, LedgerEntry } from "@sagascope/core";
import { effectText, entryLabel } from "@sagascope/core/internal/words";
import { tableText, timeText } from "./table-text.ts";

const ROWS_MAX = 100;
const DECLARATIONS = {
  applied: "step skipped",
  undone: "compensation skipped",
  resolved: "dead letter resolved",
} as const;

const ANSWER_NOTES = {
  "no-effect": "no effect",
  kept: "kept",
  undone: "undone by hand",
} as const satisfies Record<Answer, string>;

/** An entry, and how many children lie between it and the saga. */
interface Row {
  readonly entry: LedgerEntry;
  readonly depth: number;
}

/**
 * A family's ledger as a table, with a child's entries indented under the entry that ran it. A long one is cut, and keeps
 * the entries that are neither applied nor undone first.
 */
export function ledgerText(ledger: readonly LedgerEntry[]): string {
  const all = rowsOf(ledger, 0);
  const kept = new Set(mostImportant(ledger).slice(0, ROWS_MAX));
  const table = tableText(
    ["STEP", "EFFECT", "ATTEMPTS", "KEY", "ERROR"],
    all.filter(({ entry }) => kept.has(entry)).map(rowOf),
    "no step has been called",
    ["STEP", "KEY"],
  );
  const more = all.length - kept.size;
  const records = all.flatMap(({ entry }) => (kept.has(entry) ? recordText(entry) : []));
  return [table, ...(more === 0 ? [] : [`and ${more} more; --json prints all`]), ...records].join(
    "\n",
  );
}

function recordText(entry: LedgerEntry): string | [] {
  if (entry.recorded === undefined) return [];
  const { by, at, reason } = entry.recorded;
  return `${entryLabel(entry)} was recorded as undone by ${by} at ${timeText(new Date(at))}: ${reason}`;
}

function rowsOf(ledger: readonly LedgerEntry[], depth: number): readonly Row[] {
  return ledger.flatMap((entry) => [
    { entry, depth },
    ...rowsOf(entry.child?.ledger ?? [], depth + 1),
  ]);
}

/** Each entry precedes those of its child, so that no row is kept without its parent. */
function mostImportant(ledger: readonly LedgerEntry[]): readonly LedgerEntry[] {
  const rankOf = ({ state }: LedgerEntry): number => ["applied", "undone"].indexOf(state);
  return ledger
    .toSorted((one, other) => rankOf(one) - rankOf(other))
    .flatMap((entry) => [entry, ...mostImportant(entry.child?.ledger ?? [])]);
}

function rowOf({ entry, depth }: Row): string[] {
  const { state, declared, attempts, key = "-", error, compensation, pending } = entry;
  const { recorded } = entry;
  const effect = effectText(entry);
  // The error of a step that ran a child quotes the child's, which has its own row.
  const isExplained = entry.child?.ledger.some((one) => one.error ?? one.compensation?.error);
  const notes = [
    declared && !recorded && DECLARATIONS[declared],
    entry.answer && ANSWER_NOTES[entry.answer],
    entry.source === "lookup" &&
      (state === "refused" ? "found by lookup" : "success found by lookup"),
    compensation?.source === "lookup" && "compensation found by lookup",
    pending ? pendingNote(entry, pending.until) : entry.isPending && openNote(entry),
    entry.isContradicted && !recorded && "contradicted by its provider",
    entry.isMissed ? "missed event" : entry.isSuperseded && "earlier key",
    entry.isReadOnly && "read-only",
  ].filter(Boolean);
  return [
    "  ".repeat(depth) + entryLabel(entry),
    notes.length === 0 ? effect : `${effect} (${notes.join(", ")})`,
    String(attempts),
    key,
    isExplained
      ? "-"
      : compensation?.error
        ? `compensation: ${compensation.error.message}`
        : (error?.message ?? "-"),
  ];
}

function pendingNote({ followed, compensation }: LedgerEntry, until: string): string {
  const isCompensation = followed ? followed === "compensation" : compensation !== undefined;
  const end = followed ? ", still followed" : ` until ${timeText(new Date(until))}`;
  return `${isCompensation ? "compensation " : ""}at its provider${end}`;
}

function openNote({ isUnsent, compensation }: LedgerEntry): string {
  if (!isUnsent) return "pending";
  return compensation ? "compensation queued" : "queued";
}
