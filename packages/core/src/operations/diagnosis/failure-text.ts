import type { LedgerSummary } from "../ledger/ledger-summary.ts";

/** What a cancelled saga left in place, as sentences; empty if it left nothing. */
export function remainderText(summary: LedgerSummary | undefined): string {
  const isClean = summary === undefined || remainderSentences(summary).length === 0;
  return isClean ? "" : compensationText(summary);
}

/** What a failed saga did and did not undo, as sentences. */
export function compensationText(summary: LedgerSummary): string {
  const sentences = [
    ...listing("Compensated", summary.compensated),
    ...remainderSentences(summary),
  ];
  return sentences.join(" ") || "No step needed compensation.";
}

function remainderSentences(summary: LedgerSummary): readonly string[] {
  const { outstanding, irreversible, unknown, resolved, skipped = [], unconfirmed = [] } = summary;
  return [
    ...listing("Not compensated", [
      ...outstanding.filter((step) => !unconfirmed.includes(step)),
      ...irreversible.map((step) => `${step} (has no compensation)`),
    ]),
    ...listing("Compensation failed, but may have taken effect", unconfirmed),
    ...listing("Compensation skipped by an operator", skipped),
    ...listing("Kept by an operator", summary.kept),
    ...listing("Undone by hand", summary.undoneByHand),
    ...listing("May have taken effect, and not compensated", unknown),
    ...listing("Not known, because a child saga was erased or is hidden", summary.missing),
    ...listing(
      "Unknown outcome resolved by an operator, without running the compensation",
      resolved,
    ),
  ];
}

function listing(label: string, steps: readonly string[] = []): readonly string[] {
  return steps.length === 0 ? [] : [`${label}: ${steps.join(", ")}.`];
}
