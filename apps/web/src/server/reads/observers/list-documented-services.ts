import type { JsonObject } from "@sagascope/core";
import {
  type BrokerTopic,
  brokerTopicsOf,
  type DocumentedService,
  type Passage,
  servicesOf,
  withBrokerTopics,
} from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";

const DOCUMENTS_MAX = 500;

/** The topics and types that external services publish, according to their imported documents. */
export async function listDocumentedServices(
  prisma: PrismaClient,
): Promise<readonly DocumentedService[]> {
  return servicesOf(await listImportedPassages(prisma));
}

/** What each imported service sends and receives, on the projects' topics even if its document names a broker's queue. */
export async function listImportedPassages(
  prisma: PrismaClient,
): Promise<readonly { readonly name: string; readonly passages: readonly Passage[] }[]> {
  const imports = await prisma.asyncapiDocument.findMany({
    where: { kind: "import" },
    select: { name: true, passages: true },
    distinct: ["name"],
    orderBy: [{ name: "asc" }, { currentAt: "desc" }],
    take: DOCUMENTS_MAX,
  });
  const known = imports.length === 0 ? [] : await listBrokerTopics(prisma);
  return imports.map(({ name, passages }) => ({
    name,
    passages: withBrokerTopics(passages as unknown as Passage[], known),
  }));
}

/** Cached by content, because the projects' documents are large and change only with a deploy. */
let cached: { readonly hashes: string; readonly topics: readonly BrokerTopic[] } | undefined;

async function listBrokerTopics(prisma: PrismaClient): Promise<readonly BrokerTopic[]> {
  const current = await prisma.asyncapiDocument.findMany({
    where: { kind: "system" },
    select: { id: true, contentHash: true },
    distinct: ["name"],
    orderBy: [{ name: "asc" }, { currentAt: "desc" }],
    take: DOCUMENTS_MAX,
  });
  const hashes = current.map(({ contentHash }) => contentHash).join();
  if (cached?.hashes === hashes) return cached.topics;
  const rows = await prisma.asyncapiDocument.findMany({
    where: { id: { in: current.map(({ id }) => id) } },
    select: { document: true },
  });
  cached = {
    hashes,
    topics: rows.flatMap(({ document }) => brokerTopicsOf(document as JsonObject)),
  };
  return cached.topics;
}
