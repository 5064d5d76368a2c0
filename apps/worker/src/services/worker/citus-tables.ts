import type pg from "pg";

const NAMES_SHOWN = 10;

/**
 * Citus lists every table that it manages in `pg_dist_partition`, which any role may read. A table without a distribution column
 * (`n`) that is neither replicated to all nodes (`t`) nor in a colocation group is "local": it stays on the coordinator.
 */
const MANAGED_TABLES = `
  SELECT 'sagascope.' || c.relname AS name, p.partmethod = 'n' AND p.repmodel <> 't' AND p.colocationid = 0 AS "isLocal"
  FROM pg_catalog.pg_dist_partition p JOIN pg_catalog.pg_class c ON c.oid = p.logicalrelid
  WHERE c.relnamespace = to_regnamespace('sagascope')
  ORDER BY c.relname`;

/** How to turn a table that Citus manages back into an ordinary one. */
export const UNDISTRIBUTE =
  "for each table, run SELECT undistribute_table('sagascope.NAME', cascade_via_foreign_keys => true)";

/** Sagascope's tables that Citus manages, as lists for a message. A list is absent if there are none, or the server has no Citus. */
export interface CitusTables {
  /** Distributed and reference tables, and those of a distributed schema: their rows are on other nodes. */
  readonly distributed?: string;
  readonly local?: string;
}

/** Read Citus's catalog, if the database has one. */
export async function findCitusTables(pool: pg.Pool): Promise<CitusTables> {
  const catalog = await pool.query(
    "SELECT WHERE to_regclass('pg_catalog.pg_dist_partition') IS NOT NULL",
  );
  if (catalog.rowCount === 0) return {};
  const { rows } = await pool.query<{ name: string; isLocal: boolean }>(MANAGED_TABLES);
  const list = (isLocal: boolean): string | undefined => {
    const names = rows.filter((row) => row.isLocal === isLocal).map(({ name }) => name);
    const more = names.length > NAMES_SHOWN ? ` and ${names.length - NAMES_SHOWN} more` : "";
    return names.length === 0 ? undefined : names.slice(0, NAMES_SHOWN).join(", ") + more;
  };
  return { distributed: list(false), local: list(true) };
}

/** Why distributed tables are refused. */
export function describeDistributed(names: string): string {
  return `Citus distributes ${names}; a step's commit is not atomic on distributed tables`;
}
