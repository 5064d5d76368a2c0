import type { JsonObject } from "@sagascope/core";
import type { ProjectDocument } from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";

const DOCUMENTS_MAX = 500;

/** Cached, because the documents are large and change only when a worker starts. */
let cached: { readonly key: string; readonly documents: readonly ProjectDocument[] } | undefined;

/** The current document of each project. A role that is limited to machines gets none. */
export async function listProjectDocuments(
  prisma: PrismaClient,
): Promise<readonly ProjectDocument[]> {
  const current = await prisma.asyncapiDocument.findMany({
    where: { kind: "system" },
    select: { id: true, contentHash: true, currentAt: true },
    distinct: ["name"],
    orderBy: [{ name: "asc" }, { currentAt: "desc" }],
    take: DOCUMENTS_MAX,
  });
  if (current.length === 0) return [];
  const key = JSON.stringify(current);
  if (cached?.key === key) return cached.documents;
  const rows = await prisma.asyncapiDocument.findMany({
    where: { id: { in: current.map(({ id }) => id) } },
    select: { name: true, document: true },
    orderBy: { name: "asc" },
  });
  const documents = rows.map(({ name, document }) => ({ name, document: document as JsonObject }));
  cached = { key, documents };
  return documents;
}
