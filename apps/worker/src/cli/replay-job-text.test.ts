import type { ReplayJobView } from "@sagascope/core/internal";
import { expect, it } from "vitest";
import { jobText, shortfallText } from "./replay-job-text.ts";

const NONE = { succeeded: 0, failed: 0, held: 0, skipped: 0, open: 0, waiting: 0 };
const JOB = { ...NONE, id: "j1", state: "done", why: null, dryRun: false, letters: 3 };

it.each<[Partial<ReplayJobView>, string]>([
  [{ failed: 3 }, "job j1 finished with failures: 3 failed"],
  [
    { dryRun: true, succeeded: 1, failed: 1, held: 1 },
    "dry run j1 finished with failures: 1 succeeded, 1 failed, 1 held back",
  ],
  [
    { state: "paused", why: "1 of the first 1 failed", failed: 1, waiting: 2 },
    "job j1 is paused (1 of the first 1 failed): 1 failed, 2 not attempted",
  ],
  [{ state: "running", skipped: 1, open: 2 }, "job j1 is still running: 1 skipped, 2 in flight"],
  [{ state: "cancelled", waiting: 3 }, "job j1 was cancelled: 3 not attempted"],
])("shortfallText explains why a replay job did not fully succeed: %j", (job, text) => {
  expect(shortfallText({ ...JOB, ...job } as ReplayJobView)).toBe(
    `${text} (3 in total); see 'sagascope replay-job show j1'`,
  );
});

it("the printed summary of a replay job lists its dry run's warnings, and counts a message once if several dead letters share it", () => {
  const summary = {
    letters: 3,
    warnings: [{ text: "every subscriber gets it again", count: 3 }],
    moreWarnings: 0,
    covered: 1,
  };
  const job = {
    ...JOB,
    dryRun: true,
    succeeded: 3,
    sent: 3,
    subjects: 1,
    actor: "mara",
    outcomes: { processed: 3 },
    summary,
  };

  const text = jobText(job as unknown as ReplayJobView);

  expect(text).toMatch(/^would be sent +2 messages, for 3 dead letters$/m);
  expect(text).toMatch(/^warning +3 of 3: every subscriber gets it again$/m);
  expect(text).not.toContain("outcomes");
});
