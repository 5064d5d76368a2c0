import type { ErrorRecord } from "../dead-letters/letter.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";

/*
 * A group is the single call that a chart makes for a `forEach` step, or for its compensation. It runs twice. First it
 * stores a call for each item and is parked until `PAUSED_DUE_AT`. When the last item has ended, it is due again and
 * collects their outcomes. In between, an item's commit updates only counters on the group's row, so its cost does not
 * depend on the size of the snapshot.
 */

/** Marks the call of one item. The call's `input` is the item, and its context is stored once, with the group. */
export interface ItemOfGroup {
  readonly groupId: string;
  readonly index: number;
  /** For a compensation: what the item's call returned. */
  readonly result?: JsonValue;
  /** Not stored: the group had stopped when this attempt began. */
  readonly isStopped?: boolean;
  /** Not stored. A function, so that masking an error does not search all of it. */
  readonly context?: () => JsonObject;
}

/** A group's counters. They are absent until it has started, although it can be stopped earlier. */
export interface GroupProgress {
  readonly total?: number;
  readonly succeeded?: number;
  readonly failed?: number;
  /** Items that are admitted and have not ended. */
  readonly open?: number;
  /** An item failed or the saga was cancelled: no further item or attempt starts. */
  readonly isStopped?: boolean;
}

interface GroupKey {
  readonly machineId: string;
  readonly subject: string;
  readonly revision: number;
  readonly groupId: string;
}

/** Changes to a group. Each is applied atomically to the current counters, so that workers never conflict over them. */
export type ItemSettlement =
  | (GroupKey & {
      /** Parks the group, which must still be leased with this token. The commit's calls are its items. */
      readonly kind: "items-started";
      readonly token: string;
      readonly progress: Required<Omit<GroupProgress, "isStopped">>;
      /** Refs of the items that are not admitted yet, in order. They get the status `waiting`, which no claim sees. */
      readonly waiting: readonly string[];
    })
  | (GroupKey & {
      /** Admits the next item. If none is left open, the group is due and its waiting items are deleted. */
      readonly kind: "item-ended";
      readonly outcome: "succeeded" | "failed" | "unstarted";
    })
  | {
      /** Stops the pending group with this ref. Its pending items move to `WITHDRAWN_QUEUE` and are due at once, so that they can end. */
      readonly kind: "items-stopped";
      readonly machineId: string;
      readonly subject: string;
      readonly ref: string;
    }
  | {
      /** An operator's result for an item that the same commit ends with `effect-cut`. */
      readonly kind: "item-supplied";
      readonly effectId: string;
      readonly output: JsonValue;
    };

/** An item's call that was admitted. */
export interface ItemRecord {
  readonly revision: number;
  readonly idempotencyKey: string;
  readonly index: number;
  readonly item: JsonValue;
  readonly status: string;
  readonly output: JsonValue;
  readonly lastError: ErrorRecord | undefined;
  readonly late: JsonObject | undefined;
}

/** Reads of groups and their items. */
export interface ItemStore {
  /** The status of any call, and its progress if it is a group. */
  findGroupProgress(
    effectId: string,
  ): Promise<(GroupProgress & { readonly status: string }) | undefined>;
  /** The context that a group passes to its items. */
  findGroupContext(groupId: string): Promise<JsonObject | undefined>;
  /** The items of all groups of an instance with this ref, oldest first. */
  listItems(
    instance: { readonly machineId: string; readonly subject: string },
    ref: string,
  ): Promise<readonly ItemRecord[]>;
}

/** The ref of an item's call: `charge[17]`. */
export function itemRef(groupRef: string, index: number): string {
  return `${groupRef}[${index}]`;
}

/** The inverse of {@link itemRef}. */
export function groupRefOf(ref: string): string {
  return ref.replace(/\[\d+\]$/, "");
}

/** `3 of 1,000 items`. */
export function countOfItems(count: number, total: number): string {
  const [some, all] = [count, total].map((one) => one.toLocaleString("en-US"));
  return `${some} of ${all} ${total === 1 ? "item" : "items"}`;
}

/** A group's progress as human-readable text. */
export function progressText({ total = 0, succeeded = 0, failed = 0 }: GroupProgress): string {
  const failures = failed > 0 ? `, ${failed.toLocaleString("en-US")} failed` : "";
  return `${countOfItems(succeeded, total)} succeeded${failures}`;
}

/**
 * Select the item settlements. They are applied in this order, so a stop must precede the admission that it prevents.
 */
export function itemSettlementsOf(
  settlements: readonly { readonly kind: string }[],
): readonly ItemSettlement[] {
  return settlements.filter((one): one is ItemSettlement => one.kind.startsWith("item"));
}
