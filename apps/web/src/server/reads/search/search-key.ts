/**
 * Spaces and ASCII punctuation, written as the body of a regular expression character class that means the same in
 * JavaScript and PostgreSQL.
 */
export const SEPARATORS = " -/:-@\\[-`{-~";

const SEPARATOR = new RegExp(`[${SEPARATORS}]`, "g");
const QUOTES = /^[\s"'`‘’“”„«»#]+|[\s"'`‘’“”„«»]+$/g;

/**
 * Normalize a subject for comparison in searches: lower-case ASCII letters and remove separators.
 * `sagascope.search_key` is the same function in SQL.
 */
export function searchKeyOf(text: string): string {
  return lowerAscii(text).replace(SEPARATOR, "");
}

/** Lower-case only ASCII letters, like PostgreSQL's `lower` under the C collation. */
export function lowerAscii(text: string): string {
  return text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase());
}

/** Strip surrounding quotes and a leading `#` from a text. */
export function unquoted(text: string): string {
  return text.replace(QUOTES, "").replace(/\s+/g, " ");
}

/**
 * The spellings of a text to search for. The indexes ignore case only for ASCII letters, so other letters are tried as
 * typed, in lower case, in upper case and capitalised.
 */
export function caseVariants(text: string): string[] {
  const lower = text.toLowerCase();
  const capitalised = lower.replace(/(?<!\p{L})\p{L}/gu, (letter) => letter.toUpperCase());
  return [...new Set([text, lower, text.toUpperCase(), capitalised].map(lowerAscii))];
}
