import { type LetterSearchPage, searchLetters } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type pg from "pg";
import { type LetterFilter, searchOf } from "./letter-filter.ts";

/**
 * List dead letters from a cursor, most recently captured first. @throws {OperationRefusedError} if the cursor is
 * invalid
 */
export function listLetters(
  pool: pg.Pool,
  filter: LetterFilter,
  page: { readonly cursor: string | undefined; readonly limit: number },
): Promise<LetterSearchPage> {
  return searchLetters(fromPg(pool), searchOf(filter, new Date()), page);
}
