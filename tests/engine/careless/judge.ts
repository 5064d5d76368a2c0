// Judges a purchase by the bank's books alone.

import type { Books } from "./bank.ts";

/** What happened to a purchase, and what Sagascope says about it. */
export interface Outcome extends Books {
  /** Whether a decline or a cancellation explains why nothing is shipped. */
  readonly mayBeUnshipped: boolean;
  /** Absent if the purchase has no instance of its own. */
  readonly shownStatus: string | undefined;
  /** Whether a dead letter is open, or the start has thrown. */
  readonly isReported: boolean;
}

export function violationOf(outcome: Outcome): string | undefined {
  const { charges, shipments, shownStatus, mayBeUnshipped } = outcome;
  // No report excuses these, because the engine had the evidence before it acted.
  if (charges > 1) return `charged ${charges} times`;
  if (shipments > 1) return `shipped ${shipments} times`;
  if (shipments > charges) return "shipped unpaid";
  if (shipments === 1 || outcome.isReported) return undefined;
  if (charges === 1)
    return shownStatus === "effect_remains"
      ? undefined
      : `paid and not shipped, but shown as ${shownStatus} without a dead letter`;
  return mayBeUnshipped || shownStatus === "compensated"
    ? undefined
    : "neither shipped nor reported";
}
