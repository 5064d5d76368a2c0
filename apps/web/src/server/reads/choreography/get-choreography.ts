import { type Chart, parseChart } from "@sagascope/core/charts";
import {
  type DocumentedService,
  findRejectedBy,
  findSender,
  findSharedTopics,
  listImportedServices,
  listReceivers,
  listTopicUses,
  type MachineStart,
  type SharedTopicFinding,
  servicesOf,
} from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import {
  buildChoreographyMap,
  type ChoreographyFacts,
  type ChoreographyMap,
  nodeId,
} from "./choreography-map.ts";
import { type ProcessScope, processScopeOf, withoutUnnamed } from "./get-process.ts";
import { attributeEnvelopes, listRecentEnvelopes, type Recent } from "./list-seen-envelopes.ts";

/** The map, and the period that its counts cover. */
export interface ChoreographyView extends ChoreographyMap {
  readonly since: Date;
  readonly isCut: boolean;
  /** Whether some machines are omitted from the map. */
  readonly more: boolean;
  readonly sharedTopics: readonly SharedTopicFinding[];
  readonly process: ProcessScope;
}

type ScheduleTarget = NonNullable<ChoreographyFacts["schedules"]>[number];

const MACHINES_MAX = 200;
const ROWS_MAX = 5_000;
/** The topic that charts publish to unless their project sets another. */
const DEFAULT_TOPIC = "events";

/** Build the map from the current charts, the registered routes and the last day's envelopes. */
export async function getChoreography(prisma: PrismaClient): Promise<ChoreographyView> {
  const [machines, subscriptions, observers, imports, feeds, recent, letters, active] =
    await Promise.all([
      prisma.machine.findMany({
        include: { machineVersion: { select: { version: true, chart: true } } },
        orderBy: { machineId: "asc" },
        take: MACHINES_MAX + 1,
      }),
      prisma.subscription.findMany({
        orderBy: [{ topic: "asc" }, { type: "asc" }],
        take: ROWS_MAX,
      }),
      prisma.observer.findMany({ orderBy: [{ project: "asc" }, { name: "asc" }], take: ROWS_MAX }),
      listImportedServices(fromPrisma(prisma)),
      prisma.feed.findMany({
        select: { name: true, topic: true, typeFilter: true },
        take: ROWS_MAX,
      }),
      listRecentEnvelopes(prisma),
      countOpenLetters(prisma),
      prisma.instance.groupBy({
        by: ["machineId", "chartId"],
        where: { status: "active" },
        _count: { _all: true },
      }),
    ]);
  const earlier = await prisma.machineVersion.findMany({
    where: {
      id: {
        in: active.map(({ chartId }) => chartId),
        notIn: machines.map(({ chartId }) => chartId),
      },
    },
    select: { machineId: true, chart: true },
    take: MACHINES_MAX,
  });
  const seen = attributeEnvelopes(
    recent.groups,
    (group) => findSender({ observers, services: imports }, group) ?? null,
  );
  const routes = subscriptions
    .filter(({ kind, type }) => kind === "queue" && type !== "*")
    .map(({ topic, type, sink, event }) => ({
      topic,
      type,
      machine: sink,
      ...(event === null ? {} : { event }),
    }));
  const receivers = await listReceivers(fromPrisma(prisma));
  const consumers = [
    ...imports.flatMap(({ name, passages }) =>
      passages
        .filter(({ direction }) => direction === "receives")
        .map(({ topic, type }) => ({ name, topic, type })),
    ),
    ...receivers.flatMap(({ name, topic, types }) => types.map((type) => ({ name, topic, type }))),
  ];
  const services = [...observers, ...receivers, ...imports].map(({ name }) => name);
  const topics = outboundTopics(recent);
  const map = buildChoreographyMap({
    machines: machines
      .slice(0, MACHINES_MAX)
      .map(({ machineId, project, topic, starts, machineVersion }) => ({
        machineId,
        project,
        version: machineVersion.version,
        chart: parseChart(machineVersion.chart),
        previous: earlier.flatMap((row) =>
          row.machineId === machineId ? readableCharts(row.chart) : [],
        ),
        topic: topic ?? topics.get(machineId) ?? DEFAULT_TOPIC,
        active: active
          .filter((row) => row.machineId === machineId)
          .reduce((sum, row) => sum + row._count._all, 0),
        startingEvents: (starts as readonly MachineStart[] | null)?.flatMap(
          ({ event }) => event ?? [],
        ),
        startEvent: (starts as readonly MachineStart[] | null)?.find(
          ({ takes }) => takes === "input",
        )?.event,
      })),
    schedules: await listScheduleTargets(prisma),
    routes,
    observers: [
      ...observers,
      ...servicesOf(imports).filter(
        (service) =>
          isConsumed(service, [...routes, ...consumers]) ||
          seen.some(({ from }) => from === nodeId("service", service.name)),
      ),
    ],
    consumers,
    relaysAndFeeds: [
      ...subscriptions
        .filter(({ kind }) => kind === "relay")
        .map(({ topic, type, sink }) => ({ kind: "relay" as const, name: sink, topic, type })),
      ...feeds.flatMap(({ name, topic, typeFilter }) =>
        ((JSON.parse(typeFilter ?? "null") as readonly string[] | null) ?? ["*"]).map((type) => ({
          kind: "feed" as const,
          name,
          topic,
          type,
        })),
      ),
    ],
    seen,
    letters: letters.map(({ consumer, failedConsumer, eventType, source, _count }) => ({
      consumer: findRejectedBy(consumer, failedConsumer, services)?.name ?? consumer,
      type: eventType,
      open: _count._all,
      isImported: source === "external",
    })),
  });
  const { since, isCut } = recent;
  const sharedTopics = findSharedTopics(await listTopicUses(fromPrisma(prisma)));
  const process = processScopeOf({ observers, services: imports }, receivers, routes);
  const more = machines.length > MACHINES_MAX;
  return { ...withoutUnnamed(map, process), process, sharedTopics, since, isCut, more };
}

