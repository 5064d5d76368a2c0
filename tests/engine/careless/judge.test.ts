import { expect, it } from "vitest";
import { type Outcome, violationOf } from "./judge.ts";

const UNTOUCHED: Outcome = {
  charges: 0,
  shipments: 0,
  mayBeUnshipped: false,
  shownStatus: "compensated",
  isReported: false,
};

it.each<[Partial<Outcome>, string]>([
  [{ charges: 2, shipments: 1, isReported: true }, "charged 2 times"],
  [{ charges: 1, shipments: 2, isReported: true }, "shipped 2 times"],
  [{ shipments: 1, isReported: true }, "shipped unpaid"],
  [{ charges: 2, shownStatus: "effect_remains" }, "charged 2 times"],
  [{ charges: 1, mayBeUnshipped: true }, "paid and not shipped"],
  [{ shownStatus: "effect_remains" }, "neither shipped nor reported"],
  [{ shownStatus: "completed" }, "neither shipped nor reported"],
  [{ shownStatus: undefined }, "neither shipped nor reported"],
])("no exemption of the careless author's judge hides %o", (outcome, violation) => {
  expect(violationOf({ ...UNTOUCHED, ...outcome })).toContain(violation);
});
