import type { ReactNode } from "react";
import { describeLeftOut } from "@/components/jobs/bulk-format.ts";
import {
  describeInstanceJobFilter,
  describeJobAction,
  formatJobParameters,
  isInstanceJob,
} from "@/components/jobs/instance-job-format.ts";
import { describeReplayJobFilter, type Job } from "@/components/jobs/job-format.ts";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { Card, CardHeader, KeyValues } from "@/ui/card.tsx";
import { IdText } from "@/ui/id-text.tsx";
import { Time } from "@/ui/time.tsx";

const wrapped = (text: string | null | undefined): ReactNode =>
  text && (
    <span className="block max-h-40 overflow-y-auto whitespace-normal wrap-anywhere">{text}</span>
  );

/** The job's frozen selection, and its settings. */
export function JobFacts({ job }: { readonly job: Job }) {
  const facts: Record<string, ReactNode> = {
    ...(isInstanceJob(job)
      ? {
          action: wrapped(describeJobAction(job)),
          parameters: wrapped(formatJobParameters(job)),
          selected: `${formatPlural(job.letters, "instance")} of ${job.machineId}`,
          filter: wrapped(describeInstanceJobFilter(job.filter)),
        }
      : {
          selected: `${formatPlural(job.letters, "dead letter")} of ${formatPlural(job.subjects, "subject")}`,
          filter: wrapped(describeReplayJobFilter(job.filter)),
          excluded: wrapped(describeLeftOut(job.leftOut).join("; ")),
          "canary wait":
            job.replay && (job.canaryWaitMs ? formatDuration(job.canaryWaitMs) : "off"),
          project: job.project,
        }),
    "frozen at": <Time at={job.cutOffAt} />,
    reason: wrapped(job.reason),
    job: <IdText id={job.id} />,
  };
  return (
    <Card label="Selection" className="flex-none">
      <CardHeader title="Selection" sub="frozen" />
      <KeyValues
        className="px-3.5 py-2.5"
        entries={Object.entries(facts).filter(([, value]) => value)}
      />
    </Card>
  );
}
