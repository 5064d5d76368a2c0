import { describe, expect, it } from "vitest";
import { replayDisabledReason } from "./replay-disabled-reason.ts";
import type { CommandAnswer, Report } from "./report-format.ts";

const answerOf = (outcome: Report["outcome"]) =>
  ({ report: { outcome } }) as unknown as CommandAnswer;
const FORM = {
  way: "replay",
  reason: "mail v4 is out",
  dryRun: { answer: answerOf("processed"), isRunning: false },
  isInFlight: false,
} as const;

describe("replayDisabledReason", () => {
  it("allows a replay when the user has entered a reason and the dry run was not refused", () => {
    expect(replayDisabledReason(FORM)).toBeUndefined();
  });

  it.each([
    [{ reason: "  \n" }, "Enter a reason."],
    [{ isInFlight: true }, "In progress."],
    [{ dryRun: { answer: undefined, isRunning: true } }, "Waiting for the dry run."],
    [{ dryRun: { answer: undefined, isRunning: false } }, "Waiting for the dry run."],
    [{ dryRun: { answer: answerOf("processed"), isRunning: true } }, "Waiting for the dry run."],
    [{ dryRun: { answer: answerOf("refused"), isRunning: false } }, "The dry run was refused."],
  ] as const)("blocks a replay when the form has %j", (part, words) => {
    expect(replayDisabledReason({ ...FORM, ...part })).toBe(words);
  });

  it("allows resolving a dead letter without a dry run, but not without a reason", () => {
    const resolve = {
      ...FORM,
      way: "resolve",
      dryRun: { answer: undefined, isRunning: false },
    } as const;
    expect(replayDisabledReason(resolve)).toBeUndefined();
    expect(replayDisabledReason({ ...resolve, reason: "" })).toBe("Enter a reason.");
  });
});
