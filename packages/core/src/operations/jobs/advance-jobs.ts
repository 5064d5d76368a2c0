import { errorMessage } from "../../kernel/thrown.ts";
import type { CommandRecord } from "../../ports/records.ts";
import type {
  JobAdvance,
  ReplayJobRecord,
  ReplayJobStore,
  SentMessage,
} from "../../ports/replay-jobs.ts";
import type { OperationDependencies } from "../operation-dependencies.ts";
import { type CanaryCheck, decideJob } from "./decide-job.ts";

type Sources = Pick<OperationDependencies, "findSource">;

/** The most jobs advanced in one pass; more than are expected to run at once. */
const JOBS_MAX = 32;

/** A worker that runs the new commands of its own shards without polling for them. */
export interface JobRunner {
  heldShards(): readonly number[];
  run(claimed: readonly CommandRecord[]): void;
}

/**
 * Advance each replay job once, as far as its limits allow. A job whose canary must be checked is advanced again with
 * the result, so that no broker is asked while the job is locked.
 */
export async function advanceJobs(
  store: ReplayJobStore,
  { runner, findSource }: { readonly runner?: JobRunner } & Sources = {},
): Promise<readonly JobAdvance[]> {
  const looked: JobAdvance[] = [];
  const checks = new Map<string, CanaryCheck>();
  while (looked.length < JOBS_MAX) {
    const ids = looked.map(({ id }) => id);
    const decide = (job: ReplayJobRecord) => decideJob(job, checks.get(job.id));
    const advance = await store.advanceJob(ids, decide, runner?.heldShards());
    if (advance === undefined) break;
    if (advance.claimed !== undefined) runner?.run(advance.claimed);
    if (advance.canary === undefined) looked.push(advance);
    else checks.set(advance.id, await checkCanary(advance.canary, { findSource }));
  }
  return looked;
}

async function checkCanary(
  messages: readonly SentMessage[],
  { findSource }: Sources,
): Promise<CanaryCheck> {
  for (const { source, position } of messages) {
    try {
      const unprocessed = await findSource?.(source)?.queue.findUnprocessed?.(position);
      if (unprocessed !== undefined) return { unprocessed };
    } catch (error) {
      return { unprocessed: `source '${source}' could not check it: ${errorMessage(error)}` };
    }
  }
  return { unprocessed: undefined };
}

/** Whether the job made progress, so that it is worth polling again soon. */
export function hasMoved({ ended, handedOut, state, isWaiting }: JobAdvance): boolean {
  return ended > 0 || handedOut > 0 || (state === "running" && !isWaiting);
}
