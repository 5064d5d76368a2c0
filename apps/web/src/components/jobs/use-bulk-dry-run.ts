import { useOnceFor } from "@/lib/use-once-for.ts";
import { useTRPC, useTRPCClient } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import type { Job, JobSelection } from "./bulk-format.ts";
import { isInstanceJob } from "./instance-job-format.ts";

const JOBS_MAX = 20;

export interface SelectionJobs {
  /** The selection's latest dry run with the requested settings. */
  readonly dryRunJob: Job | undefined;
  /** The selection's real (not dry-run) job that is running or paused, regardless of who started it. */
  readonly running: Job | undefined;
  readonly error: unknown;
  readonly rehearse: () => void;
}

/**
 * Follows a selection's jobs. Starts a dry run only if none exists, so that reopening the selection shows the same dry
 * run.
 */
export function useBulkDryRun(
  selection: JobSelection,
  options: Readonly<Record<"force" | "includeOldKeys", boolean>>,
  isWanted: boolean,
): SelectionJobs {
  const trpc = useTRPC();
  const client = useTRPCClient();
  const input = { selectionId: selection.id, limit: JOBS_MAX };
  const jobs = useLiveQuery(trpc.replayJobs.list.queryOptions(input), { deadLetters: true });
  const refresh = useReadAgain(trpc.replayJobs.list.queryFilter(input));
  const request = { selectionId: selection.id, hash: selection.hash, ...options };
  const { mutate, error } = useMutation({
    mutationFn: (input: typeof request) =>
      (isInstanceJob(selection) ? client.instanceJobs.dryRun : client.replayJobs.rehearse).mutate(
        input,
      ),
    onSuccess: refresh,
  });
  const rehearse = (): void => mutate(request);
  const dryRunJob = jobs.data?.find(
    ({ dryRun, force, includeOldKeys = false }) =>
      dryRun && force === options.force && includeOldKeys === options.includeOldKeys,
  );
  const isMissing = jobs.data !== undefined && dryRunJob === undefined && selection.letters > 0;
  useOnceFor(isWanted && isMissing ? JSON.stringify(request) : undefined, rehearse);
  const running = jobs.data?.find(
    ({ dryRun, state }) => !dryRun && (state === "running" || state === "paused"),
  );
  return { dryRunJob, running, error: error ?? jobs.error, rehearse };
}
