import { type DocumentedService, type Passage, servicesOf } from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";

const IMPORTS_MAX = 500;

/** The topics and types that external services publish, according to their imported documents. */
export async function listDocumentedServices(
  prisma: PrismaClient,
): Promise<readonly DocumentedService[]> {
  const imports = await prisma.asyncapiDocument.findMany({
    where: { kind: "import" },
    select: { name: true, passages: true },
    distinct: ["name"],
    orderBy: [{ name: "asc" }, { currentAt: "desc" }],
    take: IMPORTS_MAX,
  });
  return servicesOf(
    imports.map(({ name, passages }) => ({ name, passages: passages as unknown as Passage[] })),
  );
}
