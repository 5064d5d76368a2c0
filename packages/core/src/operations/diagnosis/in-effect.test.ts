import { expect, it } from "vitest";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import { remainingEffectsOf } from "./in-effect.ts";

const ORDER = { machineId: "order", subject: "order-42" };
const quote: LedgerEntry = { step: "quote", state: "applied", attempts: 1, isReadOnly: true };

function stepsInEffect(ledger: LedgerEntry[], parent: Partial<LedgerEntry> = {}) {
  const child = { machineId: "pricing", subject: "k-1", phase: "completed", ledger } as const;
  const entry: LedgerEntry = { step: "price", state: "applied", attempts: 1, child, ...parent };
  return remainingEffectsOf(ORDER, [entry]).map(({ step }) => step);
}

it("lists nothing for a completed child whose steps only read", () => {
  expect(stepsInEffect([quote])).toEqual([]);
  expect(stepsInEffect([quote, { step: "hold", state: "applied", attempts: 1 }])).toEqual(["hold"]);
});

it("lists the parent's step if an operator supplied it, or if its compensation has not succeeded", () => {
  expect(stepsInEffect([quote], { state: "declared", declared: "applied" })).toEqual(["price"]);
  expect(stepsInEffect([quote], { compensation: { attempts: 1 } })).toEqual(["price"]);
});
