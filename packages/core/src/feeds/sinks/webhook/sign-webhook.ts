import { createHash, createHmac } from "node:crypto";
import { InvalidConfigError } from "../../../kernel/errors.ts";

const SECRET_PREFIX = "whsec_";
const BASE64 = /^[A-Za-z0-9+/]+={0,2}$/;
/** Secret length limits from the Standard Webhooks specification. */
const SECRET_BYTES_MIN = 24;
const SECRET_BYTES_MAX = 64;
const ID_CHARACTERS = 32;

/** A secret's bytes. */
export type WebhookKey = Uint8Array;

/**
 * Parse a secret: an optional `whsec_` prefix and the base64 of 24 to 64 bytes.
 *
 * @throws {InvalidConfigError} if it is invalid; the secret is not quoted
 */
export function parseWebhookSecret(secret: string): WebhookKey {
  const text = secret.startsWith(SECRET_PREFIX) ? secret.slice(SECRET_PREFIX.length) : secret;
  const key = BASE64.test(text) ? Buffer.from(text, "base64") : Buffer.alloc(0);
  if (key.length >= SECRET_BYTES_MIN && key.length <= SECRET_BYTES_MAX) return key;
  throw new InvalidConfigError(
    "secret",
    `must be '${SECRET_PREFIX}' and the base64 of ${SECRET_BYTES_MIN} to ${SECRET_BYTES_MAX} bytes`,
  );
}

/**
 * A message id that is stable when the same events are resent. It is a hash, since event ids may contain the dots that
 * separate the parts of the signed text.
 */
export function webhookIdOf(messageIds: readonly string[]): string {
  const hash = createHash("sha256").update(JSON.stringify(messageIds)).digest("hex");
  return `msg_${hash.slice(0, ID_CHARACTERS)}`;
}

/**
 * The signature headers of the Standard Webhooks specification, with one signature per key. There are several keys
 * while a secret is being rotated.
 */
export function webhookHeaders(
  keys: readonly WebhookKey[],
  message: { readonly id: string; readonly at: Date; readonly body: string },
): Readonly<Record<string, string>> {
  const timestamp = Math.floor(message.at.getTime() / 1000).toString();
  const signed = `${message.id}.${timestamp}.${message.body}`;
  const signatures = keys.map(
    (key) => `v1,${createHmac("sha256", key).update(signed).digest("base64")}`,
  );
  return {
    "webhook-id": message.id,
    "webhook-timestamp": timestamp,
    "webhook-signature": signatures.join(" "),
  };
}
