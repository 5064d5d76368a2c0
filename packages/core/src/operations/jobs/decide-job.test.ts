import { describe, expect, it } from "vitest";
import type { JobCounts, ReplayJobRecord } from "../../ports/replay-jobs.ts";
import { withEnded } from "./count-job.ts";
import { decideJob } from "./decide-job.ts";

const NONE: JobCounts = { open: 0, succeeded: 0, failed: 0, held: 0, skipped: 0 };

const job = (
  changes: Omit<Partial<ReplayJobRecord>, "counts"> & { readonly counts?: Partial<JobCounts> } = {},
): ReplayJobRecord => ({
  id: "j",
  kind: "replay",
  selectionId: "s",
  project: "p",
  state: "running",
  dryRun: false,
  force: false,
  actor: "mara",
  canary: 0,
  canaryPassed: true,
  parallel: 8,
  pauseShare: 0.2,
  letters: 100,
  handedOut: 0,
  outcomes: {},
  lately: { ended: 0, failed: 0 },
  unusedRateMs: 0,
  ...changes,
  counts: { ...NONE, ...changes.counts },
});

describe("decideJob", () => {
  it("dispatches a replay job's dead letters up to its concurrency limit", () => {
    expect(decideJob(job({ counts: { open: 3 } }))).toMatchObject({ handOut: 5 });
    expect(decideJob(job({ counts: { open: 9 } }))).toMatchObject({ handOut: 0 });
  });

  it("marks a job as done only when every dead letter has an outcome", () => {
    const counts = { succeeded: 90, failed: 4, held: 3, skipped: 3 };
    expect(decideJob(job({ counts }))).toMatchObject({ state: "done", handOut: 0 });
    expect(decideJob(job({ counts: { ...counts, skipped: 2, open: 1 } })).state).toBe("running");
    expect(decideJob(job({ letters: 0 })).state).toBe("done");
  });

  it.each(["paused", "cancelled", "done"] as const)("does not change a job that is %s", (state) => {
    expect(decideJob(job({ state }))).toMatchObject({ state, handOut: 0 });
  });

  it("waits for all canary replays to succeed before dispatching the rest", () => {
    const canary = { canary: 3, canaryPassed: false };
    expect(decideJob(job(canary))).toMatchObject({ handOut: 3, canaryPassed: false });
    const waiting = job({ ...canary, handedOut: 3, counts: { open: 1, succeeded: 2 } });
    expect(decideJob(waiting)).toMatchObject({ handOut: 0, canaryPassed: false });
    const passed = job({ ...canary, handedOut: 3, counts: { succeeded: 3 } });
    expect(decideJob(passed)).toMatchObject({ handOut: 8, canaryPassed: true });
    const failed = job({
      ...canary,
      handedOut: 3,
      counts: { succeeded: 2, failed: 1 },
      lately: { ended: 3, failed: 1 },
    });
    expect(decideJob(failed)).toMatchObject({ state: "paused", why: "1 of the first 3 failed" });
  });

  it("passes a canary of imported messages only after its wait, and once its sources have confirmed it", () => {
    const sent = (watchedMs: number, canaryWaitMs = 1_000) =>
      job({
        canary: 3,
        canaryWaitMs,
        canaryPassed: false,
        handedOut: 3,
        counts: { succeeded: 3 },
        sends: { sent: 3, failedAgain: 0, watchedMs },
      });
    const waiting = { state: "running", handOut: 0, canaryPassed: false, isWaiting: true };
    expect(decideJob(sent(999))).toEqual(waiting);
    expect(decideJob(sent(1_000))).toEqual({ ...waiting, needsCanaryCheck: true });
    expect(decideJob(sent(1_000), { unprocessed: undefined }).canaryPassed).toBe(true);
    expect(decideJob(sent(1_000), { unprocessed: "it waits" })).toMatchObject({
      state: "paused",
      why: "the canary may not have been processed: it waits",
    });
    expect(decideJob(sent(0, 0)).canaryPassed).toBe(true);
  });

  it.each([
    ["restart", "refused", "refused"],
    ["retry", "done", "ignored"],
  ] as const)(
    "keeps the canary and failure limit of a %s for the items that call a service",
    (kind, status, outcome) => {
      const started = job({
        kind,
        canary: 3,
        canaryPassed: false,
        handedOut: 3,
        counts: { open: 3 },
      });
      const untried = { status, outcome };
      const after = (third: string) =>
        withEnded(started, [untried, untried, { status: "done", outcome: third }], 0);
      expect(after("completed").counts).toMatchObject({
        succeeded: 1,
        [kind === "retry" ? "skipped" : "failed"]: 2,
      });
      expect(after("completed").lately).toEqual({ ended: 1, failed: 0 });
      expect(decideJob(after("completed"))).toEqual({
        state: "running",
        handOut: 2,
        canaryPassed: false,
      });
      expect(decideJob(after("failed_again")).why).toBe("1 of the first 1 failed");
    },
  );

  it("pauses a job when the fraction of failed replays exceeds pauseShare, once enough have finished", () => {
    const lately = (ended: number, failed: number) => decideJob(job({ lately: { ended, failed } }));
    expect(lately(9, 9).state).toBe("running");
    expect(lately(10, 2).state).toBe("running");
    expect(lately(10, 3)).toMatchObject({
      state: "paused",
      why: "3 of the last 10 failed, more than 20 %",
    });
    const few = job({ letters: 4, lately: { ended: 4, failed: 2 }, counts: { failed: 2 } });
    expect(decideJob(few).state).toBe("paused");
  });

  it("dispatches only as many replays as the rate limit allows, with a burst of at most one second's worth", () => {
    const earned = (unusedRateMs: number, ratePerSecond = 4) =>
      decideJob(job({ ratePerSecond, unusedRateMs })).handOut;
    expect([earned(0), earned(249), earned(250), earned(600_000)]).toEqual([0, 0, 1, 4]);
    expect([earned(1_999, 0.5), earned(2_000, 0.5), earned(600_000, 0.5)]).toEqual([0, 1, 1]);
  });
});
