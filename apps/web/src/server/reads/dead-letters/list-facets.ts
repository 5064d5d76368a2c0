import { countLetters, type LetterCounts } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import type pg from "pg";
import { type LetterFilter, searchOf } from "./letter-filter.ts";

/** The number of dead letters that match a filter, and the counts for other filter values. */
export interface LetterFacets extends LetterCounts {
  /** Dead letters resolved in the last seven days, capped at `resolvedInWeekMax`. */
  readonly resolvedInWeek: number;
  readonly resolvedInWeekMax: number;
}

const WEEK_MS = 7 * 24 * 3_600_000;
const RESOLVED_MAX = 10_000; // an exact count above this is not worth its cost

/** Count the matching dead letters by machine, reason and type. */
export async function listFacets(
  db: { readonly prisma: PrismaClient; readonly pool: pg.Pool },
  filter: LetterFilter,
  now: Date,
): Promise<LetterFacets> {
  const [resolvedInWeek, counts] = await Promise.all([
    db.prisma.deadLetter.count({
      where: { resolvedAt: { gt: new Date(now.getTime() - WEEK_MS) } },
      take: RESOLVED_MAX,
    }),
    countLetters(fromPg(db.pool), searchOf(filter, now)),
  ]);
  return { ...counts, resolvedInWeek, resolvedInWeekMax: RESOLVED_MAX };
}
