import { findSender, listImportedServices, type ObservedEnvelope } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";

/** The envelope fields that identify its sender. */
export type SentEnvelope = ObservedEnvelope & { readonly type: string };

/** Returns the name of an envelope's sender, if a project observes it or an imported document declares that event. */
export type NameSender = (envelope: SentEnvelope) => string | null;

/** Build a function that names the external services publishing on these topics. */
export async function nameObserved(
  prisma: PrismaClient,
  topics: readonly string[],
): Promise<NameSender> {
  const [observers, services] = await Promise.all([
    prisma.observer.findMany({
      where: { topic: { in: [...new Set(topics)] } },
      select: { name: true, topic: true, source: true, types: true },
      orderBy: [{ project: "asc" }, { name: "asc" }],
    }),
    listImportedServices(fromPrisma(prisma)),
  ]);
  return (envelope) => findSender({ observers, services }, envelope) ?? null;
}
