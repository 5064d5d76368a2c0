import { describe, expect, it } from "vitest";
import { commitOf, instanceWrite, letterOf } from "../../../testing/fixtures/commit-makers.ts";
import { createChangeHint } from "./change-hint.ts";

function hintOf(subjects: readonly string[]) {
  const hint = createChangeHint();
  const instance = instanceWrite(1, 1, { correlationId: "c-1" });
  for (const subject of subjects) hint.add(commitOf(subject, [], { instance }));
  return JSON.parse(hint.text());
}

describe("the hint at what commits changed", () => {
  it("names each instance once, however many steps it took", () => {
    expect(hintOf(Array(100).fill("o-1"))).toEqual({ i: ["order/o-1"], e: ["c-1"] });
  });

  it("says that there is more where names are too many, or too long", () => {
    const many = hintOf(Array.from({ length: 61 }, (_one, at) => `o-${at}`));
    expect([many.i.length, many.more]).toEqual([60, 1]);
    expect(hintOf([..."äöüß"].map((letter) => letter.repeat(1_000)))).toEqual({
      more: 1,
      d: 1,
      a: 1,
    });
  });

  it("is empty until a commit changes what a screen shows", () => {
    const hint = createChangeHint();
    hint.add(commitOf("o-1"));
    expect(hint.isEmpty()).toBe(true);
    hint.add(commitOf("o-1", [], { deadLetters: [letterOf("l-1")] }));
    expect([hint.isEmpty(), hint.text()]).toEqual([false, '{"d":1}']);
  });
});
