import { z } from "zod";
import { UsageError } from "./errors.ts";

const DURATION_PART = /\s*(\d+(?:\.\d+)?)(ms|[smhdw])\s*/gy;
const UNIT_MS: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 604_800_000,
};

/**
 * Map the positionals to the names in the command's usage.
 *
 * @throws {UsageError} if an argument is missing or there are too many
 */
export function argumentsOf<Name extends string>(
  positionals: readonly string[],
  names: readonly Name[],
): Readonly<Record<Name, string>> {
  for (const [at, name] of names.entries()) {
    if ((positionals[at] ?? "") === "") throw new UsageError(`${name} is missing`);
  }
  const extra = positionals[names.length];
  if (extra !== undefined) throw new UsageError(`unexpected argument '${extra}'`);
  return Object.fromEntries(names.map((name, at) => [name, positionals[at]])) as Record<
    Name,
    string
  >;
}

/** @throws {UsageError} unless `--limit` is an integer of at least 1 */
export function limitOf(text: string): number {
  const limit = Number(text);
  if (!/^\d+$/.test(text) || limit < 1 || !Number.isSafeInteger(limit)) {
    throw new UsageError(`--limit must be >= 1, got '${text}'`);
  }
  return limit;
}

/** @throws {UsageError} unless `text` is an integer of at least 1 */
export function wholeNumberOf(name: string, text: string): number {
  const number = Number(text);
  if (/^\d+$/.test(text) && number >= 1 && Number.isSafeInteger(number)) return number;
  throw new UsageError(`${name} must be a whole number >= 1, got '${text}'`);
}

/** @throws {UsageError} unless `text` is a decimal number of at least `min` */
export function numberOf(name: string, text: string, min: number): number {
  const number = Number(text);
  if (/^\d+(\.\d+)?$/.test(text) && number >= min) return number;
  throw new UsageError(`${name} must be a number >= ${min}, got '${text}'`);
}

/**
 * Parse an ISO 8601 timestamp such as `2026-11-30T06:00:00Z`.
 *
 * @throws {UsageError} if it is invalid
 */
export function parseInstantOption(name: string, text: string): Date {
  const at = new Date(text);
  const [day] = /^\d{4}-\d\d-\d\d/.exec(text) ?? [];
  // Check the day separately, because `Date` would roll 30 February over into March.
  if (day !== undefined && !z.regexes.date.test(day))
    throw new UsageError(`${name}: there is no such day as ${day}`);
  if (day !== undefined && !Number.isNaN(at.getTime())) return at;
  throw new UsageError(`${name} must be a time such as 2026-11-30T06:00:00Z, got '${text}'`);
}

/** @throws {UsageError} unless `text` is one of `words` */
export function oneOf<Word extends string>(
  name: string,
  text: string,
  words: readonly Word[],
): Word {
  const found = words.find((word) => word === text);
  if (found !== undefined) return found;
  throw new UsageError(`${name} must be one of ${words.join(", ")}, got '${text}'`);
}

/**
 * Parse a duration such as `500ms`, `90s`, `1h30m`, `1.5d` or `2w` into milliseconds.
 *
 * @throws {UsageError} if it is invalid
 */
export function parseDurationOption(name: string, text: string): number {
  const parts = [...text.matchAll(DURATION_PART)];
  if (parts.length === 0 || parts.map(([part]) => part).join("") !== text) {
    throw new UsageError(
      `${name}: invalid duration '${text}', use numbers with ms, s, m, h, d or w, such as 1h30m`,
    );
  }
  return parts.reduce(
    (sum, [, number, unit = ""]) => sum + Number(number) * (UNIT_MS[unit] ?? 0),
    0,
  );
}

/**
 * Parse a TCP port; 0 means any free port.
 *
 * @throws {UsageError} if it is invalid
 */
export function portOf(name: string, text: string): number {
  if (/^\d+$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw new UsageError(`${name} must be an integer from 0 to 65535, got '${text}'`);
}

/** @throws {UsageError} if `text` is too long, not counting the white space around it */
export function requireLength(name: string, text: string, lengthMax: number): void {
  const { length } = text.trim();
  if (length > lengthMax)
    throw new UsageError(`${name} must be at most ${lengthMax} characters, got ${length}`);
}