/** Empty if another release stored a chart that this one cannot read. */
function readableCharts(stored: unknown): readonly Chart[] {
  try {
    return [parseChart(stored)];
  } catch {
    return [];
  }
}

/** The targets of the schedules that are still declared. */
async function listScheduleTargets(prisma: PrismaClient): Promise<ScheduleTarget[]> {
  const rows = await prisma.schedule.findMany({
    where: { nextAt: { not: null } },
    select: { definition: true },
    take: ROWS_MAX,
  });
  return rows.map(({ definition }) => (definition as { readonly target: ScheduleTarget }).target);
}

/** Whether a machine or another service consumes one of an imported service's events. */
function isConsumed(
  { topic, types }: DocumentedService,
  consumers: readonly { readonly topic: string; readonly type: string }[],
): boolean {
  return consumers.some((one) => one.topic === topic && types.includes(one.type));
}

/**
 * The topic of each machine's latest envelope. Used as a fallback for machines that earlier worker versions registered
 * without a topic.
 */
function outboundTopics({ groups }: Recent): ReadonlyMap<string, string> {
  const oldestFirst = [...groups].sort(
    (one, other) => one.lastAt.getTime() - other.lastAt.getTime(),
  );
  return new Map(
    oldestFirst.flatMap(({ machineId, topic }) =>
      machineId === null ? [] : [[machineId, topic] as const],
    ),
  );
}

function countOpenLetters(prisma: PrismaClient) {
  return prisma.deadLetter.groupBy({
    by: ["consumer", "eventType", "source", "failedConsumer"],
    where: { resolvedAt: null },
    _count: { _all: true },
    orderBy: [{ consumer: "asc" }, { eventType: "asc" }],
    take: ROWS_MAX,
  });
}
