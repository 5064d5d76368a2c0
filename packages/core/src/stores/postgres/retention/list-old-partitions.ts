import type { Sql } from "../sql.ts";
import { PARTITIONED, type Partitioned } from "./needed.ts";

const LIST = `
  SELECT p.name, p.starts_at AS "startsAt", p.ends_at AS "endsAt",
         (CASE WHEN c.reltuples < 0 THEN pg_stat_get_live_tuples(c.oid) ELSE c.reltuples END)::bigint AS rows,
         pg_total_relation_size(c.oid) AS bytes
  FROM sagascope.partitions_of($1) p
  JOIN pg_class c ON c.oid = to_regclass('sagascope.' || quote_ident(p.name))
  WHERE p.ends_at <= $2 ORDER BY p.ends_at`;

/** A partition whose rows are all older than the cutoff. */
export interface OldPartition {
  readonly name: string;
  readonly startsAt: Date;
  readonly endsAt: Date;
  /** The number of rows, estimated from the server's statistics. */
  readonly rows: string;
  readonly bytes: string;
}

/** Partitions that end before a time, oldest first. */
export function listOldPartitions(
  sql: Sql,
  what: Partitioned,
  before: Date,
): Promise<readonly OldPartition[]> {
  return sql.query<OldPartition>("list old partitions", LIST, [PARTITIONED[what].table, before]);
}
