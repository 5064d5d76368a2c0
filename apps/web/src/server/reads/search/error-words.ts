import { isWholeAddressIn } from "@sagascope/core/internal";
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

function wordsOf(text: string, wordsMax = WORDS_MAX): string[] {
  return text
    .split(BETWEEN_WORDS)
    .filter((word) => word !== "")
    .slice(0, wordsMax)
    .map((word) => [...word].slice(0, WORD_CHARACTERS_MAX).join(""));
}

function isPrefix(word: string, at: number, words: readonly string[]): boolean {
  return at === words.length - 1 && word.length >= CHARACTERS_MIN;
}

/**
 * A `tsquery` for errors that contain every word of a text, with the last word as a prefix. Undefined if the text is
 * too short.
 */
export function errorQueryOf(text: string): string | undefined {
  const words = wordsOf(text);
  if (words.join("").length < CHARACTERS_MIN) return undefined;
  const terms = words.map((word, at) => {
    const open = isPrefix(word, at, words) ? ":*" : "";
    return `(${caseVariants(word)
      .map((variant) => `'${variant}'${open}`)
      .join(" | ")})`;
  });
  return terms.join(" & ");
}

/**
 * Whether a text may find an error that the index has proposed. The index also has words that are masked when shown, so
 * the text must match the shown error as {@link errorQueryOf} does, or be a whole address in it.
 *
 * @param error.stored - with its secrets masked by the current rules, but not its addresses
 */
export function findsError(
  text: string,
  error: { readonly shown: string; readonly stored: string },
): boolean {
  const shown = wordsOf(error.shown.toLowerCase(), Number.POSITIVE_INFINITY);
  const isShown = wordsOf(text.toLowerCase()).every((word, at, words) =>
    isPrefix(word, at, words) ? shown.some((one) => one.startsWith(word)) : shown.includes(word),
  );
  return isShown || isWholeAddressIn(error.stored, text);
}

/** Whether a text that is shown contains every word of a search text. */
export function showsWords(shown: string, text: string): boolean {
  const lower = shown.toLowerCase();
  return wordsOf(text).every((word) => lower.includes(word.toLowerCase()));
}
