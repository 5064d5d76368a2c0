import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { sized } from "../../../testing/fixtures/soak.ts";
import { applyPatch, diffText } from "./text-patch.ts";

const LONE_SURROGATE = /\p{Surrogate}/u;
/**
 * Generates a piece of text from a small alphabet, so that blocks repeat. The emoji share a high or a low surrogate.
 */
const piece = fc.string({
  unit: fc.constantFrom("a", "b", '"', "😀", "😁", "🈀"),
  maxLength: 200,
  size: "max",
});
/** Two texts made of the same pieces: moved, repeated, inserted and removed. */
const related = fc.array(piece, { minLength: 1, maxLength: 8 }).chain((pieces) => {
  const text = fc.array(fc.constantFrom(...pieces)).map((parts) => parts.join(""));
  return fc.tuple(text, text);
});

const lines = (count: number) =>
  Array.from({ length: count }, (_, n) => ({ sku: `sku-${n * 7919}`, note: "fragile", count: n }));

describe("diffText", () => {
  it("returns a patch that turns the old text into the new one, without splitting a surrogate pair", () => {
    fc.assert(
      fc.property(related, ([base, text]) => {
        const patch = diffText(base, text);
        expect(applyPatch(base, patch)).toBe(text);
        const literals = patch.filter((part) => typeof part === "string");
        expect(literals.filter((part) => LONE_SURROGATE.test(part))).toEqual([]);
      }),
      { numRuns: sized(1_000, 50_000) },
    );
  });

  it("returns a correct patch for a long text in which ranges were moved, repeated or replaced", () => {
    const base = JSON.stringify(lines(150)).replaceAll("fragile", "😀😁") + "ab".repeat(1_000);
    const place = fc.nat(base.length);
    const range = fc
      .tuple(place, place)
      .map(([a, b]) => base.slice(Math.min(a, b), Math.max(a, b)));
    fc.assert(
      fc.property(fc.array(fc.oneof(range, piece), { maxLength: 6 }), (parts) => {
        const text = parts.join("");
        expect(applyPatch(base, diffText(base, text))).toBe(text);
        expect(applyPatch(text, diffText(text, base))).toBe(base);
      }),
      { numRuns: sized(300, 20_000) },
    );
  });

  const items = lines(1_000);
  it.each([
    ["nothing", { step: 1, items, last: 1 }],
    ["both ends", { step: 22, items, last: 22 }],
    ["a sliding window", { step: 2, items: lines(1_001).slice(1), last: 2 }],
    ["the order of keys", { last: 1, items, step: 1 }],
    [
      "the first and the last third",
      { items: [...items.slice(667), ...items.slice(333, 667), ...items.slice(0, 333)] },
    ],
    ["scattered items", { step: 2, items: items.filter((_, n) => n % 300 !== 7), last: 2 }],
  ])("returns a patch under 1 percent of the text's size for a change of %s", (_name, next) => {
    const text = JSON.stringify(next);
    const patch = diffText(JSON.stringify({ step: 1, items, last: 1 }), text);
    expect(JSON.stringify(patch).length).toBeLessThan(text.length / 100);
  });
});
