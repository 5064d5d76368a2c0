import type { PrismaClient } from "@sagascope/database";
import { paths } from "@/lib/paths.ts";
import { letterErrors, letterTitle } from "../dead-letters/letter-errors.ts";
import { readRedaction } from "../redacted.ts";
import { errorQueryOf, showsWords } from "./error-words.ts";
import type { SearchHit } from "./search-hit.ts";
import type { SubjectPatterns } from "./subject-patterns.ts";

/** Matches of an error text that are read: one outage gives a million dead letters the same text. */
const BY_ERROR_MAX = 50;
/**
 * The index collects all matches before it returns any, so search this many of the newest dead letters first. An
 * outage's text is found there.
 */
const NEWEST_MAX = 32;
/**
 * The last word is a prefix, so the index collects the rows of all words that begin with it. Beyond `work_mem` it keeps
 * only their pages, and the server then parses the errors of other rows on them. This is enough for about 8 GB of dead
 * letters.
 */
const INDEX_MEMORY = "64MB";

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
  const masking = readRedaction(prisma);
  const [redaction, named, byError] = await Promise.all([
    masking,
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
    findByError(prisma, text, masking, limit),
  ]);
  const others = byError.filter(({ id }) => !named.some((one) => one.id === id));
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

async function findByError(
  prisma: PrismaClient,
  text: string,
  masking: ReturnType<typeof readRedaction>,
  limit: number,
) {
  const query = errorQueryOf(text);
  if (query === undefined) return [];
  const newest = await prisma.$queryRaw<{ id: string }[]>`
    SELECT id FROM (SELECT id, cause_title, errors FROM sagascope.dead_letter WHERE resolved_at IS NULL
                    ORDER BY captured_at DESC, id LIMIT ${NEWEST_MAX}) newest
    WHERE sagascope.error_words(cause_title, errors) @@ ${query}::tsquery`;
  const shown = newest.length < limit ? [] : await readShown(prisma, newest, text, await masking);
  if (shown.length >= limit) return shown;
  // The setting is evaluated once, before the scan, and ends with the statement's transaction.
  const indexed = await prisma.$queryRaw<{ id: string }[]>`
    SELECT id FROM sagascope.dead_letter
    WHERE (SELECT set_config('work_mem', ${INDEX_MEMORY}, true)) IS NOT NULL
      AND resolved_at IS NULL AND sagascope.error_words(cause_title, errors) @@ ${query}::tsquery LIMIT ${BY_ERROR_MAX}`;
  return readShown(prisma, indexed, text, await masking);
}

/** Keep the dead letters whose errors still contain the words after masking, most recently seen first. */
async function readShown(
  prisma: PrismaClient,
  found: readonly { readonly id: string }[],
  text: string,
  redaction: Awaited<ReturnType<typeof readRedaction>>,
) {
  if (found.length === 0) return [];
  const letters = await prisma.deadLetter.findMany({
    where: { id: { in: found.map(({ id }) => id) } },
    select: SELECT,
    orderBy: { lastSeenAt: "desc" },
  });
  return letters.filter(({ machineId, causeTitle, errors }) => {
    const shown = letterErrors(errors, redaction.of(machineId ?? undefined));
    const words = shown.map(({ stack: _stack, at: _at, attempt: _attempt, ...error }) =>
      JSON.stringify(Object.values(error)),
    );
    return showsWords([causeTitle, ...words].join(" "), text);
  });
}
