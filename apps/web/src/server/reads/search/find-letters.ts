import type { PrismaClient } from "@sagascope/database";
import { paths } from "@/lib/paths.ts";
import { letterErrors, letterTitle } from "../dead-letters/letter-errors.ts";
import { readRedaction } from "../redacted.ts";
import { errorQueryOf, showsWords } from "./error-words.ts";
import type { SearchHit } from "./search-hit.ts";
import type { SubjectPatterns } from "./subject-patterns.ts";

/** Matches of an error text that are read: one outage gives a million dead letters the same text. */
const BY_ERROR_MAX = 50;

const SELECT = {
  id: true,
  machineId: true,
  causeTitle: true,
  errors: true,
  subject: true,
  eventType: true,
  envelopeId: true,
  lastSeenAt: true,
  resolvedAt: true,
} as const;

/**
 * Dead letters by their id, their envelope's id or their subject, open ones first; then open ones by the words of their errors.
 * An imported one is in no conversation, so its correlation id finds it too.
 */
export async function findLetters(
  prisma: PrismaClient,
  text: string,
  patterns: SubjectPatterns,
  limit: number,
): Promise<SearchHit[]> {
  const [redaction, named, byError] = await Promise.all([
    readRedaction(prisma),
    prisma.deadLetter.findMany({
      where: {
        OR: [
          { id: text },
          { envelopeId: text },
          { source: "external", correlationId: text },
          { subject: { in: [...patterns.exact] } },
        ],
      },
      select: SELECT,
      orderBy: [{ resolvedAt: { sort: "asc", nulls: "first" } }, { lastSeenAt: "desc" }],
      take: limit,
    }),
    findByError(prisma, text),
  ]);
  const others = byError.filter(({ id, machineId, causeTitle, errors }) => {
    const shown = letterErrors(errors, redaction.of(machineId ?? undefined));
    const words = shown.map(({ stack: _stack, at: _at, attempt: _attempt, ...error }) =>
      JSON.stringify(Object.values(error)),
    );
    return (
      !named.some((one) => one.id === id) && showsWords([causeTitle, ...words].join(" "), text)
    );
  });
  return [...named, ...others].slice(0, limit).map((letter) => ({
    kind: "letter",
    id: letter.id,
    title: letterTitle(letter, redaction),
    subtitle: `${letter.subject}, ${letter.eventType}${letter.resolvedAt ? ", resolved" : ""}`,
    href: paths.deadLetter(letter.id),
    exact: letter.id === text || letter.envelopeId === text,
    at: letter.lastSeenAt,
  }));
}

async function findByError(prisma: PrismaClient, text: string) {
  const query = errorQueryOf(text);
  if (query === undefined) return [];
  const found = await prisma.$queryRaw<{ id: string }[]>`
    SELECT id FROM sagascope.dead_letter
    WHERE resolved_at IS NULL AND sagascope.error_words(cause_title, errors) @@ ${query}::tsquery LIMIT ${BY_ERROR_MAX}`;
  if (found.length === 0) return [];
  return prisma.deadLetter.findMany({
    where: { id: { in: found.map(({ id }) => id) } },
    select: SELECT,
    orderBy: { lastSeenAt: "desc" },
  });
}
