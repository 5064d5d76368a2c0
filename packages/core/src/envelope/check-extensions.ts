import { checkCharacters } from "./check-text.ts";
import type { ExtensionValue } from "./envelope.ts";
import { ATTEMPT_EXTENSION, isEnvelopeAttribute } from "./envelope.ts";
import { EnvelopeCorruptError } from "./errors.ts";

const NAME = /^[a-z0-9]{1,20}$/;
/** CloudEvents only recommends 20 characters, and some producers use capitals. */
const RECEIVED_NAME = /^[A-Za-z0-9]{1,200}$/;
const TRACEPARENT_EXTENSION = "traceparent";
/** W3C Trace Context: version (not ff), trace id and span id (not all zero), flags. */
const TRACEPARENT = /^(?!ff)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}$/;

const NONE = Object.freeze({});

const CREDENTIAL_WORDS = ["authorization", "cookie", "password", "secret", "token", "apikey"];

/**
 * Whether a name looks as if its value were a credential: extensions are logged, traced and shown.
 *
 * Goes by substring, so innocent names such as `tokenizer` and `secretary` are hit too: the rule is shared with other
 * implementations of the wire, and an extension can be renamed, while a leaked credential cannot be taken back.
 */
export function isCredentialBearing(name: string): boolean {
  const plain = name.replaceAll(/[-_]/g, "").toLowerCase();
  return CREDENTIAL_WORDS.some((word) => plain.includes(word));
}

/** Drop what looks credential-bearing from headers or properties that are about to become extensions. */
export function safeExtensions<T>(headers: Readonly<Record<string, T>>): Record<string, T> {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !isCredentialBearing(name)));
}

/**
 * Check all extensions and make a frozen copy. An `undefined` value counts as absent.
 *
 * @throws {EnvelopeCorruptError} naming the first extension with a name or value that may not travel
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
    // `__proto__` is no name of an extension, and is refused before it is assigned.
    if (value === undefined) continue;
    checkName(name, isReceived);
    checked[name] = checkExtension(name, value);
  }
  return Object.freeze(checked);
}

function checkExtension(name: string, value: unknown): ExtensionValue {
  if (name === ATTEMPT_EXTENSION) return checkAttempt(value);
  if (name === TRACEPARENT_EXTENSION) return checkTraceparent(value);
  if (typeof value === "string") checkCharacters(name, value);
  else if (typeof value !== "boolean" && !Number.isSafeInteger(value)) {
    throw new EnvelopeCorruptError(name, "must be a string, integer or boolean");
  }
  return value as ExtensionValue;
}

/** Names that were found to hold: services use a few again and again. */
const sound = new Set<string>();
const SOUND_MAX = 1_000;

function checkName(name: string, isReceived: boolean): void {
  if (sound.has(name)) return;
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
  if (sound.size < SOUND_MAX && NAME.test(name)) sound.add(name);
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
