/** The placeholder for erased text. */
export const ERASED = "[erased]";

/**
 * Word characters. Scripts without spaces between words are excluded, so that a name in such a script is found inside a
 * sentence.
 */
const WORD = "0-9A-Za-z\\u00c0-\\u024f";
/**
 * Characters that join the parts of one name: `order-1` does not match inside `order-1-b`, nor `li@x.org` inside
 * `a.li@x.org`.
 */
const JOINER = "_.@\\-";
/** `jo+li@x.org` and `o'li@x.org` are other addresses than `li@x.org`. */
const ADDRESS_JOINER = `${JOINER}+'`;
const before = (joiner: string): string =>
  `(^|[^${WORD}${joiner}]|(?:^|[^${WORD}])[${joiner}]|\\\\[nrt]|%[0-9A-F][0-9A-F])`;
const AFTER = `($|[^${WORD}${JOINER}]|[${JOINER}](?:$|[^${WORD}]))`;
/**
 * The maximum number of regular expressions, and the usual number of terms in each. PostgreSQL caches only 32 compiled
 * expressions, and rejects very large ones.
 */
const PATTERNS_MAX = 24;
const TERMS_PER_PATTERN = 25;

/** Whether a term is specific enough to search for in free text. Terms such as `42` and `DE` occur everywhere. */
export function isDistinctive(term: string): boolean {
  if (!/\p{L}/u.test(term)) return term.length >= 6;
  return Buffer.byteLength(term) >= 4;
}

/**
 * Regular expressions that find any of the terms as a whole word, case-insensitively, also inside JSON or a URL. They
 * behave the same in PostgreSQL (with `~*`) and in JavaScript.
 */
export function mentionPatterns(terms: readonly string[]): string[] {
  const distinct = [...new Set(terms.filter(isDistinctive))];
  const size = Math.max(TERMS_PER_PATTERN, Math.ceil(distinct.length / PATTERNS_MAX));
  const patternsOf = (group: readonly string[], joiner: string): string[] =>
    Array.from({ length: Math.ceil(group.length / size) }, (_, at) => {
      const spellings = group.slice(at * size, (at + 1) * size).flatMap(spellingsOf);
      return `${before(joiner)}(?:${spellings.join("|")})${AFTER}`;
    });
  const isAddress = (term: string): boolean => term.includes("@");
  return [
    ...patternsOf(
      distinct.filter((term) => !isAddress(term)),
      JOINER,
    ),
    ...patternsOf(distinct.filter(isAddress), ADDRESS_JOINER),
  ];
}

/** A regular expression for JSON text in which a dotted path has exactly this value. */
export function fieldPattern(field: string, value: string): string {
  const path = field.split(".").map((name) => `"${literal(name)}"\\s*:`);
  return `${path.join(".*")}\\s*"?(?:${spellingsOf(value).join("|")})"?\\s*[,}]`;
}

/** A regular expression for JSON text that has the last name of any of these dotted paths as a key. */
export function keyPattern(fields: readonly string[]): string {
  return `"(?:${fields.map((field) => literal(field.replace(/^.*\./, ""))).join("|")})"\\s*:`;
}

/** Replace each mention with `ERASED`. */
export function withoutMentions(text: string, patterns: readonly string[]): string {
  const replaceAll = (within: string) =>
    patterns.reduce((rest, one) => rest.replace(new RegExp(one, "gi"), `$1${ERASED}$2`), within);
  // Replace twice, because a match consumes the separator after it, which the next mention may need in order to match.
  return replaceAll(replaceAll(text));
}

function spellingsOf(term: string): string[] {
  const json = JSON.stringify(term).slice(1, -1);
  const asciiJson = json.replace(
    /[\u0080-\uffff]/g,
    (unit) => `\\u${digits(unit.charCodeAt(0), 16, 4)}`,
  );
  const form = new URLSearchParams({ q: term }).toString().slice("q=".length);
  const all = [
    term,
    term.normalize("NFD"),
    json,
    asciiJson,
    ...[term, json].map(asBytes),
    encodeURIComponent(term),
    form,
  ];
  return [...new Set(all)].map(literal);
}

/** The text as PostgreSQL's `encode(…, 'escape')` prints it. */
function asBytes(text: string): string {
  return [...Buffer.from(text.replaceAll("\\", "\\\\"))]
    .map((byte) => (byte < 128 ? String.fromCharCode(byte) : `\\${digits(byte, 8, 3)}`))
    .join("");
}

function digits(value: number, radix: number, length: number): string {
  return value.toString(radix).padStart(length, "0");
}

/**
 * Escape text for a regular expression. Non-ASCII letters are listed in both cases, because a database with the C
 * locale case-folds only ASCII.
 */
function literal(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]|[\u0080-\uffff]/g, (character) => {
    if (character < "\u0080") return `\\${character}`;
    const cases = new Set([character, character.toLowerCase(), character.toUpperCase()]);
    return cases.size === 1
      ? character
      : `[${[...cases].filter((one) => one.length === 1).join("")}]`;
  });
}
