import { OUTCOME_TEXTS, OUTCOMES, type Outcome } from "@sagascope/core/internal/status";
import type { ReactNode } from "react";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { exactRangeWords } from "@/lib/time-range.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Legend } from "@/ui/meter.tsx";
import { Note } from "@/ui/note.tsx";
import type { Tone } from "@/ui/state-table.ts";
import { Time } from "@/ui/time.tsx";
import { TimeChart } from "@/ui/time-chart.tsx";
import type { Report, ReportScope } from "../report.ts";
import { ComparedCount, ComparedDuration } from "./compared.tsx";

const TONES: Readonly<Record<Outcome, Tone>> = {
  completed: "green",
  refused: "violet",
  cancelled: "faint",
  needs_person: "red",
  in_progress: "blue",
};

const DURATIONS = [
  ["Median duration", "whole", "medianMs", "From the accepted start to the end."],
  ["p95 duration", "whole", "p95Ms", "95 % of the finished instances took no longer."],
  ["p95 in the queue", "queued", "p95Ms", "From the accepted start until a worker ran it."],
] as const;

/** The number, outcomes and durations of the instances that started in the period, with a plot by start time. */
export function OutcomesCard(props: { readonly scope: ReportScope; readonly isSaga: boolean }) {
  const { scope } = props;
  const { periods, started, outcomes, plot, durations } = scope.report;
  const { sampled } = durations.current;
  const isSampled = sampled < started.current || durations.previous.sampled < started.previous;
  const series = OUTCOMES.map((outcome) => ({
    label: OUTCOME_TEXTS[outcome].label.toLowerCase(),
    tone: TONES[outcome],
    values: plot[outcome],
  }));
  const range = { from: periods.from.toISOString(), before: periods.before.toISOString() };
  return (
    <Card label="Outcomes">
      <CardHeader title="Outcomes" sub={`started ${exactRangeWords(range).join(", ")}`} />
      <div className="grid grid-cols-1 gap-3 px-3.5 py-3">
        <dl className="flex flex-wrap gap-x-7 gap-y-2">
          <Figure label="Started" meaning="The sum of the five outcomes.">
            <ComparedCount scope={scope} counts={started} filter={{}} />
          </Figure>
          {OUTCOMES.map((outcome) => (
            <Figure key={outcome} {...OUTCOME_TEXTS[outcome]}>
              <ComparedCount scope={scope} counts={outcomes[outcome]} filter={{ outcome }} />
            </Figure>
          ))}
          {DURATIONS.map(([label, span, rank, meaning]) => (
            <Figure key={label} label={label} meaning={meaning}>
              <ComparedDuration msOf={(period) => durations[period][span]?.[rank]} />
            </Figure>
          ))}
        </dl>
        {started.current === 0 ? (
          <p className="text-12 text-ink-2">No instances in this period.</p>
        ) : (
          <TimeChart
            label="Started instances by outcome"
            sinceMs={periods.from.getTime()}
            bucketMs={periods.bucketMs}
            series={series}
            format={formatCount}
            className="mt-1.5"
          />
        )}
        <div className="flex flex-wrap justify-between gap-x-5 text-11 text-ink-2">
          {started.current > 0 && <Legend entries={series} />}
          <p>
            The previous period is in brackets.
            {isSampled &&
              ` Counts are exact; durations are from a sample of ${formatCount(sampled)} (${formatCount(durations.previous.sampled)}) instances.`}
          </p>
        </div>
        <Gaps report={scope.report} isSaga={props.isSaga} />
      </div>
    </Card>
  );
}

function Figure(props: {
  readonly label: string;
  readonly meaning: string;
  readonly children: ReactNode;
}) {
  return (
    <div title={props.meaning}>
      <dt className="text-11 text-ink-2">{props.label}</dt>
      <dd className="text-16 font-semibold">{props.children}</dd>
    </div>
  );
}

/** Says how many instances and histories have been deleted, so that lower counts are not mistaken for less traffic. */
function Gaps({ report, isSaga }: { readonly report: Report; readonly isSaga: boolean }) {
  const { deleted, deletionsSince, withoutHistory } = report;
  const inPeriods = ({ current, previous }: Report["deleted"]): string =>
    `${formatPlural(current, "instance")} of this period and ${formatCount(previous)} of the previous one`;
  const hasDeleted = deleted.current + deleted.previous > 0;
  const lacksHistory = withoutHistory.current + withoutHistory.previous > 0;
  if (!hasDeleted && !deletionsSince && !lacksHistory) return null;
  return (
    <Note kind="info" title="Part of these periods is missing.">
      {hasDeleted &&
        `Retention or an erasure has deleted ${inPeriods(deleted)}, which no figure includes. `}
      {deletionsSince && (
        <>
          Instances that were deleted before <Time at={deletionsSince} /> left no count.{" "}
        </>
      )}
      {lacksHistory &&
        `Retention has deleted the history of at least ${inPeriods(withoutHistory)}, so ${
          isSaga ? "their steps have no durations" : "they count only in their last state"
        }.`}
    </Note>
  );
}
