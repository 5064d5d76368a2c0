import type { LedgerEntry } from "@sagascope/core";
import { expect, it } from "vitest";
import { effectOf, problemsFirst } from "./step-effects.ts";

const entry = (fields: Partial<LedgerEntry>): LedgerEntry => ({
  step: "pay",
  state: "applied",
  attempts: 1,
  ...fields,
});

it.each([
  ["undone", undefined, "compensation-skipped"],
  ["undone", "kept", "kept"],
  ["undone", "undone", "undone-by-hand"],
  ["resolved", undefined, "resolved"],
  ["resolved", "no-effect", "no-effect"],
  ["applied", "no-effect", "no-effect"],
  ["applied", undefined, "step-skipped"],
] as const)(
  "an entry that is declared %s with the answer %s is shown as %s",
  (declared, answer, effect) => {
    expect(effectOf(entry({ state: "declared", declared, answer }))).toBe(effect);
  },
);

it("does not take a child that cannot be read for an unknown outcome, or for undone", () => {
  expect(effectOf(entry({ state: "unknown", isChildMissing: true }))).toBe("child-missing");
});

it("lists the items whose children have a problem first, at any depth", () => {
  const child = (phase: "completed" | "failed" | "compensated", ...ledger: LedgerEntry[]) => ({
    machineId: "parcel",
    subject: "p",
    phase,
    ledger,
  });
  const declined = entry({ state: "refused", error: { name: "Error", message: "declined" } });
  const items = [
    child("completed", entry({})),
    child("compensated", entry({ state: "refused", child: child("compensated", declined) })),
    child("failed", entry({})),
  ].map((one, item) => entry({ item, child: one }));
  expect(problemsFirst(items).map(({ item }) => item)).toEqual([2, 1, 0]);
});
