import { findPriorityProblem, PRIORITY_EXTENSION } from "../kernel/priority.ts";
import { checkCharacters } from "./check-text.ts";
import type { ExtensionValue } from "./envelope.ts";
import { ATTEMPT_EXTENSION, isEnvelopeAttribute } from "./envelope.ts";
import { EnvelopeCorruptError } from "./errors.ts";

const NAME = /^[a-z0-9]{1,20}$/;
/**
 * The lenient rule for extension names in received events. CloudEvents only recommends the 20-character limit, and some
 * producers use capitals.
 */
const RECEIVED_NAME = /^[A-Za-z0-9]{1,200}$/;
const TRACEPARENT_EXTENSION = "traceparent";
/** W3C Trace Context: version (not ff), trace id and span id (not all zero), flags. */
const TRACEPARENT = /^(?!ff)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}$/;

const NONE = Object.freeze({});

const CREDENTIAL_WORDS = ["authorization", "cookie", "password", "secret", "token", "apikey"];

/**
 * Whether a name suggests that its value is a credential. This matters because extensions are logged, traced and
 * displayed.
 *
 * Matches by substring, so harmless names such as `tokenizer` and `secretary` match too. Other implementations of the
 * wire format use the same rule, and an extension can be renamed, whereas a leak cannot be undone.
 */
export function isCredentialBearing(name: string): boolean {
  const plain = name.replaceAll(/[-_]/g, "").toLowerCase();
  return CREDENTIAL_WORDS.some((word) => plain.includes(word));
}

/** Drop headers or properties whose names suggest a credential, before they become extensions. */
export function safeExtensions<T>(headers: Readonly<Record<string, T>>): Record<string, T> {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !isCredentialBearing(name)));
}

/**
 * Validate all extensions and return a frozen copy. An `undefined` value counts as absent.
 *
 * @throws {EnvelopeCorruptError} naming the first extension with an invalid name or value
 */
export function checkExtensions(
  extensions: unknown,
  isReceived = false,
): Readonly<Record<string, ExtensionValue>> {
  if (extensions === undefined) return NONE;
  if (typeof extensions !== "object" || extensions === null) {
    throw new EnvelopeCorruptError("extensions", "must be an object");
  }
  const checked: Record<string, ExtensionValue> = {};
  for (const name of Object.keys(extensions)) {
    const value = (extensions as Record<string, unknown>)[name];
    // The assignment below is safe from prototype pollution, because `checkName` rejects `__proto__` first.
    if (value === undefined) continue;
    checkName(name, isReceived);
    checked[name] = checkExtension(name, value);
  }
  return Object.freeze(checked);
}

function checkExtension(name: string, value: unknown): ExtensionValue {
  if (name === ATTEMPT_EXTENSION) return checkAttempt(value);
  if (name === TRACEPARENT_EXTENSION) return checkTraceparent(value);
  const problem = name === PRIORITY_EXTENSION ? findPriorityProblem(value) : undefined;
  if (problem !== undefined) throw new EnvelopeCorruptError(name, problem);
  if (typeof value === "string") checkCharacters(name, value);
  else if (typeof value !== "boolean" && !Number.isSafeInteger(value)) {
    throw new EnvelopeCorruptError(name, "must be a string, integer or boolean");
  }
  return value as ExtensionValue;
}

/** Cache of validated names, since producers reuse a small set. */
const validNames = new Set<string>();
const VALID_NAMES_MAX = 1_000;

function checkName(name: string, isReceived: boolean): void {
  if (validNames.has(name)) return;
  if (isEnvelopeAttribute(name)) {
    throw new EnvelopeCorruptError(name, "is an envelope attribute, not an extension");
  }
  if (isReceived && !RECEIVED_NAME.test(name)) {
    throw new EnvelopeCorruptError(name, "must have a name of 1 to 200 ASCII letters and digits");
  }
  if (!isReceived && !NAME.test(name)) {
    throw new EnvelopeCorruptError(name, "must have a name of 1 to 20 characters from a-z and 0-9");
  }
  if (isCredentialBearing(name)) {
    throw new EnvelopeCorruptError(
      name,
      "looks credential-bearing, secrets never travel in extensions",
    );
  }
  if (validNames.size < VALID_NAMES_MAX && NAME.test(name)) validNames.add(name);
}

function checkAttempt(value: unknown): number {
  if (typeof value !== "number" || !Number.isSafeInteger(value) || value < 0) {
    throw new EnvelopeCorruptError(ATTEMPT_EXTENSION, "must be a non-negative integer");
  }
  return value;
}

function checkTraceparent(value: unknown): string {
  if (typeof value !== "string" || !TRACEPARENT.test(value)) {
    throw new EnvelopeCorruptError(TRACEPARENT_EXTENSION, "must be a W3C traceparent");
  }
  return value;
}
