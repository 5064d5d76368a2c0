"use client";

import { ArrivedSince } from "@/components/jobs/arrived-since.tsx";
import { isInstanceJob, isNothingToApply } from "@/components/jobs/instance-job-format.ts";
import { permissionsOf } from "@/components/jobs/job-form.tsx";
import {
  isJobInProgress,
  type Job,
  jobStatusBadge,
  jobTitle,
} from "@/components/jobs/job-format.ts";
import { actionTitle, causeText } from "@/components/jobs/job-words.ts";
import { SucceededOffer } from "@/components/jobs/next-job.tsx";
import { useSelectionJobs } from "@/components/jobs/use-selection-jobs.ts";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatCount } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { isWatched } from "@/lib/send-status-styles.ts";
import { isNotFound, QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { useHasPermission, useMe } from "@/trpc/use-me.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { Card } from "@/ui/card.tsx";
import { Chip, ToneChip } from "@/ui/chip.tsx";
import { DryRunWarnings } from "@/ui/dry-run-warnings.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { Note } from "@/ui/note.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { Time } from "@/ui/time.tsx";
import { ApplyButton } from "./components/apply-button.tsx";
import { JobControls } from "./components/job-controls.tsx";
import { JobFacts } from "./components/job-facts.tsx";
import { JobItems } from "./components/job-items.tsx";
import { JobProgress } from "./components/job-progress.tsx";
import { LeftOpenNote } from "./components/left-open-note.tsx";
import { SendsNote } from "./components/sends-note.tsx";
import { useSpeed } from "./use-speed.ts";

/** One job's progress, item outcomes and controls. */
export function JobPage({ id }: { readonly id: string }) {
  const trpc = useTRPC();
  const query = useLiveQuery(
    trpc.replayJobs.get.queryOptions({ id }),
    { deadLetters: true },
    { pollWhile: isWatched },
  );
  if (query.isError && isNotFound(query.error)) {
    return (
      <Card>
        <EmptyState
          title="Replay job not found."
          because="filtered"
          action={<ButtonLink href={paths.replayJobs()}>All jobs</ButtonLink>}
        >
          No replay job has the id <span className="mono">{id}</span>.
        </EmptyState>
      </Card>
    );
  }
  return (
    <QueryView query={query} what="the job" consequence="The job is unaffected." rows={10}>
      {(job) => <JobDetails job={job} seenAtMs={query.dataUpdatedAt} />}
    </QueryView>
  );
}

function JobDetails({ job, seenAtMs }: { readonly job: Job; readonly seenAtMs: number }) {
  const me = useMe();
  const cause = causeText(job);
  const speed = useSpeed(job, seenAtMs);
  const { tone, glyph, label } = jobStatusBadge(job);
  const mayChange = useHasPermission(isInstanceJob(job) ? "operate" : "replay");
  const mayApply = useHasPermission(permissionsOf(job)[1]);
  const { jobs, started } = useSelectionJobs(job.selectionId);
  const isUnused = job.dryRun && !jobs.isPending && !started;
  return (
    <>
      <PageTitle
        title={jobTitle(job)}
        actions={
          job.dryRun && started ? (
            <ButtonLink after="arrow" href={paths.replayJob(started.id)}>
              Open the job that applied it
            </ButtonLink>
          ) : (
            isUnused && mayApply && <Apply job={job} />
          )
        }
      >
        <ToneChip tone={tone} glyph={glyph}>
          {label}
        </ToneChip>
        {job.dryRun && <Chip glyph="flask">nothing is changed</Chip>}
        {job.force && <Chip glyph="alert">forced</Chip>}
        <span className="text-ink-2">
          started by {job.actor}, {job.approvedBy && `approved by ${job.approvedBy}, `}
          <Time at={job.createdAt} />
          {job.finishedAt && (
            <>
              , ended <Time at={job.finishedAt} />
            </>
          )}
        </span>
      </PageTitle>
      {cause && <p className="-mt-2 flex-none text-14 wrap-anywhere">{cause}</p>}
      {job.why && job.state === "paused" && (
        <Note kind="warn" title={`Paused${job.why.startsWith("by ") ? "" : ":"} ${job.why}.`}>
          {job.why.startsWith("by ")
            ? "In-flight replays finish. No more start until the job is resumed."
            : job.withoutConsumer && job.failed + (job.failedAgain ?? 0) === 0
              ? "The job paused automatically. Start the consumer and check that it handles the canary. Resuming sends the rest without another canary."
              : "The job paused automatically. Check the failures before you resume; resuming resets the failure count."}
        </Note>
      )}
      <ArrivedSince job={job} />
      <SendsNote job={job} />
      <LeftOpenNote job={job} />
      {isUnused && <SucceededOffer job={job} />}
      <DryRunWarnings job={job} />
      <div className="grid min-h-0 flex-1 grid-cols-1 gap-3.5 drawer:grid-cols-[340px_minmax(0,1fr)]">
        <div className="flex min-h-0 flex-col gap-3.5 overflow-y-auto">
          <JobProgress job={job} />
          {isJobInProgress(job) && <SpeedLine job={job} speed={speed} />}
          <JobControls job={job} mayChange={mayChange} roleName={me.data?.role} />
          <JobFacts job={job} />
        </div>
        <JobItems job={job} />
      </div>
    </>
  );
}

function Apply({ job }: { readonly job: Job }) {
  if (isInstanceJob(job)) return <ApplyButton job={job} />;
  return (
    !isNothingToApply(job) && (
      <ButtonLink glyph="replay" href={paths.deadLetters({ selection: job.selectionId })}>
        {actionTitle(job)}…
      </ButtonLink>
    )
  );
}

function SpeedLine({ job, speed }: { readonly job: Job; readonly speed: number | undefined }) {
  if (job.state !== "running" || job.waitsUntil || speed === undefined || speed <= 0) return null;
  const left = job.waiting + job.open;
  return (
    <p className="px-0.5 text-12 text-ink-3">
      {formatCount(Math.round(speed * 10) / 10)} per second, about{" "}
      {formatDuration((left / speed) * 1_000)} remaining
    </p>
  );
}
