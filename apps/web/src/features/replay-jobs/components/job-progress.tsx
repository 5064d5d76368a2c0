import { type Job, jobStatusBadge, sharesOf } from "@/components/jobs/job-format.ts";
import { ShareList } from "@/components/jobs/share-list.tsx";
import { cx } from "@/lib/cx.ts";
import { formatCount } from "@/lib/format-number.ts";
import { countFinishedItems } from "@/lib/job-start.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import { TONE_TEXT } from "@/ui/state-table.ts";

/** The job's phase (preview, canary, run, done) and its item counts by status. */
export function JobProgress({ job }: { readonly job: Job }) {
  return (
    <Card label="Progress" className="flex-none">
      <CardHeader
        title={`${formatCount(countFinishedItems(job))} of ${formatCount(job.letters)}`}
        sub={`${percentOf(job)} %`}
      />
      <div className="px-3.5 py-3">
        <Phases job={job} />
        <ShareList shares={sharesOf(job)} />{" "}
      </div>
    </Card>
  );
}

function percentOf(job: Job): number {
  return job.letters === 0 ? 100 : Math.floor((countFinishedItems(job) * 100) / job.letters);
}

function Phases({ job }: { readonly job: Job }) {
  const ended = job.state === "done" || job.state === "cancelled";
  const appearance = jobStatusBadge(job);
  const hasCanary = job.canary > 0;
  const phases = [
    { name: "Preview", isDone: true, isNow: false },
    ...(hasCanary
      ? [
          {
            name: `Canary ${formatCount(Math.min(job.canary, job.letters))}`,
            isDone: job.canaryPassed,
            isNow: !job.canaryPassed && !ended,
          },
        ]
      : []),
    {
      name: "Run",
      isDone: job.state === "done" && job.canaryPassed,
      isNow: job.canaryPassed && !ended,
    },
    { name: ended ? appearance.label : "Done", isDone: ended, isNow: false },
  ];
  return (
    <ol aria-label="Phases" className="flex flex-wrap items-center gap-x-1.5 text-12">
      {phases.map(({ name, isDone, isNow }, at) => (
        <li
          key={name}
          aria-current={isNow ? "step" : undefined}
          className={cx("flex items-center gap-1.5", isNow ? "font-strong" : "text-ink-3")}
        >
          {at > 0 && <Glyph name="right" size="xs" className="text-ink-3" />}
          {isDone &&
            (at === phases.length - 1 ? (
              <Glyph name={appearance.glyph} size="xs" className={TONE_TEXT[appearance.tone]} />
            ) : (
              <Glyph name="check" size="xs" />
            ))}
          {name}
        </li>
      ))}
    </ol>
  );
}
