import { type Chart, publicationsOf } from "@sagascope/core/charts";
import { listImportedServices } from "@sagascope/core/internal";
import { sagaModelOf, stepEventType } from "@sagascope/core/internal/sagas";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import { createChartCache } from "../charts/chart-cache.ts";

const getGenerated = createChartCache(generatedTypesOf, []);

/** The types that the engine names: the entry of a state, and what became of a saga's step. */
function generatedTypesOf(chart: Chart): readonly string[] {
  const prefixes = sagaModelOf(chart)?.steps.map(({ name }) => stepEventType(chart.id, name, ""));
  const commands = sagaModelOf(chart)?.steps.flatMap((step) =>
    step.kind === "request" ? [step.request.command, step.compensation?.src] : [],
  );
  return publicationsOf(chart)
    .filter(({ type }) => !commands?.includes(type))
    .filter(
      ({ type, source }) => source === "state" || prefixes?.some((one) => type.startsWith(one)),
    )
    .map(({ type }) => type);
}

/**
 * The generated event types of the current charts that no route, relay, feed or imported document consumes by name.
 *
 * @param isLimited - whether the role is limited to machines, and so cannot know that a type has no consumer
 */
export async function listGeneratedTypes(
  prisma: PrismaClient,
  isLimited: boolean,
): Promise<readonly string[]> {
  if (isLimited) return [];
  const machines = await prisma.machine.findMany({ select: { chartId: true } });
  const generated = await getGenerated(
    prisma,
    machines.map(({ chartId }) => chartId),
  );
  const routes = await prisma.subscription.findMany({ select: { type: true } });
  const feeds = await prisma.feed.findMany({ select: { typeFilter: true } });
  const services = await listImportedServices(fromPrisma(prisma));
  const received = services.flatMap(({ passages }) =>
    passages.filter(({ direction }) => direction === "receives"),
  );
  const consumed = new Set([
    ...[...routes, ...received].map(({ type }) => type),
    ...feeds.flatMap(({ typeFilter }): string[] => JSON.parse(typeFilter ?? "[]") ?? []),
  ]);
  return [...new Set([...generated.values()].flat())].filter((type) => !consumed.has(type)).sort();
}
