// What is masked only for people: in the console, the CLI, logs, alerts and exports. Programs, replays and the search
// index need addresses, so stored and published data keeps them.
import { chainRedactors } from "./chain-redactors.ts";
import type { NameSource } from "./declared-names.ts";
import { maskEmailAddresses } from "./email-addresses.ts";
import { collectSecrets, maskKnownSecrets } from "./known-secrets.ts";
import { redactParts } from "./redact-parts.ts";
import { type RedactionSettings, redactorOf } from "./redaction-settings.ts";
import type { PropertyTest, RedactionRules, Redactor } from "./redactor.ts";
import { createAllowedTest } from "./secret-keys.ts";
import { maskPairs } from "./secret-pairs.ts";
import { holdsStreetLines, isStreetKey, maskStreetLines } from "./street-lines.ts";

/** Finds the text or texts in a value whose e-mail addresses stay readable throughout that value. */
export type FindReadable = (value: Readonly<Record<string, unknown>>) => unknown;

/** An e-mail's `subject` is no subject of ours, so only that of an envelope counts. */
const subjectOfEnvelope: FindReadable = ({ id, type, subject }) =>
  id !== undefined && type !== undefined ? subject : undefined;

/** The redactor for what people see: it masks what {@link redactorOf} does, and also e-mail addresses and street lines. */
export function displayRedactorOf(
  settings: RedactionSettings = {},
  names?: NameSource,
  findReadable: FindReadable = subjectOfEnvelope,
): Redactor {
  const ofSecrets = redactorOf(settings, names);
  if (settings.mode === "substrings") return ofSecrets;
  return chainRedactors(ofSecrets, createPersonalRedactor(settings, findReadable));
}

/**
 * The redactor for recording a failure. It also masks the street lines that an error quotes from its data, where they
 * remain: once the text is listed or logged without that data, no pattern could find them.
 */
export function failureRedactorOf(settings: RedactionSettings = {}, names?: NameSource): Redactor {
  return redactorOf(settings, names, createStreetTest(settings));
}

function createStreetTest(rules: RedactionRules): PropertyTest {
  const isAllowed = createAllowedTest(rules);
  return (key, value, holder) =>
    rules.keys === undefined && holdsStreetLines(key, value, holder) && !isAllowed(key);
}

function createPersonalRedactor(rules: RedactionRules, findReadable: FindReadable): Redactor {
  const { values = true, emails = true } = rules;
  const isAllowed = createAllowedTest(rules);
  const isSecretKey = createStreetTest(rules);
  const ofPairs = {
    emails,
    pairs: "value",
    isSecretKey: (key: string) => isStreetKey(key) && isSecretKey(key),
  } as const;
  const mask = (text: string, isKept?: (address: string) => boolean): string => {
    if (!values) return text;
    const masked = maskPairs(maskStreetLines(text), ofPairs);
    return emails ? maskEmailAddresses(masked, isKept) : masked;
  };
  return {
    redact(value) {
      const readable = new Set([findReadable(Object(value))].flat().flatMap(addressesIn));
      const isKept = (address: string): boolean => readable.has(address);
      let search: { readonly lines: ReadonlySet<string> | undefined } | undefined;
      return redactParts(value, {
        isSecretKey,
        readsNamedValues: true,
        maskText: (text, field) => (field && isAllowed(field) ? text : mask(text, isKept)),
        maskMessage: (text) => mask(text, isKept),
        maskQuoted(text) {
          search ??= { lines: collectSecrets(value, isSecretKey) };
          return maskKnownSecrets(text, search.lines);
        },
        isSecretNumber: () => false,
      });
    },
    redactText: (text) => mask(text),
    redactErrorText: (message, context) =>
      mask(maskKnownSecrets(message, collectSecrets(context, isSecretKey))),
  };
}

/** The e-mail addresses in a text. */
export function addressesIn(text: unknown): readonly string[] {
  const found: string[] = [];
  if (typeof text === "string") maskEmailAddresses(text, (address) => found.push(address) > 0);
  return found;
}
