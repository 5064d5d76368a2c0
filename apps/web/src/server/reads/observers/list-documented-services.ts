import {
  brokerTopicsOf,
  type DocumentedService,
  type Passage,
  servicesOf,
  withBrokerTopics,
} from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";
import { listProjectDocuments } from "../asyncapi/list-project-documents.ts";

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
  const systems = imports.length === 0 ? [] : await listProjectDocuments(prisma);
  const known = systems.flatMap(({ document }) => brokerTopicsOf(document));
  return imports.map(({ name, passages }) => ({
    name,
    passages: withBrokerTopics(passages as unknown as Passage[], known),
  }));
}
