import { caseVariants } from "./search-key.ts";

/** The separators that `sagascope.error_words` splits on. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: control characters separate words too
const BETWEEN_WORDS = /[\u0000-/:-@[-`{-\u00BF\u2000-\u206F\u3000-\u303F]+/;
const WORD_CHARACTERS_MAX = 60;
const WORDS_MAX = 12;
/**
 * The minimum length of the search text, because a shorter text matches too many errors to be useful. Also the minimum
 * length at which the last word is matched as a prefix.
 */
const CHARACTERS_MIN = 3;

function wordsOf(text: string): string[] {
  return text
    .split(BETWEEN_WORDS)
    .filter((word) => word !== "")
    .slice(0, WORDS_MAX)
    .map((word) => [...word].slice(0, WORD_CHARACTERS_MAX).join(""));
}

/**
 * A `tsquery` for errors that contain every word of a text, with the last word as a prefix. Undefined if the text is
 * too short.
 */
export function errorQueryOf(text: string): string | undefined {
  const words = wordsOf(text);
  if (words.join("").length < CHARACTERS_MIN) return undefined;
  const terms = words.map((word, at) => {
    const open = at === words.length - 1 && word.length >= CHARACTERS_MIN ? ":*" : "";
    return `(${caseVariants(word)
      .map((variant) => `'${variant}'${open}`)
      .join(" | ")})`;
  });
  return terms.join(" & ");
}

/**
 * Whether an error, masked by the current rules, still contains every word of the text. The check is needed because the
 * index holds errors as they were masked at capture, possibly under older rules.
 */
export function showsWords(shown: string, text: string): boolean {
  const lower = shown.toLowerCase();
  return wordsOf(text).every((word) => lower.includes(word.toLowerCase()));
}
