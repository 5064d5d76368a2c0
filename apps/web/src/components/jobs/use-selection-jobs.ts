import type { UseQueryResult } from "@tanstack/react-query";
import { useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import type { Job } from "./bulk-format.ts";

const JOBS_MAX = 20;

/** A selection's latest jobs and dry runs, newest first, whoever started them. */
export function useSelectionJobs(selectionId: string): {
  readonly jobs: UseQueryResult<readonly Job[], unknown>;
  /** The job that has used the selection up. After a cancelled one, the rest can still be run. */
  readonly started: Job | undefined;
  readonly refresh: ReturnType<typeof useReadAgain>;
} {
  const trpc = useTRPC();
  const input = { selectionId, limit: JOBS_MAX };
  const jobs = useLiveQuery(trpc.replayJobs.list.queryOptions(input), { deadLetters: true });
  const refresh = useReadAgain(trpc.replayJobs.list.queryFilter(input));
  const started = jobs.data?.find(({ dryRun, state }) => !dryRun && state !== "cancelled");
  return { jobs, started, refresh };
}
