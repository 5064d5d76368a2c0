import { expect, it } from "vitest";
import { restartOutcomeOf } from "./restart-outcome.ts";

it.each([
  ["running", { results: { charge: null } }, "ship", undefined],
  ["running", { results: { ship: null } }, "ship", "past_failed_step"],
  ["running", { results: {}, skipped: ["ship"] }, "ship", "past_failed_step"],
  ["running", { results: { ship: null } }, null, undefined],
  ["completed", {}, null, "completed"],
  ["compensating", { results: { ship: null } }, "ship", "failed_again"],
  ["compensated", {}, "ship", "failed_again"],
  ["failed", {}, "ship", "failed_again"],
  ["compensating", { cancellation: { step: "ship" } }, "ship", "cancelled"],
  ["cancelled", {}, "ship", "cancelled"],
  [null, {}, "ship", "lost"],
])(
  "restartOutcomeOf maps a restarted saga (phase %s, context %j, earlier failed step %s) to the outcome %s",
  (phase, context, failedStep, outcome) => {
    expect(restartOutcomeOf({ phase, snapshot: { context }, failedStep })).toBe(outcome);
  },
);
