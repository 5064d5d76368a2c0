import { isError } from "../../kernel/realm.ts";
import { createRedactor } from "../../kernel/redaction/redactor.ts";

/** The length at which an error text is truncated; the text is only for display. */
const CHARACTERS_MAX = 1_000;
const redactor = createRedactor();

/** The error text that a store keeps: its name and message, with likely secrets redacted. */
export function errorText(error: unknown): string {
  return redactor.redactText(describe(error)).slice(0, CHARACTERS_MAX);
}

function describe(error: unknown): string {
  try {
    return isError(error) ? `${error.name}: ${error.message}` : String(error);
  } catch {
    return "a thrown value that cannot be converted to text"; // such as an object without a prototype
  }
}
