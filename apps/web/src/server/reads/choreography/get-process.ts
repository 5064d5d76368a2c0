import {
  type KnownServices,
  listReceivers,
  type ReceiverState,
  readKnownServices,
  readProcess,
  readReceiverStates,
  type SampledProcess,
  unnamedObservers,
} from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import type pg from "pg";
import { type ChoreographyMap, type MapLink, nodeId } from "./choreography-map.ts";

type Named = { readonly name: string };
type Database = { readonly pool: pg.Pool; readonly prisma: PrismaClient };

const TYPES_MAX = 5_000;

interface ProcessState {
  readonly receivers: readonly ReceiverState[];
  readonly letters: readonly { readonly type: string; readonly open: number }[];
}

/** Which observed events are drawn as a process. */
export interface ProcessScope {
  /** Those of the observers that name no service, and the observed topics that no machine consumes. */
  readonly topics: readonly string[];
  /** The observers that name no service. */
  readonly unnamed: readonly { readonly name: string; readonly topic: string }[];
}

export function processScopeOf(
  { observers, services = [] }: KnownServices,
  receivers: readonly Named[],
  routes: readonly { readonly topic: string }[],
): ProcessScope {
  const names = [...services, ...receivers].map(({ name }) => name);
  const unnamed = unnamedObservers(observers, names);
  const unrouted = observers.filter(({ topic }) => routes.every((one) => one.topic !== topic));
  return {
    topics: [...new Set([...unnamed, ...unrouted].map(({ topic }) => topic))],
    unnamed: unnamed.map(({ name, topic }) => ({ name, topic })),
  };
}

/** An observer that names no service stays on the map only as a machine's producer. Its receivers are in the process. */
export function withoutUnnamed(map: ChoreographyMap, { unnamed }: ProcessScope): ChoreographyMap {
  const ids = new Set(unnamed.map(({ name }) => nodeId("service", name)));
  // The sender of a type that no observer lists is only its exchange or topic.
  const isUnnamed = ({ from, topic }: MapLink): boolean =>
    ids.has(from) ||
    (from.startsWith(nodeId("outside", "")) && unnamed.some((one) => one.topic === topic));
  const isPair = (link: MapLink): boolean =>
    isUnnamed(link) && link.to.startsWith(nodeId("service", ""));
  const links = map.links.filter((link) => !isPair(link));
  const linked = new Set(links.flatMap(({ from, to }) => [from, to]));
  const affected = new Set([
    ...ids,
    ...map.links.filter(isPair).flatMap(({ from, to }) => [from, to]),
  ]);
  const nodes = map.nodes.filter(({ id }) => linked.has(id) || !affected.has(id));
  return { ...map, nodes, links };
}

/** The sampled process of the observed orders. */
export async function getProcess({ pool, prisma }: Database): Promise<SampledProcess> {
  const sql = fromPg(pool);
  const [routes, known, receivers] = await Promise.all([
    prisma.subscription.findMany({
      where: { kind: "queue", type: { not: "*" } },
      distinct: "topic",
      select: { topic: true },
    }),
    readKnownServices(sql),
    listReceivers(sql),
  ]);
  return readProcess(sql, known, processScopeOf(known, receivers, routes).topics);
}

/** What is wrong now, which must be newer than a reused sample: the receivers' queues, and their open dead letters by type. */
export async function getProcessState({ pool, prisma }: Database): Promise<ProcessState> {
  const [letters, receivers] = await Promise.all([
    prisma.deadLetter.groupBy({
      by: "eventType",
      where: { resolvedAt: null, source: "external" },
      _count: { _all: true },
      orderBy: { eventType: "asc" },
      take: TYPES_MAX,
    }),
    readReceiverStates(fromPg(pool)),
  ]);
  return {
    receivers,
    letters: letters.map(({ eventType, _count }) => ({ type: eventType, open: _count._all })),
  };
}
