import { createCipheriv, createDecipheriv, randomBytes } from "node:crypto";
import { SealBrokenError } from "./errors.ts";
import type { SealKeyRing } from "./seal-key-ring.ts";
import { sealKeysOf } from "./seal-key-ring.ts";

const ALGORITHM = "aes-256-gcm";
const VERSION = 1;
/** The nonce size. Random nonces of this size are safe for 2^32 seals under one key (NIST SP 800-38D). */
const NONCE_BYTES = 12;
const TAG_BYTES = 16;
const KEY_ID_AT = 2;
/** Encrypting in pieces avoids a further copy of a large plaintext. */
const PIECE_BYTES = 65_536;

/**
 * The parts of sealed data. `header` holds the version, the key id's length and the key id; it is authenticated but not
 * encrypted.
 */
interface SealedParts {
  readonly header: Buffer;
  readonly keyId: string;
  readonly nonce: Buffer;
  readonly tag: Buffer;
  readonly ciphertext: Buffer;
}

/**
 * Encrypt bytes with the ring's current key (AES-256-GCM).
 *
 * Layout: version (1 byte), length of the key id (1), key id, nonce (12), tag (16), ciphertext.
 *
 * @param aad associated data, such as a record's id; {@link unseal} must be given the same value
 */
export function seal(ring: SealKeyRing, plaintext: Uint8Array, aad: string | Uint8Array): Buffer {
  const keyId = Buffer.from(ring.currentKeyId, "utf8");
  const header = Buffer.concat([Buffer.from([VERSION, keyId.byteLength]), keyId]);
  const nonce = randomBytes(NONCE_BYTES);
  const cipher = createCipheriv(ALGORITHM, sealKeysOf(ring, ring.currentKeyId)[0].secret, nonce, {
    authTagLength: TAG_BYTES,
  });
  cipher.setAAD(associatedData(header, aad));
  const tagAt = header.byteLength + NONCE_BYTES;
  const sealed = Buffer.concat([header, nonce], tagAt + TAG_BYTES + plaintext.byteLength);
  for (let at = 0; at < plaintext.byteLength; at += PIECE_BYTES)
    sealed.set(cipher.update(plaintext.subarray(at, at + PIECE_BYTES)), tagAt + TAG_BYTES + at);
  cipher.final(); // GCM has no padding, so this adds no bytes
  sealed.set(cipher.getAuthTag(), tagAt);
  return sealed;
}

/**
 * Decrypt the output of {@link seal}.
 *
 * @throws {SealKeyUnknownError} if the ring lacks the key it was sealed with
 * @throws {SealBrokenError} if the bytes were changed, or belong to another `aad`
 */
export function unseal(ring: SealKeyRing, sealed: Uint8Array, aad: string | Uint8Array): Buffer {
  return decrypt(ring, sealed, aad).plaintext;
}

/** The position in the ring of the key that decrypts the bytes: 0 is the current key. Undefined if none does. */
export function findOpeningKey(
  ring: SealKeyRing,
  sealed: Uint8Array,
  aad: string,
): number | undefined {
  try {
    return decrypt(ring, sealed, aad).position;
  } catch {
    return undefined;
  }
}

function decrypt(
  ring: SealKeyRing,
  sealed: Uint8Array,
  aad: string | Uint8Array,
): { readonly plaintext: Buffer; readonly position: number } {
  const { header, keyId, nonce, tag, ciphertext } = unpack(sealed);
  for (const { secret, position } of sealKeysOf(ring, keyId)) {
    const decipher = createDecipheriv(ALGORITHM, secret, nonce, { authTagLength: TAG_BYTES });
    decipher.setAAD(associatedData(header, aad));
    decipher.setAuthTag(tag);
    try {
      return {
        plaintext: Buffer.concat([decipher.update(ciphertext), decipher.final()]),
        position,
      };
    } catch {
      // Try the next key, because several keys may share the id.
    }
  }
  throw new SealBrokenError(
    "the key is wrong, or the data is corrupted or belongs to another record",
  );
}

/**
 * The id of the key that sealed the bytes. Reading it does not need the key.
 *
 * @throws {SealBrokenError} if the bytes are not sealed data
 */
export function sealedKeyId(sealed: Uint8Array): string {
  return unpack(sealed).keyId;
}

function unpack(sealed: Uint8Array): SealedParts {
  const bytes = Buffer.from(sealed.buffer, sealed.byteOffset, sealed.byteLength);
  if (bytes[0] !== VERSION) throw new SealBrokenError("the format version is unknown");
  const nonceAt = KEY_ID_AT + (bytes[1] ?? 0);
  const tagAt = nonceAt + NONCE_BYTES;
  const ciphertextAt = tagAt + TAG_BYTES;
  if (bytes.byteLength < ciphertextAt) throw new SealBrokenError("the data is truncated");
  return {
    header: bytes.subarray(0, nonceAt),
    keyId: bytes.toString("utf8", KEY_ID_AT, nonceAt),
    nonce: bytes.subarray(nonceAt, tagAt),
    tag: bytes.subarray(tagAt, ciphertextAt),
    ciphertext: bytes.subarray(ciphertextAt),
  };
}

/** The header encodes its own length, so the concatenation with `aad` is unambiguous. */
function associatedData(header: Buffer, aad: string | Uint8Array): Buffer {
  return Buffer.concat([header, typeof aad === "string" ? Buffer.from(aad, "utf8") : aad]);
}
