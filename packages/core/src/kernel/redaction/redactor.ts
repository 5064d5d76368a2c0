import { isCardNumber } from "./card-numbers.ts";
import { createNameTests, type Holder, type NameSource } from "./declared-names.ts";
import { isFlagOrCount, isIdentifierName } from "./harmless-values.ts";
import { collectSecrets, maskKnownSecrets } from "./known-secrets.ts";
import { holdsQueryParameters } from "./query-parameters.ts";
import type { Redacted } from "./redact-parts.ts";
import { redactParts } from "./redact-parts.ts";
import type { SecretKeyRules } from "./secret-keys.ts";
import { createKeyTest } from "./secret-keys.ts";
import type { SecretTextRules } from "./secret-pairs.ts";
import { maskSecretText } from "./secret-text.ts";

/** The smallest number with enough digits for a card number. */
const CARD_NUMBER_MIN = 1e12;

/** What a redactor masks. */
export interface RedactionRules extends SecretKeyRules {
  /** Also scan strings and numbers for secrets, regardless of their key. On by default. */
  readonly values?: boolean;
  /**
   * By default, e-mail addresses in any text are masked where people see them. `true` also masks them in stored dead
   * letters, published data and the search index. `false` shows them, except in logs and alerts.
   */
  readonly emails?: boolean;
}

/** Masks secrets in data that will be displayed. Never mutates its input. */
export interface Redactor {
  /**
   * Copy a value with its secrets masked. The whole subtree under a secret key is masked. If an error elsewhere in the
   * value quotes a secret from that subtree, the quote is masked too. Idempotent.
   *
   * Cycles become `"[circular]"`, properties that throw become `"[unreadable]"`, and bytes are replaced by their
   * length.
   *
   * @throws {UnredactableError} if the value is too deep or too large, or its keys cannot be listed
   */
  redact(value: unknown): Redacted;
  /** Mask secrets that match a known pattern in free text, such as a log message. */
  redactText(text: string): string;
  /**
   * Mask an error message: secrets that match a known pattern, and every value of at least four characters found under
   * a secret key of `context`.
   */
  redactErrorText(message: string, context?: unknown): string;
}

/** Create a redactor. By default it masks credentials, payment data and personal identifiers. */
export function createRedactor(rules: RedactionRules = {}): Redactor {
  return createMachineRedactor(rules, () => []);
}

/** Decides whether a property is masked. */
export type PropertyTest = (key: string, value?: unknown, holder?: Holder) => boolean;

/**
 * Like {@link createRedactor}, for the data of machines whose declared names are known.
 *
 * @param isAlsoQuoted - further properties whose values are masked only where an error message quotes them
 */
export function createMachineRedactor(
  rules: RedactionRules,
  names: NameSource,
  isAlsoQuoted?: PropertyTest,
): Redactor {
  const { values = true, emails = false } = rules;
  const { isLabel, isDeclared } = createNameTests(names);
  const isSecretName = createKeyTest(rules);
  // Tests for key names that the project configured. Under those, even a boolean or count is masked, because it may be
  // sensitive.
  const isOwnName = createKeyTest({ ...rules, keys: rules.keys ?? [] });
  const isSecretKey = (key: string, value?: unknown, holder?: Holder) =>
    isSecretName(key)
      ? isOwnName(key) || !(isFlagOrCount(key, value) || (holder && isLabel(key, value, holder)))
      : values && holder !== undefined && holdsQueryParameters(key, value, holder);
  const isQuoted: PropertyTest = isAlsoQuoted
    ? (key, value, holder) => isSecretKey(key, value, holder) || isAlsoQuoted(key, value, holder)
    : isSecretKey;
  const mask = (text: string, pairs: SecretTextRules["pairs"], field?: string) =>
    values ? maskSecretText(text, { emails, isSecretKey, isDeclared, pairs, field }) : text;

  return {
    redact(value) {
      let search: { readonly secrets: ReadonlySet<string> | undefined } | undefined;
      return redactParts(value, {
        maskQuoted(text) {
          search ??= { secrets: collectSecrets(value, isSecretKey) };
          return maskKnownSecrets(text, search.secrets);
        },
        isSecretKey,
        readsNamedValues: true,
        maskText: (text, field) => mask(text, "value", field),
        maskMessage: (text) => mask(text, "message"),
        isSecretNumber: (number, field = "") =>
          values &&
          number >= CARD_NUMBER_MIN &&
          isCardNumber(String(number)) &&
          !isIdentifierName(field),
      });
    },
    redactText: (text) => mask(text, "message"),
    redactErrorText: (message, context) =>
      mask(maskKnownSecrets(message, collectSecrets(context, isQuoted, message)), "message"),
  };
}

const defaultRedactor = createRedactor();

/**
 * Redact with the default rules.
 *
 * @throws {UnredactableError} as {@link Redactor.redact}
 */
export function redact(value: unknown): Redacted {
  return defaultRedactor.redact(value);
}

/** Redact an error message with the default rules. */
export function redactErrorText(message: string, context?: unknown): string {
  return defaultRedactor.redactErrorText(message, context);
}
