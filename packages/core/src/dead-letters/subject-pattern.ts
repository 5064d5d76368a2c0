/** Spaces and ASCII punctuation, in a syntax that JavaScript and PostgreSQL read alike. */
const SEPARATOR = "[ -/:-@\\[-`{-~]";
const SEPARATORS = new RegExp(SEPARATOR, "g");
const AT_EDGE = new RegExp(`^${SEPARATOR}|${SEPARATOR}$`);
const QUOTES = /^[\s"'`‘’“”„«»#]+|[\s"'`‘’“”„«»]+$/g;
const WORDS = /\d+|[^ -@[-`{-~]+/g;

/**
 * A regular expression, to be used case-insensitively, for the subjects that contain a text. As in the console's search, quotes and
 * separators are ignored: `Order #42` finds `order-42`. Two numbers stay apart, and a text that begins or ends with a
 * separator, such as `order-4-`, is matched only as written.
 */
export function subjectPattern(text: string): string {
  const plain = text.replace(QUOTES, "").replace(/\s+/g, " ");
  if (plain === "" || AT_EDGE.test(plain)) return text.replace(SEPARATORS, "\\$&");
  return (plain.match(WORDS) ?? []).reduce((pattern, word) => {
    const repeat = /\d$/.test(pattern) && /^\d/.test(word) ? "+" : "*";
    return `${pattern}${SEPARATOR}${repeat}${word}`;
  });
}
