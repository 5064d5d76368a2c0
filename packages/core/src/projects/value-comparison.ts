// When two values of a searchable field are equal. An index key only finds candidates: Anna Berg and Ann Aberg have the same.

const NAME = /^[\p{L}\p{M}][\p{L}\p{M}\p{Zs}.,'’"-]*$/u;
const SEVERAL_WORDS = /\p{Zs}/u;
/** A single word may be an id, unless its field is named like `lastName`. */
const NAME_FIELD = /(?<!(?:user|login|file)[_-]?)name$/i;
const ID_FIELD = /(?:(?:^|[._-])id|Id|ID)s?$/;
const OUTER_SPACE = "[\\s\\u00a0]*";

/** Whether a text is a name or an e-mail address. In anything else case may matter: `cus_Ab12` is not `cus_aB12`. */
export function ignoresCase(text: string, field = ""): boolean {
  if (/^[^\s@]+@[^\s@]+$/.test(text)) return true;
  return NAME.test(text) && (SEVERAL_WORDS.test(text) || NAME_FIELD.test(field));
}

/** Whether a value may be a person's name. That includes a single word, as in Chinese, unless its field is named like `userId`. */
export function mayBeName(text: string, field = ""): boolean {
  return NAME.test(text) && (SEVERAL_WORDS.test(text) || !ID_FIELD.test(field));
}

/**
 * A regular expression for the values that equal this one, in composed or decomposed form and without outer spaces. It
 * lists each letter's cases, so that it means the same in JavaScript and, with `~`, in every locale of PostgreSQL.
 */
export function equalValuePattern(value: string, field?: string): string {
  const text = plainOf(value);
  const isCaseless = ignoresCase(text, field);
  const characters = [...text].map((character) => {
    const cases = isCaseless ? casesOf(character) : [character];
    const forms = new Set(cases.flatMap((one) => [one, one.normalize("NFD")]));
    const escaped = [...forms].map((one) => one.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
    return forms.size === 1 ? escaped[0] : `(?:${escaped.join("|")})`;
  });
  return `^${OUTER_SPACE}${characters.join("")}${OUTER_SPACE}$`;
}

/** {@link equalValuePattern} as a function. */
export function equalsValue(value: string, field?: string): (other: string) => boolean {
  const pattern = new RegExp(equalValuePattern(value, field));
  return (other) => pattern.test(plainOf(other));
}

/** The index stores a control character as a space. */
function plainOf(value: string): string {
  return value
    .replace(/[\p{Cc}\p{Cs}]/gu, " ")
    .trim()
    .normalize("NFC");
}

/** `ß` is not `SS`, and Turkish `ı` is not `i`. */
function casesOf(character: string): string[] {
  if ("σςΣ".includes(character)) return [..."σςΣ"];
  const others = [character.toLowerCase(), character.toUpperCase()];
  return [character, ...others.filter((one) => [...one].length === 1)];
}
