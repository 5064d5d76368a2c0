/** Spaces and ASCII punctuation, in a syntax that JavaScript and PostgreSQL read alike. */
const SEPARATOR = "[ -/:-@\\[-`{-~]";
const SEPARATORS = new RegExp(SEPARATOR, "g");
const AT_EDGE = new RegExp(`^${SEPARATOR}|${SEPARATOR}$`);
const QUOTES = /^[\s"'`‘’“”„«»#]+|[\s"'`‘’“”„«»]+$/g;
const WORDS = /\d+|[^ -@[-`{-~]+/g;

/**
 * Build a regular expression that matches the subjects containing `text`; use it case-insensitively. As in the
 * console's search, a phrase ignores quotes and separators: `Order #42` finds `order-42`. Adjacent numbers are never
 * joined. A single word is matched literally, because scripts use it to select dead letters to replay or purge, and
 * `order-42` must not select the dead letters of `order_42`.
 */
export function subjectPattern(text: string): string {
  const plain = text.replace(QUOTES, "").replace(/\s+/g, " ");
  const asWritten = (word: string): string => word.replace(SEPARATORS, "\\$&");
  if (plain === "" || AT_EDGE.test(plain)) return asWritten(text);
  if (!plain.includes(" ")) return asWritten(plain);
  return (plain.match(WORDS) ?? []).reduce((pattern, word) => {
    const repeat = /\d$/.test(pattern) && /^\d/.test(word) ? "+" : "*";
    return `${pattern}${SEPARATOR}${repeat}${word}`;
  });
}
