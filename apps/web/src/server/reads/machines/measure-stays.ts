import { lifeStartOf } from "@sagascope/core/internal";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { PHASES } from "../instances/instance-filter.ts";
import { type SampledStep, type StateDuration, summariseStays } from "./summarise-stays.ts";

/**
 * How many active and how many finished instances are sampled. They are sampled separately because, if instances take
 * days, the newest ones have not reached the later states.
 */
const SAMPLED_EACH = 500;
const STEPS_MAX = 50;

/**
 * Measure the time spent in each state by the most recently started active and finished instances of a machine, or of
 * one of its versions.
 */
export async function measureStays(
  prisma: PrismaClient,
  machineId: string,
  version: string | undefined,
): Promise<{ readonly instances: number; readonly states: readonly StateDuration[] }> {
  const charts = await prisma.machineVersion.findMany({
    where: { machineId, version },
    select: { id: true },
  });
  const chartIds = charts.map(({ id }) => id);
  const steps = await prisma.$queryRaw<SampledStep[]>`
    SELECT sampled.subject, h.revision, h.chart_id AS "chartId", h.at, h.states, h.entered
    FROM unnest(ARRAY['active', 'done']) AS s (status)
    CROSS JOIN LATERAL (
      SELECT i.machine_id, i.subject, i.started_at
      FROM unnest(${chartIds}::int[]) AS c (id) CROSS JOIN unnest(${[...PHASES]}::text[]) AS p (phase)
      CROSS JOIN LATERAL (
        SELECT machine_id, subject, started_at FROM sagascope.instance
        WHERE chart_id = c.id AND status = s.status AND phase = p.phase ORDER BY started_at DESC LIMIT ${SAMPLED_EACH}) i
      ORDER BY i.started_at DESC LIMIT ${SAMPLED_EACH}) sampled
    CROSS JOIN LATERAL (
      SELECT revision, chart_id, at, states, entered FROM sagascope.history
      WHERE machine_id = ${machineId} AND subject = sampled.subject AND at >= ${Prisma.raw(lifeStartOf("sampled"))}
      ORDER BY revision DESC LIMIT ${STEPS_MAX}) h
    ORDER BY sampled.subject, h.revision`;
  const instances = new Set(steps.map(({ subject }) => subject)).size;
  return { instances, states: summariseStays(steps, chartIds) };
}
