// An edit replaces the message that its dead letter holds, and the original is kept beside it. Every reader, including an
// earlier release, therefore replays the edited message unless it is asked for the original.
import type { JsonValue } from "../kernel/json.ts";

/** One version of a dead letter's envelope or imported message. */
export interface MessageVersion {
  readonly redactedEnvelope?: JsonValue | undefined;
  readonly redactedPaths: readonly string[];
  readonly sealed?: Uint8Array | undefined;
}

/** The edits that led to a dead letter's message. Their reasons and changes are in the audit log, where they can be erased. */
export interface StoredEdit {
  /** The commands that made the edits, oldest first. */
  readonly commandIds: readonly string[];
  /** The author of the last edit. */
  readonly actor: string;
  /** For an imported message: the `digest` of the edited body, by which it is recognised when it fails again. */
  readonly body?: string;
  /** For an imported message: its number of failures before the first edit. A further one shows that an edit has arrived. */
  readonly occurrences?: number;
  readonly original: MessageVersion;
}

/** The name of the version that a dead letter holds, as a `Seen` state. */
export function versionNameOf(edit: Pick<StoredEdit, "commandIds"> | null | undefined): string {
  return `${VERSION_PREFIX}${edit?.commandIds.at(-1) ?? "original"}`;
}

/** Distinguishes the name of a version from the facts of a saga. */
export const VERSION_PREFIX = "message.";
