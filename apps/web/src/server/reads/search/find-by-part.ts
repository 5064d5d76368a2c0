import { Prisma, type PrismaClient } from "@sagascope/database";
import { caseVariants } from "./search-key.ts";
import { escapeLike } from "./subject-patterns.ts";

/** No index finds the middle of a subject, so only this many of the newest instances, events and open dead letters are searched. */
const SEARCHED_MAX = 20_000;
const CHARACTERS_MIN = 2;

/** Subjects that contain a text, in any letter case. The shortest come first, so a saga precedes its children. */
export async function findByPart(
  prisma: PrismaClient,
  text: string,
  { limit, isLimited }: { readonly limit: number; readonly isLimited: boolean },
): Promise<{ subject: string }[]> {
  if ([...text].length < CHARACTERS_MIN) return [];
  // Any separator may stand between the words.
  const patterns = caseVariants(text).map((one) => `%${escapeLike(one).replaceAll(" ", "_")}%`);
  const ofEvents = isLimited
    ? Prisma.empty
    : Prisma.sql`UNION ALL (SELECT subject FROM sagascope.event ORDER BY seq DESC LIMIT ${SEARCHED_MAX})`;
  return prisma.$queryRaw<{ subject: string }[]>`
    SELECT subject FROM (
      (SELECT subject FROM sagascope.instance ORDER BY started_at DESC LIMIT ${SEARCHED_MAX})
      ${ofEvents}
      UNION ALL
      (SELECT subject FROM sagascope.dead_letter WHERE resolved_at IS NULL ORDER BY captured_at DESC, id LIMIT ${SEARCHED_MAX})) AS newest
    WHERE lower(subject COLLATE "C") LIKE ANY (${patterns}::text[])
    GROUP BY subject ORDER BY length(subject), subject LIMIT ${limit}`;
}
