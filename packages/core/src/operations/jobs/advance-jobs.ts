import type { CommandRecord } from "../../ports/records.ts";
import type { JobAdvance, ReplayJobStore } from "../../ports/replay-jobs.ts";
import { decideJob } from "./decide-job.ts";

/** The most jobs advanced in one pass; more than are expected to run at once. */
const JOBS_MAX = 32;

/** A worker that runs the new commands of its own shards without polling for them. */
export interface JobRunner {
  heldShards(): readonly number[];
  run(claimed: readonly CommandRecord[]): void;
}

/** Advance each replay job once, as far as its limits allow. */
export async function advanceJobs(
  store: ReplayJobStore,
  runner?: JobRunner,
): Promise<readonly JobAdvance[]> {
  const looked: JobAdvance[] = [];
  while (looked.length < JOBS_MAX) {
    const ids = looked.map(({ id }) => id);
    const advance = await store.advanceJob(ids, decideJob, runner?.heldShards());
    if (advance === undefined) break;
    if (advance.claimed !== undefined) runner?.run(advance.claimed);
    looked.push(advance);
  }
  return looked;
}

/** Whether the job made progress, so that it is worth polling again soon. */
export function hasMoved({ ended, handedOut, state, isWaiting }: JobAdvance): boolean {
  return ended > 0 || handedOut > 0 || (state === "running" && !isWaiting);
}
