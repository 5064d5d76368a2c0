import { isIdentifierName } from "./harmless-values.ts";
import { MASK } from "./mask.ts";
import { orUuid } from "./skipping-uuids.ts";

/** Groups of digits separated by single spaces or dashes. UUIDs are matched first so that they can be skipped. */
const digitsOrUuid = orUuid(/(?<![A-Za-z\d]|\d\.)\d{2,}(?:[ -]\d{2,})*(?![A-Za-z\d])/gi);
const UUID_LENGTH_DIGITS = 32;
const LABEL_LENGTH_MAX = 24;
const CARD_DIGITS_MIN = 13;
const CARD_DIGITS_MAX = 19;

/**
 * Matches the prefixes and lengths that active card issuers use. Needed because one in ten timestamps and counters
 * passes the Luhn check; those have other prefixes.
 */
const ISSUED =
  /^(?:4(?:\d{12}|\d{15}|\d{18})|(?:5[1-5]|2[2-7]|35)\d{14}|3[47]\d{13}|3(?:0[0-5]|[689]\d)\d{11}|6\d{15,18}|5[06-9]\d{14,17})$/;

/**
 * Whether digits are a payment card number: they must match an issuer's range and length, and pass the Luhn checksum
 * (ISO/IEC 7812-1).
 */
export function isCardNumber(digits: string): boolean {
  return ISSUED.test(digits) && passesLuhn(digits);
}

/**
 * Mask the card numbers in a text, including grouped ones. A run of digits without separators is kept if its field name
 * or the preceding word marks it as an id.
 */
export function maskCardNumbers(text: string, field = ""): string {
  let isIdField: boolean | undefined;
  return text.replace(digitsOrUuid(text), (match, at: number) => {
    if (match.length < CARD_DIGITS_MIN || /[a-z]/i.test(match) || isAllDigitUuid(match))
      return match;
    // A field named like an id counts as one only if its text has no whitespace: the `subject` of an email, for
    // example, is a sentence.
    isIdField ??= isIdentifierName(field) && !/\s/.test(text);
    const isId = isIdField || isIdentifierName(text.slice(Math.max(0, at - LABEL_LENGTH_MAX), at));
    return isId && /^\d+$/.test(match) ? match : maskInRun(match);
  });
}

function isAllDigitUuid(match: string): boolean {
  return (
    match.replaceAll("-", "").length === UUID_LENGTH_DIGITS && /^\d{8}-(?:\d{4}-){3}/.test(match)
  );
}

/**
 * Mask card numbers within a run of digit groups. The run may contain more than the card number ("7 4111 1111 …"), so
 * every range of whole groups is tried, longest first.
 */
function maskInRun(run: string): string {
  const parts = run.split(/([ -])/);
  let out = "";
  for (let start = 0; start < parts.length; ) {
    const end = cardEnd(parts, start);
    out += end === undefined ? (parts[start] ?? "") : MASK;
    start = end === undefined ? start + 1 : end + 1;
  }
  return out;
}

function cardEnd(parts: readonly string[], start: number): number | undefined {
  let digits = "";
  let found: number | undefined;
  for (let end = start; end < parts.length && digits.length < CARD_DIGITS_MAX; end += 2) {
    digits += parts[end] ?? "";
    if (digits.length >= CARD_DIGITS_MIN && isCardNumber(digits)) found = end;
  }
  return found;
}

function passesLuhn(digits: string): boolean {
  let sum = 0;
  for (let place = 0; place < digits.length; place += 1) {
    const digit = Number(digits.at(-1 - place));
    const doubled = place % 2 === 1 ? digit * 2 : digit;
    sum += doubled > 9 ? doubled - 9 : doubled;
  }
  return sum % 10 === 0;
}
