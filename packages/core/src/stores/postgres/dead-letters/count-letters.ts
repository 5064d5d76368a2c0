import type { Sql } from "../sql.ts";
import {
  type LetterSearch,
  letterSums,
  SUBJECT_SCAN_MAX,
  searchValues,
} from "./letter-condition.ts";

const VALUES_MAX = 200;

/** A facet value and the number of dead letters that have it. */
export interface LetterFacet {
  readonly value: string;
  readonly letters: number;
}

/** The number of dead letters that match a search, and its facet counts. */
export interface LetterCounts {
  readonly letters: number;
  /** Set if the scan was truncated: the counts cover this many of the newest dead letters. */
  readonly lookedThrough: number | undefined;
  /** Each facet is counted without its own filter, most frequent value first. */
  readonly machines: readonly LetterFacet[];
  readonly reasons: readonly LetterFacet[];
  readonly types: readonly LetterFacet[];
}

interface Row extends LetterFacet {
  readonly facet: "letters" | "machines" | "reasons" | "types";
}

/** Count dead letters by facet. Without a subject filter, the cost does not depend on the number of dead letters. */
export async function countLetters(sql: Sql, search: LetterSearch): Promise<LetterCounts> {
  const count = async (facet: Row["facet"], column: string, narrowed: LetterSearch) => {
    const text = `
      WITH sums AS (${letterSums(narrowed)})
      SELECT ${column} AS value, sum(letters)::int AS letters FROM sums
      GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT ${VALUES_MAX}`;
    return sql.query<LetterFacet>(`count dead letters: ${facet}`, text, searchValues(narrowed));
  };
  const [all, machines, reasons, types, looked] = await Promise.all([
    count("letters", "'all'", search),
    count("machines", "consumer", { ...search, consumer: undefined }),
    count("reasons", "reason", { ...search, reason: undefined }),
    count("types", "event_type", { ...search, eventType: undefined }),
    search.subject ? countTallied(sql, { ...search, subject: undefined }) : 0,
  ]);
  return {
    letters: all[0]?.letters ?? 0,
    lookedThrough: looked > SUBJECT_SCAN_MAX ? SUBJECT_SCAN_MAX : undefined,
    machines,
    reasons,
    types,
  };
}

/** Count open dead letters, of one cause or of all. */
export function countOpenLetters(sql: Sql, cause?: string): Promise<number> {
  return countTallied(sql, { state: "open", cause });
}

async function countTallied(sql: Sql, search: LetterSearch): Promise<number> {
  const text = `WITH sums AS (${letterSums(search)}) SELECT coalesce(sum(letters), 0)::int AS letters FROM sums`;
  const [row] = await sql.query<{ letters: number }>(
    "count dead letters",
    text,
    searchValues(search),
  );
  return row?.letters ?? 0;
}
