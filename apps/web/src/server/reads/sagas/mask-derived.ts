import type { JsonValue, Redactor } from "@sagascope/core";
import { shown } from "../redacted.ts";

/** Shorter secrets are matched only as whole values, because they occur in harmless text. */
const SUBSTRING_LENGTH_MIN = 4;

/**
 * Masks values that a saga derived from its context, such as the items of a `forEach`. They have lost the key or path
 * that made them secret, so whatever is masked in the context is masked in them too.
 */
export function createDerivedMask(
  context: unknown,
  maskedContext: JsonValue,
  redactor: Redactor,
): (value: unknown) => JsonValue {
  const secrets = [...new Set(hiddenLeaves(context, maskedContext))];
  const isSecret = (text: string): boolean =>
    secrets.some((one) => (one.length < SUBSTRING_LENGTH_MIN ? text === one : text.includes(one)));
  const mask = (value: JsonValue): JsonValue => {
    if (Array.isArray(value)) return value.map(mask);
    if (!isContainer(value)) return isSecret(String(value)) ? "***" : value;
    return Object.fromEntries(
      Object.entries(value).map(([key, one]) => [key, mask(one as JsonValue)]),
    );
  };
  return (value) => mask(shown(value ?? null, redactor).value);
}

function hiddenLeaves(raw: unknown, masked: unknown): readonly string[] {
  if (isContainer(raw))
    return Object.entries(raw).flatMap(([key, value]) =>
      hiddenLeaves(value, isContainer(masked) ? masked[key] : undefined),
    );
  return raw !== masked && ["string", "number"].includes(typeof raw) ? [String(raw)] : [];
}

function isContainer(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
}
