import type { ReactNode } from "react";
import { type ChartRange, RANGE_WORDS } from "@/lib/chart-range.ts";
import { formatCount, formatPlural, formatRate } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { perSecond } from "@/ui/chart-scale.ts";
import { Link } from "@/ui/link.tsx";
import { Legend } from "@/ui/meter.tsx";
import { type ChartSeries, TimeChart } from "@/ui/time-chart.tsx";
import type { Overview } from "../overview.ts";

type Props = { readonly overview: Overview; readonly range: ChartRange };

/** Charts of throughput, outcomes and retries, from the engine's counters. */
export function ChartsRow({ overview, range }: Props) {
  return (
    <div className="grid flex-none gap-3.5 narrow:grid-cols-2 drawer:grid-cols-3">
      <ThroughputCard overview={overview} range={range} />
      <OutcomesCard overview={overview} range={range} />
      <RetriesCard overview={overview} range={range} />
    </div>
  );
}

function ThroughputCard({ overview: { charts, at }, range }: Props) {
  const rates = perSecond(charts.steps, charts, at.getTime());
  return (
    <ChartCard
      title="Throughput"
      sub="transitions"
      value={`${formatRate(rates.at(-1) ?? 0)} per second`}
      href={dispatchersHref(range)}
    >
      <TimeChart
        label="Transitions per second"
        sinceMs={charts.sinceMs}
        bucketMs={charts.bucketMs}
        series={[{ label: "transitions per second", tone: "blue", values: rates }]}
        format={formatRate}
      />
    </ChartCard>
  );
}

/**
 * The counters record every ending, also one that a restart has superseded, and cannot tell whether its effects were
 * undone. So this card avoids the names of statuses, and leaves percentages to the totals.
 */
function OutcomesCard({ overview: { charts }, range }: Props) {
  const unsuccessful = charts.compensated.map((count, at) => count + (charts.failed[at] ?? 0));
  const series: readonly ChartSeries[] = [
    { label: "successful", tone: "green", values: charts.completed },
    { label: "unsuccessful, even if restarted later", tone: "amber", values: unsuccessful },
    { label: "stopped on request", tone: "violet", values: charts.cancelled },
  ];
  return (
    <ChartCard
      title="Outcomes"
      sub={RANGE_WORDS[range]}
      value={formatPlural(
        sum([...charts.completed, ...unsuccessful, ...charts.cancelled]),
        "ending",
      )}
      hint="A saga counts each time it ends: again after it is restarted or resumed. The list shows it once. Child sagas are left out."
      href={paths.instances({ ended: range })}
      legend={series}
    >
      <TimeChart
        label="Endings by outcome"
        sinceMs={charts.sinceMs}
        bucketMs={charts.bucketMs}
        series={series}
        format={formatCount}
      />
    </ChartCard>
  );
}

function RetriesCard({ overview: { charts }, range }: Props) {
  const times = sum(charts.triedAgain);
  const series: readonly ChartSeries[] = [
    { label: "retried", tone: "amber", values: charts.triedAgain },
    { label: "dead letters", tone: "red", values: charts.deadLettered },
  ];
  return (
    <ChartCard
      title="Retries"
      sub={RANGE_WORDS[range]}
      value={`${formatCount(times)} retried`}
      href={dispatchersHref(range)}
      hint={`Deliveries, service calls and saga steps. A step’s retry counts when its backoff ends. ${formatPlural(charts.retriedRuns, "saga")} completed after retrying a step.`}
      legend={series}
    >
      <TimeChart
        label="Retries"
        sinceMs={charts.sinceMs}
        bucketMs={charts.bucketMs}
        series={series}
        format={formatCount}
      />
    </ChartCard>
  );
}

function sum(counts: readonly number[]): number {
  return counts.reduce((total, count) => total + count, 0);
}

/** The URL of the per-machine and per-relay counts for a time range. */
function dispatchersHref(range: ChartRange): string {
  return `${paths.pipes({ range })}#dispatchers`;
}

/** A chart with a headline number that links to the counted items. */
function ChartCard(props: {
  readonly title: string;
  readonly sub: string;
  readonly value: string;
  readonly href: string;
  readonly hint?: string;
  readonly legend?: readonly ChartSeries[];
  readonly children: ReactNode;
}) {
  return (
    <Card
      label={props.title}
      className="flex min-w-0 flex-col narrow:max-drawer:last:col-span-2" // at medium widths, the third card spans the row below the first two
    >
      <CardHeader title={props.title} sub={props.sub}>
        <Link
          href={props.href}
          className="text-13 font-semibold whitespace-nowrap hover:underline"
          title={props.hint}
        >
          {props.value}
        </Link>
      </CardHeader>
      <div className="flex flex-1 flex-col gap-2 px-3.5 pt-4 pb-3">
        {props.children}
        <div className="min-h-4">{props.legend && <Legend entries={props.legend} />}</div>
      </div>
    </Card>
  );
}
