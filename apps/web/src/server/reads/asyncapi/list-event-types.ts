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
  // Only a system document describes an observer's types, and a limited role sees none.
  const systems = await prisma.asyncapiDocument.count({ where: { kind: "system" } });
  const observers =
    systems === 0 ? [] : await prisma.observer.findMany({ select: { types: true } });
  return [...new Set([...types, ...observers.flatMap((one) => one.types)])].sort((one, other) =>
    one.localeCompare(other, "en"),
  );
}
