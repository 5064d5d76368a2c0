import { checkRetention, type Retained, type RetentionPolicy } from "../../../ports/retention.ts";
import type { Sql } from "../sql.ts";

/** Data older than its cutoff has expired. Data without a cutoff is kept forever. */
export type Cutoffs = Readonly<Partial<Record<Retained, Date>>>;

/**
 * Convert retention ages to cutoff times, by the database's clock.
 *
 * @throws {InvalidConfigError} if an age is invalid
 */
export async function cutoffsOf(sql: Sql, policy: RetentionPolicy): Promise<Cutoffs> {
  const ages = Object.entries(checkRetention(policy)).filter(([, keepMs]) => keepMs !== undefined);
  const [row] = await sql.query<{ now: Date }>("read clock", "SELECT clock_timestamp() AS now");
  const nowMs = row?.now.getTime() ?? 0;
  return Object.fromEntries(ages.map(([what, keepMs]) => [what, new Date(nowMs - keepMs)]));
}
