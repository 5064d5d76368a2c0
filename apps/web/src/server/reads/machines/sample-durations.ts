import {
  lifeStartOf,
  type OutcomeCounts,
  stepTraitsOf,
  withOutcomes,
} from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { createChartCache } from "../charts/chart-cache.ts";
import { PHASES, STATUSES } from "../instances/instance-filter.ts";
import { HOUR_MS } from "./report-periods.ts";
import {
  type Percentiles,
  percentilesOf,
  type SampledStep,
  type StateDuration,
  summariseStays,
} from "./summarise-stays.ts";

const SAMPLE_MAX = 400;
const TRANSITIONS_MAX = 50;
/** Varies the sampled moment from hour to hour, so that a batch that starts at the top of each hour is not overrepresented. */
const GOLDEN_RATIO = 0.618_033_988_75;

const getStepTraits = createChartCache((chart) => ({ steps: stepTraitsOf(chart) }), {
  steps: undefined,
});

/** The durations of a sample of one period's instances. */
export interface Durations {
  readonly sampled: number;
  /** From the acceptance of the start to the end, of the instances that have finished. */
  readonly whole: Percentiles | undefined;
  /** From the acceptance of the start until a worker ran it. */
  readonly queued: Percentiles | undefined;
  /** By a saga's step, including its retries, or by a chart's state. */
  readonly steps: readonly StateDuration[];
}

interface Sampled {
  readonly machineId: string;
  readonly subject: string;
  readonly startedAt: Date;
}

/** Measure the durations of a sample of instances, drawn from each hour in proportion to how many started in it. */
export async function sampleDurations(
  prisma: PrismaClient,
  chartIds: readonly number[],
  hours: OutcomeCounts["hours"],
): Promise<Durations> {
  const sample = await drawSample(prisma, hours);
  const [outcomes, transitions, traits] = await Promise.all([
    withOutcomes(fromPrisma(prisma), sample),
    listTransitions(prisma, sample),
    getStepTraits(prisma, chartIds),
  ]);
  const byStep = transitions.map((one) => {
    const stepOf = traits.get(one.chartId)?.steps?.stepOf;
    if (stepOf === undefined) return one;
    const states = one.states.filter((path) => path.includes(".") && Object.hasOwn(stepOf, path));
    return { ...one, states: states.map((path) => stepOf[path] ?? path), entered: [] };
  });
  return {
    sampled: outcomes.length,
    whole: percentilesOf(outcomes.flatMap(({ durationMs }) => durationMs ?? [])),
    queued: percentilesOf(outcomes.map((one) => +one.startedAt - +one.acceptedAt)),
    steps: summariseStays(byStep, chartIds),
  };
}

/** For each chart and hour, take the instances that started closest to one moment in that hour, which `GOLDEN_RATIO` chooses. */
async function drawSample(prisma: PrismaClient, hours: OutcomeCounts["hours"]): Promise<Sampled[]> {
  const share = Math.min(1, SAMPLE_MAX / hours.reduce((sum, { count }) => sum + count, 0));
  const quotas = new Map<string, { chart_id: number; hour: Date; at: Date; size: number }>();
  let passed = 0;
  for (const { chartId, hourMs, count } of hours) {
    const key = `${chartId} ${hourMs}`;
    const size = Math.round((passed + count) * share) - Math.round(passed * share);
    const at = new Date(hourMs + (((hourMs / HOUR_MS) * GOLDEN_RATIO) % 1) * HOUR_MS);
    const quota = quotas.get(key) ?? { chart_id: chartId, hour: new Date(hourMs), at, size: 0 };
    if (size > 0) quotas.set(key, { ...quota, size: quota.size + size });
    passed += count;
  }
  if (quotas.size === 0) return [];
  const ofPhase = Prisma.sql`
    SELECT machine_id, subject, started_at FROM sagascope.instance
    WHERE chart_id = ANY (ARRAY[q.chart_id]) AND status = s.status AND phase = p.phase`;
  return prisma.$queryRaw<Sampled[]>`
    SELECT i.machine_id AS "machineId", i.subject, i.started_at AS "startedAt"
    FROM json_to_recordset(${JSON.stringify([...quotas.values()])}::json) AS q (chart_id int, hour timestamptz, at timestamptz, size int)
    CROSS JOIN LATERAL (
      SELECT near.* FROM unnest(${[...STATUSES]}::text[]) AS s (status) CROSS JOIN unnest(${[...PHASES]}::text[]) AS p (phase)
      CROSS JOIN LATERAL (
        (${ofPhase} AND started_at >= q.at AND started_at < q.hour + interval '1 hour' ORDER BY chart_id, started_at LIMIT q.size)
        UNION ALL
        (${ofPhase} AND started_at >= q.hour AND started_at < q.at ORDER BY chart_id DESC, started_at DESC LIMIT q.size)) near
      ORDER BY near.started_at < q.at, abs(extract(epoch FROM near.started_at - q.at)) LIMIT q.size) i`;
}

function listTransitions(prisma: PrismaClient, sample: readonly Sampled[]): Promise<SampledStep[]> {
  return prisma.$queryRaw<SampledStep[]>`
    SELECT i.subject, h.revision, h.chart_id AS "chartId", h.at, h.states, h.entered
    FROM json_to_recordset(${JSON.stringify(sample)}::json) AS k ("machineId" text, subject text, "startedAt" timestamptz)
    CROSS JOIN LATERAL (SELECT k."machineId" AS machine_id, k.subject, k."startedAt" AS started_at) i
    CROSS JOIN LATERAL (
      SELECT revision, chart_id, at, states, entered FROM sagascope.history
      WHERE machine_id = i.machine_id AND subject = i.subject AND at >= ${Prisma.raw(lifeStartOf("i"))}
      ORDER BY revision DESC LIMIT ${TRANSITIONS_MAX}) h
    ORDER BY i.subject, h.revision`;
}
