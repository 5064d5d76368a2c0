import type { PrismaClient } from "@sagascope/database";
import { searchKeyOf, unquoted } from "./search-key.ts";
import {
  type BackwardRange,
  endingRanges,
  findLetterSubjects,
  findSubjectsByEnding,
  keyRanges,
} from "./subject-endings.ts";

const RECENT = 500; // subjects are made by few programs, which all show among the newest
const PREFIXES_MAX = 20;
const NUMBER = /\d/;

/** Ways a person may mean a subject with what was typed: as it is, as its end, or with a prefix that subjects here have. */
export interface SubjectPatterns {
  readonly exact: readonly string[];
  /** For `startsWith`, already escaped. */
  readonly prefixes: readonly string[];
  readonly endings: readonly BackwardRange[];
}

/** The patterns of a text, with the subjects that end with it. */
export async function findSubjectPatterns(
  prisma: PrismaClient,
  text: string,
): Promise<SubjectPatterns> {
  const [patterns, ofLetters, found] = await Promise.all([
    readSubjectPatterns(prisma, text),
    findLetterSubjects(prisma, unquoted(text)),
    findSubjectsByEnding(prisma, endingsOf(text)),
  ]);
  return { ...patterns, exact: [...new Set([...patterns.exact, ...ofLetters, ...found])] };
}

/**
 * So that "42" finds "order-42" and, after it, "order-420": what stands before the first digit of recent subjects is
 * tried before the text. It finds events and letters, too, whose subject has no instance.
 */
export async function readSubjectPatterns(
  prisma: PrismaClient,
  text: string,
): Promise<SubjectPatterns> {
  const recent = await prisma.instance.findMany({
    select: { subject: true },
    orderBy: { startedAt: "desc" },
    take: RECENT,
  });
  return patternsOf(
    text,
    recent.map(({ subject }) => subject),
  );
}

/** The patterns of a text among these subjects. */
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

/** Prisma hands a `startsWith` on as it is, and these three mean something there. */
export function escapeLike(text: string): string {
  return text.replaceAll(/[\\%_]/g, "\\$&");
}
