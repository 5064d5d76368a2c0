import { MASK } from "./mask.ts";
import { orUuid } from "./skipping-uuids.ts";

/** IBAN length by country, from the SWIFT registry. */
const LENGTHS =
  "AD24AE23AL28AT20AZ28BA20BE16BG22BH22BR29BY28CH21CR22CY28CZ24DE22DK18DO28EE20EG29ES24FI18FO18FR27GB22GE22" +
  "GI23GL18GR27GT28HR21HU28IE22IL23IQ23IS26IT27JO30KW30KZ20LB28LC32LI21LT20LU20LV21LY25MC27MD24ME22MK19MR27" +
  "MT31MU30NL18NO15PK24PL28PS29PT25QA29RO24RS22SA24SC31SD18SE24SI19SK24SM27ST25SV28TL23TN24TR26UA29VA22VG24XK20";

const LENGTH_BY_COUNTRY: ReadonlyMap<string, number> = new Map(
  [...LENGTHS.matchAll(/([A-Z]{2})(\d{2})/g)].map(([, country = "", length]) => [
    country,
    Number(length),
  ]),
);

/** UUIDs are matched first so that they can be skipped: the last groups of about one in 8,500 form a valid IBAN. */
const startOrUuid = orUuid(/(?<![a-z0-9])([a-z]{2})\d{2}/gi);
const ALPHANUMERIC = /^[A-Za-z0-9]$/;

/** Mask IBANs with a valid checksum (ISO 13616), including those written in groups. */
export function maskIbans(text: string): string {
  let out = "";
  let copied = 0;
  for (const { 1: country = "", index } of text.matchAll(startOrUuid(text))) {
    const end = index < copied ? undefined : ibanEnd(text, index, country.toUpperCase());
    if (end === undefined) continue;
    out += text.slice(copied, index) + MASK;
    copied = end;
  }
  return out + text.slice(copied);
}

/** The end offset of the IBAN that begins at `start`, or undefined if there is none. */
function ibanEnd(text: string, start: number, country: string): number | undefined {
  const length = LENGTH_BY_COUNTRY.get(country);
  if (length === undefined) return undefined;
  let iban = "";
  let at = start;
  while (iban.length < length) {
    const character = text[at] ?? "";
    const separator = character === " " || character === "-";
    if (ALPHANUMERIC.test(character)) iban += character;
    else if (!separator || text[at - 1] === character) return undefined;
    at += 1;
  }
  return ALPHANUMERIC.test(text[at] ?? "") || !passesMod97(iban.toUpperCase()) ? undefined : at;
}

function passesMod97(iban: string): boolean {
  const digits = [...iban.slice(4), ...iban.slice(0, 4)]
    .map((character) => Number.parseInt(character, 36))
    .join("");
  let rest = 0;
  for (const digit of digits) rest = (rest * 10 + Number(digit)) % 97;
  return rest === 1;
}
