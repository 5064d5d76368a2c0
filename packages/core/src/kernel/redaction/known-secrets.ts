import { memoizeByName } from "../memoize-by-name.ts";
import type { Holder } from "./declared-names.ts";
import { MASK } from "./mask.ts";
import { namesOfProperty } from "./named-values.ts";
import { wordsOf } from "./secret-keys.ts";

/**
 * The minimum length of a secret that is searched for in error messages. Shorter values would also match ordinary words
 * and numbers.
 */
const SECRET_LENGTH_MIN = 4;
/** The search takes about a second per million objects, during which the process does nothing else. */
const OBJECTS_MAX = 2_000_000;
const UNSEARCHED =
  "[not shown: the data is too large to search for secrets that this text may quote]";
const ERROR_WORD = /^(err|error|exception|failure|fault|stack|stacktrace|traceback)s?$/;

/** Whether a key names an error, as `lastError` and `failure_reason` do. */
export const isErrorKey: (key: string) => boolean = memoizeByName((key) =>
  wordsOf(key).some((word) => ERROR_WORD.test(word)),
);

type KeyTest = (key: string, value?: unknown, holder?: Holder) => boolean;
/** Returns the secrets that a text quotes. */
type SecretFinder = (text: string) => readonly string[];

/** For each value of {@link sharedData}, its finder under each test; undefined if it is too large to search. */
const SHARED = new WeakMap<object, WeakMap<KeyTest, SecretFinder | undefined>>();

/**
 * Wrap immutable data that many errors may quote, such as the context of a `forEach`. Its secrets are collected for the
 * first error only, because searching it for each would take quadratic time.
 */
export function sharedData<Data>(data: Data): () => Data {
  const read = (): Data => data;
  SHARED.set(read, new WeakMap());
  return read;
}

/** An object that is still to be searched, with the key that holds it. */
interface Pending {
  readonly part: object;
  readonly isSecret: boolean;
  readonly key: string | undefined;
}

/**
 * Collect the strings and numbers under secret keys anywhere in a context, so that they can be masked in error
 * messages. Never throws: unreadable objects are skipped.
 *
 * @param text - of the secrets in {@link sharedData}, only those that this text quotes are collected
 * @returns undefined if the context has too many objects to search
 */
export function collectSecrets(
  context: unknown,
  isSecretKey: KeyTest,
  text = "",
): ReadonlySet<string> | undefined {
  const secrets = new Set<string>();
  /** Whether each object was met under a secret key. A shared one is searched again once it is. */
  const seen = new Map<object, boolean>();
  const pending: Pending[] = [];
  const finders: (SecretFinder | undefined)[] = [];
  const visit = (part: unknown, isSecret: boolean, key: string | undefined): void => {
    if (typeof part === "object" && part !== null) {
      const wasSecret = seen.get(part);
      if (wasSecret === true || wasSecret === isSecret) return;
      seen.set(part, isSecret);
      pending.push({ part, isSecret, key });
    } else if (isSecret && (typeof part === "string" || typeof part === "number")) {
      if (String(part).length >= SECRET_LENGTH_MIN) secrets.add(String(part));
    } else if (typeof part === "string") {
      visit(documentIn(part), false, key);
    } else if (typeof part === "function") {
      const known = SHARED.get(part);
      if (known === undefined) return;
      if (!known.has(isSecretKey)) known.set(isSecretKey, finderOf(part(), isSecretKey));
      finders.push(known.get(isSecretKey));
    }
  };
  visit(context, false, undefined);
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    if (seen.size > OBJECTS_MAX) return undefined;
    const { part, isSecret, key: heldAt } = next;
    if (Array.isArray(part)) {
      for (const item of itemsOf(part)) visit(item, isSecret, "0");
      continue;
    }
    const entries = entriesOf(part);
    const holder = { key: heldAt, entries };
    for (const [key, child] of entries) {
      const isNamed = (name: string): boolean => isSecretKey(name, child);
      visit(
        child,
        isSecret || isSecretKey(key, child, holder) || namesOfProperty(key, entries).some(isNamed),
        key,
      );
    }
  }
  for (const find of finders) {
    if (find === undefined) return undefined;
    for (const secret of find(text)) secrets.add(secret);
  }
  secrets.delete(MASK);
  return secrets;
}

function finderOf(data: unknown, isSecretKey: KeyTest): SecretFinder | undefined {
  const secrets = collectSecrets(data, isSecretKey);
  if (secrets === undefined) return undefined;
  const spellings = new Set([...secrets].flatMap(spellingsOf));
  const lengths = [...new Set([...spellings].map(({ length }) => length))];
  return (text) => {
    if (spellings.size <= text.length) return [...spellings].filter((one) => text.includes(one));
    // Look up the text's substrings instead, so that the cost does not grow with the number of secrets.
    return lengths.flatMap((length) =>
      Array.from({ length: text.length - length + 1 }, (_, at) =>
        text.slice(at, at + length),
      ).filter((part) => spellings.has(part)),
    );
  };
}

/**
 * Mask every occurrence of the given secrets in a text, including JSON-escaped and URL-encoded forms. Longer secrets
 * are masked first, since one secret may contain another. If the secrets are unknown, the whole text is withheld.
 */
export function maskKnownSecrets(text: string, secrets: ReadonlySet<string> | undefined): string {
  if (secrets === undefined) return UNSEARCHED;
  const quoted = [...secrets].flatMap(spellingsOf).filter((secret) => text.includes(secret));
  const longestFirst = quoted.sort((a, b) => b.length - a.length);
  return longestFirst.reduce((masked, secret) => masked.replaceAll(secret, () => MASK), text);
}

/** The JSON document in a string, whose secrets redaction masks too. */
function documentIn(text: string): unknown {
  try {
    return /^\s*[{[]/.test(text) ? JSON.parse(text) : undefined;
  } catch {
    return undefined;
  }
}

function spellingsOf(secret: string): readonly string[] {
  if (/^[\w.-]+$/.test(secret)) return [secret];
  // Replace lone surrogates first, because `encodeURIComponent` throws on them.
  const inUrl = encodeURIComponent(secret.replace(/\p{Cs}/gu, "\uFFFD"));
  return [secret, JSON.stringify(secret).slice(1, -1), inUrl];
}

function itemsOf(list: readonly unknown[]): readonly unknown[] {
  try {
    return Object.values(list);
  } catch {
    return [];
  }
}

function entriesOf(part: object): [string, unknown][] {
  try {
    return Object.entries(part);
  } catch {
    return [];
  }
}
