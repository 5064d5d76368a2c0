import { fromPg } from "@sagascope/core/postgres";
import type pg from "pg";

const ONLY_SOURCES = `
  SELECT EXISTS (SELECT 1 FROM sagascope.letter_source)
     AND NOT EXISTS (SELECT 1 FROM sagascope.machine_version)
     AND NOT EXISTS (SELECT 1 FROM sagascope.subscription)`;
/** A separate fragment, because a machine-limited role may not read the feed table. */
const NO_FEEDS = "AND NOT EXISTS (SELECT 1 FROM sagascope.feed)";

/**
 * Whether the user sees only dead-letter sources, with no machines, relays or feeds. The console then hides the pages
 * for machines, relays and feeds.
 */
export async function hasOnlySources(pool: pg.Pool, isLimitedRole: boolean): Promise<boolean> {
  const [row] = await fromPg(pool).query<{ answer: boolean }>(
    "check for only sources",
    `${ONLY_SOURCES} ${isLimitedRole ? "" : NO_FEEDS} AS answer`,
  );
  return row?.answer ?? false;
}
