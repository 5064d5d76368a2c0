import { countOutcomes, type OutcomeCounts } from "@sagascope/core/internal";
import { OUTCOMES, type Outcome } from "@sagascope/core/internal/status";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import { spreadOverBuckets } from "../overview/overview-range.ts";
import { readReasonLabels } from "./reason-labels.ts";
import type { Periods } from "./report-periods.ts";
import { type Durations, sampleDurations } from "./sample-durations.ts";

const REASONS_MAX = 3;

/** A figure for the chosen period, and for the period before it. */
export interface Compared<Value = number> {
  readonly current: Value;
  readonly previous: Value;
}

/** The instances that got to one step of a saga, or to one state of a chart. */
export interface FunnelStep {
  readonly name: string;
  readonly reached: Compared;
  readonly stopped: Compared;
  /** The most common reasons for stopping here. `key` is the value of the list's filter `reason`. */
  readonly reasons: readonly (Compared & { readonly key: string; readonly label: string })[];
}

/** What became of the instances that started in a period. */
export interface MachineReport {
  readonly periods: Periods;
  readonly started: Compared;
  readonly outcomes: Readonly<Record<Outcome, Compared>>;
  /** For each outcome, the instances that started in each bucket of the chosen period. */
  readonly plot: Readonly<Record<Outcome, readonly number[]>>;
  readonly steps: readonly FunnelStep[];
  readonly durations: Compared<Durations>;
  /** The instances that retention or an erasure has deleted. No other figure includes them. */
  readonly deleted: Compared;
  /** Set if instances of these periods may have been deleted before this time, without being counted. */
  readonly deletionsSince: Date | undefined;
  /** The instances whose history retention has deleted. */
  readonly withoutHistory: Compared;
}

type Group = OutcomeCounts["groups"][number];

/** The report of a machine, or of one of its versions. Counts are exact, and durations come from a sample. */
export async function getReport(
  prisma: PrismaClient,
  machineId: string,
  version: string | undefined,
  periods: Periods,
): Promise<MachineReport> {
  const charts = await prisma.machineVersion.findMany({
    where: { machineId, version },
    select: { id: true },
  });
  const chartIds = charts.map(({ id }) => id);
  const counts = await countOutcomes(fromPrisma(prisma), chartIds, periods);
  const groups = counts.groups.filter(({ outcome }) => outcome !== "deleted");
  const hours = counts.hours.filter(({ hourMs }) => hourMs >= periods.from.getTime());
  const earlier = counts.hours.filter(({ hourMs }) => hourMs < periods.from.getTime());
  const names = new Set(
    groups.flatMap(({ reached, failedStep }) => reached.concat(failedStep ?? [])),
  );
  const steps = [...names].map((name) => funnelStepOf(name, groups));
  const keys = steps.flatMap(({ reasons }) => reasons.map(({ key }) => key));
  const [labelOf, current, previous] = await Promise.all([
    readReasonLabels(prisma, machineId, chartIds, keys),
    sampleDurations(prisma, chartIds, hours),
    sampleDurations(prisma, chartIds, earlier),
  ]);
  const deletionsSinceMs = counts.deletionsSinceMs ?? -Infinity;
  return {
    periods,
    started: total(groups),
    outcomes: byOutcome((outcome) => total(groups.filter((one) => one.outcome === outcome))),
    plot: byOutcome((outcome) =>
      bucketsOf(
        hours.filter((one) => one.outcome === outcome),
        periods,
      ),
    ),
    steps: steps.map((step) => ({
      ...step,
      reasons: step.reasons.map((reason) => ({ ...reason, label: labelOf(reason.key) })),
    })),
    durations: { current, previous },
    deleted: total(counts.groups.filter(({ outcome }) => outcome === "deleted")),
    deletionsSince:
      deletionsSinceMs > periods.previousFrom.getTime() ? new Date(deletionsSinceMs) : undefined,
    withoutHistory: total(groups.filter(({ hasHistory }) => hasHistory === false)),
  };
}

function funnelStepOf(name: string, groups: readonly Group[]) {
  const stopped = groups.filter(({ failedStep }) => failedStep === name);
  const reasons = [...new Set(stopped.flatMap(({ reasonKey }) => reasonKey ?? []))]
    .map((key) => ({ key, ...total(stopped.filter(({ reasonKey }) => reasonKey === key)) }))
    .sort((a, b) => b.current - a.current || b.previous - a.previous || a.key.localeCompare(b.key));
  return {
    name,
    reached: total(groups.filter(({ reached }) => reached.includes(name))),
    stopped: total(stopped),
    reasons: reasons.slice(0, REASONS_MAX),
  };
}

function total(groups: readonly Group[]): Compared {
  const sum = (wanted: boolean): number =>
    groups.reduce((all, { isPrevious, count }) => (isPrevious === wanted ? all + count : all), 0);
  return { current: sum(false), previous: sum(true) };
}

function byOutcome<Value>(valueFor: (outcome: Outcome) => Value): Record<Outcome, Value> {
  const entries = OUTCOMES.map((outcome) => [outcome, valueFor(outcome)]);
  return Object.fromEntries(entries) as Record<Outcome, Value>;
}

function bucketsOf(hours: OutcomeCounts["hours"], { from, before, bucketMs }: Periods): number[] {
  return spreadOverBuckets(
    { count: Math.ceil((before.getTime() - from.getTime()) / bucketMs) },
    hours.map(({ hourMs, count }) => ({
      bucket: Math.floor((hourMs - from.getTime()) / bucketMs),
      count,
    })),
  );
}
