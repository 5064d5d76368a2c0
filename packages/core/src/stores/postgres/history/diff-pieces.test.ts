import fc from "fast-check";
import { expect, it } from "vitest";
import { asPiece, concatTexts } from "../../../kernel/pieced-text.ts";
import { sized } from "../../../testing/fixtures/soak.ts";
import { diffPieces } from "./diff-pieces.ts";
import { hashSnapshot } from "./snapshot-patch.ts";
import { applyPatch } from "./text-patch.ts";

const inPieces = (parts: readonly string[]) => concatTexts(parts.map(asPiece));
const RESULTS = ["a", "é", "😀"].map((unit) =>
  Array.from({ length: 400 }, (_, at) => `${unit}${at}`).join(),
);
const parts = fc.array(fc.constantFrom(...RESULTS, "", ",", "😁", "b".repeat(600)), {
  maxLength: 5,
});

it("patches and hashes a text in pieces as it does the whole text", () => {
  fc.assert(
    fc.property(parts, parts, parts, parts, parts, (head, tail, shared, newHead, newTail) => {
      const base = [...head.slice(0, 1), ...shared, ...tail];
      const text = [...newHead.slice(0, 1), ...shared, ...newTail];
      const patch = diffPieces(inPieces(base), inPieces(text));
      expect(applyPatch(base.join(""), patch)).toBe(text.join(""));
      expect(hashSnapshot(inPieces(text))).toBe(hashSnapshot(text.join("")));
    }),
    { numRuns: sized(500, 20_000) },
  );
});

it("copies all earlier results as one range", () => {
  const [first = "", second = "", third = ""] = RESULTS;
  const base = inPieces(["1:", first, ",", second, "}"]);
  const text = inPieces(["22:", first, ",", second, ",", third, "}"]);
  expect(diffPieces(base, text)).toEqual([
    "22",
    [1, 1],
    [2, first.length + 1 + second.length],
    `,${third}`,
    [base.length - 1, 1],
  ]);
});
