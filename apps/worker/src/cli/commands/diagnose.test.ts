import type { Diagnosis } from "@sagascope/core/internal";
import { expect, it } from "vitest";
import { diagnosisText, inEffectText } from "./diagnose.ts";

const lead = "order-7 has been quiet for 3 h, since paid.";

it.each([
  [`${lead} More.`, `${lead} More.`],
  [`Last seen: paid. ${lead}`, `${lead}\nLast seen: paid.`],
  [`Last seen: paid. ${lead} More.`, `${lead}\nLast seen: paid. More.`],
  [`Two causes. (1) ${lead} (2) More.`, `Two causes. (1) ${lead} (2) More.`],
  ["Last seen: paid.", `${lead}\nLast seen: paid.`],
])("prints the lead once with the summary %j", (summary, printed) => {
  const rest = { isAmbiguous: false, causes: [], inEffect: [], inEffectCount: 0 };
  expect(diagnosisText({ ...rest, status: "unknown", lead, summary })).toBe(printed);
});

it("calls a step that may be in effect unknown, as the ledger and the console do", () => {
  const inEffect = [{ path: [{ step: "charge" }], standing: "in-doubt", key: "k-1" }];
  expect(inEffectText({ inEffect } as unknown as Diagnosis)).toMatch(/^charge +unknown +k-1/m);
});
