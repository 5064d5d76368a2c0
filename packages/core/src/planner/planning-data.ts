import type { RecentReceipt } from "../inbox/receipt.ts";
import type { InstanceKey, LoadedWork } from "../ports/engine-store.ts";
import type { FirstStart } from "../ports/first-start.ts";
import type { LedgerEntry } from "../ports/ledger-entry.ts";
import type { PastLetter, ReadMember } from "../ports/records.ts";
import type { UndoFacts } from "./saga/decide-undo.ts";

/** What a batch is planned with: the store's load, and further reads for the lanes that need them. */
export interface PlanningData extends Omit<LoadedWork, "isLeftOut"> {
  /** Loaded only for an event that may repeat another under a new id. If they are `unread`, the planner asks for them. */
  recentReceipts(key: InstanceKey): readonly RecentReceipt[] | "unread" | undefined;
  /** Loaded only for an instance that may have received a second start. If it is `unread`, the planner asks for it. */
  firstStart(key: InstanceKey): FirstStart | "unread" | undefined;
  /** Loaded only for a saga that has received a reply which it does not wait for. */
  ledger(key: InstanceKey): readonly LedgerEntry[] | undefined;
  /** For such a saga: whether an operator has answered in an ancestor that it was undone by hand. */
  isUndoneAbove(key: InstanceKey): boolean;
  /** For such a saga: the dead letters that its ledger depends on. */
  pastLetters(key: InstanceKey): readonly PastLetter[] | undefined;
  /** For such a saga: it and its ancestors, as they were before those reads. */
  line(key: InstanceKey): readonly ReadMember[] | undefined;
  /**
   * The facts for `decideUndo`, loaded only for an instance that has received an undo. `accepted` skips that decision; `verify`
   * passes it, because it sends only undos that are allowed.
   */
  undo(key: InstanceKey): UndoFacts | "accepted" | undefined;
}

export const NOTHING_LOADED: PlanningData = {
  instance: () => undefined,
  receipt: () => undefined,
  keyTag: () => undefined,
  preStartEvents: () => [],
  recentReceipts: () => undefined,
  firstStart: () => undefined,
  ledger: () => undefined,
  isUndoneAbove: () => false,
  pastLetters: () => undefined,
  line: () => undefined,
  undo: () => undefined,
};
