// The stored values of an operator's lookup. Browser-safe.

import type { LookupResult } from "../charts/logic.ts";

/** The resolution of a dead letter that a lookup has settled. */
export const LOOKED_UP = "looked up";

/** The outcome of a lookup's command, by what the lookup found. */
export type LookupOutcome = `found_${LookupResult["found"]}`;

/** What each outcome means for the operator. */
export const LOOKUP_TEXTS = {
  found_applied: "the provider has applied the call",
  found_refused: "the provider has refused the call, so it had no effect",
  found_pending: "the provider is still working on the call: ask again later",
  found_nothing:
    "the provider has no record of the call, which may still arrive, so the dead letter stays open",
} as const satisfies Record<LookupOutcome, string>;

/** Whether a command's outcome is what a lookup found. */
export function isLookupOutcome(outcome: string): outcome is LookupOutcome {
  return Object.hasOwn(LOOKUP_TEXTS, outcome);
}
