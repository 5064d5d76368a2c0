import { listImportedServices, type Passage } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";

const DOCUMENTS_MAX = 500;

/** Every event type that a current document sends or receives, in alphabetical order. */
export async function listEventTypes(prisma: PrismaClient): Promise<readonly string[]> {
  const rows = await prisma.asyncapiDocument.findMany({
    where: { kind: "machine" },
    select: { passages: true },
    distinct: ["kind", "name"],
    orderBy: [{ kind: "asc" }, { name: "asc" }, { currentAt: "desc" }],
    take: DOCUMENTS_MAX,
  });
  const types = [...rows, ...(await listImportedServices(fromPrisma(prisma)))].flatMap(
    ({ passages }) => (passages as unknown as readonly Passage[]).map(({ type }) => type),
  );
  return [...new Set(types)].sort((one, other) => one.localeCompare(other, "en"));
}
