import { expect, it } from "vitest";
import { backgroundOf } from "./cause-words.ts";

it("does not call a saga undone if a compensation of its undo has failed", () => {
  const cause = {
    links: [],
    problem: { kind: "compensation-failed" },
    at: {
      machineId: "booking",
      steps: [],
      isUndone: true,
      ending: { kind: "cancelled", failedAt: [], failedCompensation: "charge" },
    },
  } as unknown as Parameters<typeof backgroundOf>[0];
  expect(backgroundOf(cause, { cancelReason: "she rang" })).toBe(
    "booking completed, and an undo was requested (she rang). The undo has not finished.",
  );
});
