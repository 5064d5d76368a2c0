import { type Chart, publicationsOf } from "@sagascope/core/charts";
import { listImportedServices, openTalliesSql, servicesOf } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { paths } from "@/lib/paths.ts";
import { createChartCache } from "../charts/chart-cache.ts";
import type { SearchHit } from "./search-hit.ts";
import { escapeLike } from "./subject-patterns.ts";

/** The maximum number of charts to search; the same limit as for the choreography map. */
const MACHINES_MAX = 200;

/**
 * Find event types that a machine consumes, that a machine or external service is declared to publish, or that have
 * dead letters. Searching dead letters also finds types that a sender misspelled. There are few types in each case, so
 * a scan is fine.
 */
export async function findTypes(
  prisma: PrismaClient,
  text: string,
  limit: number,
): Promise<SearchHit[]> {
  const found = await Promise.all([
    findConsumed(prisma, text, limit),
    findPublished(prisma, text),
    findDocumented(prisma, text),
    findOfLetters(prisma, text, limit),
  ]);
  return found
    .flat()
    .sort((one, other) => Number(other.exact) - Number(one.exact))
    .slice(0, limit);
}

async function findConsumed(
  prisma: PrismaClient,
  text: string,
  limit: number,
): Promise<SearchHit[]> {
  const subscriptions = await prisma.subscription.findMany({
    where: { kind: "queue", type: { contains: escapeLike(text), mode: "insensitive", not: "*" } },
    select: { type: true, topic: true, sink: true },
    orderBy: [{ type: "asc" }, { sink: "asc" }],
    take: limit,
  });
  return subscriptions.map(({ type, topic, sink }) =>
    toHit(text, type, {
      id: `${topic} ${type} ${sink}`,
      subtitle: `${sink} consumes it from ${topic}`,
      href: paths.eventType(type),
    }),
  );
}

async function findPublished(prisma: PrismaClient, text: string): Promise<SearchHit[]> {
  const machines = await prisma.machine.findMany({
    select: { machineId: true, chartId: true },
    orderBy: { machineId: "asc" },
    take: MACHINES_MAX,
  });
  const published = await publishedBy(
    prisma,
    machines.map(({ chartId }) => chartId),
  );
  return machines.flatMap(({ machineId, chartId }) =>
    (published.get(chartId) ?? []).filter(contains(text)).map((type) =>
      toHit(text, type, {
        id: `${type} by ${machineId}`,
        subtitle: `${machineId} publishes it`,
        href: paths.eventType(type),
      }),
    ),
  );
}

/**
 * The event types that a chart publishes. Cached per chart version, which is immutable, so that the charts are not
 * parsed again on each keystroke.
 */
const publishedBy = createChartCache(typesOf);

function typesOf(chart: Chart): readonly string[] {
  return [...new Set(publicationsOf(chart).map(({ type }) => type))].sort();
}

async function findDocumented(prisma: PrismaClient, text: string): Promise<SearchHit[]> {
  const services = servicesOf(await listImportedServices(fromPrisma(prisma)));
  return services.flatMap(({ name, topic, types }) =>
    types.filter(contains(text)).map((type) =>
      toHit(text, type, {
        id: `${topic} ${type} ${name}`,
        subtitle: `${name} publishes it on ${topic}, according to its AsyncAPI document`,
        href: paths.eventType(type),
      }),
    ),
  );
}

async function findOfLetters(
  prisma: PrismaClient,
  text: string,
  limit: number,
): Promise<SearchHit[]> {
  const pattern = `%${escapeLike(text)}%`;
  const rows = await prisma.$queryRaw<{ type: string; letters: number }[]>`
    SELECT event_type AS type, sum(letters)::int AS letters
    FROM (${Prisma.raw(openTalliesSql("event_type"))}) t
    WHERE event_type ILIKE ${pattern}
    GROUP BY event_type HAVING sum(letters) > 0
    ORDER BY event_type LIMIT ${limit}`;
  return rows.map(({ type, letters }) =>
    toHit(text, type, {
      id: `letters ${type}`,
      subtitle: `${letters} open dead ${letters === 1 ? "letter" : "letters"} of this type`,
      href: paths.deadLetters({ type }),
    }),
  );
}

function contains(text: string): (type: string) => boolean {
  const wanted = text.toLowerCase();
  return (type) => type.toLowerCase().includes(wanted);
}

function toHit(
  text: string,
  type: string,
  hit: Pick<SearchHit, "id" | "subtitle" | "href">,
): SearchHit {
  return { ...hit, kind: "type", title: type, exact: type === text, at: undefined };
}
