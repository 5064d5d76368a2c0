import { countStatuses, type StatusCount } from "@sagascope/core/internal";
import type { Sql } from "@sagascope/core/postgres";
import { logError } from "../http/log.ts";

/** Up to this many counted instances, every scrape counts them again. */
const FRESH_MAX = 20_000;
/** Above it, counts are reused for a second per 5,000 instances, so the load does not grow with their number. */
const REUSE_MS_PER_INSTANCE = 0.2;

interface Counted {
  readonly counts: readonly StatusCount[];
  staleAtMs: number;
}

const counted = new WeakMap<object, Counted>();

/**
 * The instances by status. Counting reads every running instance, so with many of them a scrape gets the previous
 * counts, and the next are made in the background.
 *
 * @param client - callers that pass the same object share the result
 */
export async function readRecentStatusCounts(
  client: object,
  sql: Sql,
): Promise<readonly StatusCount[]> {
  const earlier = counted.get(client);
  if (earlier === undefined) return count(client, sql);
  if (performance.now() >= earlier.staleAtMs) {
    earlier.staleAtMs = Number.POSITIVE_INFINITY;
    count(client, sql).catch((error: unknown) => {
      counted.delete(client); // the next scrape fails too, instead of showing old counts for ever
      logError("instances could not be counted", { cause: String(error) });
    });
  }
  return earlier.counts;
}

async function count(client: object, sql: Sql): Promise<readonly StatusCount[]> {
  const counts = await countStatuses(sql);
  const total = counts.reduce((sum, status) => sum + status.count, 0);
  if (total <= FRESH_MAX) counted.delete(client);
  else
    counted.set(client, { counts, staleAtMs: performance.now() + total * REUSE_MS_PER_INSTANCE });
  return counts;
}
