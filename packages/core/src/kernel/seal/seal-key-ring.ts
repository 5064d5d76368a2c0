import type { KeyObject } from "node:crypto";
import { createHmac, createSecretKey, randomBytes } from "node:crypto";
import { InvalidConfigError } from "../errors.ts";
import { SealKeyUnknownError } from "./errors.ts";

export const SEAL_KEY_BYTES = 32;

const SETTING = "seal keys";
const KEY_ID = /^[A-Za-z0-9._-]{1,32}$/;
const BASE64 = /^[A-Za-z0-9+/_-]+={0,2}$/;

/**
 * Keys by id. The first is used to seal, and all can unseal. The object holds no key material, so it is safe to print
 * or serialize.
 */
export interface SealKeyRing {
  readonly currentKeyId: string;
  readonly keyIds: readonly string[];
}

/** One key of a ring. Several keys may share an id. */
interface RingKey {
  readonly keyId: string;
  readonly secret: KeyObject;
}

/** Identifies a key without revealing it. */
export interface KeyFingerprint {
  readonly keyId: string;
  readonly fingerprint: string;
}

const keysOf = new WeakMap<SealKeyRing, readonly RingKey[]>();

/**
 * Create a ring from 32-byte keys, the current one first. To rotate, prepend a new key and keep the old ones for as
 * long as data sealed with them is retained. Different keys may share an id: each is tried in turn.
 *
 * @throws {InvalidConfigError} if there is no key, an id is malformed, or a key is repeated or has the wrong size
 */
export function createSealKeyRing(
  keys: Iterable<readonly [keyId: string, key: Uint8Array]>,
): SealKeyRing {
  const held: RingKey[] = [];
  for (const [keyId, key] of keys) {
    checkKey(keyId, key, held);
    held.push({ keyId, secret: createSecretKey(key) });
  }
  const currentKeyId = held[0]?.keyId;
  if (currentKeyId === undefined)
    throw new InvalidConfigError(SETTING, "must hold a key, got none");
  const ring: SealKeyRing = Object.freeze({
    currentKeyId,
    keyIds: Object.freeze([...new Set(held.map(({ keyId }) => keyId))]),
  });
  keysOf.set(ring, held);
  return ring;
}

/**
 * Parse a key ring in its environment variable format: `k2:base64,k1:base64`, the current key first.
 *
 * @throws {InvalidConfigError} naming the entry by its position, never by its content
 */
export function parseSealKeys(text: string): SealKeyRing {
  const entries = text.split(",").map((entry) => entry.trim());
  return createSealKeyRing(entries.map((entry, index) => parseEntry(entry, index + 1)));
}

/** Generate a key: 32 random bytes as base64, for use as `k1:<key>`. */
export function generateSealKey(): string {
  return randomBytes(SEAL_KEY_BYTES).toString("base64");
}

/** The fingerprints of the ring's keys, the current one first. */
export function fingerprintsOf(ring: SealKeyRing): readonly KeyFingerprint[] {
  return (keysOf.get(ring) ?? []).map(({ keyId, secret }) => ({
    keyId,
    fingerprint: createHmac("sha256", secret).update("fingerprint").digest("hex").slice(0, 12),
  }));
}

/**
 * The keys with the given id, and their positions in the ring. Private to this folder.
 *
 * @throws {SealKeyUnknownError} if the ring has no such key
 */
export function sealKeysOf(ring: SealKeyRing, keyId: string): readonly [PlacedKey, ...PlacedKey[]] {
  const [first, ...others] = (keysOf.get(ring) ?? []).flatMap((key, position) =>
    key.keyId === keyId ? [{ secret: key.secret, position }] : [],
  );
  if (first === undefined) throw new SealKeyUnknownError(keyId);
  return [first, ...others];
}

interface PlacedKey {
  readonly secret: KeyObject;
  readonly position: number;
}

function parseEntry(entry: string, place: number): readonly [string, Uint8Array] {
  const colon = entry.indexOf(":");
  const base64 = entry.slice(colon + 1);
  if (colon < 1 || !BASE64.test(base64)) {
    throw new InvalidConfigError(SETTING, `must be '<id>:<base64>', entry ${place} is not`);
  }
  return [entry.slice(0, colon), Buffer.from(base64, "base64")];
}

/** Errors quote an id only after it is validated, because an invalid id could be a misplaced key. */
function checkKey(keyId: string, key: Uint8Array, taken: readonly RingKey[]): void {
  const place = taken.length + 1;
  if (!KEY_ID.test(keyId)) {
    throw new InvalidConfigError(
      SETTING,
      `must have ids of 1 to 32 characters from A-Z a-z 0-9 . _ -, entry ${place} does not`,
    );
  }
  if (taken.some((other) => other.keyId === keyId && other.secret.export().equals(key)))
    throw new InvalidConfigError(SETTING, `must differ, '${keyId}' is repeated`);
  if (key.byteLength !== SEAL_KEY_BYTES) {
    const found = `'${keyId}' has ${key.byteLength}`;
    throw new InvalidConfigError(SETTING, `must be ${SEAL_KEY_BYTES} bytes each, ${found}`);
  }
}
