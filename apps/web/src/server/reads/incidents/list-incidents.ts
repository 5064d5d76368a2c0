import { type Incidents, readIncidents } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type { DatabaseHandles } from "../../access/narrow-database.ts";
import { bucketsOf, type OverviewRange } from "../overview/overview-range.ts";
import { FRESH_TOTALS, type Totals } from "../overview/share-totals.ts";

/**
 * The incidents that a role sees.
 *
 * @param ended - limits the sagas that have ended; undefined for all that are stored
 */
export function listIncidents(
  { pool }: DatabaseHandles,
  ended: OverviewRange | undefined,
  now: Date,
  share: Totals["share"] = FRESH_TOTALS.share,
): Promise<Incidents> {
  const range = ended && { name: ended, sinceMs: bucketsOf(ended, now).sinceMs };
  return readIncidents(fromPg(pool), range, now, share);
}
