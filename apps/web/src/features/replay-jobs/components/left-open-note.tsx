import { useMutation } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import { isInstanceJob } from "@/components/jobs/instance-job-format.ts";
import type { Job } from "@/components/jobs/job-format.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { useTRPC, useTRPCClient } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { Button } from "@/ui/button.tsx";
import { Note } from "@/ui/note.tsx";

const REFRESH_MS = 2_000;

/**
 * A job attempts each item once. This note offers a dry run of a new job for the items that failed or were held back.
 */
export function LeftOpenNote({ job, mayRetry }: { readonly job: Job; readonly mayRetry: boolean }) {
  const trpc = useTRPC();
  const client = useTRPCClient();
  const router = useRouter();
  const isInstances = isInstanceJob(job);
  const retry = useMutation({
    /** @returns the dry run's URL; null if nothing is left to retry */
    mutationFn: async (): Promise<string | null> => {
      if (!isInstances) {
        const { id, letters } = await client.replayJobs.selectFailed.mutate({ id: job.id });
        return letters === 0 ? null : paths.deadLetters({ selection: id });
      }
      const { id, hash, instances } = await client.instanceJobs.selectFailed.mutate({ id: job.id });
      if (instances === 0) return null;
      const dryRun = await client.instanceJobs.dryRun.mutate({ selectionId: id, hash });
      return paths.replayJob(dryRun.id);
    },
    onSuccess: (href) => href && router.push(href),
  });
  const count = job.failed + (job.failedAgain ?? 0) + job.held;
  const hasFailures = job.kind !== "resolve" && !job.dryRun && count > 0;
  const isRunning = job.state === "running";
  const left = useLiveQuery(
    trpc.replayJobs.leftToRetry.queryOptions(
      { id: job.id },
      { enabled: hasFailures && !isRunning },
    ),
    { deadLetters: true },
    { intervalMs: REFRESH_MS },
  );
  if (!hasFailures) return null;
  const items = formatPlural(count, isInstances ? "instance" : "dead letter");
  const title = `${items} failed${job.held > 0 ? " or had to wait behind a failure" : ""} in this job.`;
  if (!isRunning && (left.data === 0 || retry.data === null)) {
    return (
      <Note kind="info" title={title}>
        <span role="status">
          Nothing is left to retry: they have since been{" "}
          {isInstances ? "retried successfully or deleted" : "resolved"}.
        </span>
      </Note>
    );
  }
  const { unknown = 0 } = job.outcomes;
  const action = mayRetry && !isRunning && (
    <Button
      size="sm"
      glyph="replay"
      disabled={retry.isPending || typeof retry.data === "string"}
      onClick={() => retry.mutate()}
    >
      Retry failed
    </Button>
  );
  return (
    <Note kind="info" title={title} action={action}>
      A job does not retry its failures{job.state === "paused" && ", even if you resume it"}. Once
      the cause is fixed, retry in a new job, which starts with a dry run.
      {unknown > 0 &&
        ` ${formatPlural(unknown, "unconfirmed send")} may have arrived: check the destination first, or a retry may deliver a duplicate.`}
      {retry.error && (
        <MutationErrorNote
          className="mt-2"
          title="They could not be selected."
          error={retry.error}
        />
      )}
    </Note>
  );
}
