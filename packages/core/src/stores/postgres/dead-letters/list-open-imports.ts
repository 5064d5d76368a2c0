import type { Sql } from "../sql.ts";

/** How many dead letters per source are sampled for their destinations. */
const SAMPLE_MAX = 5_000;

const LIST = `
  SELECT s.name, s.open, ARRAY(
    SELECT origin FROM (
      SELECT l.errors -> 0 ->> 'source' AS origin FROM sagascope.dead_letter l
      WHERE l.project = $1 AND l.consumer = s.name AND l.source = 'external' AND l.resolved_at IS NULL LIMIT ${SAMPLE_MAX}) sample
    WHERE origin IS NOT NULL GROUP BY origin ORDER BY count(*) DESC, origin) AS origins
  FROM (
    SELECT consumer AS name, count(*)::int AS open FROM sagascope.dead_letter
    WHERE project = $1 AND source = 'external' AND resolved_at IS NULL GROUP BY consumer) s
  ORDER BY s.name`;

/** The open dead letters that were imported under one source name. */
export interface OpenImports {
  readonly name: string;
  readonly open: number;
  /** The queues in which the messages failed, most frequent first. The names are untrusted input. */
  readonly origins: readonly string[];
}

/** A project's open imported dead letters by source, including sources that it no longer declares. */
export function listOpenImports(sql: Sql, project: string): Promise<readonly OpenImports[]> {
  return sql.query<OpenImports>("list open imports", LIST, [project]);
}
