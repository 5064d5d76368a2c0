import { describeReplayJobFilter, type Job } from "@/components/jobs/job-format.ts";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { Card, CardHeader, KeyValues } from "@/ui/card.tsx";
import { IdText } from "@/ui/id-text.tsx";
import { Time } from "@/ui/time.tsx";

/** The job's frozen selection of dead letters, and its settings. */
export function JobFacts({ job }: { readonly job: Job }) {
  const left = Object.entries(job.leftOut);
  return (
    <Card label="Selection" className="flex-none">
      <CardHeader title="Selection" sub="frozen" />
      <div className="px-3.5 py-2.5">
        <KeyValues
          entries={[
            [
              "selected",
              `${formatPlural(job.letters, "dead letter")} of ${formatPlural(job.subjects, "subject")}`,
            ],
            [
              "filter",
              <span key="f" title={describeReplayJobFilter(job.filter)}>
                {describeReplayJobFilter(job.filter)}
              </span>,
            ],
            ["cut-off", <Time key="c" at={job.cutOffAt} />],

            ...(left.length > 0
              ? [
                  [
                    "excluded",
                    left.map(([source, count]) => `${formatCount(count)} of ${source}s`).join(", "),
                  ] as const,
                ]
              : []),
            ...(job.replay
              ? [
                  [
                    "canary wait",
                    job.canaryWaitMs ? formatDuration(job.canaryWaitMs) : "off",
                  ] as const,
                ]
              : []),
            ["project", job.project],
            ...(job.reason
              ? [
                  [
                    "reason",
                    <span key="r" className="whitespace-normal">
                      {job.reason}
                    </span>,
                  ] as const,
                ]
              : []),
            ["job", <IdText key="j" id={job.id} />],
          ]}
        />
      </div>
    </Card>
  );
}
