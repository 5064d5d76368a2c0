import type { Sql } from "../sql.ts";

const LIST = `
  SELECT project, owner, count(*)::int AS shards, min(token) AS "lowestToken", max(token) AS "highestToken",
         min(leased_until) AS "leasedUntil"
  FROM sagascope.lane_shard WHERE owner IS NOT NULL AND leased_until > clock_timestamp()
  GROUP BY project, owner ORDER BY project, count(*) DESC, owner`;

/** A worker that holds shards of a project. All the project's relays and machines run under these leases. */
export interface LeaseHolder {
  readonly project: string;
  /** The worker's id. */
  readonly owner: string;
  readonly shards: number;
  /**
   * The lowest fencing token among the worker's shards. A token increases with each takeover and is checked by each
   * commit.
   */
  readonly lowestToken: string;
  readonly highestToken: string;
  /** When the worker's earliest lease expires, unless it is renewed. */
  readonly leasedUntil: Date;
}

/** The workers with unexpired shard leases in each project, most shards first. */
export function listLeaseHolders(sql: Sql): Promise<readonly LeaseHolder[]> {
  return sql.query<LeaseHolder>("list lease holders", LIST);
}
