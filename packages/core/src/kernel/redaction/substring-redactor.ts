import { collectSecrets, maskKnownSecrets } from "./known-secrets.ts";
import type { PartRules } from "./part-rules.ts";
import { redactParts } from "./redact-parts.ts";
import type { Redactor } from "./redactor.ts";

/** The substrings that xstate-statemachine masks by default; golden/redaction.json holds the same list. */
export const SECRET_SUBSTRINGS: readonly string[] = (
  "password passwd pwd secret token api_key apikey authorization auth bearer credential private_key cookie session " +
  "signature otp pin card cvv cvc pan iban account_number account_no routing swift mnemonic seed_phrase seed ssn dob " +
  "date_of_birth email phone passport"
).split(" ");

/** The xstate-statemachine rules as a `Redactor`, for projects and machines that set `mode: "substrings"`. */
export function substringRedactor(
  keys: readonly string[] = SECRET_SUBSTRINGS,
  extraKeys: readonly string[] = [],
): Redactor {
  const all = [...keys, ...extraKeys];
  return {
    redact: (value) => redactParts(value, rulesOf(all)),
    redactText: (text) => text,
    redactErrorText: (message, context) =>
      maskKnownSecrets(message, collectSecrets(context, containsOneOf(all))),
  };
}

function rulesOf(keys: readonly string[]): PartRules {
  return {
    isSecretKey: containsOneOf(keys),
    maskText: (text) => text,
    maskMessage: (text) => text,
    isSecretNumber: () => false,
  };
}

function containsOneOf(keys: readonly string[]): (key: string) => boolean {
  const parts = keys.map((key) => key.toLowerCase());
  return (key) => parts.some((part) => key.toLowerCase().includes(part));
}
