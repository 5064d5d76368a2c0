import { fieldOf, locationOf } from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";
import type { KeyView } from "./view-messages.ts";

/** A producer or consumer of an event type, on one topic. */
export interface TypeParty {
  readonly kind: "machine" | "import" | "observer" | "relay" | "feed";
  readonly name: string;
  readonly project: string | null;
  readonly topic: string;
  /** For a consuming machine. */
  readonly key?: KeyView;
}

const ROWS_MAX = 1_000;

/** The external services that a project declares as producers of a type. */
export async function listObservers(prisma: PrismaClient, type: string): Promise<TypeParty[]> {
  const rows = await prisma.observer.findMany({
    where: { types: { has: type } },
    select: { name: true, topic: true },
    distinct: ["name", "topic"],
    orderBy: { name: "asc" },
    take: ROWS_MAX,
  });
  return rows.map((row) => ({ kind: "observer", project: null, ...row }));
}

/** The machines and relays that receive a type. A relay of a whole topic counts on `topics` only. */
export async function listSubscribers(
  prisma: PrismaClient,
  type: string,
  topics: readonly string[],
): Promise<TypeParty[]> {
  const rows = await prisma.subscription.findMany({
    where: { OR: [{ type }, { type: "*", kind: "relay", topic: { in: [...topics] } }] },
    orderBy: [{ kind: "asc" }, { sink: "asc" }, { topic: "asc" }],
    take: ROWS_MAX,
  });
  const keyed = await prisma.topic.findMany({
    where: { name: { in: rows.map(({ topic }) => topic) }, keyFrom: { not: null } },
  });
  return rows.flatMap(
    ({ kind, sink: name, project, topic, type: routed, keyFrom }): TypeParty[] => {
      if (kind === "relay") return [{ kind, name, project, topic }];
      if (routed === "*") return [];
      const ofTopic = keyed.find((one) => one.name === topic)?.keyFrom ?? null;
      const field = fieldOf(locationOf(keyFrom ?? ofTopic ?? "subject"));
      const fallback = keyFrom === null && ofTopic !== null ? "subject" : undefined;
      return [{ kind: "machine", name, project, topic, key: { machine: name, field, fallback } }];
    },
  );
}

/** The feeds that deliver a type from these topics. */
export async function listFeeds(
  prisma: PrismaClient,
  type: string,
  topics: readonly string[],
): Promise<TypeParty[]> {
  const rows = await prisma.feed.findMany({
    where: { declared: true, topic: { in: [...topics] } },
    select: { name: true, project: true, topic: true, typeFilter: true },
    orderBy: { name: "asc" },
    take: ROWS_MAX,
  });
  return rows.flatMap(({ typeFilter, ...feed }) => {
    const types = JSON.parse(typeFilter ?? "null") as readonly string[] | null;
    return (types?.includes(type) ?? true) ? { kind: "feed" as const, ...feed } : [];
  });
}
