import { createHash } from "node:crypto";
import type { LetterCapture } from "../../dead-letters/capture.ts";
import type { MessageVersion } from "../../dead-letters/letter-edits.ts";
import { maskedMessageView } from "../../dead-letters/message-view.ts";
import { digest } from "../../dead-letters/replay-marker.ts";
import {
  type MessageOrigin,
  packMessage,
  unpackMessage,
} from "../../dead-letters/stored-message.ts";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { findStoredMessage } from "../../intake/message-keys.ts";
import type { JsonObject } from "../../kernel/json.ts";
import { unseal } from "../../kernel/seal/seal.ts";
import type { SealKeyRing } from "../../kernel/seal/seal-key-ring.ts";
import type { CommandRecord, LetterRecord } from "../../ports/records.ts";
import type { Settlement } from "../../ports/step-commit.ts";
import type { Finding } from "../findings.ts";
import { type EditedMessage, editedMessage } from "./edited-message.ts";
import {
  editFindings,
  storeVersion,
  withChosenVersion,
  withFurtherEdit,
  withOriginal,
} from "./message-version.ts";

/** The version of an imported message that a command sends. */
export interface ImportedVersion {
  readonly origin: MessageOrigin;
  /** The message as it was imported, which decides the destination. If it cannot be unsealed, the stored edit. */
  readonly original: RawMessage;
  /** The message that the dead letter holds. */
  readonly stored: RawMessage;
  readonly message: RawMessage;
  /** The command's own edit. */
  readonly edited?: EditedMessage | undefined;
  readonly findings: readonly Finding[];
  /** What to commit once the message may have been delivered. */
  readonly settlements: readonly Settlement[];
}

/** @throws {ReplayRefusedError} if the edit cannot be applied, or a seal's error */
export function importedVersion(
  keys: SealKeyRing,
  capture: LetterCapture,
  command: CommandRecord,
  letter: LetterRecord,
): ImportedVersion {
  const chosen = withChosenVersion(command, letter);
  const sealed = chosen.sealed ?? new Uint8Array();
  const { origin, message: base } = unpackMessage(unseal(keys, sealed, letter.id));
  const first = withOriginal(letter);
  const imported = letter.edit ? findStoredMessage(keys, first)?.message : base;
  const original = imported ?? base;
  const stored = (chosen !== letter && findStoredMessage(keys, letter)?.message) || base;
  const { edit: steps } = command.parameters;
  const edited = steps === undefined ? undefined : editedMessage(base, steps, capture, original);
  const message = edited?.message ?? base;
  const findings = editFindings(command, letter);
  const version = { origin, original, stored, message, edited, findings };
  if (chosen === letter && message === base) return { ...version, settlements: [] };

  // The original is sealed again, so that both versions have the key that `seal_key_id` names.
  const kept = {
    redactedEnvelope: first.redactedEnvelope,
    redactedPaths: first.redactedPaths,
    sealed: imported
      ? capture.seal(packMessage(origin, imported), letter.id)?.sealed
      : first.sealed,
  };
  const edit = edited ? withFurtherEdit(chosen.edit, command, kept) : chosen.edit;
  const occurrences = letter.edit?.occurrences ?? letter.occurrences;
  const settlement = storeVersion(
    letter,
    sealedVersion(capture, letter, version),
    edit && { ...edit, body: digest(message.body), occurrences },
  );
  return { ...version, settlements: [settlement] };
}

/** A message as its dead letter stores it. */
export function sealedVersion(
  capture: LetterCapture,
  { id, redactedEnvelope }: LetterRecord,
  { origin, original, message }: Pick<ImportedVersion, "origin" | "original" | "message">,
): MessageVersion {
  const { value, paths } = maskedMessageView(message, capture, original);
  const bytes = message.body.byteLength;
  return {
    redactedEnvelope: { ...(redactedEnvelope as JsonObject), bytes, ...(value as JsonObject) },
    redactedPaths: paths,
    sealed: capture.seal(packMessage(origin, message), id)?.sealed,
  };
}

/** The digest of a body, as reports and the audit log give it. */
export function sha256Of({ body }: RawMessage): string {
  return createHash("sha256").update(body).digest("hex");
}
