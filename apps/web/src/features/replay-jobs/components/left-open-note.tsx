import { isInstanceJob } from "@/components/jobs/instance-job-format.ts";
import type { Job } from "@/components/jobs/job-format.ts";
import { NextJobButton } from "@/components/jobs/next-job.tsx";
import { formatPlural } from "@/lib/format-number.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { Note } from "@/ui/note.tsx";

const REFRESH_MS = 2_000;

/** Offers a new job for the items that failed or were held back. */
export function LeftOpenNote({ job }: { readonly job: Job }) {
  const trpc = useTRPC();
  const isInstances = isInstanceJob(job);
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
  if (!isRunning && left.data === 0) {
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
  return (
    <Note kind="info" title={title}>
      Once the cause is fixed, retry them in a new job
      {job.state === "paused" && ", or include them when you resume this one"}.
      {unknown > 0 &&
        ` ${formatPlural(unknown, "unconfirmed send")} may have arrived: check the destination first, or a retry may deliver a duplicate.`}
      {!isRunning && (
        <NextJobButton job={job} select="selectFailed">
          Retry failed
        </NextJobButton>
      )}
    </Note>
  );
}
