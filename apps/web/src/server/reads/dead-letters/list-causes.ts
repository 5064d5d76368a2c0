import { type LetterGroup, listLetterGroups } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type pg from "pg";
import { type LetterFilter, searchOf } from "./letter-filter.ts";

/** The causes that match a filter, most recently seen first. */
export interface CauseList {
  readonly causes: readonly LetterGroup[];
  /** Whether `causes` is truncated. */
  readonly more: boolean;
}

const CAUSES_MAX = 100;

/** Group dead letters by cause. The filter's `cause` is ignored, because the user picks it from these groups. */
export async function listCauses(pool: pg.Pool, filter: LetterFilter): Promise<CauseList> {
  const search = searchOf({ ...filter, cause: undefined }, new Date());
  const found = await listLetterGroups(fromPg(pool), search, CAUSES_MAX + 1);
  return { causes: found.slice(0, CAUSES_MAX), more: found.length > CAUSES_MAX };
}
