import { describe, expect, it } from "vitest";
import type { ErrorRecord } from "../dead-letters/letter.ts";
import type { KeyNote } from "../ports/key-notes.ts";
import type { KeyCall } from "../ports/records.ts";
import { predictKey } from "./key-decision.ts";
import { keyHistoryOf } from "./key-history.ts";

const at = new Date(0).toISOString();
const POLICY = { lifetimeMs: 1_000, hasLookup: true };
const lostIn06: ErrorRecord = { name: "Error", message: "", at, attempt: 1, outcomeUnknown: true };
const lost: ErrorRecord = { ...lostIn06, hasLookup: true };
const withoutLookup: KeyNote = { kind: "without-lookup", after: 0, at };
const applied: KeyNote = { kind: "lookup", found: "applied", result: "7", after: 0, at };
const nothing: KeyNote = { kind: "lookup", found: "nothing", after: 1, at };

function historyOf(fields: Partial<KeyCall>) {
  const history = keyHistoryOf([
    {
      ...{ id: "1", revision: 1, ref: "charge", src: "charge", idempotencyKey: "k", attempts: 1 },
      ...{ status: "dead", deaths: 0, errors: [], startedAtMs: 0, ageMs: 2_000, hasLookup: true },
      ...{ stepIdempotencyKey: undefined, hasSucceededLate: false, isSupplied: false },
      ...fields,
    },
  ]);
  if (history === undefined) throw new Error("the key has no history");
  return history;
}

describe("an expired key whose lookup finds nothing", () => {
  it.each<[string, Partial<KeyCall>, string]>([
    ["a lost response", { errors: [lost] }, "send"],
    ["an attempt that did not record its code", { errors: [lost, lostIn06] }, "stop-expired"],
    ["a crash", { deaths: 1 }, "send"],
    ["a crash on code without the lookup", { deaths: 1, notes: [withoutLookup] }, "stop-expired"],
    ["a crash before the lookup was declared", { deaths: 1, hasLookup: undefined }, "stop-expired"],
    ["a finding whose worker crashed", { deaths: 1, notes: [applied, nothing] }, "use-result"],
    ["a finding of 0.6, which has no result", { errors: [lost], found: "applied" }, "stop-expired"],
    ["a refusal that 0.6 found", { errors: [{ ...lostIn06, found: "refused" }] }, "stop-refused"],
  ])("after %s", (_what, fields, decision) => {
    expect(predictKey(historyOf(fields), POLICY).decision).toBe(decision);
  });
});

it("a history lists attempts and findings in order", () => {
  const { statements, output } = historyOf({ errors: [lost], notes: [applied, nothing] });
  expect(statements).toMatchObject([
    { found: "applied" },
    { kind: "attempt" },
    { found: "nothing" },
  ]);
  expect(output).toBe(7);
});
