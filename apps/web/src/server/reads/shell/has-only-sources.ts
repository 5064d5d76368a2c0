import { fromPg } from "@sagascope/core/postgres";
import type pg from "pg";

const has = (table: string): string => `EXISTS (SELECT 1 FROM sagascope.${table})`;
const NO_MACHINES = `NOT ${has("machine_version")} AND NOT ${has("subscription")}`;
const ONLY_SOURCES = `
  SELECT (${has("letter_source")} OR ${has("observer")}) AND ${NO_MACHINES} AND NOT ${has("feed")} AS answer`;
/** A machine-limited role may read neither observers nor feeds. */
const FOR_LIMITED_ROLE = `SELECT ${has("letter_source")} AND ${NO_MACHINES} AS answer`;

/**
 * Whether the user sees only dead-letter sources and observers, with no machines, relays or feeds. The console then hides
 * the pages for machines, relays and feeds.
 */
export async function hasOnlySources(pool: pg.Pool, isLimitedRole: boolean): Promise<boolean> {
  const [row] = await fromPg(pool).query<{ answer: boolean }>(
    "check for only sources",
    isLimitedRole ? FOR_LIMITED_ROLE : ONLY_SOURCES,
  );
  return row?.answer ?? false;
}
