import { describe, expect, it } from "vitest";
import { decideStep, type Undo } from "./step-decision.ts";

const decide = (...undos: readonly Omit<Undo, "key">[]) =>
  decideStep({
    undos: undos.map((undo, at) => ({ key: `refund/${at}`, ...undo })),
    isUndoneByHand: false,
    isRefused: false,
    isReliedOn: false,
  });

const late = { outcome: "confirmed", isLate: true } as const;

it.each([
  ["open", "overtaken", "refund/0"],
  ["assumed", "unknown", "refund/0"],
  ["assumed", "overtaken", undefined],
  ["refused", "after", undefined],
  ["confirmed", "before", undefined],
] as const)(
  "a refund that is %s, of the order '%s', is repeated under %s",
  (outcome, order, key) => {
    expect(decide({ outcome, order }).repeats?.key).toBe(key);
  },
);

describe("a refund that is confirmed late, after an earlier release has sent a second key", () => {
  it.each([
    ["after", "confirmed", "undone-twice"],
    ["overtaken", "confirmed", "undone-twice"],
    ["after", "open", "undone-repeated"],
    ["unknown", "open", "undone-unordered"],
    ["after", "refused", "undone-late"],
  ] as const)("of the order '%s', with the second %s, is '%s'", (order, outcome, report) => {
    expect(decide({ ...late, order }, { outcome, order: "after" }).report).toBe(report);
  });

  it("is one refund if the first ran before the charge", () => {
    const second = { ...late, order: "after" } as const;
    expect(decide({ outcome: "confirmed", order: "overtaken" }, second).effect).toBe("undone");
    expect(decide({ ...late, order: "before" }, second).effect).toBe("undone");
  });
});
