import { createHash } from "node:crypto";

/** The namespace for URLs, of RFC 9562. */
const UUID_NAMESPACE = Buffer.from("6ba7b8119dad11d180b400c04fd430c8", "hex");

/** An idempotency key as a version 5 UUID. Providers store it, so this function never changes. */
export function uuidOfKey(key: string): string {
  const hex = createHash("sha1").update(UUID_NAMESPACE).update(key).digest("hex");
  const variant = (8 | (Number.parseInt(hex.charAt(16), 16) & 3)).toString(16);
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-5${hex.slice(13, 16)}-${variant}${hex.slice(17, 20)}-${hex.slice(20, 32)}`;
}
