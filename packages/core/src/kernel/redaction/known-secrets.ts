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
 * @returns undefined if the context has too many objects to search
 */
export function collectSecrets(
  context: unknown,
  isSecretKey: (key: string, value?: unknown, holder?: Holder) => boolean,
): ReadonlySet<string> | undefined {
  const secrets = new Set<string>();
  /** Whether each object was met under a secret key. A shared one is searched again once it is. */
  const seen = new Map<object, boolean>();
  const pending: Pending[] = [];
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
  secrets.delete(MASK);
  return secrets;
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
