import type { Sql } from "../sql.ts";
import { PARTITIONED, type Partitioned } from "./needed.ts";

/** The view lists a partition under its own name, or with `publish_via_partition_root` under its parent's. */
const IS_PUBLISHED = `
  SELECT EXISTS (SELECT FROM pg_publication_tables WHERE schemaname = 'sagascope' AND tablename IN ($1, $2)) AS "isPublished"`;

/**
 * Whether logical replication publishes a partition's rows. They must then stay where they are: a subscriber receives
 * no DDL, so it would stop at the insert of a moved row, as a duplicate or for lack of a table.
 */
export async function isPublished(sql: Sql, what: Partitioned, name: string): Promise<boolean> {
  const [row] = await sql.query<{ isPublished: boolean }>("find publication", IS_PUBLISHED, [
    name,
    PARTITIONED[what].table,
  ]);
  return row?.isPublished === true;
}
