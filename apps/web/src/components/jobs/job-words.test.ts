import { expect, it } from "vitest";
import { actionTitle, causeText, doneLabel, type Worded } from "./job-words.ts";

const STEP = { isCompensation: false, isItem: false, hasCompensation: true };
const CHARGE = {
  consumer: "order",
  source: "effect",
  reason: "paused",
  name: "charge",
  step: STEP,
};
const UNKNOWN = { ...CHARGE, reason: "unknown_outcome" };

it.each<[Omit<Worded, "letters">, string, string]>([
  [{ kind: "replay", action: { work: CHARGE } }, "Retry 200 charge calls", "retried"],
  [{ kind: "replay", action: { work: UNKNOWN } }, "Undo 200 charge calls", "undone"],
  [
    { kind: "replay", action: { work: { ...UNKNOWN, step: { ...STEP, isCompensation: true } } } },
    "Retry 200 charge compensations",
    "retried",
  ],
  [
    { kind: "resume", filter: { failedCompensation: "charge" } },
    "Retry 200 charge compensations",
    "retried",
  ],
  [
    { kind: "resolve", action: { work: UNKNOWN, answer: "no-effect" } },
    "Record 200 charge calls as having no effect",
    "recorded",
  ],
  [{ kind: "resolve" }, "Resolve 200 dead letters", "resolved"],
  [{ kind: "send", action: { event: "{saga} $&" } }, "Send {saga} $& to 200 instances", "sent"],
  [{ kind: "replay", action: null }, "Replay 200 dead letters", "processed"],
])("a job is named after what it does (%#)", (job, title, done) => {
  expect(actionTitle({ ...job, letters: 200 })).toBe(title);
  expect(doneLabel({ ...job, dryRun: false })).toBe(done);
});

it("a job names its cause, and no fingerprint", () => {
  const cause = { fingerprint: "b0d9", error: "bank answered 503" };
  expect(causeText({ kind: "replay", action: { work: { ...CHARGE, cause } } })).toBe(
    "bank answered 503 at order › charge",
  );
  const filter = { machine: "order", failure: "b0d9", failedStep: "ship", failedWith: "timed out" };
  expect(causeText({ kind: "restart", filter })).toBe("timed out at order › ship");
  expect(causeText({ kind: "replay", filter: { cause: "b0d9" } })).toBeUndefined();
});
