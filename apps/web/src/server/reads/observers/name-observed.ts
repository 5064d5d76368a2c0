import { type ObservedEnvelope, observerOf } from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";
import { listDocumentedServices } from "./list-documented-services.ts";

/** The envelope fields that identify its sender. */
export type SentEnvelope = ObservedEnvelope & { readonly type: string };

/** Returns the name of an envelope's sender, if a project observes it or an imported document declares that event. */
export type NameSender = (envelope: SentEnvelope) => string | null;

/** Build a function that names the external services publishing on these topics. */
export async function nameObserved(
  prisma: PrismaClient,
  topics: readonly string[],
): Promise<NameSender> {
  const [rows, services] = await Promise.all([
    prisma.observer.findMany({
      where: { topic: { in: [...new Set(topics)] } },
      select: { name: true, topic: true, source: true },
      orderBy: [{ project: "asc" }, { name: "asc" }],
    }),
    listDocumentedServices(prisma),
  ]);
  const observers = rows.map(({ source, ...row }) => ({ ...row, source: source ?? undefined }));
  return (envelope) => {
    if (typeof envelope.machineId === "string") return null;
    const documented = services.find(
      ({ topic, types }) => topic === envelope.topic && types.includes(envelope.type),
    );
    return observerOf(observers, envelope)?.name ?? documented?.name ?? null;
  };
}
