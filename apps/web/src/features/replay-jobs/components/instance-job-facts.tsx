import type { ReactNode } from "react";
import {
  describeInstanceJobFilter,
  describeJobAction,
  formatJobParameters,
} from "@/components/jobs/instance-job-format.ts";
import type { Job } from "@/components/jobs/job-format.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { Card, CardHeader, KeyValues } from "@/ui/card.tsx";
import { IdText } from "@/ui/id-text.tsx";
import { Time } from "@/ui/time.tsx";

const wrapped = (text: string | null | undefined): ReactNode =>
  text ? (
    <span className="block max-h-40 overflow-y-auto whitespace-normal wrap-anywhere">{text}</span>
  ) : undefined;

export function InstanceJobFacts({ job }: { readonly job: Job }) {
  const entries: readonly (readonly [string, ReactNode])[] = [
    ["action", wrapped(describeJobAction(job))],
    ["parameters", wrapped(formatJobParameters(job))],
    ["selected", `${formatPlural(job.letters, "instance")} of ${job.machineId}`],
    ["filter", wrapped(describeInstanceJobFilter(job.filter))],
    ["frozen at", <Time key="at" at={job.cutOffAt} />],

    ["reason", wrapped(job.reason)],
    ["job", <IdText key="job" id={job.id} />],
  ];
  return (
    <Card label="Selection" className="flex-none">
      <CardHeader title="Selection" sub="frozen" />
      <KeyValues
        className="px-3.5 py-2.5"
        entries={entries.filter(([, value]) => value !== undefined)}
      />
    </Card>
  );
}
