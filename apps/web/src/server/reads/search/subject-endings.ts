import { Prisma, type PrismaClient } from "@sagascope/database";
import { caseVariants, SEPARATORS, searchKeyOf } from "./search-key.ts";

/** The maximum subjects that one search considers. The instance results still report that there are more. */
export const ENDINGS_MAX = 20;

const LAST = "\u{10ffff}"; // the highest code point, as the upper bound of a prefix range

/** A byte-order range of reversed subjects: `from` is inclusive and `before` exclusive. */
export interface BackwardRange {
  readonly from: string;
  readonly before: string;
  /** Whether the range is over search keys (see `searchKeyOf`) instead of raw subjects. */
  readonly isOfKeys?: true;
  /**
   * A regular expression that the subject must also match. Needed because a search key has no separators, so the range
   * alone cannot enforce word boundaries.
   */
  readonly boundary?: string;
}

/**
 * Index ranges for subjects whose last words are `text`: `42` matches `acme:order-42` and `order42`, but not
 * `order-142`. A number is delimited by any non-digit, and other text by any non-alphanumeric character. Ranges with a
 * punctuation delimiter come first, since that is the usual spelling.
 */
export function endingRanges(text: string): readonly BackwardRange[] {
  const backward = [...text].reverse().join("");
  const between = (from: string, before: string) => ({
    from: backward + from,
    before: backward + before,
  });
  const marks = [between("", "0"), between(":", "A"), between("[", "a"), between("{", "\u0080")];
  const letters = [between("A", "["), between("a", "{"), between("\u0080", LAST)];
  if (/^\d/.test(text)) return [...marks, ...letters];
  return /^[\p{L}\p{N}]/u.test(text) ? marks : [between("", LAST)];
}

/** The longest search key for which a word boundary is checked. A longer key is specific enough without one. */
const BOUNDARY_KEY_MAX = 60;

/**
 * Like {@link endingRanges}, but ignoring case and separators: `Order 42` matches `order-42` and the end of
 * `acme:ORDER_42`.
 */
export function keyRanges(text: string): readonly BackwardRange[] {
  const keys = caseVariants(text)
    .map(searchKeyOf)
    .filter((key) => key !== "");
  return keys.flatMap((key): BackwardRange[] => {
    const backward = [...key].reverse().join("");
    const whole = { from: backward, before: `${backward}\u0001`, isOfKeys: true } as const;
    // Match only the whole key for a bare number or a bare word. `endingRanges` already finds a number as a suffix, and
    // a word is a suffix of too many keys to check each key's word boundary.
    if (!/\d/.test(key) || /^\d+$/.test(text)) return [whole];
    const length = [...key].length;
    const first = /^\d/.test(key) ? "0-9" : "A-Za-z";
    const boundary = `(^|[^${first}])([^${SEPARATORS}][${SEPARATORS}]*){${length}}$`;
    const longer = { from: whole.before, before: backward + LAST, isOfKeys: true } as const;
    return [whole, length > BOUNDARY_KEY_MAX ? longer : { ...longer, boundary }];
  });
}

function backwardOf({ isOfKeys }: BackwardRange): Prisma.Sql {
  return isOfKeys
    ? Prisma.sql`reverse(sagascope.search_key(i.subject))`
    : Prisma.sql`reverse(i.subject)`;
}

/** Whether the subject of row `i` is in the range. Uses `instance_ending_idx` or an index of search keys. */
export function endsIn(range: BackwardRange): Prisma.Sql {
  const { from, before, boundary } = range;
  const atBoundary =
    boundary === undefined ? Prisma.empty : Prisma.sql`AND i.subject ~ ${boundary}`;
  return Prisma.sql`(${backwardOf(range)} ~>=~ ${from} AND ${backwardOf(range)} ~<~ ${before} ${atBoundary})`;
}

/** Up to `limit` distinct subjects in these suffix ranges. */
export async function findSubjectsByEnding(
  prisma: PrismaClient,
  ranges: readonly BackwardRange[],
  limit: number = ENDINGS_MAX,
): Promise<string[]> {
  return firstSubjects(prisma, rowsEndingIn(ranges, limit), limit);
}

/** The subjects that end with a text and have an open dead letter. These subjects need not have an instance. */
export async function findLetterSubjects(
  prisma: PrismaClient,
  text: string,
  limit: number = ENDINGS_MAX,
): Promise<string[]> {
  const ranges = [...keyRanges(text), ...(/^\d+$/.test(text) ? numberKeyRanges(text) : [])];
  if (ranges.length === 0) return [];
  const letters = Prisma.sql`sagascope.dead_letter i WHERE i.resolved_at IS NULL AND`;
  return firstSubjects(prisma, rowsEndingIn(ranges, Math.max(limit, LETTERS_MAX), letters), limit);
}

/** The most dead letters read per range. Higher than `ENDINGS_MAX`, because one subject may have many dead letters. */
const LETTERS_MAX = 100;

/** The ranges of search keys that end with a letter followed by these digits. */
function numberKeyRanges(digits: string): BackwardRange[] {
  const backward = [...digits].reverse().join("");
  const boundary = `(^|[^0-9])${digits}$`;
  return [{ from: `${backward}a`, before: backward + LAST, isOfKeys: true, boundary }];
}

async function firstSubjects(
  prisma: PrismaClient,
  found: Prisma.Sql,
  limit: number,
): Promise<string[]> {
  const rows = await prisma.$queryRaw<{ subject: string }[]>`
    SELECT subject FROM (${found}) AS i GROUP BY subject ORDER BY min(at) LIMIT ${limit}`;
  return rows.map(({ subject }) => subject);
}

/**
 * A query for the rows in these suffix ranges. Reads at most `limit` rows per range, in index order, so that a common
 * suffix costs no more than a rare one.
 */
export function rowsEndingIn(
  ranges: readonly BackwardRange[],
  limit: number,
  source = Prisma.sql`sagascope.instance i WHERE`,
): Prisma.Sql {
  const each = ranges.map(
    (range, at) => Prisma.sql`(
      SELECT i.subject, ${at}::int AS at FROM ${source} ${endsIn(range)}
      ORDER BY ${backwardOf(range)} USING ~<~ LIMIT ${limit})`,
  );
  return Prisma.join(each, " UNION ALL ");
}
