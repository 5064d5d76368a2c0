import { redact } from "../kernel/redaction/redactor.ts";
import { OperationRefusedError } from "./errors.ts";

const NOTE_CHARACTERS_MAX = 4_000;

/** What an operator wrote about a cause or an instance. */
export interface OperatorNote {
  readonly id: string;
  readonly at: Date;
  readonly author: string;
  readonly note: string;
}

/**
 * A note's text as it is stored: trimmed, and with its secrets masked.
 *
 * @throws {OperationRefusedError} if the note is empty or too long
 */
export function checkedNote(text: string): string {
  const given = trimmedText("note", text, NOTE_CHARACTERS_MAX);
  if (given === "") throw new OperationRefusedError("note: must not be empty");
  return String(redact(given).value);
}

/** @throws {OperationRefusedError} if the trimmed text is too long */
export function trimmedText(name: string, text: string, charactersMax: number): string {
  const trimmed = text.trim();
  if (trimmed.length <= charactersMax) return trimmed;
  const found = `got ${trimmed.length}`;
  throw new OperationRefusedError(`${name} must be at most ${charactersMax} characters, ${found}`);
}
