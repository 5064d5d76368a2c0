import { memoizeByName } from "../memoize-by-name.ts";
import type { Holder } from "./declared-names.ts";
import { MASK } from "./mask.ts";
import { wordsOf } from "./secret-keys.ts";

const STREET_KEY =
  /(?:^| )(?:street ?(?:name|number|no|address|lines?)?|stra(?:ss|ß)e|house ?(?:number|no)|addr(?:ess)? ?lines?|apartment|po ?box) ?\d?$|(?:^| )(?:addr|address) ?\d$|^line ?\d$/;
/** Names whose value may also be an object with a city, or the address of a host, a queue or a wallet. */
const ADDRESS_KEY = /(?:^| )(?:addr|address|addresses|(?:ship|bill|deliver) to)$/;
const LINES_KEY = /^lines?$/;
const POSTAL_TEXT = /\S\s+\S|[^\0-\x7f]/;

const kindOf = memoizeByName((key: string) => {
  const phrase = wordsOf(key).join(" ");
  if (STREET_KEY.test(phrase)) return "street";
  if (ADDRESS_KEY.test(phrase)) return "address";
  return LINES_KEY.test(phrase) ? "lines" : "other";
});

/** Whether a name alone says that its value is a line of a street address. */
export function isStreetKey(key: string): boolean {
  return kindOf(key) === "street";
}

/** Whether a property holds lines of a street address. Without a value, whether it can. */
export function holdsStreetLines(key: string, value?: unknown, holder?: Holder): boolean {
  const kind = kindOf(key);
  if (kind === "other") return false;
  if (value === undefined) return true;
  if (kind === "street") return value !== null && value !== "" && typeof value !== "boolean";
  if (kind === "lines" && kindOf(holder?.key ?? "") !== "address") return false;
  const parts = Array.isArray(value) ? value : [value];
  return parts.some((part) => typeof part === "string" && POSTAL_TEXT.test(part));
}

/** A house number with a street's name, as English, Germanic and Romance languages write them. Every repetition is bounded. */
const STREET = new RegExp(
  `(?<![\\p{L}\\p{N}-])(?:${[
    /\d{1,5}[A-Za-z]?,? (?:(?:\p{Lu}[\p{L}'.-]{0,24}|\d{1,3}(?:st|nd|rd|th)) ){1,4}(?:Street|St|Road|Rd|Lane|Ln|Avenue|Ave|Boulevard|Blvd|Drive|Court|Way|Place|Square|Terrace|Crescent|Parkway|Highway|STREET|ROAD|LANE|AVENUE)/u,
    /\p{Lu}[\p{L}-]{1,40}(?:stra(?:ss|ß)e|str\.|weg|gasse|platz|allee|straat|laan|gracht|gatan|vägen|vej|gade|[ -](?:Stra(?:ss|ß)e|Str\.|Weg|Platz|Allee)) ?\d{1,4}[a-z]?/u,
    /\d{1,4},? (?:[Rr]ue|avenue|boulevard|impasse|chemin|allée) (?:(?:de|du|des|la|le) ){0,2}(?:[dl]')?\p{Lu}[\p{L}-]{1,24}(?: \p{Lu}[\p{L}-]{1,24}){0,3}/u,
    /(?:Calle|Avenida|Rua|Viale|Piazza) (?:\p{L}{1,24},? ){1,5}\d{1,4}/u,
  ]
    .map(({ source }) => source)
    .join("|")})(?![\\p{L}\\p{N}])`,
  "gu",
);

/** What has the form of a street line in a text. */
export function streetLinesIn(text: string): readonly string[] {
  return text.match(STREET) ?? [];
}

/** Mask what has the form of a street line in a text. */
export function maskStreetLines(text: string): string {
  return /\d/.test(text) && text.includes(" ") ? text.replace(STREET, MASK) : text;
}
