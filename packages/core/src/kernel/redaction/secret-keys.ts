import { memoizeByName } from "../memoize-by-name.ts";

/** Names of secrets, written without separators: one entry covers `api_key`, `api-key`, `apiKey` and `apikey`. */
const CREDENTIALS =
  "password passwd pwd passphrase passcode secret token apikey accesskey secretkey privatekey encryptionkey " +
  "signingkey masterkey authorization authorisation auth oauth bearer credential cred cookie session signature jwt " +
  "otp totp mnemonic seedphrase recoveryphrase seed connectionstring dsn accountkey sharedkey subscriptionkey sessionid jsessionid phpsessid";
const PAYMENT =
  "pin pincode puk card cardnumber creditcard pan cvv cvc csc iban bic swift accountnumber accountno bankaccount " +
  "sortcode routingnumber routingno aba";
const PERSONAL =
  "ssn socialsecurity socialsecuritynumber nationalid taxid dob dateofbirth birthdate birthday email emailaddress " +
  "phone phonenumber telephone passport driverlicense driverlicence";

/** The secret key names that {@link createKeyTest} uses by default. */
export const DEFAULT_SECRET_KEYS: readonly string[] = `${CREDENTIALS} ${PAYMENT} ${PERSONAL}`.split(
  " ",
);

/** Names that are secret only when they are the whole key: `routingKey` and `passCount` are not secret. */
const WHOLE_KEYS = ["pass", "routing"];

/** Abbreviations that are secret at the end of a key: `DB_PASS`, but not `boardingPass`. */
const SHORT_PASSWORD =
  /(?<!\b(?:boarding|season|day|first|second|render|tests?)) pass$|\b(?:pw|(?:db|pg|ssh|store|key|require)pass)$/;

/**
 * Suffixes that are secret even without a word boundary: `accesstoken`, `userpassword`. No ordinary word ends in one.
 */
const GLUED_ENDINGS =
  /(?:password|passwd|passphrase|secret|token|apikey|privatekey|accesskey|secretkey|credential)$/;
const GLUED_BEGINNING = /^password/;

const WORD_BREAK = /[^\p{L}\p{N}]+|(?<=[\p{Ll}\p{N}])(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll})/u;
const WORDS_IN_A_NAME_MAX = 4;
/** Only this many characters of a key are examined; real field names are shorter. */
const KEY_LENGTH_MAX = 256;

/** Determines which keys are secret. */
export interface SecretKeyRules {
  /** Replaces the default names. An empty list disables redaction by key, except for `extraKeys`. */
  readonly keys?: readonly string[];
  /** Additional names to mask, ignoring case and separators. */
  readonly extraKeys?: readonly string[];
  /** Whole keys that are never masked, ignoring case and separators: `tokenCount`. */
  readonly allowedKeys?: readonly string[];
}

/** Split a key into lower-case words: `userAPIKey`, `user_api_key` and `user-api-key` are `user api key`. */
export function wordsOf(key: string): string[] {
  return key
    .slice(0, KEY_LENGTH_MAX)
    .split(WORD_BREAK)
    .filter((word) => word !== "")
    .map((word) => word.toLowerCase());
}

/**
 * Create the predicate for secret keys. A key is secret if a run of its consecutive words forms a secret name, so
 * `card_number` is and `discard` is not. A trailing plural or number is ignored.
 */
export function createKeyTest(rules: SecretKeyRules = {}): (key: string) => boolean {
  const { keys, extraKeys = [] } = rules;
  const names = new Set([...(keys ?? DEFAULT_SECRET_KEYS), ...extraKeys].map(joined));
  const wholeKeys = new Set(keys === undefined ? WHOLE_KEYS : []);
  const isAllowed = createAllowedTest(rules);
  const glued = keys === undefined;

  return memoizeByName((key) => {
    const words = wordsOf(key);
    const whole = words.join("");
    if (isAllowed(key)) return false;
    if (wholeKeys.has(whole) || (glued && SHORT_PASSWORD.test(words.join(" ")))) return true;
    return words.some(
      (_word, at) => startsName(words.slice(at), names) || (glued && isGlued(words[at] ?? "")),
    );
  });
}

/** Create the predicate for the keys that `allowedKeys` exempts. */
export function createAllowedTest({ allowedKeys = [] }: SecretKeyRules): (key: string) => boolean {
  const allowed = new Set(allowedKeys.map(joined));
  return allowed.size === 0 ? () => false : memoizeByName((key) => allowed.has(joined(key)));
}

/** Whether a name is one of the default secret names, with no other word: `card` and `api_keys`, but not `chargeCard`. */
export function isSecretWord(name: string): boolean {
  return [joined(name), singular(joined(name))].some((one) => DEFAULT_SECRET_KEYS.includes(one));
}

function startsName(words: readonly string[], names: ReadonlySet<string>): boolean {
  let name = "";
  for (const word of words.slice(0, WORDS_IN_A_NAME_MAX)) {
    name += word;
    if (names.has(name) || names.has(singular(name))) return true;
  }
  return false;
}

function isGlued(word: string): boolean {
  return GLUED_ENDINGS.test(singular(word)) || GLUED_BEGINNING.test(word);
}

function singular(name: string): string {
  return name.replace(/\d{1,8}$/, "").replace(/s$/, "");
}

function joined(name: string): string {
  return wordsOf(name).join("");
}
