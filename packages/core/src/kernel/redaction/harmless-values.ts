import { memoizeByName } from "../memoize-by-name.ts";
import { wordsOf } from "./secret-keys.ts";

const QUANTITY =
  /(?:^| )(?:count|length|size|limit|ttl|timeout|attempts|retries|ms|seconds|minutes|days|duration|expires in)$|^(?:num|number of) \w+s$|(?:^| )(?:max|min|total|input|output|prompt|completion|cached|reasoning|active) (?:tokens|sessions)$|s (?:used|sent|left|remaining)$/;
const IDENTIFIER =
  /(?:^| )(?:ids?|(?:correlation|causation|order)id|subject|partitionkey|barcodes?|ean(?:13)?|gtin(?:1[34])?|upc|isbn|imei|sku|offset|sequence|(?:order|invoice|tracking|serial|shipment)(?: number| no)?)$/;
const CARD_WORD = /\b(?:card|pan|cc)\b/;
/** Words that begin an explanation, as in "token: expired". */
const CAUSE =
  /^(?:expired|invalid|missing|required|declined|denied|refused|rejected|revoked|failed|malformed|mismatch|incorrect|wrong|unknown|unauthorized|forbidden|unavailable|unexpected|insufficient|blocked|locked|closed|empty|timeout|timed|connection|permission|context|not|no|must|too|is|has|cannot|could|unable|expected|undefined|null)[.:!)]?$/i;

const phraseOf = memoizeByName((key: string) => wordsOf(key).join(" "));

/**
 * Whether a value is a boolean or a count, which describes a secret without revealing it: `emailVerified`,
 * `tokenCount`.
 */
export function isFlagOrCount(key: string, value: unknown): boolean {
  return typeof value === "boolean" || (typeof value === "number" && QUANTITY.test(phraseOf(key)));
}

/**
 * Whether a name labels an id or a barcode. One in ten such numbers passes the Luhn check, and would otherwise risk
 * being masked as a card number.
 */
export function isIdentifierName(name: string): boolean {
  const phrase = phraseOf(name);
  return IDENTIFIER.test(phrase) && !CARD_WORD.test(phrase);
}

/** Whether a word describes a failure, such as "expired". */
export function isCauseWord(word: string): boolean {
  return CAUSE.test(word);
}
