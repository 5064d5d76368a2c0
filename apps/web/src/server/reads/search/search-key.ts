/** Spaces and ASCII punctuation, as the body of a character class that JavaScript and PostgreSQL read alike. */
export const SEPARATORS = " -/:-@\\[-`{-~";

const SEPARATOR = new RegExp(`[${SEPARATORS}]`, "g");
const QUOTES = /^[\s"'`‘’“”„«»#]+|[\s"'`‘’“”„«»]+$/g;

/** A subject as search compares it. `sagascope.search_key` is the same function in SQL. */
export function searchKeyOf(text: string): string {
  return lowerAscii(text).replace(SEPARATOR, "");
}

/** PostgreSQL's `lower` under the C collation. */
export function lowerAscii(text: string): string {
  return text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase());
}

/** A text without the quotes and `#` around it. */
export function unquoted(text: string): string {
  return text.replace(QUOTES, "").replace(/\s+/g, " ");
}

/** The indexes fold only ASCII letters, so other letters are tried as typed, in lower case, in upper case and capitalised. */
export function caseVariants(text: string): string[] {
  const lower = text.toLowerCase();
  const capitalised = lower.replace(/(?<!\p{L})\p{L}/gu, (letter) => letter.toUpperCase());
  return [...new Set([text, lower, text.toUpperCase(), capitalised].map(lowerAscii))];
}
