import type { LedgerEntry } from "@sagascope/core";
import { tableText } from "./table-text.ts";

const ROWS_MAX = 100;
const DECLARATIONS = {
  applied: "step skipped",
  undone: "compensation skipped",
  resolved: "dead letter resolved",
} as const;

/** A saga's ledger as a table. A long one is cut, and keeps the entries that are neither applied nor undone first. */
export function ledgerText(ledger: readonly LedgerEntry[]): string {
  const rankOf = ({ state }: LedgerEntry): number => ["applied", "undone"].indexOf(state);
  const kept = new Set(ledger.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, ROWS_MAX));
  const table = tableText(
    ["STEP", "EFFECT", "ATTEMPTS", "KEY", "ERROR"],
    ledger.filter((entry) => kept.has(entry)).map(rowOf),
    "no step has been called",
  );
  const more = ledger.length - kept.size;
  return more === 0 ? table : `${table}\nand ${more} more; --json prints all`;
}

function rowOf(entry: LedgerEntry): string[] {
  const { step, item, state, declared, attempts, key = "-", error, compensation } = entry;
  const notes = [
    declared && DECLARATIONS[declared],
    entry.isPending && "pending",
    entry.isSuperseded && "earlier key",
    entry.isReadOnly && "read-only",
  ].filter(Boolean);
  return [
    item === undefined ? step : `${step}[${item}]`,
    notes.length === 0 ? state : `${state} (${notes.join(", ")})`,
    String(attempts),
    key,
    compensation?.error ? `compensation: ${compensation.error.message}` : (error?.message ?? "-"),
  ];
}
