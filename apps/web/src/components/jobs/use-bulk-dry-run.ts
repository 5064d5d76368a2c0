import { useMutation } from "@tanstack/react-query";
import { useEffect, useRef } from "react";
import { useTRPC, useTRPCClient } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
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
  {
    force,
    includeOldKeys,
    isWanted,
  }: Readonly<Record<"force" | "includeOldKeys" | "isWanted", boolean>>,
): SelectionJobs {
  const trpc = useTRPC();
  const client = useTRPCClient();
  const input = { selectionId: selection.id, limit: JOBS_MAX };
  const jobs = useLiveQuery(trpc.replayJobs.list.queryOptions(input), { deadLetters: true });
  const refresh = useReadAgain(trpc.replayJobs.list.queryFilter(input));
  const { mutate, error } = useMutation({
    mutationFn: ({
      force: forced,
      ...frozen
    }: {
      selectionId: string;
      hash: string;
      force: boolean;
      includeOldKeys: boolean;
    }) =>
      isInstanceJob(selection)
        ? client.instanceJobs.dryRun.mutate(frozen)
        : client.replayJobs.rehearse.mutate({ ...frozen, force: forced }),
    onSuccess: refresh,
  });
  const { id: selectionId, hash, letters } = selection;
  const rehearse = (): void => mutate({ selectionId, hash, force, includeOldKeys });
  const dryRunJob = jobs.data?.find(
    (job) => job.dryRun && job.force === force && (job.includeOldKeys ?? false) === includeOldKeys,
  );
  const isMissing = jobs.data !== undefined && dryRunJob === undefined && letters > 0;
  const startedFor = useRef<string>(undefined);
  useEffect(() => {
    const key = `${selectionId} ${force} ${includeOldKeys}`;
    if (!isWanted || !isMissing || startedFor.current === key) return;
    startedFor.current = key; // prevents a second dry run, since React may run an effect twice
    mutate({ selectionId, hash, force, includeOldKeys });
  }, [isWanted, isMissing, selectionId, hash, force, includeOldKeys, mutate]);
  const running = jobs.data?.find(
    ({ dryRun, state }) => !dryRun && (state === "running" || state === "paused"),
  );
  return { dryRunJob, running, error: error ?? jobs.error, rehearse };
}
