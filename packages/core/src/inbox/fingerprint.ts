import { createHash } from "node:crypto";
import { canonicalJson } from "../kernel/canonical-json.ts";
import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import type { StoredReceipt } from "./receipt.ts";

/** Top-level payload fields that identify the message rather than carry content. */
const IDENTITY_FIELDS = new Set(["id", "idempotency_key"]);

/**
 * Hex SHA-256 of the canonical `{payload, type}`, with non-ASCII escaped and the payload's identity fields omitted. It
 * distinguishes a redelivery from a reused id: the same key with a different fingerprint is a mismatch.
 */
export function fingerprintOf(event: {
  readonly type: string;
  readonly payload?: JsonValue;
}): string {
  return createHash("sha256").update(fingerprintText(event)).digest("hex");
}

/** The text that {@link fingerprintOf} hashes. */
export function fingerprintText(event: {
  readonly type: string;
  readonly payload?: JsonValue;
}): string {
  const payload = withoutIdentity(event.payload ?? {});
  return canonicalJson({ payload, type: event.type }).replace(/[\u0080-\uffff]/g, escapeUnit);
}

/** A digest of the payload's fields that {@link fingerprintOf} omits; undefined if it has none. */
export function identityDigestOf({
  payload,
}: {
  readonly payload?: JsonValue;
}): string | undefined {
  if (!isJsonObject(payload)) return undefined;
  const fields = [...IDENTITY_FIELDS].filter((key) => Object.hasOwn(payload, key));
  if (fields.length === 0) return undefined;
  const text = canonicalJson(Object.fromEntries(fields.map((key) => [key, payload[key] ?? null])));
  return createHash("sha256").update(text).digest("base64url");
}

/** Whether a receipt is that of an event with this type and all of this data. */
export function isReceiptOf(
  { fingerprint, result }: StoredReceipt,
  event: { readonly type: string; readonly payload?: JsonValue },
): boolean {
  return fingerprint === fingerprintOf(event) && result.identity === identityDigestOf(event);
}

function withoutIdentity(payload: JsonValue): JsonValue {
  if (payload === null || typeof payload !== "object" || Array.isArray(payload)) return payload;
  return Object.fromEntries(
    Object.entries(payload as JsonObject).filter(([key]) => !IDENTITY_FIELDS.has(key)),
  );
}

function escapeUnit(unit: string): string {
  return `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;
}
