import type { LookupResult } from "../charts/logic.ts";

/** What a lookup can find. */
export type Found = LookupResult["found"];

/**
 * Something that is known of a call's idempotency key, and that the call's errors and result do not show. Notes are only
 * appended.
 */
export type KeyNote = {
  /** How many of the call's errors precede the note. */
  readonly after: number;
  /** In ISO 8601. A note that an earlier one repeats in everything else is not stored. */
  readonly at: string;
} & (
  | {
      readonly kind: "lookup";
      readonly found: Found | "failure";
      /** The JSON text of the result that it found. */
      readonly result?: string | undefined;
      /** The operator's command that asked for it. */
      readonly commandId?: string | undefined;
    }
  /** The provider has accepted the call, and will finish it later. */
  | { readonly kind: "accepted" }
  /** An operator found that the key had had no effect, and had it sent again. */
  | { readonly kind: "checked"; readonly checkedAt: string }
  /** No attempt with the key had reached the provider by this time, by the store's clock. */
  | { readonly kind: "unsent"; readonly untilMs: number }
  /** The call was planned with a lookup, and is about to be sent by code that has none. */
  | { readonly kind: "without-lookup" }
);
