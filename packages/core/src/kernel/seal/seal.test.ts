import { inspect } from "node:util";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { InvalidConfigError } from "../errors.ts";
import { SealBrokenError, SealKeyUnknownError } from "./errors.ts";
import { seal, sealedKeyId, unseal } from "./seal.ts";
import { createSealKeyRing, generateSealKey, parseSealKeys } from "./seal-key-ring.ts";

const oldKey = generateSealKey();
const newKey = generateSealKey();
const ring = parseSealKeys(`k2:${newKey}, k1:${oldKey}`);
const text = Buffer.from("the original envelope");

describe("seal and unseal (encryption)", () => {
  it("round-trip any bytes", () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 2_000 }), fc.string(), (bytes, aad) => {
        expect(unseal(ring, seal(ring, bytes, aad), aad)).toEqual(Buffer.from(bytes));
      }),
    );
  });

  it("encrypt with the first key in the key ring, and store that key's id unencrypted", () => {
    const sealed = seal(ring, text, "letter-1");

    expect(sealedKeyId(sealed)).toBe("k2");
    expect(sealed.includes(text)).toBe(false);
  });

  it("produce different ciphertext each time", () => {
    expect(seal(ring, text, "a")).not.toEqual(seal(ring, text, "a"));
  });

  it("decrypt data from before a key rotation with the older key", () => {
    const sealed = seal(parseSealKeys(`k1:${oldKey}`), text, "letter-1");

    expect(unseal(ring, sealed, "letter-1")).toEqual(text);
  });

  it("name the missing key when the key ring lacks the key that encrypted the data", () => {
    const sealed = seal(ring, text, "letter-1");

    expect(() => unseal(parseSealKeys(`k1:${oldKey}`), sealed, "letter-1")).toThrow(
      new SealKeyUnknownError("k2"),
    );
  });

  it("reject data in which any single byte was changed", () => {
    const sealed = seal(ring, text, "letter-1");
    for (let at = 0; at < sealed.byteLength; at += 1) {
      const changed = Buffer.from(sealed);
      changed[at] = (changed[at] ?? 0) ^ 1;

      expect(() => unseal(ring, changed, "letter-1")).toThrow(/^seal(ed data| key)/);
    }
  });

  it("reject data truncated at any length", () => {
    const sealed = seal(ring, text, "letter-1");
    for (let length = 0; length < sealed.byteLength; length += 1) {
      expect(() => unseal(ring, sealed.subarray(0, length), "letter-1")).toThrow(SealBrokenError);
    }
  });

  it("reject data that was encrypted for another record, or whose key id was changed", () => {
    const sealed = seal(ring, text, "letter-1");
    const sameKeyTwice = createSealKeyRing([
      ["k2", Buffer.from(newKey, "base64")],
      ["k3", Buffer.from(newKey, "base64")],
    ]);
    const renamed = Buffer.from(sealed);
    renamed.write("k3", 2);

    expect(() => unseal(ring, sealed, "letter-2")).toThrow(SealBrokenError);
    expect(() => unseal(sameKeyTwice, renamed, "letter-1")).toThrow(SealBrokenError);
  });
});

describe("parseSealKeys", () => {
  it("uses the first listed key as the current key", () => {
    expect(ring).toEqual({ currentKeyId: "k2", keyIds: ["k2", "k1"] });
  });

  it("returns a key ring that never reveals a key when printed or serialised", () => {
    const shown = inspect(ring, { showHidden: true, depth: 9 }) + JSON.stringify(ring);

    expect(shown).not.toContain(newKey);
    expect(shown).not.toContain(Buffer.from(newKey, "base64").toString("hex"));
  });

  it.each([
    ["no entry", ""],
    ["no id", newKey],
    ["an empty id", `:${newKey}`],
    ["an id with a space", `a b:${newKey}`],
    ["a key that is too short", `k1:${Buffer.alloc(16, 7).toString("base64")}`],
    ["a key that is not base64", "k1:???"],
    ["a key twice", `k1:${newKey},k1:${newKey}`],
    ["id and key swapped", `${newKey}:k1`],
  ])("rejects a key list with %s, without revealing a key in the error", (_name, keys) => {
    expect(() => parseSealKeys(keys)).toThrow(InvalidConfigError);
    try {
      parseSealKeys(keys);
    } catch (error) {
      for (const key of [oldKey, newKey]) expect(String(error)).not.toContain(key);
    }
  });
});

describe("generateSealKey", () => {
  it("generates a key that parseSealKeys accepts", () => {
    expect(parseSealKeys(`k1:${generateSealKey()}`).currentKeyId).toBe("k1");
  });
});
