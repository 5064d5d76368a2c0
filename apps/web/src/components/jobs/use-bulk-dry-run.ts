import { useOnceFor } from "@/lib/use-once-for.ts";
import { useTRPCClient } from "@/trpc/react.tsx";
import { useMutation } from "@/trpc/use-mutation.ts";
import type { Job, JobSelection } from "./bulk-format.ts";
import { isInstanceJob } from "./instance-job-format.ts";
import { useSelectionJobs } from "./use-selection-jobs.ts";

export interface SelectionJobs {
  /** The selection's latest dry run with the requested settings. */
  readonly dryRunJob: Job | undefined;
  /** The selection's real job, unless that was cancelled. */
  readonly started: Job | undefined;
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
  const client = useTRPCClient();
  const { jobs, started, refresh } = useSelectionJobs(selection.id);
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
  useOnceFor(isWanted && isMissing && !started ? JSON.stringify(request) : undefined, rehearse);
  return { dryRunJob, started, error: error ?? jobs.error, rehearse };
}
