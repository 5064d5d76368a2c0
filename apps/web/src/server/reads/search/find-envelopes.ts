import type { PrismaClient } from "@sagascope/database";
import { disambiguatedEventRef } from "@/lib/event-ref.ts";
import { paths } from "@/lib/paths.ts";
import { readEventRefs } from "../envelopes/event-refs.ts";
import type { SearchHit } from "./search-hit.ts";
import type { SubjectPatterns } from "./subject-patterns.ts";

/** Find the envelopes whose id is the search text, followed by the newest envelopes of the matching subjects. */
export async function findEnvelopes(
  prisma: PrismaClient,
  text: string,
  patterns: SubjectPatterns,
  limit: number,
): Promise<SearchHit[]> {
  const select = {
    seq: true,
    id: true,
    type: true,
    subject: true,
    correlationId: true,
    recordedAt: true,
  } as const;
  const [byId, bySubject] = await Promise.all([
    prisma.event.findMany({ where: { id: text }, select, orderBy: { seq: "asc" }, take: limit }),
    prisma.event.findMany({
      where: { subject: { in: [...patterns.exact] } },
      select,
      orderBy: { seq: "desc" },
      take: limit,
    }),
  ]);
  const found = [...byId, ...bySubject];
  const refOf = await readEventRefs(prisma, found);
  const hrefOf = (event: (typeof found)[number]) =>
    paths.conversation(event.correlationId, { event: refOf(event) });
  // Remove duplicates, because a sender may have sent the same event twice.
  const events = found.filter(
    (event, at) => found.findIndex((other) => hrefOf(other) === hrefOf(event)) === at,
  );
  return events.slice(0, limit).map((event, at) => ({
    kind: "envelope",
    id:
      events.findIndex(({ id }) => id === event.id) === at
        ? event.id
        : disambiguatedEventRef(event.id, String(event.seq)),
    title: event.type,
    subtitle: `${event.id}, ${event.subject}`,
    href: hrefOf(event),
    exact: event.id === text,
    at: event.recordedAt,
    subject: event.subject,
  }));
}
