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
const PARTS_MAX = 200_000;
const ERROR_WORD = /^(err|error|exception|failure|fault|stack|stacktrace|traceback)s?$/;

/** Whether a key names an error, as `lastError` and `failure_reason` do. */
export const isErrorKey: (key: string) => boolean = memoizeByName((key) =>
  wordsOf(key).some((word) => ERROR_WORD.test(word)),
);

/**
 * Collect the strings and numbers under secret keys anywhere in a context, so that they can be masked in error
 * messages. Never throws: unreadable objects are skipped.
 */
export function collectSecrets(
  context: unknown,
  isSecretKey: (key: string, value?: unknown, holder?: Holder) => boolean,
): ReadonlySet<string> {
  const secrets = new Set<string>();
  const seen = new Set<object>();
  const queue: { readonly part: unknown; readonly secret: boolean; readonly key?: string }[] = [
    { part: context, secret: false },
  ];
  for (let at = 0; at < queue.length && at < PARTS_MAX; at += 1) {
    const { part, secret, key: heldAt } = queue[at] ?? {};
    if (typeof part === "object" && part !== null) {
      if (seen.has(part)) continue;
      seen.add(part);
      const entries = entriesOf(part);
      for (const [key, child] of entries) {
        const isSecret =
          secret === true ||
          isSecretKey(key, child, { key: heldAt, entries }) ||
          namesOfProperty(key, entries).some((name) => isSecretKey(name, child));
        queue.push({ part: child, secret: isSecret, key });
      }
    } else if (secret && (typeof part === "string" || typeof part === "number")) {
      if (String(part).length >= SECRET_LENGTH_MIN) secrets.add(String(part));
    } else if (typeof part === "string") {
      const inner = documentIn(part);
      if (inner !== undefined) queue.push({ part: inner, secret: false, key: heldAt });
    }
  }
  secrets.delete(MASK);
  return secrets;
}

/**
 * Mask every occurrence of the given secrets in a text, including JSON-escaped and URL-encoded forms. Longer secrets
 * are masked first, since one secret may contain another.
 */
export function maskKnownSecrets(text: string, secrets: ReadonlySet<string>): string {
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

function entriesOf(part: object): [string, unknown][] {
  try {
    return Object.entries(part);
  } catch {
    return [];
  }
}
