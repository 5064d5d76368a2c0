import { MAX_ATTRIBUTE_CHARACTERS } from "./envelope.ts";
import { EnvelopeCorruptError } from "./errors.ts";

const REQUIRED: ReadonlySet<string> = new Set(["id", "type", "source"]);

/** The CloudEvents 1.0 type system forbids control characters, lone surrogates and noncharacters. */
const FORBIDDEN = /[\p{Cc}\p{Cs}\p{Noncharacter_Code_Point}]/u;

/** Fast path for nearly all attributes: non-empty printable ASCII within the length limit. */
const PLAIN = new RegExp(`^[ -~]{1,${MAX_ATTRIBUTE_CHARACTERS}}$`);

/**
 * Validate one string attribute; `null` counts as absent.
 *
 * @returns `undefined` if an optional attribute is absent
 * @throws {EnvelopeCorruptError} if it is required but missing, not a string, too long, or contains forbidden
 *   characters
 */
export function checkText(name: string, value: unknown): string | undefined {
  if (typeof value === "string" && PLAIN.test(value)) return value;
  const required = REQUIRED.has(name);
  if (value === undefined || value === null) {
    if (required) throw new EnvelopeCorruptError(name, "is missing");
    return undefined;
  }
  if (typeof value !== "string" || (required && value === "")) {
    throw new EnvelopeCorruptError(name, `must be a ${required ? "non-empty " : ""}string`);
  }
  if (isLongerThan(value, MAX_ATTRIBUTE_CHARACTERS)) {
    throw new EnvelopeCorruptError(name, `exceeds ${MAX_ATTRIBUTE_CHARACTERS} characters`);
  }
  checkCharacters(name, value);
  return value;
}

/** @throws {EnvelopeCorruptError} if a text holds characters that CloudEvents 1.0 forbids in attributes */
export function checkCharacters(name: string, text: string): void {
  if (FORBIDDEN.test(text)) {
    throw new EnvelopeCorruptError(name, "must not hold control characters or broken Unicode");
  }
}

/**
 * Whether a string has more than `max` code points. It has between `length / 2` and `length` of them, so counting is
 * needed only in that range.
 */
function isLongerThan(text: string, max: number): boolean {
  if (text.length <= max) return false;
  return text.length > 2 * max || [...text].length > max;
}
