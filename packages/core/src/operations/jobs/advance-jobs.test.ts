import { expect, it } from "vitest";
import type { DeadLetterQueue } from "../../brokers/dead-letter-queue.ts";
import type { JobDecision, ReplayJobRecord, ReplayJobStore } from "../../ports/replay-jobs.ts";
import type { OpenSource } from "../operation-dependencies.ts";
import { advanceJobs } from "./advance-jobs.ts";

const WATCHED = {
  id: "job",
  kind: "replay",
  state: "running",
  letters: 10,
  canary: 1,
  canaryWaitMs: 1_000,
  canaryPassed: false,
  parallel: 8,
  handedOut: 1,
  counts: { open: 0, succeeded: 1, failed: 0, held: 0, skipped: 0 },
  outcomes: {},
  lately: { ended: 1, failed: 0 },
  sends: { sent: 1, failedAgain: 0, watchedMs: 1_000 },
} as ReplayJobRecord;

/** The last decision on a job whose canary was sent from this queue, and whose wait has ended. */
async function decisionWith(queue: Partial<DeadLetterQueue>): Promise<JobDecision | undefined> {
  let decision: JobDecision | undefined;
  const advanceJob: ReplayJobStore["advanceJob"] = async (exceptIds, decide) => {
    if (exceptIds.includes(WATCHED.id)) return undefined;
    decision = decide(WATCHED);
    const canary = decision.needsCanaryCheck ? [{ source: "billing", position: 7 }] : undefined;
    return { id: WATCHED.id, ended: 0, handedOut: 0, state: decision.state, canary };
  };
  await advanceJobs({ advanceJob }, { findSource: () => ({ queue }) as OpenSource });
  return decision;
}

it("pauses a job whose canary cannot be checked because the broker fails", async () => {
  const findUnprocessed = () => Promise.reject(new Error("no answer in time"));
  expect(await decisionWith({ findUnprocessed })).toMatchObject({
    state: "paused",
    why: expect.stringContaining("source 'billing' could not check it: no answer in time"),
  });
});

it("passes the canary of a source that has no check", async () => {
  expect(await decisionWith({})).toMatchObject({ state: "running", canaryPassed: true });
});
