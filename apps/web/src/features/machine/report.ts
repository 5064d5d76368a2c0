import { paths } from "@/lib/paths.ts";
import type { RouterInputs, RouterOutputs } from "@/trpc/react.tsx";

/** What became of the instances that started in a period, and in the period before it. */
export type Report = RouterOutputs["machines"]["report"];

export type Period = "current" | "previous";

type ListFilter = RouterInputs["instances"]["list"]["filter"];

/** The list filters that select the instances behind one count in a report. */
export type CountFilter = Pick<ListFilter, "outcome" | "reached" | "stoppedAt" | "reason">;

/** A report, with the machine and version that it is about. */
export interface ReportScope {
  readonly report: Report;
  readonly machine: string;
  readonly version: string | undefined;
}

/** The instance list's filter for exactly the instances behind a count. */
export function filterOfCount(
  { report, machine, version }: ReportScope,
  period: Period,
  filter: CountFilter,
): CountFilter & Pick<ListFilter, "machine" | "version" | "from" | "before"> {
  const { previousFrom, from, before } = report.periods;
  const [start, end] = period === "current" ? [from, before] : [previousFrom, from];
  return { machine, version, from: start.toISOString(), before: end.toISOString(), ...filter };
}

export function hrefOfCount(scope: ReportScope, period: Period, filter: CountFilter): string {
  return paths.instances(filterOfCount(scope, period, filter));
}
