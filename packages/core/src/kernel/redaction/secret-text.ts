import { maskCardNumbers } from "./card-numbers.ts";
import { maskEmailAddresses } from "./email-addresses.ts";
import { maskIbans } from "./ibans.ts";
import { MASK } from "./mask.ts";
import { maskQueryParameters } from "./query-parameters.ts";
import { maskPairs, type SecretTextRules } from "./secret-pairs.ts";
import { VENDOR_TOKEN } from "./vendor-tokens.ts";

// The text is untrusted, so every pattern must run in linear time: each starts at a boundary, and is either bounded or
// stops at the first unexpected character.
const PRIVATE_KEY =
  /-----BEGIN [A-Z0-9 ]{0,40}PRIVATE KEY(?: BLOCK)?-----[\s\S]*?(?:-----END [A-Z0-9 ]{0,40}PRIVATE KEY(?: BLOCK)?-----|$)/g;
const JWT = /(?<![A-Za-z0-9_-])eyJ[A-Za-z0-9_-]{5,}\.[A-Za-z0-9_-]{5,}(?:\.[A-Za-z0-9_-]*){0,3}/g;
const AUTH_SCHEME = /(?<![\w-])(bearer|basic)(\s{1,8})([A-Za-z0-9._~+/-]{8,}={0,2})/gi;
/**
 * Matches the password in a URL. The user name may be an email address. The password may contain a slash, unless the
 * text looks like a port followed by a path.
 */
const URL_PASSWORD =
  /(:(?:\\?\/){2}[^\s/:[]{0,256}:)(?:[^\s/]{1,2048}|(?!\d{1,5}[/,])[^\s@"]{1,256})@/g;
const URL_TOKEN =
  /(nats:\/\/(?=[^\s/:@]{1,256}@[^\s@]{1,256}(?:\s|$))|https?:\/\/(?=\w{20}))[^\s/:@]{1,256}@/g;
/**
 * Credentials recognized by their position: Go's MySQL DSN, Oracle's JDBC URL, curl, the mysql and Redis clients, and
 * SQL.
 */
const POSITIONAL = [
  /(\w:)[^\s:]{1,128}(?=@(?:tcp|unix)\()/g,
  /(jdbc:oracle:\w{1,8}:\w{1,64}\/)[^\s@]{1,128}(?=@)/g,
  /(\bcurl (?:[^\r\n]{0,256}? )?(?:-u ?|--user[ =])["']?[^\s:]{0,64}:)[^\s"']+/g,
  /(\bmysql\w{0,8} (?:[^\r\n]{0,256}? )?-p)\S+/g,
  /(\bredis-cli (?:[^\r\n]{0,256}? )?-a )\S+/g,
  /(\b(?:password|identified by) ')[^']{1,256}(?=')/gi,
];

/**
 * Distinguishes a credential from prose such as "bearer authentication": a credential contains a digit, a symbol or an
 * inner capital, or is long.
 */
const LOOKS_RANDOM = /\d|[_+=]|[a-z][A-Z]|^.{24,}$/;

/**
 * Fast path for most keys and many values. No secret pattern matches a UUID, a time, a code of up to 12 characters, or a
 * few short words.
 */
const PLAIN = new RegExp(
  `^(?:${[
    /[0-9a-f]{8}-(?:[0-9a-f]{4}-){3}[0-9a-f]{12}/,
    /(?:[A-Za-z0-9]|[ -](?=[A-Za-z0-9])){0,12}/,
    /(?:(?![Bb][Ee][Aa][Rr][Ee][Rr] |[Bb][Aa][Ss][Ii][Cc] )[A-Za-z]{1,16}(?: |$)){1,8}/,
    /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,9})?Z/,
  ]
    .map(({ source }) => source)
    .join("|")})$`,
);

/** Matches wherever a pattern of {@link maskShapes} does, so that one scan clears most texts. */
const ANY_SHAPE = new RegExp(
  [PRIVATE_KEY, JWT, AUTH_SCHEME, URL_PASSWORD, URL_TOKEN, VENDOR_TOKEN, ...POSITIONAL]
    .map(({ source }) => source)
    .join("|"),
  "i",
);

/** Every IBAN and card number has at least this many characters, and two consecutive digits. */
const NUMBER_LENGTH_MIN = 13;

/**
 * Mask secrets that are recognizable by pattern: private keys, tokens, passwords in URLs, key-value pairs, IBANs, card
 * numbers, the parameters of failed queries and e-mail addresses.
 */
export function maskSecretText(text: string, rules: SecretTextRules): string {
  return PLAIN.test(text) ? text : maskEveryPattern(text, rules);
}

/** {@link maskSecretText} without its fast path. */
export function maskEveryPattern(text: string, rules: SecretTextRules): string {
  const unquoted = maskQueryParameters(text);
  const paired = maskPairs(ANY_SHAPE.test(unquoted) ? maskShapes(unquoted) : unquoted, rules);
  const mayHaveNumber = paired.length >= NUMBER_LENGTH_MIN && /\d\d/.test(paired);
  const numbered = mayHaveNumber ? maskCardNumbers(maskIbans(paired), rules.field) : paired;
  return rules.emails ? maskEmailAddresses(numbered) : numbered;
}

function maskShapes(text: string): string {
  const shaped = text
    .replace(PRIVATE_KEY, MASK)
    .replace(JWT, MASK)
    .replace(AUTH_SCHEME, maskAuthScheme)
    .replace(URL_PASSWORD, `$1${MASK}@`)
    .replace(URL_TOKEN, `$1${MASK}@`)
    .replace(VENDOR_TOKEN, MASK);
  return POSITIONAL.reduce((left, pattern) => left.replace(pattern, `$1${MASK}`), shaped);
}

function maskAuthScheme(match: string, scheme: string, space: string, value: string): string {
  return LOOKS_RANDOM.test(value) ? `${scheme}${space}${MASK}` : match;
}
