// Calls that their providers have accepted, and will finish later.

import type { JsonValue } from "../kernel/json.ts";
import type { KeyNote } from "./key-notes.ts";
import type { LastLookup } from "./last-lookup.ts";

/** A hint starts no lookup sooner than this after the previous one began, so that a flood of hints causes few lookups. */
export const HINT_GAP_MS = 500;

/** What a pending call waits for, by the store's clock. */
export interface PendingState {
  readonly sinceMs: number;
  readonly untilMs: number;
  /** The time from `sinceMs` to the read. */
  readonly ageMs: number;
  /** The time since its acceptance or its latest hint, whichever is later. */
  readonly quietMs: number;
  readonly lastLookup?: LastLookup | null;
}

/** The times of a pending call, in ISO 8601. */
export interface PendingTimes {
  /** When its provider accepted it, or an operator resumed it. */
  readonly since: string;
  /** When it fails with an unknown outcome, unless its lookup has decided. */
  readonly until: string;
}

export function pendingTimesOf({
  sinceMs,
  untilMs,
}: Pick<PendingState, "sinceMs" | "untilMs">): PendingTimes {
  return { since: new Date(sinceMs).toISOString(), until: new Date(untilMs).toISOString() };
}

/**
 * Gives up the lease of a pending call until its next lookup, without counting an attempt. The call is due sooner if it has
 * received a hint, or was stopped, since it was claimed.
 */
export interface PendingSettlement {
  readonly kind: "effect-parked";
  readonly effectId: string;
  readonly token: string;
  readonly delayMs: number;
  /** The deadline, counted from the acceptance. */
  readonly limitMs: number;
  /** Replaces the call's progress, unless it is undefined. */
  readonly data: JsonValue | undefined;
  /** Undefined until a lookup has run. */
  readonly lastLookup?: LastLookup | undefined;
  /** Stored unless the call was pending already. */
  readonly acceptance: KeyNote;
  /** Whether the attempt knew that its saga no longer needs the call. */
  readonly isStopping: boolean;
  /** For an item: its `forEach`. */
  readonly groupId: string | undefined;
  /** Whether a client or the console may be waiting to see this. */
  readonly isNews: boolean;
}
