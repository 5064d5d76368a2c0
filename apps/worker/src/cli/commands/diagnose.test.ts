import type { Diagnosis } from "@sagascope/core/internal";
import { expect, it } from "vitest";
import { diagnosisText } from "./diagnose.ts";

it.each<[Diagnosis["status"], string, string]>([
  ["blocked", "", "order is blocked in paying: charge failed (503)."],
  ["waiting", "", "order is waiting for its timer after.5000."],
  ["finished", "", "order finished in completed."],
  ["blocked", "blocked: ", "order is waiting for paid. payment cannot publish it: charge failed."],
  ["retrying", "retrying: ", "order is in paying: charge failed (503) and is being retried."],
])("states the status %s once", (status, prefix, summary) => {
  expect(diagnosisText({ status, summary, isAmbiguous: false, causes: [] })).toBe(prefix + summary);
});
