import { describe, expect, it } from "vitest";
import {
  describeAutoPause,
  describeReplayJobFilter,
  itemDetails,
  type Job,
  jobItemBadge,
  jobItemFilterOptions,
  jobStatusBadge,
  jobTitle,
} from "./job-format.ts";

describe("job labels", () => {
  it("describe the job's kind and status", () => {
    expect(jobTitle({ kind: "replay", dryRun: true, letters: 1 })).toBe(
      "Dry run: Replay 1 dead letter",
    );
    expect(jobTitle({ kind: "resolve", dryRun: false, letters: 209 })).toBe(
      "Resolve 209 dead letters",
    );
    const running = {
      state: "running",
      dryRun: false,
      succeeded: 0,
      failed: 0,
      held: 0,
      skipped: 0,
    } as const;
    expect(jobStatusBadge({ ...running, canaryPassed: false }).label).toBe("Canary");
    expect(jobStatusBadge({ ...running, canaryPassed: true }).label).toBe("Running");
    expect(describeAutoPause({ pauseShare: 0.2 })).toBe("when more than 20 % fail");
    expect(describeAutoPause({ pauseShare: 1 })).toBe("never");
  });

  it("describe an item's actual or predicted outcome", () => {
    const refused = { state: "failed", outcome: "refused" };
    expect(jobItemBadge(refused, { kind: "replay", dryRun: true }).label).toBe("would be refused");
    expect(jobItemBadge(refused, { kind: "replay", dryRun: false }).label).toBe("refused");
    const done = { state: "succeeded", outcome: "processed" };
    const restart = { kind: "restart", dryRun: false } as const;
    expect(
      [
        { state: "open", outcome: null },
        { state: "succeeded", outcome: "past_failed_step" },
        { state: "failed", outcome: "failed_again" },
      ].map((item) => jobItemBadge(item, restart).label),
    ).toEqual(["awaiting outcome", "past the failed step", "failed again"]);
    expect(jobItemBadge(done, { kind: "resolve", dryRun: false }).label).toBe("resolved");
    expect(
      jobItemBadge({ state: "held", outcome: null }, { kind: "replay", dryRun: false }).label,
    ).toBe("held back");
  });

  it("offer the currently selected item filter as an option, even if it has no matches or is normally hidden", () => {
    const job = {
      kind: "replay",
      dryRun: true,
      letters: 9,
      succeeded: 5,
      failed: 1,
      held: 2,
      skipped: 1,
      open: 0,
      waiting: 0,
    } as unknown as Job;
    const labels = (chosen: Parameters<typeof jobItemFilterOptions>[1]) =>
      jobItemFilterOptions(job, chosen).map(({ label }) => label);
    expect(labels("notThrough")).toContain("Unsuccessful 4");
    expect(labels("all")).not.toContain("Unsuccessful 4");
    expect(labels("waiting")).toContain("Waiting 0");
    expect(labels("all")).not.toContain("Waiting 0");
  });

  it("describe the filter that selected the dead letters", () => {
    expect(describeReplayJobFilter({})).toBe("all open dead letters");
    expect(describeReplayJobFilter({ consumer: "mail", ids: 3 })).toBe(
      "machine mail, selected manually: 3",
    );
  });
});

describe("a finished job", () => {
  const job = {
    state: "done",
    canaryPassed: true,
    dryRun: false,
    succeeded: 0,
    failed: 0,
    held: 0,
    skipped: 0,
  } as const;

  it.each([
    [{ succeeded: 78 }, "Done", "green"],
    [{ failed: 78 }, "Failed", "red"],
    [{ failed: 78, dryRun: true }, "Would fail", "red"],
    [{ succeeded: 77, failed: 1 }, "Partly failed", "amber"],
    [{ skipped: 78 }, "All skipped", "plain"],
  ])("with the counts %j is labelled '%s'", (counts, label, tone) => {
    expect(jobStatusBadge({ ...job, ...counts })).toMatchObject({ label, tone });
  });

  it.each(["failed", "held", "skipped"])(
    "gives a default explanation for a %s item that has no error message",
    (state) => {
      expect(itemDetails({ state, outcome: null, why: null })).toMatch(/\.$/);
    },
  );
});

it("a job is not done while dead letters that it could not look up are open", () => {
  const counts = { succeeded: 2, failed: 0, held: 0, skipped: 1, outcomes: { refused: 1 } };
  const badge = jobStatusBadge({ state: "done", canaryPassed: true, dryRun: false, ...counts });
  expect(badge.label).toBe("Some left open");
});
