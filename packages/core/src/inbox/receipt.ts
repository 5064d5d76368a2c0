/** The record that a machine handled an envelope, kept so that a redelivery is not handled again. */
export interface Receipt {
  /** See {@link inboxScope}. */
  readonly scope: string;
  /** What makes the message unique in its scope: the envelope's id. */
  readonly key: string;
  readonly fingerprint: string;
  readonly result: ReceiptResult;
  /** How long it deduplicates its envelope; null means forever. */
  readonly ttlMs: number | null;
}

/** The instance's state after handling the envelope. */
export interface ReceiptResult {
  readonly revision: number;
  /** Active state paths afterwards. */
  readonly states: readonly string[];
}

/** The deduplication window of a machine that sets none: 7 days. */
export const DEFAULT_RECEIPT_TTL_MS = 7 * 24 * 60 * 60 * 1000;

/** Replaces the fingerprint of a receipt that was erased within its deduplication window. */
export const ERASED_FINGERPRINT = "erased";

export type ReceiptMatch = "new" | "duplicate" | "mismatch";

/** Compare an arriving envelope's fingerprint with the receipt stored for its key. */
export function matchReceipt(
  stored: { readonly fingerprint: string } | undefined,
  fingerprint: string,
): ReceiptMatch {
  if (stored === undefined) return "new";
  return stored.fingerprint === fingerprint ? "duplicate" : "mismatch";
}
