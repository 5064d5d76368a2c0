import { useState } from "react";
import { ArrivedSince } from "@/components/jobs/arrived-since.tsx";
import { CHANGES, type Change, ChangeForm } from "@/components/jobs/change-form.tsx";
import { isInstanceJob } from "@/components/jobs/instance-job-format.ts";
import { type Job, jobStatusBadge, jobTitle, sharesOf } from "@/components/jobs/job-format.ts";
import { causeText, doneLabel } from "@/components/jobs/job-words.ts";
import { formatCount } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { useFocusFallback } from "@/lib/use-focus-fallback.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { useHasPermission } from "@/trpc/use-me.ts";
import { Button } from "@/ui/button.tsx";
import { ToneChip } from "@/ui/chip.tsx";
import { Link } from "@/ui/link.tsx";
import { Distribution } from "@/ui/meter.tsx";

const REFRESH_MS = 500;

/** A job's live progress, and for a paused job the ways to go on. */
export function JobLine(props: { readonly job: Job; readonly namesCause?: boolean }) {
  const { data: job = props.job } = useLiveQuery(
    useTRPC().replayJobs.get.queryOptions({ id: props.job.id }),
    { deadLetters: true },
    { intervalMs: REFRESH_MS },
  );
  const [change, setChange] = useState<Change>();
  const [lineProps, focusLine] = useFocusFallback();
  const mayChange = useHasPermission(isInstanceJob(job) ? "operate" : "replay");
  const { tone, glyph, label } = jobStatusBadge(job);
  const isPaused = job.state === "paused";
  const done = job.replay?.label.toLowerCase() ?? doneLabel(job);
  const others = sharesOf(job).filter(
    (share) => share.count > 0 && ["red", "amber", "plain"].includes(share.tone),
  );
  const facts = [
    `${formatCount(job.succeeded - (job.failedAgain ?? 0))} of ${formatCount(job.letters)} ${done}`,
    ...others.map((share) => `${formatCount(share.count)} ${share.label}`),
  ];
  return (
    <section
      {...lineProps}
      aria-label="Job"
      className="grid min-w-0 grid-cols-1 gap-1.5 wrap-anywhere"
    >
      <div className="flex flex-wrap items-center gap-x-2.5 gap-y-1">
        <ToneChip tone={tone} glyph={glyph}>
          {label}
        </ToneChip>
        <Link href={paths.replayJob(job.id)} className="link font-strong">
          {jobTitle(job)}
        </Link>
        <span className="flex-1" />
        {isPaused &&
          mayChange &&
          (["resume", "cancel"] as const).map((one) => (
            <Button key={one} size="sm" onClick={() => setChange(one)}>
              {CHANGES[one].label}…
            </Button>
          ))}
      </div>
      <Distribution shares={sharesOf(job)} />
      <span role="status" className="text-12 text-ink-2">
        {props.namesCause && causeText(job) && `${causeText(job)} · `}
        {facts.join(", ")} · started by {job.actor}
        {isPaused && job.why && ` · paused: ${job.why}`}
      </span>
      <ArrivedSince job={job} />
      {isPaused && change && (
        <ChangeForm
          key={change}
          job={job}
          change={change}
          onDone={() => {
            focusLine();
            setChange(undefined);
          }}
        />
      )}
    </section>
  );
}
