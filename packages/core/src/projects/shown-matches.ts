// What a search may find. The indexes hold addresses that are masked when shown, and a reader who could find one by its
// beginning could spell it out letter by letter. So an index only proposes candidates, and these functions decide.
import { isJsonObject } from "../kernel/json.ts";
import { MASK } from "../kernel/redaction/mask.ts";
import { addressesIn } from "../kernel/redaction/personal-data.ts";
import { redactWhatFits } from "../kernel/redaction/redact-what-fits.ts";
import type { Redactor } from "../kernel/redaction/redactor.ts";
import { streetLinesIn } from "../kernel/redaction/street-lines.ts";
import { addressOf, fieldKeyOf, fieldKeysOf } from "./searchable-fields.ts";
import { equalsValue } from "./value-comparison.ts";

/** A shorter text matches only a value's last words. */
export const PREFIX_MIN = 3;

/** How a text matches a value: it equals the value, it has the letters of the value's last words, or it begins some words. */
export type FieldFit = "equal" | "words" | "beginning";

/** Mask a value from the search index as it is masked in its place, which is a dotted path. */
export function shownFieldValue(field: string, value: string, redactor: Redactor): string {
  const placed = field.split(".").reduceRight<unknown>((inner, name) => ({ [name]: inner }), value);
  let shown = redactWhatFits(redactor, placed).value;
  while (isJsonObject(shown)) shown = Object.values(shown)[0] ?? MASK;
  return String(shown);
}

/**
 * A test of how a text matches the values of a field. What is masked in `shown` matches only as a whole.
 */
export function createFitTest(
  text: string,
  field: string,
): (value: string, shown: string) => FieldFit | undefined {
  const key = fieldKeyOf(text);
  const isEqual = equalsValue(text, field);
  return (value, shown) => {
    if (isEqual(value)) return "equal";
    const isMasked = shown !== value;
    // Punctuation distinguishes e-mail addresses, but not streets.
    if (isMasked && !value.includes("@") && fieldKeyOf(value) === key) return "words";
    if (isMasked && isWholeAddressIn(value, text)) return "words";
    const pieces = (isMasked ? shown.split(MASK) : [shown]).map(fieldKeysOf);
    if (pieces.at(-1)?.includes(key)) return "words";
    const isBegun = key.length >= PREFIX_MIN && pieces.flat().some((one) => one.startsWith(key));
    return isBegun ? "beginning" : undefined;
  };
}

/** Whether a search text is the whole of an e-mail address or street line in a stored text. */
export function isWholeAddressIn(stored: string, text: string): boolean {
  const address = addressOf(text);
  if (address !== undefined) return addressesIn(stored).some((one) => addressOf(one) === address);
  return streetLinesIn(stored).some((line) => fieldKeyOf(line) === fieldKeyOf(text));
}
