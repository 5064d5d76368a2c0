/** The record that a machine handled an envelope, kept so that a redelivery is not handled again. */
export interface Receipt {
  /** See {@link inboxScope}. */
  readonly scope: string;
  /** The deduplication key, which is unique within the scope; by default the envelope's id. */
  readonly key: string;
  readonly fingerprint: string;
  readonly result: ReceiptResult;
  /** How long the receipt deduplicates its envelope; null means forever. */
  readonly ttlMs: number | null;
  /** If true, it outlasts `ttlMs` for as long as its instance runs, or has failed and can be resumed. */
  readonly lastsWithInstance?: boolean;
}

/** The instance's state after handling the envelope. */
export interface ReceiptResult {
  readonly revision: number;
  /** The paths of the states that were active after the step. */
  readonly states: readonly string[];
  /**
   * The status reported to the sender. If it is absent and `event` is set, the status is `taken`. Releases before 0.12
   * wrote neither field.
   */
  readonly answer?: "taken" | "pending" | "refused" | undefined;
  /** The chart's name for the event. Set only if a later equal event may count as a repeat of this one. */
  readonly event?: string;
  /** Set if the event was not used, and became a dead letter with this reason. */
  readonly reportedAs?: "unused_event" | "no_instance";
  /** See `identityDigestOf`. */
  readonly identity?: string;
}

/** The part of a receipt that planning reads. */
export type StoredReceipt = Pick<Receipt, "fingerprint" | "result">;

/** A receipt, with the time since it was written. */
export type RecentReceipt = StoredReceipt & { readonly ageMs: number };

/** How many receipts of one event type are compared with a possible repeat. */
export const RECENT_RECEIPTS_MAX = 100;

/** The default deduplication window, for machines that do not set their own: 7 days. */
export const DEFAULT_RECEIPT_TTL_MS = 7 * 24 * 60 * 60 * 1000;

/** How often upkeep checks whether the instance of a lasting receipt has ended. Each check rewrites the receipt. */
export const RECEIPT_REVIEW_MS = 30 * 24 * 60 * 60 * 1000;

/** The value that replaces a receipt's fingerprint when its data is erased within the deduplication window. */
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

/** Read a stored result. A corrupt one is treated as empty, so that its receipt still deduplicates. */
export function readReceiptResult(text: string): ReceiptResult {
  const empty = { revision: 0, states: [] };
  try {
    return { ...empty, ...JSON.parse(text) };
  } catch {
    return empty;
  }
}
