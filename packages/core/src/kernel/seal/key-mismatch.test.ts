import { describe, expect, it } from "vitest";
import { findKeyMismatch } from "./key-mismatch.ts";
import { seal } from "./seal.ts";
import { fingerprintsOf, generateSealKey, parseSealKeys } from "./seal-key-ring.ts";

const A = `k1:${generateSealKey()}`;
const B = `k1:${generateSealKey()}`;
const NEXT = `k2:${generateSealKey()}`;

function sampleOf(keys: string | undefined) {
  if (keys === undefined) return undefined;
  const ring = parseSealKeys(keys);
  return { id: "l", keyId: ring.currentKeyId, sealed: seal(ring, Buffer.from("x"), "l") };
}

describe("findKeyMismatch", () => {
  it.each([
    ["the first key of an empty database", A, [], [], undefined],
    ["the key in use", A, [A, A, A], [A], undefined],
    ["a rotation", `${NEXT},${A}`, [A, A, A], [A], undefined],
    ["two keys that share an id", `${B},${A}`, [A, A, B], [], undefined],
    ["a worker that a rotation has not reached", A, [A, NEXT, NEXT], [`${NEXT},${A}`], false],
    ["a retired key of resolved dead letters", NEXT, [A, NEXT, NEXT], [], false],
    ["another key with the same id", B, [A, A, A], [], true],
    ["another key with another id", NEXT, [A, undefined, A], [], true],
    ["a wrong key that has already sealed something", B, [A, B, B], [], true],
    ["the earlier key alone", A, [A, A, B], [], true],
    ["a rotation that dropped a key of open dead letters", NEXT, [A, A, NEXT], [], true],
    ["a key that no running worker has", B, [], [A], true],
  ])(
    "reports whether the configured encryption keys are wrong for the database, given %s",
    (_what, keys, [oldest, oldestOpen, newest], workers, isWrongKey) => {
      const mismatch = findKeyMismatch(parseSealKeys(keys), {
        oldest: sampleOf(oldest),
        oldestOpen: sampleOf(oldestOpen),
        newest: sampleOf(newest),
        workers: workers.map((text) => fingerprintsOf(parseSealKeys(text))),
      });

      expect(mismatch?.isWrongKey).toBe(isWrongKey);
    },
  );
});
