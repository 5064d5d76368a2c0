import { checkSchema, type SchemaDifference } from "@sagascope/database/schema-check";
import { database } from "../database/database.ts";

/** How long a schema check is cached. Health is polled every few seconds, and the schema rarely changes. */
const CACHE_TTL_MS = 60_000;

interface CacheEntry {
  readonly atMs: number;
  readonly differences: readonly SchemaDifference[];
}
let cached: CacheEntry | undefined;

/**
 * Differences between the database and this version's schema, cached for a minute. The cache is bypassed while anything
 * is missing, so that a migration is noticed immediately.
 */
export async function findSchemaDifferences(): Promise<readonly SchemaDifference[]> {
  const nowMs = performance.now();
  const isFresh = cached !== undefined && nowMs - cached.atMs < CACHE_TTL_MS;
  if (
    cached !== undefined &&
    isFresh &&
    !cached.differences.some(({ kind }) => kind === "missing")
  ) {
    return cached.differences;
  }
  const differences = await checkSchema(database().pool);
  cached = { atMs: nowMs, differences };
  return differences;
}
