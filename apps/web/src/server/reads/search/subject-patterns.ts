import type { PrismaClient } from "@sagascope/database";
import { searchKeyOf, unquoted } from "./search-key.ts";
import {
  type BackwardRange,
  endingRanges,
  findLetterSubjects,
  findSubjectsByEnding,
  keyRanges,
} from "./subject-endings.ts";

const RECENT = 500; // the newest instances and events scanned for subject prefixes; few programs generate subjects, so these show every prefix
const PREFIXES_MAX = 20;
const NUMBER = /\d/;

/**
 * The subjects that a search text may mean: the text itself, subjects that end with it, or the text after a known
 * prefix.
 */
export interface SubjectPatterns {
  readonly exact: readonly string[];
  /** Subject prefixes for `startsWith`, with LIKE wildcards already escaped. */
  readonly prefixes: readonly string[];
  readonly endings: readonly BackwardRange[];
}

/** The subject patterns for a search text. Subjects that end with the text are looked up and added to `exact`. */
export async function findSubjectPatterns(
  prisma: PrismaClient,
  text: string,
  otherSubjects: readonly string[] = [],
  endingsMax?: number,
): Promise<SubjectPatterns> {
  const [patterns, ofLetters, found] = await Promise.all([
    readSubjectPatterns(prisma, text, otherSubjects),
    findLetterSubjects(prisma, unquoted(text), endingsMax),
    findSubjectsByEnding(prisma, endingsOf(text), endingsMax),
  ]);
  return { ...patterns, exact: [...new Set([...patterns.exact, ...ofLetters, ...found])] };
}

/**
 * Build patterns from the prefixes of recent subjects (the part before the first digit), so that "42" finds "order-42"
 * and then "order-420". This also finds events and dead letters whose subject has no instance.
 */
export async function readSubjectPatterns(
  prisma: PrismaClient,
  text: string,
  otherSubjects: readonly string[] = [],
): Promise<SubjectPatterns> {
  const recent = await prisma.instance.findMany({
    select: { subject: true },
    orderBy: { startedAt: "desc" },
    take: RECENT,
  });
  const own = patternsOf(
    text,
    recent.map(({ subject }) => subject),
  );
  // Each list has its own limit, so that random ids in one do not displace the other's prefixes.
  return { ...own, exact: [...new Set([...own.exact, ...patternsOf(text, otherSubjects).exact])] };
}

/** The subjects of the newest events, which need not have an instance. */
export async function listEventSubjects(prisma: PrismaClient): Promise<string[]> {
  const rows = await prisma.$queryRaw<{ subject: string }[]>`
    SELECT subject FROM (SELECT subject FROM sagascope.event ORDER BY seq DESC LIMIT ${RECENT}) newest
    GROUP BY subject ORDER BY count(*) DESC, subject`;
  return rows.map(({ subject }) => subject);
}

/** The subject patterns for a search text, using the prefixes found in `subjects`. */
export function patternsOf(text: string, subjects: readonly string[]): SubjectPatterns {
  const known = subjects.flatMap((subject) =>
    subject.split(NUMBER, 1).filter((prefix) => prefix !== ""),
  );
  const plain = unquoted(text) || text;
  const prefixes = [...new Set(known)].slice(0, PREFIXES_MAX - 1);
  const candidates = [text, plain, ...prefixes.flatMap((prefix) => respelled(plain, prefix))];
  const exact = [...new Set(candidates)];
  return { exact, prefixes: exact.map(escapeLike), endings: endingsOf(text) };
}

/** The text in the spelling of a known prefix: `42` and `Order #42` both become `order-42`. */
function respelled(text: string, prefix: string): string[] {
  const at = text.search(NUMBER);
  const [words, rest] = at < 0 ? [text, ""] : [text.slice(0, at), text.slice(at)];
  const key = searchKeyOf(words.toLowerCase());
  if (key === "") return rest === "" ? [] : [prefix + rest];
  return key === searchKeyOf(prefix.toLowerCase()) ? [prefix + rest] : [];
}

function endingsOf(text: string): BackwardRange[] {
  const plain = unquoted(text) || text;
  const spellings = new Set([
    plain,
    ...(NUMBER.test(plain) ? [] : [plain.toLowerCase(), plain.toUpperCase()]),
  ]);
  return [...keyRanges(plain), ...[...spellings].flatMap(endingRanges)];
}

/** Escape the three characters that are special in LIKE. Prisma passes `startsWith` to LIKE unescaped. */
export function escapeLike(text: string): string {
  return text.replaceAll(/[\\%_]/g, "\\$&");
}
