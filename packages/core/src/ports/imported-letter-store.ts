import type { LetterRecord } from "./records.ts";
import type { AuditEntry } from "./step-commit.ts";

/** An imported dead letter, with the ids of the failures that it has recorded. */
export interface ImportedLetter extends LetterRecord {
  readonly deliveryIds: readonly string[];
}

/** A page of one source's dead letters, in the order of their ids. */
export interface LetterPage {
  readonly source: string;
  readonly afterId: string;
  readonly limit: number;
}

/**
 * Selects a source's dead letters that have one of the message keys or work keys, and that also list one of the
 * delivery ids in `anyOf`.
 */
export interface DeliveryIdSearch {
  readonly source: string;
  readonly messageKeys: readonly string[];
  readonly workKeys: readonly string[];
  readonly anyOf: readonly string[];
}

/** Resolves a dead letter whose message another tool has retried or removed. */
export interface LetterClosure {
  readonly letterId: string;
  readonly occurrences: number;
  readonly resolution: string;
  readonly audit: AuditEntry;
}

/** Relates a project's imported dead letters to each other and to their queues. */
export interface ImportedLetterStore {
  /** The dead letters of any source that have one of these message keys, oldest first. */
  listByMessageKeys(messageKeys: readonly string[]): Promise<readonly ImportedLetter[]>;
  listByWorkKeys(source: string, workKeys: readonly string[]): Promise<readonly ImportedLetter[]>;
  /** The distinct types of the stored events that have these attributes. */
  listEventTypes(
    event: Readonly<Record<"topic" | "id" | "source" | "subject", string>>,
  ): Promise<readonly string[]>;
  listOpen(page: LetterPage): Promise<readonly ImportedLetter[]>;
  listWithoutMessageKey(page: LetterPage): Promise<readonly ImportedLetter[]>;
  /** The delivery ids of each matching dead letter, keyed by its id, oldest first. */
  listDeliveryIds(search: DeliveryIdSearch): Promise<Map<string, readonly string[]>>;
  /**
   * Replace a dead letter's delivery ids (compare-and-swap).
   *
   * @returns false, and changes nothing, unless the dead letter's delivery ids are still `before`
   */
  replaceDeliveryIds(
    letterId: string,
    before: readonly string[],
    after: readonly string[],
  ): Promise<boolean>;
  /** Set the message keys of dead letters. A key that is already set is not overwritten. */
  setMessageKeys(keys: readonly (readonly [letterId: string, messageKey: string])[]): Promise<void>;
  /**
   * Reserve a message for a command until the command finishes.
   *
   * @returns false if another unfinished command has reserved the message, or if this command has finished
   */
  reserveMessage(commandId: string, messageKey: string): Promise<boolean>;
  /** Resolve and audit each dead letter that is still open, has not failed again, and is not the target of an unfinished command. */
  close(closures: readonly LetterClosure[]): Promise<void>;
}
